/** Turns a study request into a {@link Study}: its variants, faults and requirements. */

import { withData } from '../../domain/scenario/dataset.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { APP_CLIENT_NAME } from '../../experiment/faults/studyInjections.ts';
import { DEFAULT_PRESET, PRESETS } from '../../experiment/faults/yearlyRates.ts';
import { readRequirements } from '../../experiment/requirements/requirements.ts';
import type { Application } from '../../experiment/runner/applications.ts';
import { selectApplications } from '../../experiment/runner/applications.ts';
import { rdbOnlyServers, snapshotIntervalMs } from '../../experiment/runner/rdbSnapshots.ts';
import { prepare } from '../../input/load/prepare.ts';
import { configuredMastersOf } from '../../simulation/run/masterGroups.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  fileStart,
  type Problems,
  throwIfErrors,
  uniqueDiagnostics,
} from '../../util/parsing/problems.ts';
import { formatList, formatNumber, pluralize } from '../../util/text/format.ts';
import { formatYearlyDuration } from '../../util/text/formatEstimates.ts';
import { settingOf } from './dimensions.ts';
import { loadDrill } from './drills.ts';
import type { Study, StudyRequirement, Variant } from './studyDefinition.ts';
import type { DeploymentSource, StudyRequest } from './studyFile.ts';
import { suggestDimensions } from './suggestDimensions.ts';
import { buildVariant, combinations, type VariantBase, variantNameOf } from './variants.ts';

/** The seed, the run and time limits, and the simulator build of a study. */
export interface StudyRunOptions {
  readonly seed: number;
  readonly runs: number;
  readonly isFixed?: boolean;
  readonly timeMs: number | null;
  readonly build: string;
  /** The command that reproduces the result. */
  readonly command: string;
}

/**
 * The requested client library, or else the one that the deployment's own services use. Null if there is
 * neither.
 */
function libraryOf({ scenario }: PreparedRun, requested: Application | null): Application | null {
  return requested ?? selectApplications([], scenario.deployment).find(({ isOwn }) => isOwn) ?? null;
}

/** The base scenario of all variants: no faults, and one writing client. */
function baseOf(prepared: PreparedRun, requested: Application | null): VariantBase {
  const { scenario } = prepared;
  const library = libraryOf(prepared, requested)?.library;
  const client = {
    ...scenario.clients[0]!,
    name: APP_CLIENT_NAME,
    ...(library === undefined ? {} : { library }),
  };
  const faultFree = { ...scenario, timeline: [], expect: [], clients: [client] };
  return {
    prepared,
    scenario: scenario.dataset.keys > 0 ? faultFree : withData(faultFree, defaultDataBytes(scenario)),
  };
}

const DEFAULT_DATA_BYTES = 1_000_000_000;

/** The data set size if the user gives none: 1 GB, or half of the smallest `maxmemory` if that is less. */
function defaultDataBytes({ deployment }: Scenario): number {
  const limits = deployment.redis.map(({ config }) => config.maxmemoryBytes).filter((bytes) => bytes > 0);
  return Math.min(DEFAULT_DATA_BYTES, ...limits.map((bytes) => bytes / 2));
}

const YEARLY_SUFFIX = / a year$/;

/**
 * Parses requirements. The suffix "a year", as in `needless failovers atMost 2 a year`, makes a requirement
 * yearly.
 */
function requirementsOf(texts: readonly string[], { deployment }: Scenario): StudyRequirement[] {
  return [...new Set(texts)].flatMap((text) => {
    const isYearly = YEARLY_SUFFIX.test(text);
    const plain = text.replace(YEARLY_SUFFIX, '').replace(/^needless /, '');
    return readRequirements([plain], deployment, [APP_CLIENT_NAME]).map((each) => ({
      ...each,
      text,
      isYearly,
    }));
  });
}

function titleOf(
  { question, dimensions, namedVariants }: StudyRequest,
  variants: readonly Variant[],
): string {
  if (question !== null) return question;
  const varied = dimensions.map((settings) => {
    const texts = settings.map(({ name, value }) => settingOf(name, value).text);
    return `${settings[0]!.name}: ${texts.length === 1 ? texts[0] : `${texts.slice(0, -1).join(', ')} or ${texts.at(-1)}`}?`;
  });
  if (varied.length > 0) return varied.join(' ');
  const names = variants.map(({ name }) => name);
  if (names.length === 1 && namedVariants.length === 0) return 'What does a year cost?';
  return `${names.slice(0, -1).join(', ')} or ${names.at(-1)}?`;
}

function nodeCountsText(deployment: Scenario['deployment']): string {
  const { redis, sentinels } = deployment;
  const masters = configuredMastersOf(deployment).length;
  return formatList([
    pluralize(masters, 'master'),
    pluralize(redis.length - masters, 'replica'),
    pluralize(sentinels.length, 'Sentinel'),
  ]);
}

/** Names each deployment after the last path segment that is unique to it, e.g. `before` and `after`. */
function deploymentNames(sources: readonly DeploymentSource[]): (string | null)[] {
  if (sources.length === 1) return [null];
  const parts = sources.map(({ path }) => path.split('/').filter((part) => part !== '' && part !== '.'));
  const lastUniqueSegment = (segments: readonly string[]) =>
    segments.findLast((part) => parts.filter((other) => other.includes(part)).length === 1);
  return parts.map((segments, index) => lastUniqueSegment(segments) ?? `${segments.at(-1)} ${index + 1}`);
}

/**
 * States the maximum age of the RDB snapshot at the time of a fault, for servers without an append-only file.
 */
function rdbAgeText(variants: readonly Variant[]): string[] {
  const everyMs = variants.flatMap(({ scenario: { deployment, clients } }) =>
    rdbOnlyServers(deployment).map(({ config }) => snapshotIntervalMs(config, clients[0]!.writeUs! / 1000)),
  );
  return everyMs.length === 0
    ? []
    : [
        `With RDB alone the latest dump is up to ${formatYearlyDuration(Math.max(...everyMs))} old when a fault comes, as save points have it at this pace of writes.`,
      ];
}

/** Settings that only affect clients that read from replicas. */
const REPLICA_READ_SETTINGS = [
  'parallel-syncs',
  'repl-backlog-size',
  'repl-backlog-ttl',
  'repl-diskless-load',
];

function assumptionsOf(
  { deployment, dataset }: Scenario,
  hasHostGroups: boolean,
  variants: readonly Variant[],
  readsFromReplicas: boolean,
): string[] {
  const megabytes = Math.round((dataset.keys * dataset.valueBytes) / 1_000_000);
  const masters = deployment.redis.filter(({ config }) => config.replicaof === null).length;
  return [
    ...(hasHostGroups
      ? []
      : [
          'One server and one Sentinel share a machine; x-sentinelsim: { boxes: { a: [redis-master, redis-sentinel-1] } } in the compose file says it otherwise.',
        ]),
    ...(variants.some(({ settings }) => settings.some(({ name }) => name === 'data'))
      ? []
      : [`There are ${formatNumber(megabytes)} MB of data: --vary data=5gb tries another size.`]),
    `Variants are ranked by the time in which writes fail${readsFromReplicas ? ' or no replica can be read' : ''}, and the time that lost writes were worth; all data gone counts as a day.`,
    'Where a cluster does not come back by itself, somebody mends it after 30 min.',
    ...rdbAgeText(variants),
    ...(masters > 1 ? ['Only the first master is looked at.'] : []),
  ];
}

/** Adds suggested settings to vary if the request has a single deployment and varies nothing. */
function withSuggestions(request: StudyRequest): {
  readonly request: StudyRequest;
  readonly because: readonly string[];
} {
  const { sources, dimensions, namedVariants } = request;
  if (sources.length !== 1 || dimensions.length + namedVariants.length > 0) return { request, because: [] };
  const { scenario } = prepare(sources[0]!.path, sources[0]!.reading);
  const suggestions = suggestDimensions(scenario.deployment);
  return { request: { ...request, dimensions: suggestions.dimensions }, because: suggestions.because };
}

/**
 * Reports an error if the cluster accepts no writes even without a fault, because simulating faults would
 * show nothing.
 */
export function reportUnwritable(
  { name, scenario }: Pick<Variant, 'name' | 'scenario'>,
  at: Position,
  problems: Problems,
): void {
  const simulation = new Simulation(prepareScenario(scenario), 1);
  simulation.runTo(0);
  const [client] = simulation.document().clients;
  if (client === undefined || client.acked > 0) return;
  const found = Object.keys(client.refused).join(', ');
  addError(problems, at, `${name}: nobody can write, even before anything happens`, {
    found: found === '' ? 'no acknowledged write' : found,
    expected: 'a deployment that takes writes',
    hint: found.includes('NOREPLICAS') ? 'set min-replicas-to-write to 0 there' : '',
  });
}

/** @throws InputError if a setting, fault or requirement is invalid. */
export function planStudy(original: StudyRequest, options: StudyRunOptions): Study {
  const { request, because } = withSuggestions(original);
  const problems: Problems = [];
  const prepared = request.sources.map(({ path, reading }) => prepare(path, reading));
  const bases = prepared.map((each) => baseOf(each, request.application));
  const names = deploymentNames(request.sources);
  const [first] = bases;
  const isGrid = request.dimensions.length > 0 || request.namedVariants.length === 0;
  const grid = bases.flatMap((base, index) =>
    combinations(isGrid ? request.dimensions : []).map((settings) => {
      const deploymentName = names[index]!;
      const choices = settings.filter((setting) =>
        request.dimensions.some((all) => all.length > 1 && all.includes(setting)),
      );
      const choiceName =
        choices.length === 0 ? null : variantNameOf(choices.map(({ name, value }) => settingOf(name, value)));
      const variant = buildVariant(
        base,
        settings,
        settings.length === 0 ? (deploymentName ?? 'as it is') : choiceName,
        problems,
      );
      if (deploymentName === null) return variant;
      const name = settings.length === 0 ? deploymentName : `${deploymentName}: ${variant.name}`;
      return { ...variant, name, isCurrent: variant.isCurrent && index === 0 };
    }),
  );
  const namedVariants = request.namedVariants.map(({ name, settings, source }) => {
    const base = source === null ? first! : baseOf(prepare(source.path, source.reading), request.application);
    const variant = buildVariant(base, settings, name, problems);
    return { ...variant, isCurrent: variant.isCurrent && source === null };
  });
  throwIfErrors(problems);
  const variants = [...(isGrid ? grid : []), ...namedVariants];
  for (const variant of variants) reportUnwritable(variant, fileStart(variant.path), problems);
  const faults = (request.faults ?? PRESETS[DEFAULT_PRESET]!).map((fault) =>
    'scenario' in fault ? loadDrill(fault, variants, problems) : fault,
  );
  throwIfErrors(problems);
  const { library, writeUs } = first!.scenario.clients[0]!;
  const { deployment } = first!.scenario;
  const isRead = variants.some(({ settings }) =>
    settings.some(({ name }) => REPLICA_READ_SETTINGS.includes(name)),
  );
  return {
    question: titleOf(request, variants),
    deployment: `${deployment.name}: ${nodeCountsText(deployment)}`,
    variants,
    isComparison: request.sources.length > 1,
    faults,
    requirements: requirementsOf(request.require, first!.scenario),
    isRead,
    application: {
      name: library?.like ?? 'an application with a time-out of 1 s',
      writesPerSecond: Math.round(1_000_000 / writeUs!),
    },
    assumptions: [...because, ...assumptionsOf(first!.scenario, deployment.boxes.size > 0, variants, isRead)],
    notes: uniqueDiagnostics(bases.flatMap(({ scenario }) => scenario.deployment.notes)),
    ...options,
  };
}
