import { majority } from '../../../models/sentinel/quorum.ts';
import { withNames } from '../../domain/causes/cause.ts';
import { RESET_SENTINELS, stepsText } from '../../domain/causes/manualRepairs.ts';
import { majorityLost, staleSentinels } from '../../domain/causes/sentinelCauses.ts';
import { quorumFix } from '../advice.ts';
import {
  areAllNodesKnown,
  failedServices,
  groupOfMonitor,
  type LintContext,
  type Monitor,
  nameOf,
  sentinelOptionPosition,
} from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { countRetiredPeers, lacksVotes } from '../writeObstacles.ts';

/** Two Sentinels need each other whatever their quorum, so this holds even if their files cannot be read. */
function findPairOfUnknown(context: LintContext): readonly SimulatedHit[] {
  const failed = failedServices(context, 'sentinel');
  const count = failed.reduce((sum, service) => sum + service.count, 0);
  if (count !== 2 || context.monitorSets.length > 0) return [];
  const message = 'Electing a leader requires the votes of both Sentinels.';
  const detail = 'No failover happens while one of them is down.';
  return [{ at: failed[0]!.at, message, detail, fault: null }];
}

export const quorumNeedsAll: SimulatedRule = {
  id: 'quorum-needs-all',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'The quorum or the majority requires every Sentinel.',
  costs: 'No failover happens while one Sentinel is down.',
  cause: majorityLost,
  repairs: ['majority-quorum'],
  source: 'sentinelGetLeader; S-ELECT-2',
  find: (context) =>
    !areAllNodesKnown(context, 'sentinel')
      ? findPairOfUnknown(context)
      : context.monitorSets.flatMap(({ name, monitors }): SimulatedHit[] => {
          const { length } = monitors;
          const retired = Math.min(...monitors.map((monitor) => countRetiredPeers(context, monitor)));
          if (retired > 0 && majority(length + retired) >= length)
            return [
              {
                at: sentinelOptionPosition(monitors[0], 'known-sentinel'),
                cause: staleSentinels,
                repairs: [],
                message: `The known-sentinel lines of ${name} raise the majority to ${majority(length + retired)}, and only ${length} Sentinels are in these files.`,
                fix: `Remove the lines of retired Sentinels, or run ${withNames(stepsText(RESET_SENTINELS), { name })}.`,
                consequence: { explains: lacksVotes },
                fault: null,
              },
            ];
          const needsAll = ({ master }: Monitor) => Math.max(master.quorum, majority(length)) === length;
          const first = monitors.find(needsAll);
          // One Sentinel with a lower quorum is not enough, because it may be the one that is down.
          const tolerant = monitors.filter((each) => !needsAll(each) && each.master.quorum < length);
          if (length < 2 || first === undefined || tolerant.length > 1) return [];
          const needed = nameOf((tolerant[0] ?? first).sentinel);
          const group = groupOfMonitor(context, first);
          const why =
            majority(length) === length
              ? 'Electing a leader requires the votes of both Sentinels'
              : `Quorum ${first.master.quorum} requires all ${length} Sentinels`;
          return [
            {
              at: sentinelOptionPosition(first, 'quorum'),
              message: `${why} of ${name}.`,
              detail: `No failover happens while ${tolerant.length === 0 ? 'one of them' : needed} is down.`,
              ...quorumFix(context, first, monitors),
              consequence: { explains: lacksVotes },
              fault: {
                outage: 'no-failover',
                group,
                nodes: [needed, ...(group === undefined ? [] : [nameOf(group.master)])],
              },
            },
          ];
        }),
};
