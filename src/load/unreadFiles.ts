/** Names the set-up files beside a deployment that were not read. One that concerns its nodes is not checked. */

import { basename, dirname, join, relative } from 'node:path';
import { leadsBack } from '../../models/network/address.ts';
import { HOST_NETWORK } from '../../models/network/membership.ts';
import { machineOf } from '../domain/deployment/addressResolution.ts';
import { SETUP_FILE_ITEM } from '../domain/deployment/coverage.ts';
import { filesOfNodes } from '../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { isManifestText } from '../input/kubernetes/manifestFiles.ts';
import { COPY_HINT, hasWayOut } from '../input/waysOut.ts';
import { addNote, CHOICE_RULE, fileStart, hasErrors } from '../util/parsing/problems.ts';
import { pathKind, readText, withoutTrackingReads } from '../util/parsing/readFiles.ts';
import { isStream } from '../util/parsing/streamPaths.ts';
import { isWithin } from '../util/paths.ts';
import { formatList, pluralize } from '../util/text/format.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { listRepository, type RepositoryFolder } from './repositoryFiles.ts';
import { sentinelMentionIn, type TextFile, textFilesIn } from './sentinelMentions.ts';
import { ADDS_SENTINEL, addsMissingNodes, type SetupFile, setupFilesIn } from './setupFiles.ts';

/** Every load pays for this search. */
const FOLDERS_MAX = 300;
const NAMED_MAX = 3;
const VARIABLE_MASTER = /(?:replicaof|slaveof|monitor +\S+) +(?:\S+ +)?\S*[$%{]/i;
const CONTAINER_FILE = /(?:Docker|Container)file|compose.*\.ya?ml$|^Chart\.yaml$/i;

/** The files and folders that the reader has had. It reports by itself what it leaves out of them. */
function usedPathsOf({ draft, compose, readFiles }: SourcedDeployment): string[] {
  const services = compose?.project.services ?? [];
  const steps = [...(compose?.nodes.origins.values() ?? [])].flatMap(({ image }) => image.steps);
  return [
    ...filesOfNodes([...draft.redis, ...draft.sentinels]),
    ...(readFiles?.others ?? []),
    ...(draft.renderedBy === 'Helm' ? [draft.file] : []),
    ...services.flatMap(({ mounts }) => mounts.flatMap(({ source }) => source ?? [])),
    ...steps.flatMap((step) => (step.do === 'copy' && 'path' in step.from ? step.from.path : [])),
  ];
}

export function isUnreadBy(source: SourcedDeployment): (file: TextFile) => boolean {
  const used = [...usedPathsOf(source), ...(source.readFiles?.withSection ?? [])];
  return ({ file }) => !used.some((each) => isWithin(file, each));
}

/** The Dockerfiles, Compose files and charts that name the file, or have it in their own subfolder. */
function ownersOf(file: string, folders: readonly RepositoryFolder[]): string[] {
  const candidates = folders.flatMap(({ path, names }) =>
    names.filter((name) => CONTAINER_FILE.test(name)).map((name) => join(path, name)),
  );
  return candidates.filter((owner) => {
    if (!isWithin(folders[0]!.path, dirname(owner)) && isWithin(file, dirname(owner))) return true;
    const opened = readText(owner);
    return 'text' in opened && opened.text.replace(/#.*/g, '').includes(basename(file));
  });
}

function namesNode({ text }: SetupFile, { draft, containers }: SourcedDeployment): boolean {
  const names = [
    ...draft.redis.map(({ node }) => node.name),
    ...draft.aliases.keys(),
    ...draft.addresses.values(),
  ];
  const ports = draft.redis.map(({ node }) => String(node.config.port));
  // On the host's network, each name and address of the machine leads to these.
  const hostPorts = draft.redis.flatMap(({ node }) =>
    machineOf(node.name, draft.wiring) === HOST_NETWORK ? String(node.config.port) : [],
  );
  return [...text.matchAll(/(?<![\w.-])([\w.-]+)[: ]+(\d{4,5})\b/g)].some(
    ([, host = '', port = '']) =>
      hostPorts.includes(port) ||
      (ports.includes(port) && (leadsBack(host) ? !containers : names.includes(host))),
  );
}

function usesPublishedPort({ text }: SetupFile, { draft }: SourcedDeployment): boolean {
  return [...text.matchAll(/-cli\b.* -p *(\d+)/g)].some(([, port]) =>
    draft.wiring.localhostPorts?.has(Number(port)),
  );
}

function concernsNodes(file: SetupFile, source: SourcedDeployment): boolean {
  if (file.role === 'deployment') return false;
  if (file.role === 'proxy') return source.draft.renderedBy === 'Ansible' || namesNode(file, source);
  return ADDS_SENTINEL.test(file.text) && namesNode(file, source);
}

/** Where the files that were read have no Sentinel, any mention of one may be the cluster that the user means. */
function nameOtherFiles(others: readonly string[], root: string, source: SourcedDeployment): void {
  const { sentinels, problems } = source.draft;
  const needsWayOut = sentinels.length === 0 && !hasErrors(problems) && !problems.some(hasWayOut);
  const named = others.slice(0, NAMED_MAX);
  if (others.length > NAMED_MAX) named.push(pluralize(others.length - NAMED_MAX, 'other file'));
  if (needsWayOut && named.length === 0) {
    const mention = sentinelMentionIn(textFilesIn(root).filter(isUnreadBy(source)), root);
    if (mention !== undefined) named.push(relative(root, mention.file));
  }
  if (named.length === 0) return;
  addNote(problems, fileStart(root), `also about Sentinel, but not read: ${formatList(named)}`, {
    rule: CHOICE_RULE,
    hint: needsWayOut ? COPY_HINT : '',
  });
}

function report(path: string, source: SourcedDeployment, { isStored }: LoadOptions): void {
  const { draft, compose } = source;
  const isFolder = pathKind(path) === 'folder';
  const isAnsible = draft.renderedBy === 'Ansible';
  const folder = isFolder ? path : dirname(path);
  // A playbook or an inventory may be in a subfolder of its project.
  const root = isAnsible ? draft.file : folder;
  const folders = listRepository(root, FOLDERS_MAX);
  const used = usedPathsOf(source);
  const builds = compose?.project.services.flatMap(({ build }) => build?.context ?? []) ?? [];
  const isOwn = (owner: string): boolean =>
    isWithin(draft.file, dirname(owner)) && !/file/i.test(basename(owner));
  const others: string[] = [];
  for (const file of setupFilesIn(folders)) {
    const { at, role, description } = file;
    const hasReader = !file.hasNoReader && !(isAnsible && role === 'proxy');
    if (hasReader && used.some((each) => isWithin(at.file, each))) continue;
    // A scenario lists the manifests that it applies.
    if (isStored && isManifestText(file.text)) continue;
    const owners = ownersOf(at.file, folders).filter((owner) => !isOwn(owner));
    if (owners.some((owner) => builds.some((folder) => isWithin(owner, folder)))) continue;
    const mayNameNodes =
      VARIABLE_MASTER.test(file.text) || namesNode(file, source) || usesPublishedPort(file, source);
    const mayAddNodes = role === 'script' && mayNameNodes && addsMissingNodes(file.text, draft);
    const isForNodes = concernsNodes(file, source);
    if (owners.length === 0 && (mayAddNodes || isForNodes))
      addNote(
        draft.problems,
        at,
        `${basename(at.file)} is ${description} ${isForNodes ? 'for' : 'that may set up'} these nodes, and was not read`,
        {
          notChecked: role === 'proxy' ? 'proxy' : SETUP_FILE_ITEM,
          ...(mayAddNodes && {
            code: 'unknown-roles',
            hint: COPY_HINT,
          }),
        },
      );
    else if (role !== 'script' || ADDS_SENTINEL.test(file.text)) others.push(relative(root, at.file));
  }
  // A file or a scenario has chosen its deployment.
  if (isFolder && !isStored) nameOtherFiles(others, root, source);
}

export function reportUnreadFiles(path: string, source: SourcedDeployment, options: LoadOptions): void {
  if (!isStream(path)) withoutTrackingReads(() => report(path, source, options));
}
