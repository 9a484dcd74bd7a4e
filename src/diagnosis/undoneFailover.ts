/** Why the Sentinels have undone a failover that one of them was asked for. */

import type { IneffectiveAction } from '../domain/runResult/runDocument.ts';
import type { Reason } from './harmReasons.ts';
import type { ReplayedRun } from './replay.ts';
import { type Trigger, triggerFrom } from './trigger.ts';

const undoneIn = ({ document }: ReplayedRun): IneffectiveAction | undefined =>
  document.ineffectiveActions?.find(({ reason }) => reason === 'demoted');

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
  const action = run.document.actions.find(
    ({ t, args }) => t === undone?.t && /^sentinel$/i.test(String(args[1])),
  );
  if (undone === undefined || action === undefined) return undefined;
  return { trigger: triggerFrom(action, run), reasons: reasonOf(run, undone) };
}
