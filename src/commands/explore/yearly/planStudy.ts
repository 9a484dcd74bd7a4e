/** Turns a study request into a {@link Study}: its variants, faults and requirements. */

import { libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import { SITE_LATENCY } from '../../../domain/deployment/changes/placementChanges.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { withTestClients } from '../../../experiment/faults/testClients.ts';
import {
  collectRequirements,
  isYearlyThreshold,
  projectThresholdsOf,
} from '../../../experiment/requirements/requirements.ts';
import { reportUnwritable } from '../../../experiment/runner/reportUnwritable.ts';
import { configuredMastersOf } from '../../../simulation/run/masterGroups.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import {
  fileStart,
  type Problems,
  throwIfErrors,
  uniqueDiagnostics,
} from '../../../util/parsing/problems.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import { asksAboutCurrent, withNumberedPasswords, withSuggestions } from '../shared/completeRequest.ts';
import { settingOf, standardName } from '../shared/dimensions.ts';
import type { GoalAnswer } from '../shared/goalAnswer.ts';
import { planVariants } from '../shared/planVariants.ts';
import { variedSettingsOf } from '../shared/settingValues.ts';
import type { Study, Variant } from '../shared/studyDefinition.ts';
import type { StudyRequest } from '../shared/studyFile.ts';
import { needsTest, requirementsOf } from '../shared/studyRequirements.ts';
import { assertStudySize } from '../shared/studySize.ts';
import { faultsOf } from './selectFaults.ts';
import { assumptionTexts, caveatTexts, setupOf } from './studyAssumptions.ts';
import { planTimelines } from './timelines.ts';

/** The seed, the run and time limits, and the simulator build of a study. */
export interface StudyRunOptions {
  readonly seed: number;
  readonly runs: number;
  /** False if `runs` is the default of a year, which is too many for a timeline. */
  readonly hasOwnRuns?: boolean;
  readonly isFixed?: boolean;
  readonly goalSearch?: GoalAnswer;
  readonly timeMs: number | null;
  readonly build: string;
  /** The command that reproduces the result. */
  readonly command: string;
}

const alternativesText = (texts: readonly string[]) =>
  texts.length === 1 ? texts[0]! : `${texts.slice(0, -1).join(', ')} or ${texts.at(-1)}`;

function questionOf({ question, dimensions }: StudyRequest, variants: readonly Variant[]): string {
  if (question !== null) return question;
  const varied = dimensions.map((settings) => {
    const texts = settings.map((each) => settingOf({ ...each, name: standardName(each.name) }).text);
    return `${standardName(settings[0]!.name)}: ${alternativesText(texts)}?`;
  });
  if (varied.length > 0) return varied.join(' ');
  if (variants.length === 1) return 'How much downtime and data loss does a year bring?';
  return `${alternativesText(variants.map(({ name }) => name))}?`;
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

/** Settings that only affect clients that read from replicas. */
const REPLICA_READ_SETTINGS = [
  'parallel-syncs',
  'repl-backlog-size',
  'repl-backlog-ttl',
  'repl-diskless-load',
];

/** `--change site-latency` needs sites. If only the variants have them, it becomes a setting of each variant. */
function withLatencyAfterSites(request: StudyRequest): StudyRequest {
  const { sources, dimensions } = request;
  const latency = sources[0]?.reading.change?.findLast(({ name }) => name === SITE_LATENCY);
  if (latency === undefined || !dimensions.flat().some(({ name }) => name === 'sites')) return request;
  const at = fileStart(`--change ${SITE_LATENCY}=${latency.value}`);
  return {
    ...request,
    sources: sources.map(({ reading: { change = [], ...reading }, ...source }) => ({
      ...source,
      reading: { ...reading, change: change.filter(({ name }) => name !== SITE_LATENCY) },
    })),
    dimensions: [[{ ...latency, nameAt: at, valueAt: at }], ...dimensions],
  };
}

/**
 * Why the current configuration cannot be added to the requested variants, which are valid without it. Null
 * if it can.
 */
function baselineObstacle(
  request: StudyRequest,
  requested: readonly Variant[],
  baseline: Variant,
): string | null {
  const problems: Problems = [];
  reportUnwritable(baseline, fileStart(baseline.path), problems);
  if (problems.length > 0) return 'no write succeeds on it, even without a fault';
  faultsOf(request, [...requested, baseline], problems);
  return problems.length > 0 ? 'a scenario under faults names a node that it lacks' : null;
}

/** @throws InputError if a setting, fault or requirement is invalid. */
export function planStudy(
  original: StudyRequest,
  { hasOwnRuns = false, ...options }: StudyRunOptions,
): Study {
  const { request, because } = withSuggestions(withLatencyAfterSites(withNumberedPasswords(original)));
  assertStudySize(request, options);
  const problems: Problems = [];
  const { bases, requested, baseline } = planVariants(request, problems);
  throwIfErrors(problems);
  for (const variant of requested) reportUnwritable(variant, fileStart(variant.path), problems);
  const obstacle = baseline && baselineObstacle(request, requested, baseline);
  const variants = baseline === null || obstacle !== null ? requested : [...requested, baseline];
  const faults = faultsOf(request, variants, problems);
  throwIfErrors(problems);
  const { scenario } = bases[0]!;
  const { library, writeUs } = scenario.clients[0]!;
  const isRead = variants.some(({ settings }) =>
    settings.some(({ name }) => REPLICA_READ_SETTINGS.includes(name)),
  );
  const varied = variedSettingsOf(variants, bases.length > 1);
  const isAboutCurrent = asksAboutCurrent(original);
  const own = planTimelines(request, bases, { ...options, variants, varied, isAboutCurrent }, hasOwnRuns);
  // A timeline also takes thresholds that a year cannot measure.
  const require = [
    ...projectThresholdsOf(bases[0]!.prepared).filter(isYearlyThreshold),
    ...request.require,
  ].filter(
    (text) =>
      !needsTest(text) &&
      (!(own.timelines || options.goalSearch) || unlessInputError(() => requirementsOf([text], scenario))),
  );
  const testThresholds = request.require.filter(needsTest);
  // A mistake in these would otherwise show only after the year.
  collectRequirements(withTestClients(bases[0]!.prepared), testThresholds, { hasFile: false });
  const caveats = [
    ...(obstacle === null ? [] : [`The current configuration is not compared, because ${obstacle}.`]),
    ...own.caveats,
    ...caveatTexts(variants),
  ];
  return {
    question: questionOf(request, variants),
    deployment: `${scenario.deployment.name}: ${nodeCountsText(scenario.deployment)}`,
    variants,
    varied,
    ...own,
    isComparison: request.sources.length > 1,
    isAboutCurrent,
    faults,
    requirements: requirementsOf(require, scenario),
    ...(testThresholds.length > 0 && { testThresholds }),
    isRead,
    application: {
      name: library === undefined ? 'a generic client' : libraryLabel(library),
      writesPerSecond: Math.round(1_000_000 / writeUs!),
    },
    setup: setupOf(bases, variants, request),
    assumptions: [...because, ...assumptionTexts(bases, variants, isRead), ...caveats],
    caveats,
    notes: uniqueDiagnostics(
      bases.slice(0, request.sources.length).flatMap((base) => base.scenario.deployment.notes),
    ),
    ...options,
  };
}
