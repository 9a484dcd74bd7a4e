/** Decodes a Compose file as Docker Compose does, which is stricter than `readText`. */

import { decodeText, isUtf16 } from '../../../util/parsing/decodeText.ts';
import { type Position, positionAt } from '../../../util/parsing/diagnostic.ts';
import { addError, fileStart, type Problems, warnOfLookalike } from '../../../util/parsing/problems.ts';
import { readTextBytes } from '../../../util/parsing/readFiles.ts';
import { child, entriesOf, itemsOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { decodeVerbatim, RAW_BYTE } from '../../../util/text/rawBytes.ts';

/** ASCII control characters other than tab, line ends and DEL. */
const CONTROL_CHARACTER = /[^\t\n\r -\uffff]/;

/** Go's YAML parser also ends a line at NEL and at the Unicode line and paragraph separators. */
const withLineFeeds = (text: string) => text.replace(/\r\n?|[\x85\u2028\u2029]/g, '\n');

/** Null, with an error in `problems`, if Compose cannot read the file. `namedAt` refers to the file. */
export function readComposeText(file: string, namedAt: Position | null, problems: Problems): string | null {
  const opened = readTextBytes(file);
  if ('error' in opened) {
    addError(problems, namedAt ?? fileStart(file), opened.error, {
      code: 'no-deployment',
      shown: file,
      hint: opened.hint,
    });
    return null;
  }
  const { bytes } = opened;
  const text = withLineFeeds(
    isUtf16(bytes) ? decodeText(bytes) : decodeVerbatim(bytes).replace(/^\uFEFF+/, ''),
  );
  const refused = RAW_BYTE.exec(text) ?? CONTROL_CHARACTER.exec(text);
  if (refused === null) return text;
  const isEncoding = refused[0] === '\0' || RAW_BYTE.test(refused[0]);
  addError(
    problems,
    positionAt(file, text, refused.index),
    `Docker Compose refuses ${isEncoding ? 'a file that is not UTF-8' : 'control characters'}, even in a comment`,
    { code: 'refused-by-docker', found: refused[0], hint: isEncoding ? 'save the file as UTF-8' : '' },
  );
  return null;
}

/** With an invisible character in its image or program, a service would not be recognized as a server. */
export function warnOfDisguisedServers(root: YamlNode, problems: Problems): void {
  for (const [, { value: service }] of entriesOf(child(root, 'services'))) {
    for (const key of ['image', 'entrypoint', 'command']) {
      const [first] = itemsOf(child(service, key));
      if (first?.kind !== 'scalar') continue;
      const [word = ''] = first.text.split(/[ \t\n]/, 1);
      if (/redis|valkey/.test(word))
        warnOfLookalike(problems, first.at, word, `the ${key}`, 'Docker Compose');
    }
  }
}
