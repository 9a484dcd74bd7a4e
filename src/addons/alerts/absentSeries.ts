/**
 * Warns of rules that need a metric or label that the exporters of this deployment leave out. Such rules are
 * still evaluated, as Prometheus would: without the series.
 */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { serverHas } from '../../domain/deployment/versions/versions.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import { EXPORTED_METRICS } from './exporter/queries.ts';
import { type ExporterSettings, missingForMetric } from './exporter/settings.ts';
import { metricsNamedBy } from './exporter/unmodelledMetrics.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';
import { type Selector, selectorsOf } from './promql/expression.ts';
import type { RuleSet } from './rules/rule.ts';

function absentMetricText(metric: string, exporters: readonly ExporterSettings[]): string[] {
  const name = metric.replace(/^redis_/, '');
  if (name === metric || !EXPORTED_METRICS.has(name)) return [];
  const needs = exporters.map((each) => missingForMetric(each, name));
  if (needs.includes(null)) return [];
  const { service } = exporters[0]!;
  const lack = service === null ? 'is assumed to lack' : `in the service ${service} lacks`;
  return [`gets no ${metric}: the exporter ${lack} ${needs[0]}`];
}

function emptyModeText({ metric, matchers }: Selector, { redis, sentinels }: Deployment): string[] {
  if (metric !== 'redis_instance_info' || matchers.every(({ label }) => label !== 'redis_mode')) return [];
  const nodes = [...redis, ...sentinels];
  const valkeys = nodes.filter(({ server }) => serverHas(server, 'infoServerMode')).map(({ name }) => name);
  if (valkeys.length === 0) return [];
  const where = valkeys.length === nodes.length ? '' : ` (${formatList(valkeys)})`;
  return [`filters on redis_mode, which is empty on Valkey 8 and newer${where}`];
}

export function warnOfAbsentSeries(
  { groups }: RuleSet,
  { targets }: PrometheusSetup,
  deployment: Deployment,
  problems: Problems,
): void {
  const exporters = targets.filter(({ node }) => node !== null).map(({ exporter }) => exporter);
  for (const { name, at, expression } of groups.flatMap(({ rules }) => rules)) {
    const texts = selectorsOf(expression).flatMap((selector) => [
      ...(metricsNamedBy(selector) ?? []).flatMap((metric) => absentMetricText(metric, exporters)),
      ...emptyModeText(selector, deployment),
    ]);
    for (const text of new Set(texts)) addWarning(problems, at, `rule ${name} ${text}`);
  }
}
