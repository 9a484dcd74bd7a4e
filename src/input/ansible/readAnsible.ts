/** Reads an Ansible project as a deployment, from the config files that it would write. */

import { changedServerOf } from '../../domain/deployment/changes/serverChange.ts';
import type { FileView } from '../../domain/deployment/config/confFile.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { parseServerName } from '../../domain/deployment/versions/serverVersion.ts';
import { reportIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';
import {
  addNote,
  CHOICE_RULE,
  fileStart,
  type Problems,
  uniqueDiagnostics,
} from '../../util/parsing/problems.ts';
import { markAsUnrepeatable } from '../../util/recordedReads.ts';
import { formatList } from '../../util/text/format.ts';
import { readRedis, readSentinel, requiredServer } from '../conf/confFolder.ts';
import { BUSY_HINT, COPY_HINT } from '../waysOut.ts';
import { refuseIncomplete, refuseUnknownFiles, reportOmissions } from './completeness.ts';
import { type HostConfigFile, pathsMatching, wordsOf } from './configFiles.ts';
import { LimitError, TimeLimitError, withLimits } from './jinja/limits.ts';
import { textOfLines } from './jinja/render.ts';
import { attempt, Unknown } from './jinja/values.ts';
import { nodeNameOf, placeNodes } from './placement.ts';
import { findProject, type Project } from './project.ts';
import { refuse, wayToGive } from './projectFiles.ts';
import { type RenderedProject, renderProject } from './renderProject.ts';
import { knownLinesFor, unknownPasswordsIn } from './unknownLines.ts';

export interface AnsibleDeployment {
  readonly draft: DeploymentDraft;
  readonly playbooks: readonly string[];
  readonly usedFiles: readonly string[];
}

function viewOf(config: HostConfigFile, knownLines: ReturnType<typeof knownLinesFor>): FileView {
  const { machine } = config;
  return {
    expand: (pattern) => pathsMatching(machine, pattern),
    open: (path) => {
      const file = machine.files.get(path) ?? machine.files.get(pathsMatching(machine, path)[0] ?? '');
      if (file === undefined || file.isPartial)
        return { error: `no task that was followed writes ${path}`, hint: COPY_HINT, isUnknown: true };
      const lines = knownLines(file.lines, config);
      const positions = new Map(lines.map(({ text, at }) => [text.trim(), at]));
      return {
        file: file.at.file,
        text: `${textOfLines(lines)}\n`,
        placeOf: (line) => positions.get(line.trim()) ?? file.at,
      };
    },
  };
}

function reportUnusedSettings({ options, text, root }: Project): Problems {
  const words = new Set(text.match(/\w+/g));
  const unused = (options.set ?? []).filter(({ key }) => !words.has(key) && !key.startsWith('ansible_'));
  return reportIgnoredFlags(
    unused.map(({ key }) => `--set ${key}`),
    'on this project',
    'name a variable that its plays or templates use',
    root,
  );
}

/** The note comes first on a short screen, where the version alone must not displace the cause of a WARN. */
function noteSources({ walk, playbooks, inventoryFiles }: RenderedProject, problems: Problems): void {
  const at = fileStart(playbooks[0] ?? walk.project.root);
  const sources = formatList([...playbooks, ...inventoryFiles]);
  if (walk.project.playbooks.some((file) => !walk.usedFiles.has(file)))
    addNote(problems, at, `the configs are rendered from ${sources}, as by ansible-core 2.20`, {
      hint: 'to follow other playbooks, pass each with --file, in their order',
      rule: CHOICE_RULE,
    });
  else if (problems.every(({ notChecked }) => notChecked === undefined))
    addNote(problems, at, 'the configs are rendered as by ansible-core 2.20', { rule: CHOICE_RULE });
}

function draftOf(rendering: RenderedProject): DeploymentDraft {
  const { walk, configs } = rendering;
  const { root, options } = walk.project;
  const problems = reportUnusedSettings(walk.project);
  refuseUnknownFiles(rendering);
  const knownLines = knownLinesFor(configs, problems);
  refuseIncomplete(rendering);
  reportOmissions(rendering, problems);
  const server =
    changedServerOf(options.change) ??
    parseServerName(configs.find(({ machine }) => machine.version)?.machine.version ?? '') ??
    requiredServer(
      configs.map(({ at, allLines }) => ({ path: at.file, words: allLines.map(wordsOf), folder: '' })),
      problems,
    );
  const nodesOf = <Draft extends RedisDraft | SentinelDraft>(
    kind: HostConfigFile['kind'],
    read: (...args: Parameters<typeof readRedis>) => Draft,
  ): Draft[] =>
    configs
      .filter((config) => config.kind === kind)
      .map((config) => {
        const draft = read(
          config.path,
          nodeNameOf(config, configs),
          problems,
          changedServerOf(options.change) ?? parseServerName(config.machine.version ?? '') ?? server,
          viewOf(config, knownLines),
        );
        return { ...draft, node: { ...draft.node, at: config.at } };
      });
  const draft: Omit<DeploymentDraft, 'problems'> = {
    file: root,
    renderedBy: 'Ansible',
    renderedTasks: walk.summaries,
    unknownPasswords: unknownPasswordsIn(configs),
    redis: nodesOf('redis', readRedis),
    sentinels: nodesOf('sentinel', readSentinel),
    ...placeNodes(rendering, problems),
  };
  noteSources(rendering, problems);
  return { ...draft, problems: [...uniqueDiagnostics(problems)] };
}

export function renderWithinLimits(project: Project): RenderedProject {
  const at = fileStart(project.root);
  try {
    const rendering = withLimits(at, () => attempt(() => renderProject(project)));
    if (rendering instanceof Unknown) refuse(at, `it depends on ${rendering.subject}`, wayToGive(rendering));
    return rendering;
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    if (error instanceof TimeLimitError) markAsUnrepeatable();
    const hint = error instanceof TimeLimitError ? BUSY_HINT : 'look for a loop or a recursion here';
    refuse(error.at, error.message, `${hint}. In a large project, pass only the playbook for Redis`);
  }
}

/** Null if the path is no Ansible project for Sentinel. `listFiles` lists a repository. */
export function readAnsible(
  path: string,
  options: LoadOptions,
  listFiles: (root: string) => readonly string[],
): AnsibleDeployment | null {
  const project = findProject(path, options, listFiles);
  if (project === null) return null;
  const rendering = renderWithinLimits(project);
  return {
    draft: draftOf(rendering),
    playbooks: rendering.playbooks,
    usedFiles: [...rendering.walk.usedFiles],
  };
}
