/** Lint rule: under the stated data and load, a full resync overflows the output buffer every time. */

import { replicaBufferLimit } from '../../domain/causes/replicationCauses.ts';
import { mayBeMaster } from '../../domain/scenario/resourceForecast.ts';
import { bareScenarioOf } from '../../domain/scenario/runConditions.ts';
import { effectiveWorkloadOf, estimateFullSyncUs } from '../../domain/scenario/snapshotCosts.ts';
import { outputLimitAdvice, simulateFullResync } from '../../experiment/runner/resyncLoops.ts';
import { directivePosition, nameOf } from '../../lint/lintContext.ts';
import type { StaticRule } from '../../lint/rule.ts';
import { capitalize, formatBytes } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';
import { buildSimulatedDeployment } from './simulatedDeployment.ts';

export const resyncLoop: StaticRule = {
  id: 'resync-loop',
  outcome: 'never-in-sync',
  severity: 'warning',
  when: 'With the stated `data` and `load`, a full resync exceeds client-output-buffer-limit.',
  costs: 'The resync starts over for ever.',
  cause: replicaBufferLimit,
  source: 'A simulation; R-OBUF-1',
  notSimulated: 'needs-manual-recovery',
  find(context) {
    const deployment = context.draft.conditions?.loadBytesPerSecond
      ? buildSimulatedDeployment(context)
      : null;
    if (deployment === null) return [];
    const scenario = bareScenarioOf(deployment);
    const { dataBytes, loadBytesPerSecond: load, bandwidthBytesPerSecond } = effectiveWorkloadOf(scenario);
    // load-too-high reports this.
    if (load >= bandwidthBytesPerSecond) return [];
    const writtenBytes = (load * estimateFullSyncUs(scenario)) / SECOND_US;
    return context.groups.flatMap(({ master, replicas }) => {
      const limitsOf = ({ node }: typeof master) => node.config.outputBufferLimits.replica;
      const lowestOf = (each: typeof master) =>
        Math.min(limitsOf(each).hardBytes || Infinity, limitsOf(each).softBytes || Infinity);
      // A failover can make any of them the master.
      const [tightest = master] = [master, ...replicas.filter(({ node }) => mayBeMaster(node))].sort(
        (a, b) => lowestOf(a) - lowestOf(b) || 0,
      );
      const replica = deployment.redis.find(
        ({ name, config }) => config.replicaof && replicas.some((each) => nameOf(each) === name),
      );
      if (replica === undefined || writtenBytes < lowestOf(tightest)) return [];
      const { outputBufferLimits } = tightest.node.config;
      const redis = deployment.redis.map((node) => ({
        ...node,
        config: { ...node.config, outputBufferLimits },
      }));
      if (
        simulateFullResync({ ...scenario, deployment: { ...deployment, redis } }, replica.name) !==
        'over-limit'
      )
        return [];
      const { text, factor } = outputLimitAdvice(scenario, replica.name);
      return {
        at: directivePosition(tightest, 'client-output-buffer-limit'),
        message: `A full resync of ${formatBytes(dataBytes)} under a load of ${formatBytes(load)}/s exceeds the client-output-buffer-limit of ${nameOf(tightest)}, so it starts over for ever.`,
        ...(factor === 1 ? { repairs: ['output-limit' as const] } : { fix: `${capitalize(text)}.` }),
        ...(factor !== null && {
          advice: [{ setting: 'client-output-buffer-limit', direction: 'raise', vary: [] } as const],
        }),
        remark: 'This depends on bandwidth, saving-speed and loading-speed: state yours with --change.',
      };
    });
  },
};
