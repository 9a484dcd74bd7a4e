/** The header of a run report: the scenario, topology, seed and key settings. */
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import {
  countMonitoringSentinels,
  type EventContext,
  findMonitoredMaster,
} from '../../../explain/eventContext.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { formatExactMs, formatList, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';

export function headerText(context: EventContext, paint: Paint): string[] {
  const { about, seed } = context.document;
  const scenario = escapeLine(context.document.scenario);
  const indent = Math.min(scenario.length + 3, 30);
  const lines = wrapItems([topologyText(context), `seed ${seed}`], PAGE_WIDTH - indent);
  for (const settings of settingsOf(context)) lines.push(...wrapItems(settings, PAGE_WIDTH - indent));
  if (about !== '') lines.push(...wrap(about.trim().replace(/\s*\n\s*/g, ' '), PAGE_WIDTH - indent));
  if (scenario.length >= indent) lines.unshift('');
  const text = withLabelColumn(scenario, lines, indent);
  return [text[0]!.trimEnd().replace(scenario, () => paint.bold(scenario)), ...text.slice(1)];
}

function topologyText(context: EventContext): string {
  const { redis, masters, sentinels } = context.nodeLabels;
  return formatList([
    pluralize(masters.size, 'master'),
    pluralize(redis.length - masters.size, 'replica'),
    pluralize(sentinels.length, 'Sentinel'),
  ]);
}

function settingsOf(context: EventContext): string[][] {
  const { deployment } = context;
  const all = (deployment?.sentinels ?? []).flatMap(({ config }) => config.masters);
  const masters = [...new Map(all.map(({ name }) => [name, findMonitoredMaster(context, name)!])).values()];
  const lines = masters.map((master) => masterSettings(context, master, masters.length > 1));
  const minimum = minReplicasText(context);
  if (minimum !== null) lines.push([minimum]);
  return lines;
}

function masterSettings(context: EventContext, master: MonitoredMaster, showName: boolean): string[] {
  const settings = [
    `quorum ${master.quorum} of ${countMonitoringSentinels(context, master.name)}`,
    `down-after ${formatExactMs(master.downAfterMs)}`,
    `failover-timeout ${formatExactMs(master.failoverTimeoutMs)}`,
    `parallel-syncs ${master.parallelSyncs}`,
  ];
  return showName ? [master.name, ...settings] : settings;
}

/** Describes which nodes set `min-replicas-to-write`. Null if none does. */
function minReplicasText(context: EventContext): string | null {
  const nodes = context.deployment?.redis ?? [];
  const withMinimum = nodes.filter((node) => node.config.minReplicasToWrite > 0);
  const first = withMinimum[0];
  if (first === undefined) return null;
  const where =
    withMinimum.length === nodes.length
      ? 'on all nodes'
      : `on ${formatList(withMinimum.map((node) => node.name))}`;
  return `min-replicas-to-write ${first.config.minReplicasToWrite} ${where}, max-lag ${first.config.minReplicasMaxLagSec} s`;
}
