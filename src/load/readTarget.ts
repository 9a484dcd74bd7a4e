/** Decides which format a file or folder has, and calls its reader. */

import { basename, dirname, join, resolve } from 'node:path';
import { changedServerOf } from '../domain/deployment/changes/serverChange.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { loadOptionsToArgs } from '../domain/scenario/shownOptions.ts';
import { librariesWithOptions } from '../input/compose/clientOptions.ts';
import { composeProxies } from '../input/compose/haproxyServices.ts';
import { isVersion1Format } from '../input/compose/parser/composeSchema.ts';
import {
  findSubfolderProjects,
  readCompose,
  readMachineFolders,
  readSplitProject,
  readWithSiblingMachines,
} from '../input/compose/readCompose.ts';
import type { ComposeDeployment } from '../input/compose/readNodes.ts';
import { applicationServices } from '../input/compose/usedLibraries.ts';
import { readConfFolder } from '../input/conf/confFolder.ts';
import { isHelmValues, rejectOtherValues } from '../input/helm/chartDetection.ts';
import { areHelmValues, valuesFileOf } from '../input/helm/valuesFiles.ts';
import { withHaproxyWorkloads } from '../input/kubernetes/haproxyWorkloads.ts';
import { findManifests } from '../input/kubernetes/manifestFiles.ts';
import { firstWorkloadNameOf, readManifests } from '../input/kubernetes/readManifests.ts';
import { definesRedis } from '../input/kubernetes/relatedManifests.ts';
import type { WorkloadSizes } from '../input/kubernetes/scaling.ts';
import { withoutProxyClients } from '../lint/applicationCode.ts';
import { type InputError, readOrError, unlessInputError } from '../util/parsing/diagnostic.ts';
import { EXAMPLE_HINT } from '../util/parsing/examples.ts';
import {
  addError,
  addNote,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  throwIfErrors,
  toInputError,
  UNSUPPORTED_RULE,
} from '../util/parsing/problems.ts';
import { listFolder, pathKind } from '../util/parsing/readFiles.ts';
import { child, type YamlNode } from '../util/parsing/yamlTree.ts';
import { formatList } from '../util/text/format.ts';
import { readFileWithBase, readFolder } from './chooseDeployment.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { hasPlainFiles, isComposeFolder } from './folderFormat.ts';
import { readHelm, readRelease } from './helmSources.ts';
import { dockerfilesOf, mayFillIn } from './imageFiles.ts';
import { rejectPlaceholders } from './outsideSetup.ts';
import { plainOrRendered } from './renderedTargets.ts';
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
function readPlainFolder(
  folder: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
): SourcedDeployment {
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
      rule: UNSUPPORTED_RULE,
    });
    throw toInputError(errors);
  }
  if (draft === null) {
    addError(problems, fileStart(folder), 'the folder has no Compose file and no Redis config files', {
      expected: 'compose.yaml or docker-compose.yml, or redis.conf and sentinel.conf files',
      hint: EXAMPLE_HINT,
      code: 'no-server',
    });
    throw toInputError(problems);
  }
  const dockerfiles = dockerfilesOf(draft);
  // Errors in a template say nothing about the file that Redis reads.
  const faultyFiles = problems.filter(({ severity }) => severity === 'error').map(({ at }) => at.file);
  const editor = dockerfiles.find((each) => faultyFiles.some((file) => mayFillIn(each, file)));
  if (editor !== undefined) throw unknownStartError(editor);
  rejectPlaceholders(folder, problems);
  // Addresses cannot be resolved to nodes while a file is missing. A rejected line leaves the rest readable.
  const isRejectedLine = ({ rule = '', code }: Problems[number]) =>
    code === 'refused-user' || ['bad-directive', 'hostname-not-resolved'].includes(rule);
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

function composeSource(compose: ComposeDeployment, containers: boolean): SourcedDeployment {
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

function singleProjectSource(compose: ComposeDeployment, options: LoadOptions): SourcedDeployment {
  const { project, nodes } = compose;
  if (options.hosts !== undefined && options.hosts.size > 0) {
    addError(nodes.problems, fileStart(project.file), '--hosts does not apply to a Compose file', {
      shown: loadOptionsToArgs({ hosts: options.hosts }).join(' '),
      expected: 'a folder that has only config files',
      hint: 'remove --hosts',
    });
  }
  return composeSource(compose, true);
}

/** A folder stands for its manifests only if its other files are no deployment with Sentinels. */
function readAnyFormat(
  path: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
  podCounts?: WorkloadSizes,
): SourcedDeployment {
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
  const draft = readManifests(path, manifests, options, podCounts);
  return {
    name: firstWorkloadNameOf(draft) ?? basename(resolve(path)),
    draft,
    containers: true,
    withProxies: withHaproxyWorkloads,
    readFiles: { withSection: [], others: manifests.map(({ file }) => file) },
  };
}

function readOtherFormat(path: string, options: LoadOptions, collectsAllErrors: boolean): SourcedDeployment {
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

export function readTarget(
  path: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
  podCounts?: WorkloadSizes,
): SourcedDeployment {
  const read = (target: string, reading: LoadOptions) => {
    // A chart that the search has paired with values may need rendering.
    const isPaired =
      reading !== options && reading.file?.length && pathKind(join(target, 'Chart.yaml')) === 'file';
    return (isPaired ? readTarget : readAnyFormat)(target, reading, collectsAllErrors, podCounts);
  };
  const choose = pathKind(path) === 'folder' ? readFolder : readFileWithBase;
  const plain = readOrError(() => {
    rejectWrongPath(path);
    return (options.file ?? []).length === 0 ? choose(path, options, read) : read(path, options);
  });
  return plainOrRendered(path, plain, options, collectsAllErrors);
}
