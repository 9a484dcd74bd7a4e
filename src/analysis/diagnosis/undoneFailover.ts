/** Why the Sentinels have undone a failover that one of them was asked for. */

import type { IneffectiveAction } from '../../domain/runResult/runDocument.ts';
import type { Reload } from './fixes/fix.ts';
import type { Reason } from './harmReasons.ts';
import { otherSeedsOf, type Replay, replay } from './replay.ts';
import { type Defect, fileSuspectsOf } from './runSuspects.ts';
import { type Trigger, triggerFrom } from './trigger.ts';

const undoneIn = ({ document }: Replay): IneffectiveAction | undefined =>
  document.ineffectiveActions?.find(({ reason }) => reason === 'demoted');

function reasonOf({ document }: Replay, { t, node }: IneffectiveAction): Reason[] {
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
      eventsAtMs: [promotion!.t, crash?.t ?? [], demotion.t].flat(),
    },
  ];
}

/** A race can decide one replay, so the next seed must agree. */
function defectOf(run: Replay, reload: Reload): Defect[] {
  const seeds = [run.document.seed, run.document.seed + 1];
  if (undoneIn(otherSeedsOf(run)[0]!()) === undefined) return [];
  for (const { prepared, ...defect } of fileSuspectsOf(run, reload)) {
    if (prepared === null || seeds.some((seed) => replay(prepared, seed).document.ineffectiveActions))
      continue;
    return [{ ...defect, evidence: 'the planned failover holds' }];
  }
  return [];
}

/** Undefined unless the run has one. */
export function undoneFailoverOf(
  run: Replay,
  reload: Reload,
): { trigger: Trigger; reasons: Reason[]; defects: Defect[] } | undefined {
  const undone = undoneIn(run);
  const action = run.document.actions.find(
    ({ t, args }) => t === undone?.t && /^sentinel$/i.test(String(args[1])),
  );
  if (undone === undefined || action === undefined) return undefined;
  return {
    trigger: triggerFrom(action, run),
    reasons: reasonOf(run, undone),
    defects: defectOf(run, reload),
  };
}
