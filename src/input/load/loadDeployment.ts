/**
 * Loads a deployment from any supported format: a Docker Compose project, a folder of configuration files, or
 * Helm chart values.
 */

import '../../platforms/install.ts';
import { basename, dirname, resolve } from 'node:path';
import { allowField } from '../../domain/deployment/allowedRules.ts';
import { withoutNode } from '../../domain/deployment/changes/nodeChanges.ts';
import { podsWithNodes } from '../../domain/deployment/changes/podChanges.ts';
import { changedServerOf, draftWithServer } from '../../domain/deployment/changes/serverChange.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { directivePositionsOf, filesOfNodes } from '../../domain/deployment/deploymentDraft.ts';
import { readPlacement } from '../../domain/deployment/hostGroups.ts';
import { type LoadOptions, loadOptionsToArgs } from '../../domain/deployment/loadOptions.ts';
import {
  removeFixableProblems,
  withResolveHostnames,
} from '../../domain/deployment/validation/assumedFixes.ts';
import { withNodesDown } from '../../domain/deployment/validation/blockedStarts.ts';
import { checkStructure } from '../../domain/deployment/validation/checkStructure.ts';
import { checkFixedAddresses } from '../../domain/deployment/validation/fixedAddresses.ts';
import { withOriginalMasters } from '../../domain/deployment/validation/outdatedRoles.ts';
import { addVersionNotes } from '../../domain/deployment/versions/versionNote.ts';
import { applyChanges } from '../../domain/scenario/applyChanges.ts';
import { warnOfRatesIn } from '../../domain/scenario/unitWarnings.ts';
import { readWorkload } from '../../domain/scenario/workloadSettings.ts';
import { withValuesToMask } from '../../domain/secrets/ownSecrets.ts';
import { rememberDeployment } from '../../domain/secrets/rememberDeployment.ts';
import { rememberLaterPasswords } from '../../platforms/runtime/laterPasswords.ts';
import { InputError, readOrError, unlessInputError } from '../../util/parsing/diagnostic.ts';
import { EXAMPLE_HINT, resolveExample } from '../../util/parsing/examples.ts';
import {
  addError,
  addNote,
  addWarning,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  throwIfErrors,
  toInputError,
  UNSUPPORTED_RULE,
  uniqueDiagnostics,
} from '../../util/parsing/problems.ts';
import { listFolder, pathKind } from '../../util/parsing/readFiles.ts';
import { child, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';
import { rememberPasswordsIn, withIsolatedSecrets } from '../../util/text/knownPasswords.ts';
import { librariesWithOptions } from '../compose/clientOptions.ts';
import { composeProxies } from '../compose/haproxyServices.ts';
import { isVersion1Format } from '../compose/parser/composeSchema.ts';
import {
  findSubfolderProjects,
  readCompose,
  readMachineFolders,
  readSplitProject,
  readWithSiblingMachines,
} from '../compose/readCompose.ts';
import type { ComposeDeployment } from '../compose/readNodes.ts';
import { scriptedContainersOf } from '../compose/scriptedContainers.ts';
import { applicationServices, distinctLibraries } from '../compose/usedLibraries.ts';
import { readConfFolder } from '../conf/confFolder.ts';
import { isHelmValues, rejectOtherValues } from '../helm/chartDetection.ts';
import { areHelmValues, valuesFileOf } from '../helm/valuesFiles.ts';
import { withHaproxyWorkloads } from '../kubernetes/haproxyWorkloads.ts';
import { findManifests } from '../kubernetes/manifestFiles.ts';
import { readManifests } from '../kubernetes/readManifests.ts';
import { definesRedis } from '../kubernetes/relatedManifests.ts';
import { withoutProxyClients } from '../lint/applicationCode.ts';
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
import { readFileWithBase, readFolder } from './chooseDeployment.ts';
import type { DeploymentSource } from './deploymentSource.ts';
import { hasPlainFiles, isComposeFolder } from './folderFormat.ts';
import { readHelm, readRelease } from './helmSources.ts';
import { formatOf, reportIgnoredOptions } from './ignoredOptions.ts';
import { dockerfilesOf, mayFillIn } from './imageFiles.ts';
import { readProjectThresholds } from './projectThresholds.ts';
import { plainOrRendered } from './renderedTargets.ts';
import { rejectPlaceholders } from './setupFiles.ts';
import { withTlsFilesChecked } from './tlsFiles.ts';
import { reportUncertainStarts } from './uncertainStarts.ts';
import { reportUnknownStarts } from './unknownStarts.ts';
import { reportUnreadFiles } from './unreadFiles.ts';
import { reportUnreadInstructions } from './unreadInstructions.ts';
import { rejectWrongPath } from './wrongFile.ts';

/** Whether a YAML file describes a deployment rather than a scenario. */
export function isDeployment(root: YamlNode): boolean {
  const isCompose = child(root, 'services') !== undefined || child(root, 'include') !== undefined;
  return isCompose || isVersion1Format(root) || isHelmValues(root);
}

const UNKNOWN_START =
  'the config files go into this image, and nothing that was read says how its containers start';
const START_HINT =
  'pass the Compose file or the manifests that run the image, or write a Compose file that builds it';

function unknownStartError(dockerfile: string): InputError {
  const problems: Problems = [];
  addError(problems, fileStart(dockerfile), UNKNOWN_START, { hint: START_HINT, rule: UNSUPPORTED_RULE });
  return toInputError(problems);
}

/**
 * Reads a folder without a compose file: Helm values if it has them, otherwise one configuration file per
 * node.
 */
function readPlainFolder(folder: string, options: LoadOptions, collectsAllErrors: boolean): DeploymentSource {
  const problems: Problems = [];
  const values = valuesFileOf(folder, options.file ?? [], problems);
  if (values !== undefined) return readHelm(values, options, problems);
  const draft = readConfFolder(folder, options.hosts ?? new Map(), problems, changedServerOf(options.change));
  const subprojects = findSubfolderProjects(folder).map((file) => dirname(file));
  // Configuration files that belong to compose projects in subfolders do not form a deployment on their own.
  const hasOwnConf = listFolder(folder).some((name) => name.endsWith('.conf'));
  if (subprojects.length > 0 && (draft === null || (!hasOwnConf && hasErrors(problems)))) {
    const errors: Problems = [];
    const names = formatList(subprojects.map((path) => basename(path)));
    const text = `the folder has no Compose file, but ${subprojects.length === 1 ? `its subfolder ${names} has one` : `its subfolders ${names} each have one`}`;
    addError(errors, fileStart(folder), text, {
      expected: 'the folder of one project',
      hint: `pass the folder ${subprojects[0]}`,
    });
    throw toInputError(errors);
  }
  if (draft === null) {
    addError(problems, fileStart(folder), 'the folder has no Compose file and no Redis config files', {
      expected: 'compose.yaml or docker-compose.yml, or redis.conf and sentinel.conf files',
      hint: EXAMPLE_HINT,
    });
    throw toInputError(problems);
  }
  const dockerfiles = dockerfilesOf(draft);
  // Errors in a template say nothing about the file that Redis reads.
  const faultyFiles = problems.filter(({ severity }) => severity === 'error').map(({ at }) => at.file);
  const editor = dockerfiles.find((each) => faultyFiles.some((file) => mayFillIn(each, file)));
  if (editor !== undefined) throw unknownStartError(editor);
  rejectPlaceholders(problems);
  // Addresses cannot be resolved to nodes while a file is missing. A rejected line leaves the rest readable.
  const isRejectedLine = ({ rule = '' }: Problems[number]) =>
    ['bad-directive', 'hostname-not-resolved'].includes(rule);
  if (!collectsAllErrors || hasErrors(problems.filter((each) => !isRejectedLine(each))))
    throwIfErrors(problems);
  const [dockerfile] = dockerfiles;
  if (dockerfile !== undefined) {
    const isComplete =
      draft.redis.some(({ node }) => node.config.replicaof !== null) &&
      draft.sentinels.every(({ node }) => node.config.masters.length > 0);
    // A start script probably adds what the files lack, so findings about that would be false.
    if (!isComplete && !hasOwnConf) throw unknownStartError(dockerfile);
    addNote(draft.problems, fileStart(dockerfile), UNKNOWN_START, { hint: START_HINT, rule: CHOICE_RULE });
  }
  return { name: basename(resolve(folder)), draft, containers: false, dockerfile };
}

function composeSource(compose: ComposeDeployment, containers: boolean): DeploymentSource {
  const { project, nodes: draft } = compose;
  const placement = project.extension ?? undefined;
  const applications = applicationServices(project.services, draft.origins);
  const clients = withoutProxyClients(applications).map(({ name }) => name);
  const libraries = librariesWithOptions(project, applications, draft.problems).filter(({ service }) =>
    clients.includes(service),
  );
  const withProxies = (valid: DeploymentDraft) => ({
    ...valid,
    proxies: composeProxies(project, applications, valid),
  });
  const readFiles = {
    withSection: project.invocations.flatMap(({ files }) => files),
    others: project.services.map(({ at }) => at.file),
    section: placement,
  };
  return { name: project.name, draft, containers, placement, libraries, withProxies, compose, readFiles };
}

function singleProjectSource(compose: ComposeDeployment, options: LoadOptions): DeploymentSource {
  const { project, nodes } = compose;
  if (options.hosts !== undefined && options.hosts.size > 0) {
    addError(nodes.problems, fileStart(project.file), '--hosts does not apply to a Compose file', {
      found: loadOptionsToArgs({ hosts: options.hosts }).join(' '),
      expected: 'a folder that has only config files',
      hint: 'remove --hosts',
    });
  }
  return composeSource(compose, true);
}

/** A folder stands for its manifests only if its other files are no deployment with Sentinels. */
function readAnyFormat(path: string, options: LoadOptions, collectsAllErrors: boolean): DeploymentSource {
  const isFolder = pathKind(path) === 'folder';
  const manifests = isFolder && isComposeFolder(path, options) ? [] : findManifests(path);
  const readOther = () => readOtherFormat(path, options, collectsAllErrors);
  if (manifests.length === 0 || (isFolder && !manifests.some(definesRedis) && hasPlainFiles(path)))
    return readOther();
  const other = isFolder ? unlessInputError(readOther) : null;
  const isWhole = other !== null && other.draft.sentinels.length > 0 && !hasErrors(other.draft.problems);
  if (isWhole && !(other.dockerfile && manifests.some(definesRedis))) return other;
  const release = options.file?.length ? null : readRelease(manifests);
  if (release !== null) return release;
  const draft = readManifests(path, manifests, options);
  return {
    name: draft.kubernetes?.workloads[0]?.name ?? basename(resolve(path)),
    draft,
    containers: true,
    withProxies: withHaproxyWorkloads,
    readFiles: { withSection: [], others: manifests.map(({ file }) => file) },
  };
}

function readOtherFormat(path: string, options: LoadOptions, collectsAllErrors: boolean): DeploymentSource {
  const isFolder = pathKind(path) === 'folder';
  if (isFolder && !isComposeFolder(path, options)) {
    const machines = readMachineFolders(path, options, collectsAllErrors);
    if (machines !== null) return composeSource(machines, false);
    const subprojects = readSplitProject(path, options);
    return subprojects === null
      ? readPlainFolder(path, options, collectsAllErrors)
      : singleProjectSource(subprojects, options);
  }
  const machines = readWithSiblingMachines(path, options, collectsAllErrors);
  if (machines !== null) return composeSource(machines, false);
  if (!isFolder && areHelmValues([path, ...(options.file ?? [])])) return readHelm(path, options);
  if (!isFolder) rejectOtherValues(path);
  const alone = readCompose(path, options, collectsAllErrors);
  const published = readWithSiblingMachines(path, options, collectsAllErrors, alone);
  return published === null ? singleProjectSource(alone, options) : composeSource(published, false);
}

function readTarget(path: string, options: LoadOptions, collectsAllErrors: boolean): DeploymentSource {
  const read = (target: string, reading: LoadOptions) => readAnyFormat(target, reading, collectsAllErrors);
  const choose = pathKind(path) === 'folder' ? readFolder : readFileWithBase;
  const plain = readOrError(() => {
    rejectWrongPath(path);
    return (options.file ?? []).length === 0 ? choose(path, options, read) : read(path, options);
  });
  return plainOrRendered(path, plain, options, collectsAllErrors);
}

/**
 * Reads a deployment's files without validating the result. `check` sets `collectsAllErrors` to collect as many
 * problems as possible.
 */
export function readDeploymentSource(
  path: string,
  options: LoadOptions,
  collectsAllErrors = false,
): DeploymentSource {
  // `allow` applies to every format, and adds to what the files allow.
  const { set: settings = [] } = options;
  const set = settings.filter((each) => !isAllowSetting(each));
  const source = readTarget(path, { ...options, set }, collectsAllErrors);
  rememberDeployment(source.name, source.draft);
  reportUnknownStarts(source);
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

/** Like {@link loadDeployment}, for callers that read the files again or save their path. */
export function locateDeployment(path: string, options: LoadOptions): LocatedDeployment {
  return withIsolatedSecrets(() => readLocatedDeployment(path, options));
}

function readLocatedDeployment(path: string, options: LoadOptions): LocatedDeployment {
  for (const argument of loadOptionsToArgs(options)) rememberPasswordsIn(argument);
  const source = readDeploymentSource(path, options);
  const { path: foundPath = path, overrides = [] } = source.found ?? {};
  const profile = source.compose?.chosenProfiles;
  const deployment = deploymentFrom(source, options);
  rememberLaterPasswords(deployment);
  return {
    deployment: withValuesToMask(deployment),
    path: foundPath,
    options: { ...options, ...(overrides.length > 0 && { file: overrides }), ...(profile && { profile }) },
  };
}

function deploymentFrom(source: DeploymentSource, options: LoadOptions): Deployment {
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
  if (draft.snapshot !== undefined)
    addWarning(problems, fileStart(draft.file), draft.snapshot.assumptions.join('; '), {
      hint: 'sentinelsim explain on this folder shows the state of the real cluster',
    });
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
  const running = { ...draft, ...podsWithNodes(draft, names) };
  const { proxies = [], containerSetup: ofPods, kubernetes } = source.withProxies?.(running) ?? running;
  throwIfErrors(problems);
  const containerSetup = compose ? scriptedContainersOf(compose.nodes.origins, draft) : ofPods;
  const ids = sharedSentinelIds(context);
  const require = unchecked.require ?? readProjectThresholds(compose?.project.extension);
  const deployment: Deployment = {
    name,
    redis: redis.map(({ node, places }) => ({ ...node, lines: directivePositionsOf(places) })),
    sentinels: sentinels.map(({ node, places }) => {
      const config = { ...node.config, myId: ids.get(node.name) ?? node.config.myId };
      return { ...node, config, lines: directivePositionsOf(places) };
    }),
    boxes: hostGroups,
    ...(draft.conditions && { conditions: draft.conditions }),
    ...workload,
    ...siteFields,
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
    ...(proxies.length === 0 ? {} : { proxies }),
    ...allowField(draft.allowed),
    ...(require.length > 0 && { require }),
    notes: uniqueDiagnostics([...problems, ...uncheckedContainersOf(context)]),
  };
  // Remove nodes that do not start from the networks as well.
  const absent = [...wiring.networks.keys()].filter((node) => !names.includes(node));
  return withAllowComments(applyChanges(absent.reduce(withoutNode, deployment), options));
}
