/** Extracts the part of a run that concerns one master, when several masters are tested in turn. */
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';

export interface MasterRun {
  readonly document: RunDocument;
  readonly deployment: Deployment | undefined;
}

/** The names that identify a master's group: its name in Sentinel, and the names of its servers. */
function groupNames({ name, servers }: MasterVerdict): readonly string[] {
  return [name, ...servers];
}

/**
 * Keeps everything that names the master's group. Entries that name no group, such as votes, are kept if they
 * occur during this master's test.
 */
export function filterByMaster(
  document: RunDocument,
  deployment: Deployment | undefined,
  test: MasterVerdict,
  tests: readonly MasterVerdict[],
): MasterRun {
  const own = new Set(groupNames(test));
  const others = new Set(tests.filter((each) => each !== test).flatMap(groupNames));
  const isRelevant = (t: number, tokens: readonly string[]): boolean =>
    tokens.some((token) => own.has(token)) ||
    (t >= test.crashAt && t < test.endAt && !tokens.some((token) => others.has(token)));
  return {
    document: {
      ...document,
      events: document.events.filter(({ t, node, message }) => isRelevant(t, [node, ...message.split(' ')])),
      actions: document.actions.filter(({ t, args }) => isRelevant(t, args.flat().map(String))),
      failovers: document.failovers.filter(({ master }) => master === test.name),
      clients: document.clients.filter(({ name }) => name === test.client),
    },
    deployment: deployment && {
      ...deployment,
      redis: deployment.redis.filter(({ name }) => test.servers.includes(name)),
    },
  };
}
