/** Creates the lab input for a user's deployment or scenario, with a generated title and introduction. */

import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { assertFitsInLab } from '../domain/scenario/scenarioLimits.ts';
import { pluralize } from '../util/text/format.ts';
import type { SimulatedInput } from './labInput.ts';
import { PARAMETERS } from './parameters.ts';

const SENTINEL_SETTINGS = 'down-after-milliseconds {down-after}, quorum {quorum}';

/** Describes the nodes. Their counts become editable parameters if all nodes are on one flat network. */
function describeNodes(scenario: PreparedRun['scenario'], master: string): string {
  const { redis, sentinels } = scenario.deployment;
  const canAddNodes =
    PARAMETERS.sentinels.read(scenario) !== null && PARAMETERS.replicas.read(scenario) !== null;
  const [sentinelsText, replicasText] = canAddNodes
    ? ['{sentinels}', '{replicas}']
    : [pluralize(sentinels.length, 'Sentinel'), pluralize(redis.length - 1, 'replica')];
  return `${master} has ${replicasText} and ${sentinelsText}`;
}

/** Adds a full stop, and capitalizes only a leading article or "no", so that node names keep their case. */
function toSentence(text: string): string {
  const capitalized = text.replace(/^(?:the|an?|no) /, (word) => word[0]!.toUpperCase() + word.slice(1));
  return capitalized.replace(/\.?$/, '.');
}

/** A counterexample opens at its violation, which holds only for its own seed. */
export function createLabInput(prepared: PreparedRun, requestedSeed?: number): SimulatedInput {
  assertFitsInLab(prepared);
  const { name, about, deployment, seed: ownSeed = 1, violationAtUs } = prepared.scenario;
  const seed = requestedSeed ?? ownSeed;
  const [master, ...otherMasters] = deployment.redis.filter(({ config }) => config.replicaof === null);
  const fault = deployment.kubernetes === undefined ? 'crashes' : 'is killed and replaced late';
  const title =
    prepared.isDeployment && master !== undefined ? `What happens when ${master.name} ${fault}?` : name;
  const hasOneMaster = master !== undefined && otherMasters.length === 0;
  const nodesText = !hasOneMaster
    ? `There are ${pluralize(otherMasters.length + 1, 'master')} and ${pluralize(deployment.sentinels.length, 'Sentinel')}`
    : describeNodes(prepared.scenario, master.name);
  const masterSettings = hasOneMaster ? ', min-replicas-to-write {min-replicas}' : '';
  const setupText = `${nodesText}, with ${SENTINEL_SETTINGS}${masterSettings} and a network latency of {latency} each way.`;
  const ask = prepared.isDeployment || about === '' ? setupText : `${toSentence(about)} ${setupText}`;
  return {
    title,
    ask,
    prediction: null,
    prepared,
    seed,
    view: null,
    at: violationAtUs !== undefined && seed === ownSeed ? violationAtUs / 1000 : null,
    changes: [],
  };
}
