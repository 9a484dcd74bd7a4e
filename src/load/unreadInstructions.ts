/** Finds sections and comments that are meant for sentinelsim, but that no reader takes. They are not checked. */

import { ACCEPT_COMMENT } from '../domain/deployment/allowedRules.ts';
import { addNotChecked } from '../domain/deployment/coverage.ts';
import { EXTENSION_KEYS } from '../input/compose/sentinelsimExtension.ts';
import { allowedByComment } from '../lint/readAllowed.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import type { Problems } from '../util/parsing/problems.ts';
import { readText } from '../util/parsing/readFiles.ts';
import {
  child,
  entriesOf,
  readYamlDocuments,
  toPlain,
  type YamlEntry,
  type YamlNode,
} from '../util/parsing/yamlTree.ts';
import { editDistance } from '../util/text/editDistance.ts';
import { shownValue } from '../util/text/shownWords.ts';

const SECTION = 'x-sentinelsim';
const NAME = 'sentinelsim';
const MAPPING_KEYS = ['run', 'clientOptions', 'boxes'];
/** Any spelling of the name that `isMeantForUs` accepts has one of these parts. */
const MAY_HAVE_NAME = /sim\b|sentinel[-_ ]?s[im]|sentinel[-_ ]?im|sentinelsm/i;

export interface ReadFiles {
  /** The YAML files whose top-level section is read. */
  readonly withSection: readonly string[];
  /** The other YAML and config files of the deployment. */
  readonly others: readonly string[];
  /** The section that takes effect. */
  readonly section?: YamlNode | undefined;
  /** The keys that the format reads, if its reader does not report the others. */
  readonly keys?: readonly string[];
}

const isEmpty = (node: YamlNode): boolean => node.kind === 'scalar' && node.value === null;

/** Anchors such as `x-sentinels` are common, and a service may be named after the tool, so a name alone is not enough. */
function isMeantForUs(key: string, value: YamlNode): boolean {
  const name = key.toLowerCase().replace(/[^a-z]/g, '');
  const distance = editDistance(name.replace(/^x/, '').slice(0, 2 * NAME.length), NAME);
  const hasOurKey = (value.kind === 'list' ? value.items : [value]).some((each) =>
    entriesOf(each).some(([inner]) => EXTENSION_KEYS.includes(inner)),
  );
  if (name.startsWith(`x${NAME}`)) return true;
  return distance <= 1
    ? name.startsWith('x') || hasOurKey
    : distance <= 3 && child(value, 'require') !== undefined;
}

function* sectionsIn(node: YamlNode, depth = 0): Generator<readonly [string, YamlEntry, depth: number]> {
  for (const item of node.kind === 'list' ? node.items : []) yield* sectionsIn(item, depth + 1);
  for (const [key, entry] of entriesOf(node))
    if (isMeantForUs(key, entry.value)) yield [key, entry, depth];
    else yield* sectionsIn(entry.value, depth + 1);
}

/** True of an anchor that is merged into the section, for example. */
function isPartOf(section: YamlNode | undefined, node: YamlNode): boolean {
  const textOf = (each?: YamlNode) => each && JSON.stringify(toPlain(each));
  if (node.kind !== 'mapping')
    return entriesOf(section).some(([, { value }]) => textOf(value) === textOf(node));
  return entriesOf(node).every(([key, { value }]) => textOf(child(section, key)) === textOf(value));
}

function* unreadIn(file: string, text: string, read: ReadFiles): Generator<readonly [Position, string]> {
  for (const { 0: comment, index } of text.matchAll(/#[ \t]*(?:x-)?sentinel-?sim[ \t]*:[ \t]*\S.*/gi)) {
    if (
      allowedByComment(comment).length > 0 ||
      comment.match(ACCEPT_COMMENT) ||
      /^#[ \t]*x-\S+[ \t]*\{/.test(comment)
    )
      continue;
    const before = text.slice(0, index).split('\n');
    const at = { file, line: before.length, column: before.at(-1)!.length + 1 };
    yield [
      at,
      'this comment has no effect; only "# sentinelsim: allow RULE" is read. Give thresholds with --require',
    ];
  }
  if (!/\.(?:ya?ml|json)$/i.test(file) && !read.withSection.includes(file)) return;
  const [main] = read.withSection;
  const wayOut =
    main === undefined
      ? 'in this format. Use --require, --change and --set allow=RULE'
      : `here. Write it as a mapping under ${SECTION}, at the top level of the main file`;
  for (const root of readYamlDocuments(text, file, []))
    for (const [key, { keyAt, value }, depth] of sectionsIn(root)) {
      const isRead = key === SECTION && depth === 0 && read.withSection.includes(file);
      if (isEmpty(value) && isRead) yield [keyAt, `${key} is empty. Indent its keys below it`];
      else if (!isRead && !isPartOf(read.section, value))
        yield [keyAt, `${shownValue(key, [SECTION])} is not read ${wayOut}`];
      else if (isRead && value.kind !== 'mapping')
        yield [
          keyAt,
          `${key} is not read, because it is no mapping. Write it as ${SECTION}: { require: [downtime within 30s] }`,
        ];
    }
}

export function reportUnreadInstructions(read: ReadFiles, problems: Problems): void {
  const report = (at: Position, message: string): void => addNotChecked(problems, at, SECTION, message);
  for (const file of new Set([...read.withSection, ...read.others])) {
    const opened = readText(file);
    if ('text' in opened && MAY_HAVE_NAME.test(opened.text))
      for (const [at, message] of unreadIn(file, opened.text, read)) report(at, message);
  }
  for (const [key, { keyAt, value }] of entriesOf(read.section))
    if (read.keys?.includes(key) === false)
      report(
        keyAt,
        `${SECTION}.${key} is not read in this format, which has only ${read.keys.join(' and ')}`,
      );
    else if (MAPPING_KEYS.includes(key) && value.kind !== 'mapping' && !isEmpty(value))
      report(keyAt, `${SECTION}.${key} is not read, because it is no mapping`);
}
