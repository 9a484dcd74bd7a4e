/** Chooses the inventory and the playbooks of a project, and renders the config files of its hosts. */

import { basename, dirname } from 'node:path';
import { InputError, unlessInputError } from '../../util/parsing/diagnostic.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import { COPY_HINT } from '../waysOut.ts';
import { readStartArguments } from './commands.ts';
import { configFilesOn, directiveOf, type HostConfigFile, machinesOf } from './configFiles.ts';
import { eitherOf } from './edits.ts';
import {
  doubtAssumptions,
  type Omission,
  omitTask,
  type PlaybookWalk,
  type System,
  variablesIn,
} from './hosts.ts';
import { isGroupVariables } from './inventory.ts';
import { noteMistake, takeAssumptions } from './jinja/assumptions.ts';
import { type JinjaValue, Unknown, unknownIn } from './jinja/values.ts';
import { omissionFor, runPlaybook } from './playbooks.ts';
import { runRolesOnAllHosts } from './plays.ts';
import { hostsHint, inventoryOf, type Project } from './project.ts';
import { ABOUT_REDIS, refuse } from './projectFiles.ts';
import { judgeRuns } from './taskRuns.ts';
import { fromLiteral, lookupOf } from './variables.ts';

export interface RenderedProject {
  readonly walk: PlaybookWalk;
  readonly playbooks: readonly string[];
  readonly inventoryFiles: readonly string[];
  readonly configs: readonly HostConfigFile[];
}

const SYSTEMS: readonly System[] = [
  { os_family: 'Debian', distribution: 'Ubuntu', pkg_mgr: 'apt' },
  { os_family: 'Debian', distribution: 'Debian', pkg_mgr: 'apt' },
  { os_family: 'RedHat', distribution: 'CentOS', pkg_mgr: 'yum' },
  { os_family: 'RedHat', distribution: 'RedHat', pkg_mgr: 'dnf' },
];

const typedSetting = (text: string): JinjaValue =>
  /^(?:true|false)$/.test(text) ? text === 'true' : fromLiteral(text);

function renderOn(
  system: System,
  project: Project,
  inventoryFiles: readonly string[],
  playbooks: readonly string[],
): RenderedProject {
  const { root, roles, options, variableFiles } = project;
  const withHosts = inventoryFiles.find((file) => !isGroupVariables(project.files.textOf(file)));
  // Those of a rendering that has failed.
  takeAssumptions();
  const inventory = inventoryOf(project, inventoryFiles);
  for (const { at, text } of inventory.mistakes)
    noteMistake(at, `this line ${text}, so Ansible rejects the inventory`);
  const walk: PlaybookWalk = {
    project,
    system,
    inventory,
    inventoryFolder: withHosts === undefined ? root : dirname(withHosts),
    playbookFolder: root,
    extraVariables: [],
    hosts: new Map(),
    omissions: [],
    doubts: [],
    runs: [],
    summaries: [],
    usedFiles: new Set([...inventoryFiles, ...project.settings.map(({ at }) => at.file)]),
    layers: new Map(),
    layersByHost: new Map(),
  };
  const settings = new Map(options.set?.map(({ key, value }) => [key, typedSetting(value)]));
  walk.extraVariables.push(...variableFiles.map((file) => variablesIn(walk, file)), settings);
  for (const playbook of playbooks) runPlaybook(walk, playbook);
  if (playbooks.length === 0 && walk.inventory.hosts.size > 0) {
    const own = roles.length === 1 ? roles : roles.filter((role) => ABOUT_REDIS.test(basename(role)));
    if (own.length > 2 || own.some((role) => own.length > 1 && /master|slave|replica/.test(basename(role))))
      refuse(fileStart(root), 'no playbook says which host has which role', 'pass your playbook with --file');
    runRolesOnAllHosts(walk, own);
  }
  doubtAssumptions(walk);
  const machines = machinesOf(walk);
  for (const machine of machines)
    for (const { lines } of [...machine.files.values()]) readStartArguments(machine, lines);
  const rendering = { walk, playbooks, inventoryFiles, configs: machines.flatMap(configFilesOn) };
  const unread = walk.omissions.find((each) => each.error !== undefined && isOnCluster(each, rendering));
  if (unread !== undefined) throw unread.error;
  judgeRuns(walk, rendering.configs);
  return rendering;
}

/** A play on the control node may set variables for all hosts. */
function mayReachNodes({ hosts, item }: Omission, { configs }: RenderedProject): boolean {
  if (hosts === undefined || (hosts.includes('localhost') && item !== 'firewall')) return true;
  return configs.some(({ machine }) => hosts.some((name) => machine.names.has(name)));
}

/** Whether its play is about Redis, and has hosts with nodes or may set up those that are missing. */
const isOnCluster = (omission: Omission, rendering: RenderedProject): boolean =>
  !omission.isAside && (mayReachNodes(omission, rendering) || !hasBothKinds(rendering));

/** A play on other hosts stops nothing, and is dropped unless it mentions Redis. */
function withOwnOmissions(rendering: RenderedProject): RenderedProject {
  const kept = rendering.walk.omissions
    .filter(({ isOnlyCause }) => !isOnlyCause || !hasBothKinds(rendering))
    .filter((each) => mayReachNodes(each, rendering) || (!each.isAside && each.item !== 'firewall'))
    .filter(
      (each, index, all) =>
        each.item !== 'firewall' || index === all.findIndex(({ item }) => item === 'firewall'),
    )
    .map((each) => ({ ...each, isDecisive: each.isDecisive === true && isOnCluster(each, rendering) }));
  return { ...rendering, walk: { ...rendering.walk, omissions: kept } };
}

/** If the project asks for the Linux distribution, it is rendered for each one that it supports. What differs is unknown. */
function render(
  project: Project,
  inventoryFiles: readonly string[],
  playbooks: readonly string[],
): RenderedProject {
  const first = renderOn(SYSTEMS[0]!, project, inventoryFiles, playbooks);
  if (!first.walk.usesSystem) return first;
  const given = lookupOf(first.walk.extraVariables);
  const systems = SYSTEMS.filter((system) =>
    Object.entries(system).every(([name, value]) => (given(`ansible_${name}`) ?? value) === value),
  );
  const missingIn = ({ walk }: RenderedProject): number =>
    walk.omissions.filter(({ item }) => item === 'ansible-file').length +
    walk.doubts.filter(({ stopsAnsible }) => stopsAnsible).length;
  const bySupport = (a: RenderedProject, b: RenderedProject): number =>
    missingIn(a) - missingIn(b) || wholeCount(b) - wholeCount(a);
  const [best, ...others] = (systems.length > 0 ? systems : [{}])
    .map((system) => (system === SYSTEMS[0] ? first : renderOn(system, project, inventoryFiles, playbooks)))
    .sort(bySupport) as [RenderedProject, ...RenderedProject[]];
  for (const { walk, configs } of others.filter((other) => bySupport(best, other) === 0)) {
    const fact =
      walk.system.os_family === best.walk.system.os_family ? 'ansible_distribution' : 'ansible_os_family';
    best.walk.omissions.push(...walk.omissions);
    best.walk.doubts.push(...walk.doubts);
    best.walk.summaries.push(...walk.summaries);
    for (const [index, { machine, path, allLines }] of best.configs.entries()) {
      const file = machine.files.get(path)!;
      const differing = eitherOf(
        allLines,
        configs[index]?.allLines ?? [],
        new Unknown(`the fact ${fact}`, fact),
      ).filter((line) => line.dependsOn && !/^(?:dir|include)$|file$/.test(directiveOf(line)));
      machine.files.set(path, { ...file, lines: [...file.lines, ...differing] });
    }
  }
  return { ...best, configs: machinesOf(best.walk).flatMap(configFilesOn) };
}

/** The number of configs whose path and template are known. */
const wholeCount = ({ configs }: RenderedProject): number =>
  configs.filter(
    ({ path, isPartial, allLines }) =>
      !isPartial && !unknownIn(path) && allLines.every((line) => directiveOf(line) !== '?'),
  ).length;
const hasBothKinds = ({ configs }: RenderedProject): boolean =>
  new Set(configs.filter(({ isPartial }) => !isPartial).map(({ kind }) => kind)).size === 2;
const contentOf = ({ configs }: RenderedProject): string =>
  JSON.stringify(configs.map(({ machine, allLines }) => [machine.label, allLines.map(({ text }) => text)]));

function refuseChoice(kind: string, files: readonly string[], suggested = files[0]!): never {
  refuse(
    fileStart(files[0]!),
    `it has several ${kind}: ${formatList(files)}`,
    `choose one, such as --file ${suggested}`,
    files,
  );
}

/** Another playbook is not checked if it sets up a firewall, or gives one of these config files a line that it lacks. */
function withOthersNamed(chosen: RenderedProject, all: readonly RenderedProject[]): RenderedProject {
  const changesFile = ({ machine, path, allLines }: HostConfigFile): boolean => {
    const own = chosen.configs.find((each) => each.machine.label === machine.label && each.path === path);
    const texts = new Set(own?.allLines.map(({ text }) => text));
    return own !== undefined && allLines.some(({ text, isAssumed }) => !isAssumed && !texts.has(text));
  };
  for (const { playbooks, configs, walk } of all) {
    const playbook = playbooks[0]!;
    chosen.walk.omissions.push(...walk.omissions.filter(({ item }) => item === 'firewall'));
    if (chosen.playbooks.includes(playbook) || !configs.some(changesFile)) continue;
    const text = 'this playbook changes the config files too, and was not followed';
    const wayOut = 'pass each playbook that you run with --file, in their order';
    omitTask(chosen.walk, fileStart(playbook), text, wayOut);
  }
  return chosen;
}

/** Takes the playbook that sets up the whole cluster, or else all that set up a part. */
function renderPlaybooks(project: Project, inventoryFiles: readonly string[]): RenderedProject {
  if (project.hasChosenPlaybooks || project.playbooks.length <= 1)
    return render(project, inventoryFiles, project.playbooks);
  const errors: InputError[] = [];
  const all = project.playbooks.flatMap((playbook) => {
    try {
      return render(project, inventoryFiles, [playbook]);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      errors.push(error);
      return [];
    }
  });
  const outermost = all.filter(
    (each) => !all.some((other) => other !== each && other.walk.usedFiles.has(each.playbooks[0]!)),
  );
  const writing = outermost.filter(({ configs }) => configs.length > 0);
  const nodesOf = ({ configs }: RenderedProject): string[] =>
    configs.filter(({ isPartial }) => !isPartial).map(({ machine, port }) => `${machine.label} ${port}`);
  const nodes = writing.flatMap(nodesOf);
  const overlaps = new Set(nodes).size < nodes.length;
  const whole = writing.filter(hasBothKinds);
  const site = whole.filter(({ playbooks }) => /^(?:site|main)\./.test(basename(playbooks[0]!)));
  if (site.length === 1) return withOthersNamed(site[0]!, outermost);
  const kinds = new Set(writing.flatMap(({ configs }) => configs.map(({ kind }) => kind)));
  if (whole.length === 0 && errors.length > 0 && (overlaps || kinds.size < 2)) throw errors[0];
  if (overlaps && new Set(whole.map(contentOf)).size === 1) return withOthersNamed(whole[0]!, outermost);
  if (overlaps)
    refuseChoice(
      'playbooks for these nodes',
      (whole.length > 0 ? whole : writing).flatMap(({ playbooks }) => playbooks),
    );
  const parts =
    nodes.length > 0 ? writing.filter((each) => nodesOf(each).length > 0 || whole.length === 0) : outermost;
  const chosen = parts.flatMap(({ playbooks }) => playbooks);
  const together = parts.length === 1 ? parts[0]! : render(project, inventoryFiles, chosen);
  if (whole.length === 0) together.walk.omissions.push(...errors.map(omissionFor));
  return withOthersNamed(together, outermost);
}

/** Of several inventories that may have nodes, the refusal suggests one with Sentinels. */
function renderOnlyInventory(project: Project): RenderedProject {
  const { inventories } = project;
  if (inventories.length <= 1) return renderPlaybooks(project, inventories[0] ?? []);
  const withNodes: (readonly string[])[] = [];
  let withSentinels: readonly string[] | undefined;
  let rendering: RenderedProject | null = null;
  for (const files of inventories) {
    // With a choice certain, and one to suggest, the rest need no rendering.
    const isDecided = withSentinels !== undefined && withNodes.length > 1;
    const own = isDecided ? null : unlessInputError(() => renderPlaybooks(project, files));
    if (own?.configs.length === 0 && !project.hasStatedInventories) continue;
    rendering = own;
    withNodes.push(files);
    if (own !== null && hasBothKinds(own)) withSentinels ??= files;
  }
  if (withNodes.length > 1)
    refuseChoice(
      'inventories',
      withNodes.map(([file]) => file!),
      withSentinels?.[0],
    );
  return rendering ?? renderPlaybooks(project, withNodes[0] ?? inventories[0]!);
}

export function renderProject(project: Project): RenderedProject {
  const { root, playbooks } = project;
  if (project.settings.some(({ name, value }) => name === 'defaults.hash_behaviour' && value === 'merge'))
    refuse(fileStart(root), 'ansible.cfg sets hash_behaviour = merge', COPY_HINT);
  const rendering = withOwnOmissions(renderOnlyInventory(project));
  if (rendering.configs.length === 0 && rendering.walk.inventory.hosts.size === 0)
    refuse(fileStart(playbooks[0] ?? root), 'no inventory lists its hosts', hostsHint(project));
  return rendering;
}
