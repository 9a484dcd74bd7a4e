import { savesOnSigterm } from '../../../models/redis/persistence/shutdown.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { bareScenarioOf, initialKeysOf } from '../../domain/scenario/runConditions.ts';
import { saveDurationUs } from '../../domain/scenario/snapshotCosts.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { formatExactMs, formatMs } from '../../util/text/format.ts';
import { deploymentOf, type LintContext, nameOf, serversOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { Hit, StaticRule } from '../rule.ts';

/** Leaves room for a slower disk, and for the data to grow. */
const ADVISED_FACTOR = 2;

function graceSettingOf(
  context: LintContext,
  server: RedisDraft,
  sec: number,
): { at: Position; line: string } {
  const pod = podOf(context, server);
  const prefix = context.draft.chart === undefined ? '' : 'sentinel.';
  if (pod !== undefined)
    return { at: pod.workload.at, line: `${prefix}terminationGracePeriodSeconds: ${sec}` };
  const service = context.compose?.origins.get(nameOf(server))?.instance.service;
  if (service !== undefined)
    return {
      at: child(service.yaml, 'stop_grace_period')?.at ?? service.at,
      line: `stop_grace_period: ${sec}s`,
    };
  return { at: server.node.at, line: `TimeoutStopSec=${sec} in the systemd unit (stopGrace in a scenario)` };
}

/** A preStop hook runs within the grace period. Only the length of a plain sleep is known. */
function preStopSleepMs(context: LintContext, server: RedisDraft): number {
  const handler = podOf(context, server)?.checks.preStop?.handler;
  if (handler?.kind === 'sleep') return handler.durationMs;
  return handler?.kind === 'exec'
    ? 1000 * Number(/\bsleep (\d+)s?\s*$/.exec(handler.command.join(' '))?.[1] ?? 0)
    : 0;
}

function hitsOf(context: LintContext, server: RedisDraft): Hit[] {
  const { config, stopGraceMs } = server.node;
  const stated = bareScenarioOf(deploymentOf(context));
  const keys = initialKeysOf(stated, server.node);
  if (keys === 0 || !savesOnSigterm(config)) return [];
  const saveMs = saveDurationUs({ ...stated, dataset: { ...stated.dataset, keys } }, config) / 1000;
  const hookMs = preStopSleepMs(context, server);
  if (hookMs + saveMs < stopGraceMs) return [];
  const neededSec = (hookMs + ADVISED_FACTOR * saveMs) / 1000 + config.shutdownTimeoutSec;
  const { at, line } = graceSettingOf(context, server, 10 * Math.ceil(neededSec / 10));
  const hook = hookMs === 0 ? '' : `, of which its preStop hook takes ${formatExactMs(hookMs)}`;
  const effect = config.appendonly ? 'Its AOF keeps the writes.' : 'It then restarts from an older snapshot.';
  return [
    {
      at,
      message: `The final save of ${nameOf(server)} takes about ${formatMs(saveMs)}, but SIGKILL follows after a grace period of ${formatExactMs(stopGraceMs)}${hook}.`,
      detail: effect,
      severity: config.appendonly ? 'note' : 'warning',
      ...(!config.appendonly && { outcome: 'data-lost' as const }),
      fix: `Set ${line}.`,
      remark:
        stated.workload?.savingBytesPerSecond === undefined
          ? 'If your servers save faster, state it with --change saving-speed=200mb/s.'
          : undefined,
    },
  ];
}

export const graceTooShort: StaticRule = {
  id: 'grace-too-short',
  severity: 'warning',
  when: 'Saving the stated `data` at shutdown takes longer than the grace period.',
  costs: 'Without an AOF, a restart loses the writes since the last complete save.',
  fix: 'Raise the grace period to twice the time of a save.',
  source: 'R-SHUT-3, R-SHUT-5, R-RDB-2',
  notSimulated: 'depends-on-load',
  find: (context) =>
    context.groups.flatMap((group) => {
      const hits = serversOf(group).flatMap((server) => hitsOf(context, server));
      return hits.find(({ severity }) => severity === 'warning') ?? hits.slice(0, 1);
    }),
};
