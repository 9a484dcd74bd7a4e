/** Why the Sentinels have undone a failover that one of them was asked for. */

import type { IneffectiveAction } from '../domain/runResult/runDocument.ts';
import type { TimelineEntry } from '../domain/scenario/scenario.ts';
import type { Reason } from './harmReasons.ts';
import type { ReplayedRun } from './replay.ts';
import { stepsOf } from './steps.ts';
import type { Trigger } from './trigger.ts';

const undoneIn = ({ document }: ReplayedRun): IneffectiveAction | undefined =>
  document.ineffectiveActions?.find(({ reason }) => reason === 'demoted');

const asksSentinel = ({ verb }: TimelineEntry): boolean =>
  'words' in verb && /\bsentinel failover\b/i.test(verb.words.join(' '));

function reasonOf({ document }: ReplayedRun, { t, node }: IneffectiveAction): Reason[] {
  const changes = document.events.filter(
    (each) => each.t >= t && each.node === node && each.event === 'role-changed',
  );
  const [promotion, demotion] = changes.slice(changes.findIndex(({ message }) => message === 'master'));
  if (demotion === undefined) return [];
  const crash = document.events.find(
    (each) => each.event === 'simulated-crash' && each.t >= t && each.t < demotion.t,
  );
  const after = crash === undefined ? 'then' : `after the crash of the leader, ${crash.node},`;
  const [, master] = demotion.message.split(' ');
  return [
    {
      text: `${node} is promoted, and ${after} made a replica of ${master === node ? 'itself' : master}`,
      eventsAtMs: [promotion!.t, crash?.t, demotion.t].filter((atMs) => atMs !== undefined),
    },
  ];
}

/**
 * The trigger and reasons of a requested failover that the Sentinels undid. Undefined if the run has none.
 */
export function undoneFailoverOf(run: ReplayedRun): { trigger: Trigger; reasons: Reason[] } | undefined {
  const undone = undoneIn(run);
  const step = stepsOf(run).findLast(({ atMs, entries }) => atMs === undone?.t && entries.some(asksSentinel));
  if (undone === undefined || step === undefined) return undefined;
  return { trigger: { step, omissions: [] }, reasons: reasonOf(run, undone) };
}
