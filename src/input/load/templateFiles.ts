/** Finds the files that the repository shows to be templates, so that what they lack is not called an error. */

import { basename, dirname } from 'node:path';
import { PLACEHOLDER_ITEM } from '../../domain/deployment/coverage.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addNote, fileStart, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { pathKind, readText } from '../../util/parsing/readFiles.ts';
import { escapeRegExp } from '../../util/text/escapeRegExp.ts';
import { findStartupHintFiles } from '../compose/projectHints.ts';
import { readLineAt } from '../lint/sourceLine.ts';
import type { DeploymentSource } from './deploymentSource.ts';
import { DOCUMENT, type TextFile } from './sentinelMentions.ts';
import { lacksRoles } from './setupFiles.ts';

const TEMPLATE_NAME = /(?:^|[-_.])(?:template|tmpl|tpl|skel|skeleton)(?:[-_.]|$)/i;
const OUTPUT = String.raw`>>? *["']?(?!/dev/)[\w$./]`;
const GENERATED_HINT = 'generate the real file, and pass that';

function scriptsNear(file: string): TextFile[] {
  return findStartupHintFiles(dirname(file)).flatMap((path) => {
    const opened = DOCUMENT.test(path) ? null : readText(path);
    if (opened === null || 'error' in opened) return [];
    return { file: path, text: opened.text.replace(/^\s*#.*/gm, '').replaceAll('\\\n', ' ') };
  });
}

/** Whether the script writes another file from this one, or changes a copy of it. A plain copy is no template. */
function generatesFrom({ text }: TextFile, file: string): boolean {
  const name = String.raw`(?<![\w.-])${escapeRegExp(basename(file))}(?![\w.-])`;
  const filter = String.raw`\b(?:cat|sed|awk|envsubst|yq|m4|j2|gomplate)\b[^>\n]*${name}.*(?<!2)${OUTPUT}`;
  if (new RegExp(filter).test(text)) return true;
  return [...text.matchAll(new RegExp(String.raw`\bcp\b.*${name}["']? +["']?([^\s"';&]+)`, 'g'))].some(
    ([, copy]) =>
      new RegExp(
        String.raw`(?:>> *|\b(?:sed|yq|perl)\b.* -\w*i.*)["']?(?:\./)?${escapeRegExp(copy!)}(?![\w./-])`,
      ).test(text),
  );
}

/** Says what shows that the file is a template. Null if nothing does. */
function evidenceFor(file: string, isUnread: (script: TextFile) => boolean): string | null {
  if (pathKind(file) !== 'file') return null;
  const script = scriptsNear(file).find((each) => isUnread(each) && generatesFrom(each, file));
  if (script !== undefined)
    return `${basename(file)} is a template, from which ${basename(script.file)} writes the real file`;
  return TEMPLATE_NAME.test(basename(file)) ? `${basename(file)} is a template by its name` : null;
}

/** Redis refuses a mistyped line in every file that is made from the template. */
function holdsWhenFilled({ rule, at }: Diagnostic): boolean {
  if (rule !== 'bad-directive') return false;
  const values = readLineAt(at).trim().split(/\s+/).slice(1);
  const replaces = ({ text }: TextFile): boolean =>
    values.some((word) => new RegExp(String.raw`\bs\W${escapeRegExp(word)}`).test(text));
  return !values.some((word) => /[A-Z]{2}|[$%@<{]/.test(word)) && !scriptsNear(at.file).some(replaces);
}

/** The limit that replaces an error of a file that could not be read at all. Null unless that file is a template. */
export function templateLimitFor(error: Diagnostic): Diagnostic | null {
  const { severity, rule, at } = error;
  if (severity !== 'error' || rule === UNSUPPORTED_RULE || holdsWhenFilled(error)) return null;
  const evidence = evidenceFor(at.file, () => true);
  if (evidence === null) return null;
  return {
    severity,
    at,
    message: `${evidence}, and cannot be simulated as it is`,
    found: '',
    expected: '',
    hint: GENERATED_HINT,
    rule: UNSUPPORTED_RULE,
  };
}

/** What a container does with its own files is simulated, so only the files that define the nodes count. */
export function reportTemplates(
  { draft, compose }: DeploymentSource,
  isUnread: (script: TextFile) => boolean,
): void {
  const { redis, sentinels, problems } = draft;
  const files = new Set(compose?.project.files ?? [...redis, ...sentinels].map(({ node }) => node.at.file));
  for (const file of files) {
    const evidence = evidenceFor(file, isUnread);
    if (evidence === null) continue;
    const errors = problems.filter(({ severity, at }) => severity === 'error' && at.file === file);
    const message = `${evidence}, and what is added to it is unknown`;
    const mayRefute = (errors.length > 0 || lacksRoles(draft)) && !errors.some(holdsWhenFilled);
    addNote(problems, errors[0]?.at ?? fileStart(file), message, {
      hint: GENERATED_HINT,
      ...(mayRefute ? { notChecked: PLACEHOLDER_ITEM, code: 'unknown-roles' } : { notChecked: 'setup-file' }),
    });
    if (mayRefute) return;
  }
}
