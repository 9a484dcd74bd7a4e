/** Validates what a reader has made of a target, and turns it into a deployment. */

import { withChoice } from '../domain/deployment/guesses.ts';
import { omittedArgs, storedOptions } from '../domain/secrets/storedOptions.ts';
import type { WorkloadSizes } from '../input/kubernetes/scaling.ts';
import { applicationLoginsOf } from '../lint/applicationWirings.ts';
import { isShippedFile } from '../util/examplesFolder.ts';
import { type InputError, isInputError, readOrError, unlessInputError } from '../util/parsing/diagnostic.ts';
import { createReadCache } from '../util/readCache.ts';
import { findOpenGuess, type GuessedInput, type OpenGuess } from './otherGuesses.ts';
import '../platforms/install.ts';
import { allowField } from '../domain/deployment/allowedRules.ts';
import { withoutNode } from '../domain/deployment/changes/nodeChanges.ts';
import { podsWithNodes, scalingChangesOf } from '../domain/deployment/changes/podChanges.ts';
import { draftWithServer } from '../domain/deployment/changes/serverChange.ts';
import type { Deployment, DeploymentNode } from '../domain/deployment/deployment.ts';
import {
  type DeploymentDraft,
  directivePositionsOf,
  filesOfNodes,
  type NodeDraft,
} from '../domain/deployment/deploymentDraft.ts';
import { readPlacement } from '../domain/deployment/hostGroups.ts';
import { type LoadOptions, onlyLoadOptions, type StatedChoice } from '../domain/deployment/loadOptions.ts';
import { removeFixableProblems, withResolveHostnames } from '../domain/deployment/validation/assumedFixes.ts';
import { withNodesDown } from '../domain/deployment/validation/blockedStarts.ts';
import { checkStructure } from '../domain/deployment/validation/checkStructure.ts';
import { checkFixedAddresses } from '../domain/deployment/validation/fixedAddresses.ts';
import { withOriginalMasters } from '../domain/deployment/validation/outdatedRoles.ts';
import { addVersionNotes } from '../domain/deployment/versions/versionNote.ts';
import { type LiveSnapshot, LOGIN_ADVICE, LOGIN_ITEM, refusedLogin } from '../domain/liveState/snapshot.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import { warnOfRatesIn } from '../domain/scenario/unitWarnings.ts';
import { readWorkload } from '../domain/scenario/workloadSettings.ts';
import { copyState } from '../engine/copyState.ts';
import type { ComposeDeployment } from '../input/compose/readNodes.ts';
import { scriptedContainersOf } from '../input/compose/scriptedContainers.ts';
import { distinctLibraries } from '../input/compose/usedLibraries.ts';
import { pinnedApplications } from '../lint/composeServices.ts';
import { sharedSentinelIds } from '../lint/configPersistence.ts';
import { type ComposeContext, createLintContext } from '../lint/lintContext.ts';
import { reportLoadTimeFindings } from '../lint/loadTimeRules.ts';
import {
  isAllowSetting,
  readAllowKey,
  readAllowSettings,
  readCacheComments,
  withAllowComments,
} from '../lint/readAllowed.ts';
import { uncheckedContainersOf } from '../lint/uncheckedContainers.ts';
import { isRefutable, rejectUnknownRoles } from '../lint/unknownRoles.ts';
import { resolveExample } from '../util/parsing/examples.ts';
import type { Problems } from '../util/parsing/problems.ts';
import {
  addWarning,
  fileStart,
  hasErrors,
  throwIfErrors,
  UNSUPPORTED_RULE,
  uniqueDiagnostics,
} from '../util/parsing/problems.ts';
import { child } from '../util/parsing/yamlTree.ts';
import { capitalizeAdvice } from '../util/text/format.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { formatOf, reportIgnoredOptions } from './ignoredOptions.ts';
import { scalingLoad } from './loadCache.ts';
import { reportOutsideSetup } from './outsideSetup.ts';
import { reportPossibleAddress } from './possibleAddresses.ts';
import { readProjectThresholds } from './projectThresholds.ts';
import { readTarget } from './readTarget.ts';
import { withTlsFilesChecked } from './tlsFiles.ts';
import { reportUncertainStarts } from './uncertainStarts.ts';
import { reportUnknownStarts } from './unknownStarts.ts';
import { reportUnreadFiles } from './unreadFiles.ts';
import { reportUnreadInstructions } from './unreadInstructions.ts';

/**
 * Reads a deployment's files without validating the result. `check` sets `collectsAllErrors` to collect as many
 * problems as possible.
 */
export function readDeploymentSource(
  path: string,
  options: LoadOptions,
  collectsAllErrors = false,
  podCounts?: WorkloadSizes,
): SourcedDeployment {
  // `allow` applies to every format, and adds to what the files allow.
  const { set: settings = [] } = options;
  const set = settings.filter((each) => !isAllowSetting(each));
  const source = readTarget(path, { ...options, set }, collectsAllErrors, podCounts);
  reportUnknownStarts(source);
  reportOutsideSetup(path, source);
  reportPossibleAddress(source);
  reportUnreadFiles(path, source, options);
  if (source.compose === undefined) {
    source.draft.problems.unshift(...reportIgnoredOptions(options, formatOf(source.draft), path));
  }
  const { kubernetes, snapshot } = source.draft;
  const { readFiles = { withSection: [], others: [] } } = source;
  const nodeFiles = filesOfNodes([...source.draft.redis, ...source.draft.sentinels]);
  reportUnreadInstructions(
    { ...readFiles, others: [...readFiles.others, ...nodeFiles] },
    source.draft.problems,
  );
  reportUncertainStarts(source.draft, (source.compose ?? kubernetes ?? snapshot) !== undefined);
  const checked = withTlsFilesChecked(source.draft, source.compose?.nodes.origins);
  const allowed = [
    ...readAllowKey(child(source.compose?.project.extension ?? undefined, 'allow')),
    ...(source.draft.allowed ?? []),
    ...readAllowSettings(settings),
    ...readCacheComments(source.draft),
  ];
  return {
    ...source,
    draft: { ...draftWithServer(withOriginalMasters(checked), options.change), allowed },
  };
}

/** The container details that lint rules need. */
export function composeDetailsOf({ project, nodes }: ComposeDeployment): ComposeContext {
  const { origins, failed, unrelated = [] } = nodes;
  const isJudged = ({ name }: { readonly name: string }) => !unrelated.includes(name);
  return {
    project: { ...project, services: project.services.filter(isJudged) },
    origins: new Map([...origins].filter(([, { instance }]) => isJudged(instance.service))),
    failed,
    files: project.files,
    withUnrelated: { project, origins },
  };
}

/**
 * Loads and validates a deployment.
 * @throws InputError with every problem that prevents simulation.
 */
export function loadDeployment(path: string, options: LoadOptions = {}): Deployment {
  return locateDeployment(resolveExample(path), options).deployment;
}

/** A deployment, with the path and options that load it without a search. */
export interface LocatedDeployment {
  readonly deployment: Deployment;
  readonly path: string;
  readonly options: LoadOptions;
}

interface UnchangedDeployment extends Omit<LocatedDeployment, 'deployment'> {
  readonly draft: DeploymentDraft;
  readonly deployment: Deployment | InputError;
}

/** The deployment as its files have it, with the path and the options that a search has chosen. */
const readUnchanged = scalingLoad((path, options, podCounts): UnchangedDeployment => {
  const source = readDeploymentSource(path, options, false, podCounts);
  const { path: foundPath = path, overrides = [] } = source.found ?? {};
  const profile = source.compose?.chosenProfiles;
  const chosen = { ...(overrides.length > 0 && { file: overrides }), ...(profile && { profile }) };
  // Manifests that are invalid as they are may be valid once they are scaled.
  const deployment = readOrError(() => deploymentFrom(source, options));
  return { draft: source.draft, deployment, path: foundPath, options: chosen };
});

/** Marks the scripts of a built-in example, unless an option has brought text of the user into the deployment. */
function withShippedScripts(deployment: Deployment): Deployment {
  const { containerSetup, source } = deployment;
  const { path, reading } = source!;
  if (containerSetup === undefined || omittedArgs(storedOptions(reading, deployment)).length > 0)
    return deployment;
  const isShipped = [path, ...(reading.file ?? [])].every(isShippedFile);
  return isShipped ? { ...deployment, containerSetup: { ...containerSetup, isShipped } } : deployment;
}

function locateAsGuessed(path: string, options: LoadOptions): LocatedDeployment {
  const { draft, deployment, ...chosen } = readUnchanged(path, options);
  if (isInputError(deployment)) throw deployment;
  // A program may modify what it gets.
  const found = copyState({ ...chosen, deployment });
  const source = {
    path: found.path,
    reading: onlyLoadOptions({ ...options, ...found.options, change: [], fault: [] }),
  };
  const changed = applyChanges(
    { ...found.deployment, source },
    options,
    scalingChangesOf(draft, options.change),
  );
  return {
    deployment: withShippedScripts(withAllowComments(changed)),
    path: found.path,
    options: { ...options, ...found.options },
  };
}

function withLines<Draft extends NodeDraft>({ node, places }: Draft): Draft['node'] {
  return { ...node, lines: directivePositionsOf(places) };
}

/** Files that do not load may still show their guesses. */
function guessedInputOf(
  path: string,
  options: LoadOptions,
  loaded: LocatedDeployment | InputError,
): GuessedInput | null {
  if (!isInputError(loaded)) return loaded.deployment;
  if (loaded.diagnostics.some(({ rule }) => rule === UNSUPPORTED_RULE)) return null;
  const draft = unlessInputError(() => readDeploymentSource(path, options, true).draft);
  return draft && { ...draft, redis: draft.redis.map(withLines), sentinels: draft.sentinels.map(withLines) };
}

/** The choice is ours, so it is shown as a guess, and no saved run records it as an option of the user. */
function locateAsChosen(path: string, options: LoadOptions, choice: StatedChoice): LocatedDeployment {
  const { deployment, ...located } = locateAsGuessed(path, withChoice(options, choice));
  const { change = [], set = [], hosts = new Map() } = options;
  const typed = { change, set, hosts };
  const asGuessed = <Node extends DeploymentNode>(node: Node): Node =>
    choice.change ? { ...node, server: { ...node.server!, isGuess: true } } : node;
  return {
    path: located.path,
    options: { ...located.options, ...typed },
    deployment: {
      ...deployment,
      redis: deployment.redis.map(asGuessed),
      sentinels: deployment.sentinels.map(asGuessed),
      source: { path: located.path, reading: { ...deployment.source!.reading, ...typed } },
    },
  };
}

const openGuesses = createReadCache<OpenGuess | null>();

/** Like {@link loadDeployment}, for callers that read the files again or save their path. */
export function locateDeployment(path: string, options: LoadOptions): LocatedDeployment {
  const guessed = readOrError(() => locateAsGuessed(path, options));
  const input = guessedInputOf(path, options, guessed);
  const open =
    input &&
    openGuesses([path, { ...onlyLoadOptions(options), fault: [] }], () =>
      findOpenGuess(path, options, input, (each) => locateAsGuessed(path, each).deployment),
    );
  if (open === null) {
    if (isInputError(guessed)) throw guessed;
    return guessed;
  }
  const located = isInputError(guessed) ? locateAsChosen(path, options, open.choice) : guessed;
  const { deployment } = located;
  return {
    ...located,
    deployment: { ...deployment, workingChoice: open.choice, notes: [open.note, ...deployment.notes] },
  };
}

function reportSnapshot({ nodes, assumptions }: LiveSnapshot, folder: string, problems: Problems): void {
  const servers = nodes.filter(({ kind }) => kind === 'server');
  // Any failure of a simulation may then come from the default settings.
  if (servers.some(refusedLogin) && servers.every(({ config }) => config === null))
    addWarning(
      problems,
      fileStart(folder),
      `the servers refused the login of the snapshot, so their settings are unknown. ${capitalizeAdvice(LOGIN_ADVICE)}`,
      {
        notChecked: LOGIN_ITEM,
        code: 'unknown-roles',
      },
    );
  addWarning(problems, fileStart(folder), assumptions.join('; '), {
    hint: 'sentinelsim explain on this folder shows the state of the real cluster',
  });
}

function deploymentFrom(source: SourcedDeployment, options: LoadOptions): Deployment {
  const { name, draft: unchecked, containers, keepsNames, placement, libraries = [], compose } = source;
  const { problems } = unchecked;
  const { asIfMended = false, sentinelsOptional = false } = options;
  if (asIfMended) removeFixableProblems(problems);
  let draft = checkStructure(
    asIfMended ? withResolveHostnames(unchecked) : unchecked,
    !hasErrors(problems),
    !sentinelsOptional,
    options.keepsUnmonitored,
  );
  rejectUnknownRoles(problems);
  if (draft.sentinels.length === 0 && draft.redis.length > 0 && !isRefutable('no-sentinel', problems))
    addWarning(
      problems,
      fileStart(draft.file),
      'there is no Sentinel, so no failover happens when a master fails',
      {
        hint: 'add three Sentinels on three hosts',
        rule: 'no-sentinel',
      },
    );
  if (draft.snapshot !== undefined) reportSnapshot(draft.snapshot, draft.file, problems);
  const names = [...draft.redis, ...draft.sentinels].map(({ node }) => node.name);
  const { boxes: hostGroups, ...siteFields } = readPlacement(placement, names, draft);
  const workload = readWorkload(placement, problems);
  warnOfRatesIn(placement, problems);
  if (!hasErrors(problems)) {
    checkFixedAddresses(draft);
    addVersionNotes(draft);
    const stoppedNodes = reportLoadTimeFindings(
      { ...draft, ...siteFields },
      hostGroups,
      compose === undefined ? null : composeDetailsOf(compose),
    );
    if (asIfMended) removeFixableProblems(problems);
    else draft = withNodesDown(draft, stoppedNodes);
  }
  throwIfErrors(problems);
  const { redis, sentinels, aliases, addresses, wiring } = draft;
  const context = createLintContext(
    draft,
    hostGroups,
    compose === undefined ? null : composeDetailsOf(compose),
  );
  const pinned = compose === undefined ? [] : pinnedApplications(context);
  const applicationLogins = applicationLoginsOf(context);
  const running = { ...draft, ...podsWithNodes(draft, names) };
  const { proxies = [], containerSetup: ofPods, kubernetes } = source.withProxies?.(running) ?? running;
  throwIfErrors(problems);
  const containerSetup = compose ? scriptedContainersOf(compose.nodes.origins, draft) : ofPods;
  const ids = sharedSentinelIds(context);
  const require = unchecked.require ?? readProjectThresholds(compose?.project.extension);
  const deployment: Deployment = {
    name,
    redis: redis.map(withLines),
    sentinels: sentinels.map(withLines).map((node) => {
      const config = { ...node.config, myId: ids.get(node.name) ?? node.config.myId };
      return { ...node, config };
    }),
    boxes: hostGroups,
    ...(draft.conditions && { conditions: draft.conditions }),
    ...workload,
    ...siteFields,
    ...(draft.snapshot && { isSnapshot: true }),
    ...(draft.guesses && { guesses: draft.guesses }),
    ...(draft.hasChartTls && { hasChartTls: true }),
    aliases,
    addresses,
    containers,
    ...(keepsNames === undefined ? {} : { keepsNames }),
    wiring,
    ...(kubernetes && { kubernetes }),
    ...(containerSetup && { containerSetup }),
    ...(libraries.length === 0 ? {} : { libraries: distinctLibraries(libraries, pinned) }),
    ...(pinned.length === 0 ? {} : { pinned }),
    ...(applicationLogins.length > 0 && { applicationLogins }),
    ...(proxies.length === 0 ? {} : { proxies }),
    ...allowField(draft.allowed),
    ...(require.length > 0 && { require }),
    notes: uniqueDiagnostics([...problems, ...uncheckedContainersOf(context)]),
  };
  // Remove nodes that do not start from the networks as well.
  const absent = [...wiring.networks.keys()].filter((node) => !names.includes(node));
  return absent.reduce(withoutNode, deployment);
}
