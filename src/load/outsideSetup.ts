/** Finds what another tool does to the nodes before or after their start, so that it is not called the user's error. */

import { basename, dirname } from 'node:path';
import { INCLUDE_ITEM, PLACEHOLDER_ITEM, SETUP_FILE_ITEM } from '../domain/deployment/coverage.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { COPY_HINT } from '../input/waysOut.ts';
import { readLineAt } from '../lint/sourceLine.ts';
import { lazy } from '../util/memoize.ts';
import { type Position, positionAt } from '../util/parsing/diagnostic.ts';
import {
  addNote,
  hasErrors,
  type Problems,
  throwIfErrors,
  UNSUPPORTED_RULE,
} from '../util/parsing/problems.ts';
import { pathKind, withoutTrackingReads } from '../util/parsing/readFiles.ts';
import { isStream } from '../util/parsing/streamPaths.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { DOCUMENT, INSTALLS_SENTINEL, type TextFile, textFilesIn } from './sentinelMentions.ts';
import { hasPlaceholder, lacksRoles, templateLimitAt } from './setupFiles.ts';
import { reportTemplates } from './templateFiles.ts';
import { isUnreadBy } from './unreadFiles.ts';

/** Nobody expects Redis, Docker or Kubernetes to fill these in. */
const TEMPLATE_MARK = /(?:\{\{|<%=?|#\{)[-\s.@]*([a-z]\w*)|(?<!\w)__([a-z]\w*?)__(?!\w)/i;
/** These may also be a mistake, so they count only if a tool replaces them. */
const VARIABLE = /(?<=[$%@<{])[A-Za-z][\w-]*|\b[A-Z][A-Z\d_]{2,}\b/g;
const REPLACES = /\b(?:sed|awk|perl|envsubst|gomplate|templatefile)\b|\.replace\(|-replace\b/;
const NAMED_MAX = 3;
const SCRIPT = /\.(?:sh|bash|ps1|pp|sls|tf)$|^Vagrantfile$/;
const PROGRAM = /\.(?:py|rb|[cm]?js|ts|go|php|pl)$/;
const SENDS_MONITOR = /sentinel[\W_]{1,4}monitor\b/i;

interface SetupLine {
  readonly at: Position;
  readonly text: string;
}

/** The hosts of masters, which Redis accepts whatever they are. */
function masterHostsOf({ redis, sentinels }: DeploymentDraft): SetupLine[] {
  const lines = [
    ...redis.map(({ places }) => ({ place: places.get('replicaof'), index: 1 })),
    ...sentinels.flatMap(({ node, places }) =>
      node.config.masters.map(({ name }) => ({ place: places.get(name), index: 3 })),
    ),
  ];
  return lines.flatMap(({ place, index }) =>
    place ? { at: place.at, text: place.words[index]?.text ?? '' } : [],
  );
}

/** The files with a command that replaces a word of the line. */
function toolsFor({ at, text }: SetupLine, files: () => TextFile[]): TextFile[] {
  const [, first, second] = TEMPLATE_MARK.exec(text) ?? [];
  const marked = first ?? second;
  const names = text.match(VARIABLE)?.map((name) => `\\b${name}\\b`) ?? [];
  if (marked !== undefined) names.push(marked);
  if (names.length === 0) return [];
  const anyName = new RegExp(names.join('|'));
  const fillsAll = (command: string): boolean =>
    text.includes('$') && command.includes('envsubst') && command.includes(basename(at.file));
  const replaces = (command: string): boolean =>
    REPLACES.test(command) && (anyName.test(command) || fillsAll(command));
  return files().filter((file) => file.text.split('\n').some(replaces));
}

const codeFilesIn = (root: string): (() => TextFile[]) =>
  lazy(() => textFilesIn(root).filter(({ file }) => !DOCUMENT.test(file)));

/** @throws InputError if a line that was rejected in a folder of config files has a placeholder. */
export function rejectPlaceholders(folder: string, problems: Problems): void {
  const files = codeFilesIn(folder);
  const limits: Problems = [];
  withoutTrackingReads(() => {
    for (const { at } of problems.filter(({ severity }) => severity === 'error')) {
      const text = readLineAt(at);
      if (hasPlaceholder(text) || toolsFor({ at, text }, files).length > 0) limits.push(templateLimitAt(at));
    }
  });
  throwIfErrors(limits.slice(0, NAMED_MAX));
}

/** Null if the line has no placeholder that another tool fills in. */
function toolFor(line: SetupLine, source: SourcedDeployment, files: () => TextFile[]): string | null {
  const tools = toolsFor(line, files);
  // What the deployment's own scripts do with it has been simulated.
  if (!tools.every(isUnreadBy(source))) return null;
  if (tools[0] !== undefined) return basename(tools[0].file);
  return TEMPLATE_MARK.test(line.text) ? 'another tool' : null;
}

function reportPlaceholder(source: SourcedDeployment, files: () => TextFile[]): void {
  const { problems } = source.draft;
  const rejected = problems
    .filter(({ severity, rule }) => severity === 'error' && rule !== UNSUPPORTED_RULE)
    .map(({ at }) => ({ at, text: readLineAt(at) }));
  // The note silences the rules about rejected lines, which must not hide a real mistake.
  if (rejected.some((line) => toolFor(line, source, files) === null)) return;
  for (const line of [...rejected, ...masterHostsOf(source.draft)]) {
    const tool = toolFor(line, source, files);
    if (tool === null) continue;
    addNote(problems, line.at, `the line has a placeholder, which ${tool} seems to fill in`, {
      notChecked: PLACEHOLDER_ITEM,
      code: 'unknown-roles',
      hint: COPY_HINT,
    });
    return;
  }
}

/** A script that installs Sentinel says nothing about containers. */
function reportSentinelSetup(source: SourcedDeployment, files: () => TextFile[]): void {
  const { sentinels, problems } = source.draft;
  if (sentinels.some(({ node }) => node.config.masters.length > 0)) return;
  if (hasErrors(problems) || problems.some(({ code }) => code === 'unknown-roles')) return;
  if (sentinels.length === 0 && source.containers) return;
  const [name, setUp] = sentinels.length === 0 ? [SCRIPT, INSTALLS_SENTINEL] : [PROGRAM, SENDS_MONITOR];
  const found = files()
    .filter(isUnreadBy(source))
    .find(({ file, text }) => name.test(basename(file)) && setUp.test(text));
  if (found === undefined) return;
  const { file, text } = found;
  const message = `${basename(file)} may set up Sentinel for these nodes, and was not read`;
  addNote(problems, positionAt(file, text, text.search(setUp)), message, {
    notChecked: SETUP_FILE_ITEM,
    code: 'unknown-roles',
    hint: COPY_HINT,
  });
}

/** The unknown files of an `include` pattern may have the lines that assign the roles. */
function markUnknownIncludes({ draft }: SourcedDeployment): void {
  const { problems } = draft;
  const index = problems.findIndex(({ notChecked }) => notChecked === INCLUDE_ITEM);
  if (index >= 0 && lacksRoles(draft)) problems[index] = { ...problems[index]!, code: 'unknown-roles' };
}

export function reportOutsideSetup(path: string, source: SourcedDeployment): void {
  // The readers of templates know what they have filled in.
  if (isStream(path) || source.draft.renderedBy !== undefined) return;
  markUnknownIncludes(source);
  const root = pathKind(path) === 'folder' ? path : dirname(path);
  const files = codeFilesIn(root);
  withoutTrackingReads(() => {
    reportPlaceholder(source, files);
    reportSentinelSetup(source, files);
    if (!source.draft.problems.some(({ notChecked }) => notChecked === PLACEHOLDER_ITEM))
      reportTemplates(source, isUnreadBy(source));
  });
}
