/** Finds the files that the repository shows to be templates, so that what they lack is not called an error. */

import { basename, dirname } from 'node:path';
import { escapeRegExp } from 'es-toolkit';
import { PLACEHOLDER_ITEM, SETUP_FILE_ITEM } from '../domain/deployment/coverage.ts';
import { findStartupHintFiles } from '../input/compose/projectHints.ts';
import { readLineAt } from '../lint/sourceLine.ts';
import { RULES_OF_LINES } from '../lint/unknownRoles.ts';
import type { Diagnostic } from '../util/parsing/diagnostic.ts';
import { addNote, fileStart, UNSUPPORTED_RULE } from '../util/parsing/problems.ts';
import { pathKind, readText } from '../util/parsing/readFiles.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { DOCUMENT, type TextFile } from './sentinelMentions.ts';
import { lacksRoles } from './setupFiles.ts';

const TEMPLATE_NAME = /(?:^|[-_.])(?:template|tmpl|tpl|skel|skeleton)(?:[-_.]|$)/i;
/** A redirection to a config file, or to a variable that may name one. */
const OUTPUT = String.raw`>>? *["']?(?:\S*\$|\S+\.(?:conf|ya?ml)\b)`;
const GENERATED_HINT = 'generate the real file, and pass that';

function scriptsNear(file: string): TextFile[] {
  return findStartupHintFiles(dirname(file)).flatMap((path) => {
    const opened = DOCUMENT.test(path) ? null : readText(path);
    if (opened === null || 'error' in opened) return [];
    return { file: path, text: opened.text.replace(/^\s*#.*/gm, '').replaceAll('\\\n', ' ') };
  });
}

/** Whether the script writes another config file from this one, or changes a copy of it. A plain copy is no template. */
function generatesFrom({ text }: TextFile, file: string): boolean {
  const name = String.raw`(?<![\w.-])${escapeRegExp(basename(file))}(?![\w.-])`;
  const copy = new RegExp(
    String.raw`\b(?:cp\b.*${name}["']? +|cat +\S*${name}["']? *> *)["']?([^\s"';&]+)`,
    'g',
  );
  const filter = String.raw`\b(?:cat|sed|awk|envsubst|yq|m4|j2|gomplate)\b[^>\n]*${name}.*(?<!2)${OUTPUT}`;
  if (new RegExp(filter).test(text.replace(copy, ''))) return true;
  return [...text.matchAll(copy)].some(([, target]) =>
    new RegExp(
      String.raw`(?:>> *|\b(?:sed|yq|perl)\b.* -\w*i.*)["']?(?:\./)?${escapeRegExp(target!)}(?![\w./-])`,
    ).test(text),
  );
}

interface TemplateSign {
  readonly text: string;
  /** False if only the name suggests a template. */
  readonly isGenerated: boolean;
}

/** Says what shows that the file is a template. Null if nothing does. */
function evidenceFor(file: string, isUnread: (script: TextFile) => boolean): TemplateSign | null {
  if (pathKind(file) !== 'file') return null;
  const name = basename(file);
  const script = scriptsNear(file).find((each) => isUnread(each) && generatesFrom(each, file));
  if (script !== undefined)
    return {
      text: `${name} is a template, from which ${basename(script.file)} writes the real file`,
      isGenerated: true,
    };
  return TEMPLATE_NAME.test(name) ? { text: `${name} is a template by its name`, isGenerated: false } : null;
}

/** Redis refuses a mistyped line in every file that is made from the template. A name alone excuses only placeholders. */
function holdsWhenFilled(
  { rule = 'does-not-start', at }: Diagnostic,
  { isGenerated }: TemplateSign,
): boolean {
  if (isGenerated ? rule !== 'bad-directive' : !RULES_OF_LINES.test(rule)) return false;
  const values = readLineAt(at).trim().split(/\s+/).slice(1);
  const replaces = ({ text }: TextFile): boolean =>
    values.some((word) => new RegExp(String.raw`\bs\W${escapeRegExp(word)}`).test(text));
  return !values.some((word) => /[A-Z]{2}|[$%@<{]/.test(word)) && !scriptsNear(at.file).some(replaces);
}

/** The limit that replaces an error of a file that could not be read at all. Null unless that file is a template. */
export function templateLimitFor(error: Diagnostic): Diagnostic | null {
  const { severity, rule, at } = error;
  if (severity !== 'error' || rule === UNSUPPORTED_RULE) return null;
  const evidence = evidenceFor(at.file, () => true);
  if (evidence === null || holdsWhenFilled(error, evidence)) return null;
  return {
    severity,
    at,
    message: `${evidence.text}, and cannot be simulated as it is`,
    found: '',
    expected: '',
    hint: GENERATED_HINT,
    rule: UNSUPPORTED_RULE,
  };
}

/** What a container does with its own files is simulated, so only the files that define the nodes count. */
export function reportTemplates(
  { draft, compose }: SourcedDeployment,
  isUnread: (script: TextFile) => boolean,
): void {
  const { redis, sentinels, problems } = draft;
  const files = new Set(compose?.project.files ?? [...redis, ...sentinels].map(({ node }) => node.at.file));
  const errors = problems.filter(({ severity }) => severity === 'error');
  for (const file of files) {
    const evidence = evidenceFor(file, isUnread);
    if (evidence === null) continue;
    const own = errors.find(({ at }) => at.file === file);
    const message = `${evidence.text}, and what is added to it is unknown`;
    // The note silences the rules about lines in every file, which must not hide a real mistake.
    const mayRefute =
      (own !== undefined || lacksRoles(draft)) && !errors.some((each) => holdsWhenFilled(each, evidence));
    addNote(problems, own?.at ?? fileStart(file), message, {
      hint: GENERATED_HINT,
      ...(mayRefute
        ? { notChecked: PLACEHOLDER_ITEM, code: 'unknown-roles' }
        : { notChecked: SETUP_FILE_ITEM }),
    });
    if (mayRefute) return;
  }
}
