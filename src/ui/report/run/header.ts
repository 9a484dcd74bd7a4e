/** The header of a run report: the scenario, topology, seed and key settings. */
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import { monitored, type StoryContext, watchersOf } from '../../../analysis/explain/context.ts';
import { count, list, setting } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap, wrapPieces } from '../../../util/text/wrap.ts';

export function headerText(context: StoryContext, paint: Paint): string[] {
  const { scenario, about, seed } = context.document;
  const indent = Math.min(scenario.length + 3, 30);
  const lines = wrapPieces([topologyText(context), `seed ${seed}`], PAGE_WIDTH - indent);
  for (const settings of settingsOf(context)) lines.push(...wrapPieces(settings, PAGE_WIDTH - indent));
  if (about !== '') lines.push(...wrap(about, PAGE_WIDTH - indent));
  if (scenario.length >= indent) lines.unshift('');
  const text = labelled(scenario, lines, indent);
  return [text[0]!.trimEnd().replace(scenario, paint.bold(scenario)), ...text.slice(1)];
}

function topologyText(context: StoryContext): string {
  const { redis, masters, sentinels } = context.nodeLabels;
  return list([
    count(masters.size, 'master'),
    count(redis.length - masters.size, 'replica'),
    count(sentinels.length, 'Sentinel'),
  ]);
}

function settingsOf(context: StoryContext): string[][] {
  const { deployment } = context;
  const all = (deployment?.sentinels ?? []).flatMap(({ config }) => config.masters);
  const masters = [...new Map(all.map(({ name }) => [name, monitored(context, name)!])).values()];
  const lines = masters.map((master) => masterSettings(context, master, masters.length > 1));
  const minimum = minReplicasText(context);
  if (minimum !== null) lines.push([minimum]);
  return lines;
}

function masterSettings(context: StoryContext, master: MonitoredMaster, showName: boolean): string[] {
  const settings = [
    `quorum ${master.quorum} of ${watchersOf(context, master.name)}`,
    `down-after ${setting(master.downAfterMs)}`,
    `failover-timeout ${setting(master.failoverTimeoutMs)}`,
    `parallel-syncs ${master.parallelSyncs}`,
  ];
  return showName ? [master.name, ...settings] : settings;
}

/** Describes which nodes set `min-replicas-to-write`. Null if none does. */
function minReplicasText(context: StoryContext): string | null {
  const nodes = context.deployment?.redis ?? [];
  const withMinimum = nodes.filter((node) => node.config.minReplicasToWrite > 0);
  const first = withMinimum[0];
  if (first === undefined) return null;
  const where =
    withMinimum.length === nodes.length ? 'everywhere' : `on ${list(withMinimum.map((node) => node.name))}`;
  return `min-replicas-to-write ${first.config.minReplicasToWrite} ${where}, max-lag ${first.config.minReplicasMaxLagSec} s`;
}
