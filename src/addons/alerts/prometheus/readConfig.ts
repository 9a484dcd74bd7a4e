/** Reads prometheus.yml: scrape targets, intervals, labels and relabeling rules. */
import { dirname, resolve } from 'node:path';
import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { readText } from '../../../util/parsing/readFiles.ts';
import {
  child,
  childText,
  entriesOf,
  itemsOf,
  readYaml,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import type { SeriesLabels } from '../promql/labels.ts';
import type { PrometheusConfig, ScrapeJob, StaticTarget } from './config.ts';
import { GLOBAL_KEYS, JOB_KEYS, TOP_KEYS } from './configKeys.ts';
import { readRelabelings } from './readRelabelings.ts';
import { readDurationMs, readList, rejectUnknownKeys } from './readValues.ts';

/** Prometheus' default scrape and evaluation interval. */
const DEFAULT_INTERVAL_MS = 60_000;
const DEFAULT_TIMEOUT_MS = 10_000;

export function isPrometheusConfig(root: YamlNode): boolean {
  return ['scrape_configs', 'rule_files', 'alerting'].some((key) => child(root, key) !== undefined);
}

function readStringMap(node: YamlNode | undefined): SeriesLabels {
  return Object.fromEntries(
    entriesOf(node).map(([key, { value }]) => [key, value.kind === 'scalar' ? value.text : '']),
  );
}

function readStaticTargets(groups: readonly YamlNode[], problems: Problems): StaticTarget[] {
  return groups.flatMap((group) => {
    rejectUnknownKeys(group, ['targets', 'labels'], problems);
    return readList(group, 'targets', problems).flatMap((target) =>
      target.kind === 'scalar'
        ? { address: target.text, labels: readStringMap(child(group, 'labels')), at: target.at }
        : [],
    );
  });
}

/** Reads the targets from the files listed under `file_sd_configs`. */
function readFileSdTargets(node: YamlNode, path: string, problems: Problems): StaticTarget[] {
  const files = readList(node, 'file_sd_configs', problems).flatMap((each) =>
    readList(each, 'files', problems),
  );
  return files.flatMap((file) => {
    if (file.kind !== 'scalar') return [];
    const name = resolve(dirname(path), file.text);
    const opened = readText(name);
    if ('error' in opened) {
      addWarning(problems, file.at, `cannot read the targets of this file: ${opened.error}`, {
        found: file.text,
      });
      return [];
    }
    return readStaticTargets(itemsOf(readYaml(opened.text, name, problems) ?? undefined), problems);
  });
}

interface ScrapeTiming {
  readonly everyMs: number;
  readonly timeoutMs: number;
}

/**
 * Reads the scrape interval and timeout. An explicit timeout longer than the interval is an error; an
 * inherited one is capped at the interval.
 */
function readScrapeTiming(
  node: YamlNode | undefined,
  inherited: ScrapeTiming,
  problems: Problems,
): ScrapeTiming {
  const everyMs = readDurationMs(node, 'scrape_interval', problems) || inherited.everyMs;
  const explicitTimeoutMs = readDurationMs(node, 'scrape_timeout', problems) || null;
  if (explicitTimeoutMs !== null && explicitTimeoutMs > everyMs) {
    addError(problems, child(node, 'scrape_timeout')!.at, 'scrape_timeout is longer than scrape_interval', {
      found: childText(node, 'scrape_timeout') ?? '',
      expected: `at most ${everyMs / 1000}s`,
    });
  }
  return { everyMs, timeoutMs: explicitTimeoutMs ?? Math.min(inherited.timeoutMs, everyMs) };
}

function readJob(node: YamlNode, inherited: ScrapeTiming, path: string, problems: Problems): ScrapeJob[] {
  rejectUnknownKeys(node, JOB_KEYS, problems, (key) => key.endsWith('_sd_configs'));
  const name = childText(node, 'job_name');
  if (name === undefined) {
    addError(problems, node.at, 'the scrape config has no job_name', { expected: 'job_name: <name>' });
    return [];
  }
  const parameters = entriesOf(child(node, 'params')).map(([key, { value }]) => {
    const [first] = itemsOf(value);
    return [`__param_${key}`, first?.kind === 'scalar' ? first.text : ''] as const;
  });
  return [
    {
      ...{ name, at: child(node, 'job_name')!.at },
      ...readScrapeTiming(node, inherited, problems),
      labels: {
        job: name,
        __scheme__: childText(node, 'scheme') ?? 'http',
        __metrics_path__: childText(node, 'metrics_path') ?? '/metrics',
        ...Object.fromEntries(parameters),
      },
      targets: [
        ...readStaticTargets(readList(node, 'static_configs', problems), problems),
        ...readFileSdTargets(node, path, problems),
      ],
      relabelings: readRelabelings(node, 'relabel_configs', problems),
      metricRelabelings: readRelabelings(node, 'metric_relabel_configs', problems),
    },
  ];
}

function rejectDuplicateJobs(jobs: readonly ScrapeJob[], problems: Problems): void {
  const names = new Set<string>();
  for (const { name, at } of jobs) {
    if (names.has(name)) addError(problems, at, 'two scrape configs have the same job_name', { shown: name });
    names.add(name);
  }
}

export function readPrometheusConfig(root: YamlNode, path: string, problems: Problems): PrometheusConfig {
  rejectUnknownKeys(root, TOP_KEYS, problems);
  const global = child(root, 'global');
  rejectUnknownKeys(global, GLOBAL_KEYS, problems);
  const timing = readScrapeTiming(
    global,
    { everyMs: DEFAULT_INTERVAL_MS, timeoutMs: DEFAULT_TIMEOUT_MS },
    problems,
  );
  const jobs = readList(root, 'scrape_configs', problems).flatMap((each) =>
    readJob(each, timing, path, problems),
  );
  rejectDuplicateJobs(jobs, problems);
  return {
    path,
    ...timing,
    evaluateEveryMs: readDurationMs(global, 'evaluation_interval', problems) || DEFAULT_INTERVAL_MS,
    ruleFiles: readList(root, 'rule_files', problems).flatMap((each) =>
      each.kind === 'scalar' ? { pattern: each.text, at: each.at } : [],
    ),
    jobs,
  };
}
