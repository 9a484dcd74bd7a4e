/** Refuses a rendering that lacks a part of the cluster, which would look like a defect, and reports what else was not followed. */

import { join } from 'node:path';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import { fileStart, type Problems } from '../../util/parsing/problems.ts';
import { COPY_HINT } from '../waysOut.ts';
import { type HostConfigFile, linesNamed, wordsOf } from './configFiles.ts';
import type { PlaybookWalk, SystemService } from './hosts.ts';
import { ABOUT_REDIS, refuse, withYamlEndings } from './projectFiles.ts';
import type { RenderedProject } from './renderProject.ts';
import { unknownOf } from './unknownLines.ts';

function inputHint({ project: { roles, files }, usedFiles }: PlaybookWalk): string {
  const unused = roles.find((role) => {
    const tasks = files.firstFile(withYamlEndings(join(role, 'tasks', 'main'))) ?? '';
    return !usedFiles.has(tasks) && /sentinel/i.test(files.textOf(tasks));
  });
  if (unused !== undefined)
    return `pass a playbook that runs ${unused} on hosts of the inventory with --file`;
  return 'pass the playbook, inventory or variables that you deploy with --file';
}

function missingPartOf({ configs, walk, playbooks, inventoryFiles }: RenderedProject): string | null {
  const lines = configs.flatMap(({ allLines }) => allLines);
  if (linesNamed(lines, 'monitor').length === 0) return "writes a Sentinel's config with a master";
  if (!configs.some(({ kind }) => kind === 'redis')) return "writes a server's config";
  const { project, omissions, usedFiles } = walk;
  const isAllKnown =
    playbooks.length > 0 &&
    inventoryFiles.length > 0 &&
    omissions.every(({ item }) => item === 'firewall') &&
    project.playbooks.every((file) => usedFiles.has(file));
  // The name that the inventory gives a host may not be the one that a template compares.
  if (linesNamed(lines, 'replicaof').length === 0 && (!isAllKnown || walk.usesHostnames))
    return 'sets up a replica';
  const hasMaster = configs.some(
    ({ kind, allLines }) =>
      kind === 'redis' &&
      linesNamed(allLines, 'replicaof').every((line) => unknownOf(line) || /no one/i.test(line.text)),
  );
  return !hasMaster && (!isAllKnown || walk.usesHostnames) ? 'sets up a master' : null;
}

/** Packages differ in these lines, and so in whether an edit finds them. */
function restsOnPackage({ allLines }: HostConfigFile): boolean {
  return [...linesNamed(allLines, 'bind').slice(-1), ...linesNamed(allLines, 'monitor')].some(
    ({ isAssumed }) => isAssumed,
  );
}

export function refuseUnknownFiles({ configs, walk }: RenderedProject): void {
  const decisive = walk.omissions.find(({ isDecisive }) => isDecisive);
  if (decisive !== undefined) refuse(decisive.at, decisive.text, decisive.wayOut ?? COPY_HINT);
  const partial = configs.find((config) => config.isPartial || restsOnPackage(config));
  if (partial !== undefined)
    refuse(partial.at, 'this task edits a config file whose other lines are not in the project', COPY_HINT);
}

export function refuseIncomplete(rendering: RenderedProject): void {
  const { walk, playbooks, configs } = rendering;
  const missing = missingPartOf(rendering);
  const causes = ['ansible-file', 'ansible-task'].flatMap((kind) =>
    walk.omissions.filter(({ item, isAside }) => item === kind && !isAside),
  );
  const omission = causes.find(({ wayOut }) => configs.length === 0 && wayOut !== undefined) ?? causes[0];
  if (missing !== null && omission !== undefined)
    refuse(
      omission.at,
      `no task that was followed ${missing}, and ${omission.text}`,
      omission.wayOut ?? COPY_HINT,
    );
  if (missing !== null)
    refuse(
      fileStart(playbooks[0] ?? walk.project.root),
      `with these hosts and variables, no task that was followed ${missing}`,
      `${inputHint(walk)}; or ${COPY_HINT}`,
    );
  // A role leaves empty what its user must set.
  const empty = configs
    .flatMap(({ allLines }) => allLines)
    .find((line) => wordsOf(line).length === 1 && line.dependsOn === undefined);
  if (
    empty !== undefined &&
    (playbooks.length === 0 || walk.omissions.some(({ item }) => item !== 'ansible-task'))
  )
    refuse(
      empty.at,
      'this directive gets no value from the variables that were read',
      'give its variable with --set NAME=VALUE',
    );
  for (const config of configs) {
    const first = configs.find(
      ({ machine, port, kind }) => machine === config.machine && port === config.port && kind === config.kind,
    )!;
    if (first !== config)
      refuse(
        config.at,
        `${config.machine.label} gets two config files for ${/^\d{1,5}$/.test(config.port) ? `port ${config.port}` : 'one port'}, and it is unknown which is used`,
        COPY_HINT,
      );
  }
}

function reportUnstartedNodes(configs: readonly HostConfigFile[], problems: Problems): void {
  const servicesOf = ({ machine, kind }: HostConfigFile): SystemService[] =>
    [...machine.services]
      .filter(([name]) => ABOUT_REDIS.test(name) && /sentinel/i.test(name) === (kind === 'sentinel'))
      .map(([, service]) => service);
  for (const config of configs) {
    const [task] = configs.filter(({ kind }) => kind === config.kind).flatMap(servicesOf);
    if (task === undefined || servicesOf(config).some(({ isStarted }) => isStarted)) continue;
    addNotChecked(
      problems,
      task.at,
      'ansible-task',
      `no service task starts ${config.kind} on ${config.machine.label}. It is assumed to run`,
    );
  }
}

export function reportOmissions({ walk, configs }: RenderedProject, problems: Problems): void {
  for (const { at, item, text, wayOut } of walk.omissions)
    addNotChecked(problems, at, item, wayOut === undefined ? text : `${text}. To check that, ${wayOut}`);
  for (const { at, text, host } of walk.doubts)
    if (host === undefined || configs.some(({ machine }) => machine.names.has(host)))
      addNotChecked(problems, at, 'ansible-task', text);
  for (const { at, unknown } of configs.flatMap(({ condition }) => condition ?? []))
    addNotChecked(
      problems,
      at,
      'ansible-task',
      `whether a config file is written depends on ${unknown.subject}. It is assumed to be written`,
    );
  const packaged = configs.find(({ isPackaged }) => isPackaged);
  if (packaged !== undefined)
    addNotChecked(
      problems,
      packaged.at,
      'ansible-file',
      "tasks edit the config files of a package, whose other lines are assumed to be Redis's defaults",
    );
  reportUnstartedNodes(configs, problems);
}
