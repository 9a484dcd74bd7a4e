/** Somebody's own cluster, or scenario, as an exhibit. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { count } from '../../util/text/numbers.ts';
import { DIALS } from './dials.ts';
import type { PlayedExhibit } from './exhibit.ts';
import { withoutSecrets } from './withoutSecrets.ts';

const SETTINGS =
  'Each Sentinel waits {down-after} for a sign of life, and {quorum} must agree before anything happens. A message takes {latency}.';

/** Who is there. Nodes can be added where all are on one flat net. */
function castOf(scenario: PreparedRun['scenario'], master: string): string {
  const { redis, sentinels } = scenario.deployment;
  const isOpen = DIALS.sentinels.read(scenario) !== null && DIALS.replicas.read(scenario) !== null;
  const [watchers, copies] = isOpen
    ? ['{sentinels}', '{replicas}']
    : [count(sentinels.length, 'Sentinel'), count(redis.length - 1, 'replica')];
  return `${master} is watched by ${watchers} and copied by ${copies}; to take writes it needs {min-replicas} of the replicas in reach.`;
}

/** A name keeps its first letter. */
function sentence(text: string): string {
  const begun = text.replace(/^(?:the|an?|no) /, (word) => word[0]!.toUpperCase() + word.slice(1));
  return begun.replace(/\.?$/, '.');
}

export function ownExhibit(prepared: PreparedRun, seed: number): PlayedExhibit {
  const { name, about, deployment } = prepared.scenario;
  const [master, ...more] = deployment.redis.filter(({ config }) => config.replicaof === null);
  const title =
    prepared.isDeployment && master !== undefined ? `What happens when ${master.name} dies?` : name;
  const cast =
    master === undefined || more.length > 0
      ? `There are ${count(more.length + 1, 'master')} and ${count(deployment.sentinels.length, 'Sentinel')}.`
      : castOf(prepared.scenario, master.name);
  const watching = `${cast} ${SETTINGS}`;
  const ask = prepared.isDeployment || about === '' ? watching : `${sentence(about)} ${watching}`;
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
