/** From the scrape configurations of a prometheus.yml to the nodes of a deployment that are asked. */
import { REDIS_PORT } from '../../../../models/network/ports.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { nodeAt } from '../../../domain/deployment/whereabouts.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { addWarning, type Problems, startOf } from '../../../util/parsing/problems.ts';
import { list } from '../../../util/text/numbers.ts';
import { everyNode, type Installation, type Target } from '../installation.ts';
import { type Labels, without } from '../promql/labels.ts';
import type { Job, PrometheusConfig, StaticTarget } from './config.ts';
import { exportersIn } from './exporters.ts';
import { relabeled } from './relabel.ts';

/** `redis://user:password@host:6379/0`, `host:6379`, `host`. */
function placeOf(address: string): { readonly host: string; readonly port: number } {
  const plain = address
    .replace(/^\w+:\/\//, '')
    .replace(/^.*@/, '')
    .replace(/[/?].*$/, '');
  const [, host = plain, port] = /^(.*):(\d+)$/.exec(plain) ?? [];
  return { host, port: port === undefined ? REDIS_PORT : Number(port) };
}

/** The labels that are kept: those in front of which two underscores stand were for the way there. */
function keptLabels(labels: Labels): Labels {
  const hidden = Object.keys(labels).filter((name) => name.startsWith('__'));
  return { instance: labels.__address__ ?? '', ...without(labels, hidden) };
}

class Finder {
  readonly #deployment: Deployment;
  readonly #exporters: ReadonlyMap<string, string>;
  readonly #problems: Problems;

  constructor(prepared: PreparedRun, problems: Problems) {
    this.#deployment = prepared.scenario.deployment;
    this.#exporters = exportersIn(prepared);
    this.#problems = problems;
  }

  targetOf(job: Job, target: StaticTarget): Target[] {
    const { address, labels } = target;
    const all = relabeled({ ...job.labels, ...labels, __address__: address }, job.relabelings);
    if (all === null) return [];
    const { everyMs, timeoutMs, metricRelabelings: relabelings } = job;
    return [{ ...this.#askedBy(all, target), labels: keptLabels(all), everyMs, timeoutMs, relabelings }];
  }

  /** An exporter asks whom the request names, or whom it was started for, or the server on its own machine. */
  #askedBy(
    { __param_target: named, __address__: exporter = '' }: Labels,
    { at, address }: StaticTarget,
  ): Pick<Target, 'node' | 'isMute'> {
    const { redis, sentinels } = this.#deployment;
    const nodes = [...redis, ...sentinels];
    const known = named ?? this.#exporters.get(placeOf(exporter).host);
    const place = placeOf(known ?? exporter);
    const node = nodeAt(place, '', nodes, this.#deployment);
    const port = nodes.find(({ name }) => name === node)?.config.port;
    if (known !== undefined || port !== place.port) return { node };
    addWarning(this.#problems, at, `${node} answers no scrapes: Prometheus has to ask an exporter about it`, {
      found: address,
      expected: 'metrics_path: /scrape, the exporter as __address__, and the server as __param_target',
    });
    return { node: null, isMute: true };
  }
}

export function installationOf(
  config: PrometheusConfig,
  prepared: PreparedRun,
  problems: Problems,
): Installation {
  const { deployment } = prepared.scenario;
  const { path, evaluateEveryMs, everyMs, timeoutMs, jobs } = config;
  const finder = new Finder(prepared, problems);
  const targets = jobs.flatMap((job) => job.targets.flatMap((target) => finder.targetOf(job, target)));
  const asked = new Set(targets.map(({ node }) => node));
  const nodes = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  const missing = nodes.filter((name) => !asked.has(name));
  const at = jobs[0]?.at ?? startOf(path);
  if (missing.length === nodes.length) {
    addWarning(problems, at, 'no target leads to a node of the deployment', {
      hint: 'each node is taken for a target, with its name as instance, and job="redis" or job="sentinel"',
    });
    const all = [...everyNode(deployment, everyMs, timeoutMs), ...targets];
    return { targets: all, evaluateEveryMs, path };
  }
  if (missing.length > 0) {
    addWarning(
      problems,
      at,
      `nobody asks ${list(missing)}: no alert can tell of ${missing.length > 1 ? 'them' : 'it'}`,
    );
  }
  return { targets, evaluateEveryMs, path };
}
