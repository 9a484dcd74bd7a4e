/** Creates the lab input for a user's deployment or scenario, with a generated title and introduction. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { count } from '../../util/text/numbers.ts';
import { DIALS } from './dials.ts';
import type { PlayedExhibit } from './exhibit.ts';
import { withoutSecrets } from './withoutSecrets.ts';

const SETTINGS_TEXT =
  'Each Sentinel waits {down-after} for a sign of life, and {quorum} must agree before anything happens. A message takes {latency}.';

/** Describes the nodes. Their counts become editable parameters if all nodes are on one flat network. */
function describeNodes(scenario: PreparedRun['scenario'], master: string): string {
  const { redis, sentinels } = scenario.deployment;
  const canAddNodes = DIALS.sentinels.read(scenario) !== null && DIALS.replicas.read(scenario) !== null;
  const [sentinelsText, replicasText] = canAddNodes
    ? ['{sentinels}', '{replicas}']
    : [count(sentinels.length, 'Sentinel'), count(redis.length - 1, 'replica')];
  return `${master} is watched by ${sentinelsText} and copied by ${replicasText}; to take writes it needs {min-replicas} of the replicas in reach.`;
}

/** Adds a full stop, and capitalizes only a leading article or "no", so that node names keep their case. */
function toSentence(text: string): string {
  const capitalized = text.replace(/^(?:the|an?|no) /, (word) => word[0]!.toUpperCase() + word.slice(1));
  return capitalized.replace(/\.?$/, '.');
}

export function ownExhibit(prepared: PreparedRun, seed: number): PlayedExhibit {
  const { name, about, deployment } = prepared.scenario;
  const [master, ...otherMasters] = deployment.redis.filter(({ config }) => config.replicaof === null);
  const title =
    prepared.isDeployment && master !== undefined ? `What happens when ${master.name} dies?` : name;
  const nodesText =
    master === undefined || otherMasters.length > 0
      ? `There are ${count(otherMasters.length + 1, 'master')} and ${count(deployment.sentinels.length, 'Sentinel')}.`
      : describeNodes(prepared.scenario, master.name);
  const setupText = `${nodesText} ${SETTINGS_TEXT}`;
  const ask = prepared.isDeployment || about === '' ? setupText : `${toSentence(about)} ${setupText}`;
  return {
    title,
    ask,
    prediction: null,
    prepared: withoutSecrets(prepared),
    seed,
    view: null,
    at: null,
    changes: [],
  };
}
