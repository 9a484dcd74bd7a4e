/** Loads a deployment for `check`. Tolerates errors and reads as much of the deployment as possible. */

import { scalingChangesOf } from '../../domain/deployment/changes/podChanges.ts';
import { placeOfChange } from '../../domain/deployment/changes/shownChange.ts';
import { GUESS_ITEM } from '../../domain/deployment/coverage.ts';
import { FLAT_NETWORK } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { withChoice } from '../../domain/deployment/guesses.ts';
import { readPlacement } from '../../domain/deployment/hostGroups.ts';
import type { LoadOptions, StatedChoice } from '../../domain/deployment/loadOptions.ts';
import { checkStructure } from '../../domain/deployment/validation/checkStructure.ts';
import { mixedPodWarningsOf } from '../../domain/scenario/applyChanges.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { rateWarningsOf, warnOfRatesIn } from '../../domain/scenario/unitWarnings.ts';
import { readWorkload, workloadPlacesOf } from '../../domain/scenario/workloadSettings.ts';
import { findManifests } from '../../input/kubernetes/manifestFiles.ts';
import { createLintContext, deploymentOf, type LintContext } from '../../lint/lintContext.ts';
import type { SourcedDeployment } from '../../load/deploymentSource.ts';
import { scalingLoad } from '../../load/loadCache.ts';
import { composeDetailsOf, readDeploymentSource } from '../../load/loadDeployment.ts';
import { prepare } from '../../load/prepare.ts';
import { readScenarioSource } from '../../load/scenarioSource.ts';
import { type Diagnostic, InputError, readOrError, unlessInputError } from '../../util/parsing/diagnostic.ts';
import {
  CHOICE_RULE,
  hasErrors,
  throwIfErrors,
  UNSUPPORTED_RULE,
  uniqueDiagnostics,
} from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { child, itemsOf } from '../../util/parsing/yamlTree.ts';
import { withChangesApplied } from './changedContext.ts';

/**
 * Turns a load error into a context without nodes, so that a file that Docker Compose rejects becomes a
 * finding. Rethrows the error if the path is not a deployment at all.
 */
function contextForRejectedFile(error: InputError, path: string): LintContext {
  const { diagnostics } = error;
  const [first] = diagnostics;
  // Outside YAML files, an error without a lint rule id is no finding: it may only mean that sentinelsim
  // could not tell which nodes the config files describe.
  const isNotAFinding = ({ code, at, rule }: Diagnostic) =>
    (rule === undefined && !/\.ya?ml$/.test(at.file)) ||
    rule === UNSUPPORTED_RULE ||
    pathKind(at.file) !== 'file' ||
    findManifests(at.file).length > 0 ||
    code === 'no-deployment';
  if (first === undefined || diagnostics.some((each) => each.rule !== CHOICE_RULE && isNotAFinding(each)))
    throw error;
  const none = new Map();
  const problems = [...diagnostics];
  const draft = {
    file: pathKind(path) === 'folder' ? path : first.at.file,
    redis: [],
    sentinels: [],
    aliases: none,
    addresses: none,
    wiring: FLAT_NETWORK,
    isRejected: true as const,
    problems,
  };
  return createLintContext(draft, none, null);
}

/** @throws InputError if the path holds neither a deployment nor a scenario. */
export function loadLintContext(path: string, options: LoadOptions): LintContext {
  const source = readScenarioSource(path, options) ?? { path, options, root: undefined };
  const context =
    'draft' in source
      ? withChangesApplied(createLintContext(source.draft, source.boxes, null), source.options)
      : loadFiles(source.path, source.options);
  const overrides = child(child(source.root, 'network'), 'overrides');
  const warnings = rateWarningsOf(options.change);
  warnOfRatesIn(source.root, warnings);
  return {
    ...context,
    problems: [...context.problems, ...warnings],
    prepareTarget: () => unlessInputError(() => prepare(path, { ...options, fault: [] })),
    workloadPlaces: new Map([
      ...(context.workloadPlaces ?? []),
      ...workloadPlacesOf(child(child(source.root, 'deployment'), 'change')),
      ...workloadPlacesOf(source.root),
      ...(options.change ?? []).map((each) => [each.name, placeOfChange(each)] as const),
    ]),
    overridesBytesPerSecond: itemsOf(overrides).flatMap(
      (each) => readWorkload(each, []).conditions?.bandwidthBytesPerSecond ?? [],
    ),
  };
}

/** If the files work only with another choice than our guess, the context is of that choice, and says so. */
export function workingContextOf(
  guessed: LintContext,
  path: string,
  options: LoadOptions,
): { readonly context: LintContext; readonly workingChoice?: StatedChoice } {
  const { workingChoice, notes = [] } = guessed.prepareTarget?.()?.scenario.deployment ?? {};
  if (workingChoice === undefined) return { context: guessed };
  const context = loadLintContext(path, withChoice(options, workingChoice));
  const guesses = notes.filter(({ notChecked }) => notChecked === GUESS_ITEM);
  return { context: { ...context, problems: [...guesses, ...context.problems] }, workingChoice };
}

interface UnchangedFiles {
  readonly draft: DeploymentDraft;
  readonly context: LintContext;
  readonly placement?: SourcedDeployment['placement'];
  readonly proxied?: DeploymentDraft | undefined;
}

const readUnchanged = scalingLoad((path, options, podCounts): UnchangedFiles => {
  const files = readOrError(() => readDeploymentSource(path, options, true, podCounts));
  if (files instanceof InputError) {
    const context = contextForRejectedFile(files, path);
    return { draft: context.draft, context };
  }
  const { draft, placement, withProxies } = files;
  // Findings about the rest would be wrong without a file that is past a limit.
  throwIfErrors(draft.problems.filter(({ code }) => code === 'no-deployment'));
  const proxied = hasErrors(draft.problems) ? undefined : withProxies?.({ ...draft, problems: [] });
  return { draft, context: contextFromFiles(files), placement, proxied };
});

function loadFiles(path: string, options: LoadOptions): LintContext {
  const { context: unchanged, placement, proxied } = readUnchanged(path, options);
  if (unchanged.draft.isRejected) return unchanged;
  const scaled = scalingChangesOf(unchanged.draft, options.change);
  const context = withChangesApplied(unchanged, options, scaled);
  return {
    ...context,
    problems: [
      ...context.problems,
      ...uniqueDiagnostics(proxied?.problems ?? []),
      ...mixedPodWarningsOf(deploymentOf(context), scaled),
    ],
    workloadPlaces: new Map(workloadPlacesOf(placement)),
    prepareProxyTest: () =>
      unlessInputError(() => (proxied?.proxies?.length ? prepare(path, { ...options, fault: [] }) : null)),
  };
}

function contextFromFiles({ draft: rawDraft, placement, compose }: SourcedDeployment): LintContext {
  const { sentinels, redis, problems } = rawDraft;
  // If no Sentinel could be read because of errors, the monitored masters are unknown.
  const areSentinelsRead = sentinels.length === 0 ? !hasErrors(problems) : true;
  const draft = checkStructure(rawDraft, areSentinelsRead, true);
  warnOfRatesIn(placement, problems);
  const names = [...redis, ...sentinels].map(({ node }) => node.name);
  const { boxes, ...siteFields } = readPlacement(placement, names, draft);
  return createLintContext(
    { ...draft, ...siteFields, ...readWorkload(placement, problems) },
    boxes,
    compose === undefined ? null : composeDetailsOf(compose),
  );
}

/** Reads the files again, because rules need more than a deployment keeps. Null if there are none. */
export function lintContextOf({ path, reading = {} }: PreparedRun): LintContext | null {
  return path === '' ? null : unlessInputError(() => loadLintContext(path, reading));
}
