/** Holds the tasks on the files, package and service of Redis against the table, and sums them up for a comparison. */

import { createHash } from 'node:crypto';
import { posix, resolve } from 'node:path';
import { isLoopback } from '../../../models/network/address.ts';
import type { RenderedTask } from '../../domain/deployment/deploymentDraft.ts';
import { archivedServerIn, serverName } from '../../domain/deployment/versions/serverVersion.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import type { HostConfigFile } from './configFiles.ts';
import { coverageOf, doubtAbout } from './coverage.ts';
import type { AnsibleMachine, Doubt, PlaybookWalk, TaskRun } from './hosts.ts';
import {
  accessNeededBy,
  asFileRuns,
  installationDoubts,
  packagesOf,
  pathsIn,
  pinnedVersionOf,
  textIn,
} from './installation.ts';
import { withOwnSteps } from './jinja/limits.ts';
import { textOfLines } from './jinja/render.ts';
import { isYes } from './jinja/values.ts';
import { ABOUT_REDIS } from './projectFiles.ts';
import { fromYaml } from './variables.ts';

/** They decide which tasks run with which variables, so their arguments matter wherever they stand. */
const CONTROL_KINDS = ['include', 'include_vars', 'meta'];
const TEXT_REASON = coverageOf('file.content')!.reason;
/** The keywords that only lead to tasks, whose runs are compared. */
const STRUCTURE =
  /^(?:name|tags|hosts|roles?|block|always|rescue|handlers|args|action|when|register|\w*tasks|vars\w*|loop\w*|with_.*)$/;

function doubtsOf({ task, kind, args, owners, machine }: TaskRun): Doubt[] {
  const found = owners.flatMap((owner) =>
    entriesOf(owner).map(([name, { keyAt, value }]) => {
      // An import has its module besides, and the entry of a role its variables.
      const hasOnlyKeywords = owner === task.node || ['hosts', 'block'].some((key) => child(owner, key));
      const isOther = value === task.body || (!hasOnlyKeywords && coverageOf(name) === undefined);
      const isLocal = name === 'connection' && [...machine.names].some(isLoopback);
      return { at: keyAt, text: isOther || isLocal ? null : doubtAbout('keyword', name, fromYaml(value)) };
    }),
  );
  // In the text of a command, a word such as PREFIX=/opt is no argument.
  const isText = kind === 'command' && task.body.kind === 'scalar';
  const judged = [...args].filter(([name]) => kind !== 'other' && (!isText || coverageOf(`command.${name}`)));
  for (const [name, value] of judged)
    found.push({
      at: (child(task.body, name) ?? task).at,
      text: doubtAbout('argument', `${kind}.${name || 'free_form'}`, value),
    });
  return found.flatMap(({ at, text }) => (text === null ? [] : { at, text }));
}

/** What the task does that no run shows. */
function effectOf(run: TaskRun, configPaths: readonly string[]): unknown[] {
  const { kind, args, path, machine, owners, condition } = run;
  const isConfig = kind === 'file' && configPaths.includes(path);
  const isShown = (name: string): boolean => {
    const coverage = coverageOf(`${kind}.${name}`, args.get(name));
    if (kind === 'package' && /^(?:name|pkg|package)$/.test(name)) return true;
    if (coverage?.class === 'simulated') return isConfig || coverage.reason === TEXT_REASON;
    return coverage?.class === 'irrelevant';
  };
  const effect: unknown[] = [
    path,
    isConfig ? '' : condition,
    [...args].filter(([name]) => !isShown(name)).sort(),
  ];
  if (kind === 'package') effect.push(packagesOf(run).map(({ name }) => name));
  if (kind === 'service')
    effect.push(
      ['serial', 'throttle'].map((name) => owners.flatMap((each) => fromYaml(child(each, name)) ?? [])),
    );
  // A running host keeps its former file under `force: false`.
  if (!isConfig || !isYes(textIn(run, 'force') || true))
    effect.push(machine.files.get(path)?.lines.flatMap(({ text }) => (/^\s*(?:#|$)/.test(text) ? [] : text)));
  return effect;
}

function summaryOf(run: TaskRun, configPaths: readonly string[], root: string): RenderedTask {
  const { task, kind, args, owners, machine } = run;
  const digestOf = (text: string): string =>
    createHash('sha256')
      .update(text.replaceAll(resolve(root), ''))
      .digest('hex');
  const keywords = owners
    .flatMap(entriesOf)
    .filter(([name]) => !STRUCTURE.test(name) && coverageOf(name) !== undefined)
    .map(([name, { value }]) => [name, fromYaml(value)]);
  const effect = stringifyWithMaps(effectOf(run, configPaths));
  const version = machine.version?.split(':')[1];
  return {
    host: machine.label,
    at: task.at,
    subject: kind === 'other' ? 'a task on Redis' : `a ${kind} task on Redis`,
    digest: digestOf(stringifyWithMaps([task.module, [...args].sort(), keywords.sort(), effect])),
    effectDigest: digestOf(version === undefined ? effect : effect.replaceAll(version, '')),
  };
}

/** `own` are the configs of the machine, which gets the version of its package. */
function judgeMachine(walk: PlaybookWalk, machine: AnsibleMachine, own: readonly HostConfigFile[]): void {
  const configPaths = own.flatMap(({ paths }) => paths);
  const needed = own.flatMap((config) => [...accessNeededBy(config).keys()]);
  const reaches = (run: TaskRun): boolean => {
    if (run.kind === 'package' && !run.args.has('deb')) return packagesOf(run).length > 0;
    const isNeeded = needed.some((path) => path === run.path || posix.dirname(path) === run.path);
    const namesNeeded = pathsIn(run).some((path) => needed.includes(path));
    // A unit or a script of any name may start a node.
    const text = textOfLines(machine.files.get(run.path)?.lines ?? []);
    const namesConfig = configPaths.some((path) => text.includes(path));
    return (
      isNeeded || namesNeeded || namesConfig || (ABOUT_REDIS.test(run.target) && !/exporter/.test(run.target))
    );
  };
  const all = walk.runs.filter((run) => run.machine === machine);
  const controls = all.filter(({ kind }) => CONTROL_KINDS.includes(kind));
  const runs = all.filter((run) => !CONTROL_KINDS.includes(run.kind) && reaches(run));
  const archived = archivedServerIn(runs.map(({ target }) => target).join(' '));
  if (archived !== null && runs.flatMap(packagesOf).length === 0) machine.version ??= serverName(archived);
  const pinned = pinnedVersionOf(runs);
  if (pinned !== undefined && !machine.version?.startsWith(pinned)) machine.version = pinned;
  walk.doubts.push(
    ...controls.flatMap((run) => doubtsOf({ ...run, owners: [] })),
    ...runs.flatMap(doubtsOf),
    ...own.flatMap((config) => installationDoubts(config, runs.flatMap(asFileRuns))),
  );
  walk.summaries.push(...runs.map((run) => summaryOf(run, configPaths, walk.project.root)));
}

/** Adds to the doubts and the summaries of the walk. */
export function judgeRuns(walk: PlaybookWalk, configs: readonly HostConfigFile[]): void {
  for (const machine of new Set(configs.map((config) => config.machine))) {
    const own = configs.filter((config) => config.machine === machine);
    withOwnSteps(() => judgeMachine(walk, machine, own));
  }
  for (const { name, value, at } of walk.project.settings) {
    const text = doubtAbout('option', name, value);
    if (text === null) continue;
    walk.doubts.push({ at, text });
    const digest = createHash('sha256').update(`${name}=${value}`).digest('hex');
    walk.summaries.push({ host: '', at, subject: 'an option of ansible.cfg', digest, effectDigest: digest });
  }
}
