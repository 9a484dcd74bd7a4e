import { spellCount } from '../../util/text/format.ts';
import { type LintContext, type MonitorSet, nameOf } from '../lintContext.ts';
import type { Hit, StaticRule } from '../rule.ts';

/**
 * Reports Sentinels that reach their quorum only if started with the `--scale` options found in a README or
 * script.
 */
function hitOf({ compose }: LintContext, { monitors }: MonitorSet): Hit | null {
  const services = new Set(
    monitors.flatMap(({ sentinel }) => compose?.origins.get(nameOf(sentinel))?.instance.service ?? []),
  );
  const scaled = [...services].filter(({ scale, count }) => scale !== undefined && scale.count === count);
  const [first] = scaled;
  const unscaledCount = monitors.length - scaled.reduce((sum, { count }) => sum + count - 1, 0);
  const quorum = Math.max(...monitors.map(({ master }) => master.quorum));
  if (first === undefined || unscaledCount >= quorum || monitors.length < quorum) return null;
  const started = `${spellCount(unscaledCount)} of ${spellCount(monitors.length)} Sentinels`;
  const options = scaled.map(({ name, count }) => `--scale ${name}=${count}`).join(' ');
  return {
    at: first.scale!.at,
    message: `A plain docker compose up starts ${started}, but the quorum is ${quorum}.`,
    detail: `Without ${options}, no failover is possible.`,
  };
}

export const scaledByHand: StaticRule = {
  id: 'scaled-by-hand',
  severity: 'warning',
  when: 'The Sentinels reach the quorum only with a --scale option from a README or script.',
  costs: 'A plain docker compose up scales them down, which disables failover.',
  fix: 'Set deploy: { replicas: 3 } on the Sentinel service.',
  source: 'Docker documentation, "docker compose up"',
  notSimulated: 'outside-of-redis',
  find: (context) => context.monitorSets.flatMap((monitorSet) => hitOf(context, monitorSet) ?? []),
};
