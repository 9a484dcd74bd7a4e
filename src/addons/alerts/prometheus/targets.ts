/** Maps the scrape configurations of a prometheus.yml to the nodes of a deployment. */
import { REDIS_PORT } from '../../../../models/network/ports.ts';
import { resolveNode } from '../../../domain/deployment/addressResolution.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { addWarning, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { formatList } from '../../../util/text/format.ts';
import { DEFAULT_EXPORTER, type ExporterSettings } from '../exporter/settings.ts';
import {
  defaultPrometheusSetup,
  type PrometheusSetup,
  type ScrapeTarget,
  targetsForAllNodes,
} from '../prometheusSetup.ts';
import { omitLabels, type SeriesLabels } from '../promql/labels.ts';
import { type ComposeExporter, findComposeExporters } from './composeExporters.ts';
import type { PrometheusConfig, ScrapeJob, StaticTarget } from './config.ts';
import { applyRelabelings } from './relabel.ts';

/** Parses `redis://user:password@host:6379/0`, `host:6379` or `host`. */
function parseAddress(address: string): { readonly host: string; readonly port: number } {
  const plain = address
    .replace(/^\w+:\/\//, '')
    .replace(/^.*@/, '')
    .replace(/[/?].*$/, '');
  const [, host = plain, port] = /^(.*):(\d+)$/.exec(plain) ?? [];
  return { host, port: port === undefined ? REDIS_PORT : Number(port) };
}

/** Returns the labels that Prometheus stores. Labels that start with `__` are used only for scraping. */
function storedLabels(labels: SeriesLabels): SeriesLabels {
  const hidden = Object.keys(labels).filter((name) => name.startsWith('__'));
  return { instance: labels.__address__ ?? '', ...omitLabels(labels, hidden) };
}

class TargetResolver {
  readonly #deployment: Deployment;
  readonly #exporters: readonly ComposeExporter[];
  readonly #problems: Problems;

  constructor(prepared: PreparedRun, problems: Problems) {
    this.#deployment = prepared.scenario.deployment;
    this.#exporters = findComposeExporters(prepared);
    this.#problems = problems;
  }

  /** The exporter of a node that no target names: the one started with its address, else the first one. */
  exporterOf = (node: string): ExporterSettings => {
    const { redis, sentinels } = this.#deployment;
    const exporters = this.#exporters.filter(({ isCertain }) => isCertain);
    const own = exporters.find(
      ({ address }) =>
        address !== undefined &&
        resolveNode(parseAddress(address), '', [...redis, ...sentinels], this.#deployment) === node,
    );
    return (own ?? exporters[0])?.settings ?? DEFAULT_EXPORTER;
  };

  targetOf(job: ScrapeJob, target: StaticTarget): ScrapeTarget[] {
    const { address, labels } = target;
    const all = applyRelabelings({ ...job.labels, ...labels, __address__: address }, job.relabelings);
    if (all === null) return [];
    const { everyMs, timeoutMs, metricRelabelings: relabelings } = job;
    return [
      { ...this.#resolveNode(all, target), labels: storedLabels(all), everyMs, timeoutMs, relabelings },
    ];
  }

  /**
   * Finds the node behind a target. An exporter queries the address in the `target` parameter, else the
   * address it was started with, else the server on its own host.
   */
  #resolveNode(
    { __param_target: targetParam, __address__: exporter = '' }: SeriesLabels,
    { at }: StaticTarget,
  ): Pick<ScrapeTarget, 'node' | 'isDown' | 'exporter' | 'isStateless'> {
    const { redis, sentinels } = this.#deployment;
    const nodes = [...redis, ...sentinels];
    const service = this.#exporters.find(({ hostnames }) => hostnames.includes(parseAddress(exporter).host));
    const redisAddress = targetParam ?? service?.address;
    const endpoint = parseAddress(redisAddress ?? exporter);
    const node = resolveNode(endpoint, '', nodes, this.#deployment);
    const port = nodes.find(({ name }) => name === node)?.config.port;
    if (redisAddress !== undefined || port !== endpoint.port) {
      const settings = service?.settings ?? (node === null ? DEFAULT_EXPORTER : this.exporterOf(node));
      return { node, exporter: settings, ...(targetParam === undefined ? {} : { isStateless: true }) };
    }
    addWarning(this.#problems, at, `Prometheus cannot scrape ${node} directly and needs an exporter`, {
      shown: `${endpoint.host}:${endpoint.port}`,
      expected: 'metrics_path: /scrape, the exporter as __address__, and the server as __param_target',
    });
    return { node: null, isDown: true, exporter: DEFAULT_EXPORTER };
  }
}

/** `config` is null if there is no prometheus.yml. */
export function resolvePrometheusSetup(
  config: PrometheusConfig | null,
  prepared: PreparedRun,
  problems: Problems,
): PrometheusSetup {
  const { deployment } = prepared.scenario;
  const resolver = new TargetResolver(prepared, problems);
  if (config === null) return defaultPrometheusSetup(deployment, resolver.exporterOf);
  const { path, evaluateEveryMs, everyMs, timeoutMs, jobs } = config;
  const targets = jobs.flatMap((job) => job.targets.flatMap((target) => resolver.targetOf(job, target)));
  const scrapedNodes = new Set(targets.map(({ node }) => node));
  const nodes = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  const missing = nodes.filter((name) => !scrapedNodes.has(name));
  const at = jobs[0]?.at ?? fileStart(path);
  if (missing.length === nodes.length) {
    addWarning(problems, at, 'no scrape target matches a node of the deployment', {
      hint: 'assuming one target per node, with instance="<node>" and job="redis" or job="sentinel"',
    });
    const all = [...targetsForAllNodes(deployment, everyMs, timeoutMs, resolver.exporterOf), ...targets];
    return { targets: all, evaluateEveryMs, path };
  }
  if (missing.length > 0) {
    addWarning(problems, at, `Prometheus does not scrape ${formatList(missing)}`);
  }
  return { targets, evaluateEveryMs, path };
}
