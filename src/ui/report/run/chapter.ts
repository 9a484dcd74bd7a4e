/** What one run tells of one master, where several are tested in turn. */
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../../domain/document/runDocument.ts';
import type { MasterVerdict } from '../../../simulation/run/steps.ts';

export interface Chapter {
  readonly document: RunDocument;
  readonly deployment: Deployment | undefined;
}

/** The names of a group: as its Sentinels call it, and its servers. */
function namesOf({ name, servers }: MasterVerdict): readonly string[] {
  return [name, ...servers];
}

/** All that names the group, and from its time what names none, as votes do. */
export function chapterOf(
  document: RunDocument,
  deployment: Deployment | undefined,
  test: MasterVerdict,
  tests: readonly MasterVerdict[],
): Chapter {
  const own = new Set(namesOf(test));
  const others = new Set(tests.filter((each) => each !== test).flatMap(namesOf));
  const isTold = (t: number, words: readonly string[]): boolean =>
    words.some((word) => own.has(word)) ||
    (t >= test.crashAt && t < test.endAt && !words.some((word) => others.has(word)));
  return {
    document: {
      ...document,
      events: document.events.filter(({ t, node, message }) => isTold(t, [node, ...message.split(' ')])),
      actions: document.actions.filter(({ t, args }) => isTold(t, args.flat().map(String))),
      failovers: document.failovers.filter(({ master }) => master === test.name),
      clients: document.clients.filter(({ name }) => name === test.client),
    },
    deployment: deployment && {
      ...deployment,
      redis: deployment.redis.filter(({ name }) => test.servers.includes(name)),
    },
  };
}
