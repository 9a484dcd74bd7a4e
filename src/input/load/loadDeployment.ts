/** Reads a deployment, however it is written down: a Docker Compose project, a folder of configuration files, values of a Helm chart. */
import { basename, dirname, join, resolve } from 'node:path';
import { readBoxes } from '../../domain/deployment/boxes.ts';
import { CHANGEABLE, change, isChangeable } from '../../domain/deployment/changes.ts';
import type { ConfLine } from '../../domain/deployment/confFile.ts';
import type { Deployment, Lines, UsedLibrary } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/draft.ts';
import { withFirstMasters } from '../../domain/deployment/earlierRoles.ts';
import { checkAddresses } from '../../domain/deployment/fixedAddresses.ts';
import { type LoadOptions, readingWords } from '../../domain/deployment/loadOptions.ts';
import { forgetMended, withNames } from '../../domain/deployment/mend.ts';
import { withoutNode } from '../../domain/deployment/nodeChanges.ts';
import { checkStructure } from '../../domain/deployment/structure.ts';
import { noteVersion } from '../../domain/deployment/versionNote.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import {
  addError,
  addWarning,
  distinct,
  hasErrors,
  inputError,
  type Problems,
  startOf,
  throwErrors,
} from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readYamlText } from '../../util/parsing/source.ts';
import { child, readYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { list } from '../../util/text/numbers.ts';
import {
  type ComposeDeployment,
  projectsBelow,
  readCompose,
  readFoldersBelow,
  readMachineFolders,
  readMachinesBeside,
} from '../compose/readCompose.ts';
import { hasProject } from '../compose/reading/findFiles.ts';
import { isFirstFormat } from '../compose/reading/shapes.ts';
import { besideServers, usedLibraries } from '../compose/usedLibraries.ts';
import { readConfFolder } from '../conf/confFolder.ts';
import { isHelmValues, readHelmValues } from '../helm/helmValues.ts';
import { sharedIds } from '../lint/rewriting.ts';
import { pinnedApplications } from '../lint/services.ts';
import { type Compose, siteOf } from '../lint/site.ts';
import { tellFindings } from '../lint/tell.ts';
import { refuseWrongPath } from './wrongFile.ts';

export interface Found {
  readonly name: string;
  readonly draft: DeploymentDraft;
  /** Nodes run in containers of their own. */
  readonly containers: boolean;
  readonly keepsNames?: true;
  /** `boxes` of `x-sentinelsim`. */
  readonly boxes?: YamlNode | undefined;
  readonly libraries?: readonly UsedLibrary[];
  readonly compose?: ComposeDeployment;
}

/** Whether a YAML file describes a deployment, not a scenario. */
export function isDeployment(root: YamlNode): boolean {
  const isCompose = child(root, 'services') !== undefined || child(root, 'include') !== undefined;
  return isCompose || isFirstFormat(root) || isHelmValues(root);
}

function helmValuesIn(file: string): YamlNode | null {
  const opened = readYamlText(file);
  if ('error' in opened || !/^\s*sentinel:/m.test(opened.text)) return null;
  const root = readYaml(opened.text, file, []);
  return root !== null && isHelmValues(root) ? root : null;
}

function readHelm(root: YamlNode, file: string): Found {
  const name = basename(resolve(dirname(file)));
  return { name, draft: readHelmValues(root, file, []), containers: true, keepsNames: true };
}

/** A folder without a compose file has a chart's values, or a configuration file for each node. */
function readPlainFolder(folder: string, { hosts = new Map() }: LoadOptions): Found {
  for (const name of listFolder(folder).filter((name) => /values.*\.ya?ml$/i.test(name))) {
    const file = join(folder, name);
    const values = helmValuesIn(file);
    if (values !== null) return readHelm(values, file);
  }
  const problems: Problems = [];
  const draft = readConfFolder(folder, hosts, problems);
  const below = projectsBelow(folder).map((file) => dirname(file));
  // Configuration files of projects below are no deployment by themselves.
  const isOwn = listFolder(folder).some((name) => name.endsWith('.conf'));
  if (below.length > 0 && (draft === null || (!isOwn && hasErrors(problems)))) {
    const own: Problems = [];
    const names = list(below.map((path) => basename(path)));
    const text = `the folder has no compose file: ${names} below ${below.length === 1 ? 'has one' : 'have one each'}`;
    addError(own, startOf(folder), text, {
      expected: 'the folder of one project',
      hint: `name the folder: ${below[0]}`,
    });
    throw inputError(own);
  }
  if (draft === null) {
    addError(problems, startOf(folder), 'the folder has neither a compose file nor files of Redis', {
      expected: 'compose.yaml or docker-compose.yml, or redis.conf and sentinel.conf files',
    });
    throw inputError(problems);
  }
  // Who is meant by a line is unclear as long as a file is missing.
  throwErrors(problems);
  return { name: basename(resolve(folder)), draft, containers: false };
}

function foundIn(compose: ComposeDeployment, containers: boolean): Found {
  const { project, nodes: draft } = compose;
  const boxes = child(project.extension ?? undefined, 'boxes');
  const libraries = usedLibraries(besideServers(project.services, draft.origins));
  return { name: project.name, draft, containers, boxes, libraries, compose };
}

function readProject(compose: ComposeDeployment, reading: LoadOptions): Found {
  const { project, nodes } = compose;
  if (reading.hosts !== undefined && reading.hosts.size > 0) {
    addError(nodes.problems, startOf(project.file), 'a compose file says itself where its services run', {
      found: readingWords({ hosts: reading.hosts }).join(' '),
      expected: 'a folder with configuration files alone',
      hint: 'leave out --hosts',
    });
  }
  return foundIn(compose, true);
}

function readAny(path: string, reading: LoadOptions, isThorough: boolean): Found {
  const isFolder = pathKind(path) === 'folder';
  if (isFolder && !hasProject(path)) {
    const machines = readMachineFolders(path, reading, isThorough);
    if (machines !== null) return foundIn(machines, false);
    const below = readFoldersBelow(path, reading);
    return below === null ? readPlainFolder(path, reading) : readProject(below, reading);
  }
  const machines = readMachinesBeside(path, reading, isThorough);
  if (machines !== null) return foundIn(machines, false);
  const values = isFolder ? null : helmValuesIn(path);
  return values === null
    ? readProject(readCompose(path, reading, isThorough), reading)
    : readHelm(values, path);
}

/** What the files say, before anybody asks whether it works. `isThorough`: for `check`, which wants to know all that does not. */
export function readFiles(path: string, reading: LoadOptions, isThorough = false): Found {
  refuseWrongPath(path);
  const found = readAny(path, reading, isThorough);
  return { ...found, draft: withFirstMasters(found.draft) };
}

function linesOf(places: ReadonlyMap<string, ConfLine>): Lines {
  return new Map([...places].map(([name, { at }]) => [name, at]));
}

/** What is otherwise than the files say. */
function changed(deployment: Deployment, { change: changes = [] }: LoadOptions): Deployment {
  const problems: Problems = [];
  const result = changes.reduce((so, wanted) => {
    const { name, value } = wanted;
    const at = startOf(`--change ${name}=${value}`);
    if (!isChangeable(name)) {
      const hint = suggestion(name, CHANGEABLE);
      const expected = `a directive of redis.conf or sentinel.conf, replicas, sentinels, machines or quorum`;
      addError(problems, at, `nothing is called ${name}`, { found: name, expected, hint });
      return so;
    }
    const next = change(so, wanted);
    if ('deployment' in next) return next.deployment;
    addError(problems, at, next.refusal.message, { found: value, expected: next.refusal.expected });
    return so;
  }, deployment);
  throwErrors(problems);
  return result;
}

/** What rules need to know of the containers. */
export function containersOf({ project, nodes: { origins, failed } }: ComposeDeployment): Compose {
  return { project, origins, failed, files: project.files };
}

/** Throws an InputError with everything that keeps the deployment from being simulated. */
export function loadDeployment(path: string, reading: LoadOptions = {}): Deployment {
  const files = readFiles(path, reading);
  const { name, draft: found, containers, keepsNames, boxes, libraries = [], compose } = files;
  const { problems } = found;
  const { asIfMended = false, sentinelsOptional = false } = reading;
  if (asIfMended) forgetMended(problems);
  const draft = checkStructure(
    asIfMended ? withNames(found) : found,
    !hasErrors(problems),
    !sentinelsOptional,
  );
  if (draft.sentinels.length === 0 && draft.redis.length > 0)
    addWarning(problems, startOf(draft.file), 'no Sentinel: when a master dies, nobody takes over', {
      hint: 'three Sentinels, on three machines',
      rule: 'no-sentinel',
    });
  const { redis, sentinels, aliases, addresses, wiring } = draft;
  const names = [...redis, ...sentinels].map(({ node }) => node.name);
  const named = readBoxes(boxes, names, problems);
  if (!hasErrors(problems)) {
    checkAddresses(draft);
    noteVersion(draft);
    tellFindings(draft, named, compose === undefined ? null : containersOf(compose));
    if (asIfMended) forgetMended(problems);
  }
  throwErrors(problems);
  const site = siteOf(draft, named, compose === undefined ? null : containersOf(compose));
  const pinned = compose === undefined ? [] : pinnedApplications(site);
  const ids = sharedIds(site);
  const deployment: Deployment = {
    name,
    redis: redis.map(({ node, places }) => ({ ...node, lines: linesOf(places) })),
    sentinels: sentinels.map(({ node, places }) => {
      const config = { ...node.config, myId: ids.get(node.name) ?? node.config.myId };
      return { ...node, config, lines: linesOf(places) };
    }),
    boxes: named,
    aliases,
    addresses,
    containers,
    ...(keepsNames === undefined ? {} : { keepsNames }),
    wiring,
    ...(libraries.length === 0 ? {} : { libraries }),
    ...(pinned.length === 0 ? {} : { pinned }),
    notes: distinct(problems),
  };
  // Who does not start is on no network either.
  const absent = [...wiring.networks.keys()].filter((node) => !names.includes(node));
  return changed(absent.reduce(withoutNode, deployment), reading);
}
