/** The settings in a file that `check --fix` edits, as its diff may show them. */

import { sortBy } from 'es-toolkit';
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { shownConfLine } from '../../domain/deployment/config/shownConfLine.ts';
import { isSecretName } from '../../domain/shown/redactCommands.ts';
import { NAME } from '../../domain/shown/shownSetting.ts';
import { readYaml, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { OMITTED } from '../../util/text/shownWords.ts';

export interface FileSetting {
  readonly lines: readonly number[];
  /** Only for comparing. */
  readonly written: string;
  readonly shown: string;
}

/** A word, or what ends a command, a quoted line or an item of a list. */
const TOKEN = /\\n|[;&|<>]+|(?:\$\{[^}]*\}|[^\s"',;&|<>[\]{}\\])+/g;
const END_OF_COMMAND = /^(?:\\n|[;&|<>]+)$/;
const IMAGE_VARIABLE = /\b((?:REDIS|VALKEY)_\w+)["']?(?:=|: +)["']?([^\s"',\]}]*)/g;

interface WrittenDirective {
  readonly words: string[];
  readonly lines: number[];
}

/** The directives of a config file, of a server's command, or of a script that writes a config. */
function directivesIn(lines: readonly string[]): WrittenDirective[] {
  const directives: WrittenDirective[] = [];
  let current: WrittenDirective | null = null;
  for (const [index, text] of lines.entries()) {
    // An option may have its value in the next item of a list.
    if (!/^\s*- /.test(text) || current?.words.length !== 1) current = null;
    for (const word of text.replace(/^\s*- |(?:^|\s)#.*/g, '').match(TOKEN) ?? []) {
      const name = word.replace(/^--/, '');
      const isArgument: boolean = name === word && current?.words.length === 1;
      if (!isArgument && (name === 'sentinel' || canonicalDirective(name) !== null)) {
        current = { words: [], lines: [] };
        directives.push(current);
      } else if (END_OF_COMMAND.test(word) || name !== word) current = null;
      current?.words.push(name);
      current?.lines.push(index + 1);
    }
  }
  return directives.filter(({ words }) => words.length > 1);
}

function variablesIn(text: string, index: number): FileSetting[] {
  return [...text.matchAll(IMAGE_VARIABLE)].map(([written, name = '', value = '']) => {
    const isTyped = !isSecretName(name) && /^(?:yes|no|\d{1,7})$/.test(value);
    return { lines: [index + 1], written, shown: `${name}=${isTyped ? value : OMITTED}` };
  });
}

/** The keys of a Compose file under which there are only names, addresses and numbers. */
const NAMING_KEY =
  /^(?:volumes\.[^.]+|networks\.[^.]+(?:\.ipam\.config\.(?:subnet|ip_range))?|services\.[^.]+(?:\.(?:image|container_name|hostname|scale|restart|deploy\.replicas|ports|volumes(?:\.source|\.target)?|networks(?:\.[^.]+\.ipv4_address)?))?)$/;

function namesIn(node: YamlNode, path: string, line: number): FileSetting[] {
  if (/^services\.[^.]+\.entrypoint$/.test(path))
    return [{ lines: [line], written: JSON.stringify(toPlain(node)), shown: `${path}: ${OMITTED}` }];
  if (node.kind === 'list') return node.items.flatMap((item) => namesIn(item, path, item.at.line));
  const value = node.kind === 'scalar' && NAME.test(node.text) && node.value !== null ? `: ${node.text}` : '';
  const isShown = NAMING_KEY.test(path) && (value !== '' || path.split('.').length === 2);
  const own = isShown ? [{ lines: [line], written: path + value, shown: path + value }] : [];
  if (node.kind !== 'mapping') return own;
  const below = [...node.entries].flatMap(([key, entry]) =>
    namesIn(entry.value, path === '' ? key : `${path}.${key}`, entry.keyAt.line),
  );
  return [...own, ...below];
}

/** `masters` are the names that the Sentinels monitor. */
export function settingsInFile(file: string, text: string, masters: readonly string[]): FileSetting[] {
  const root = /\.ya?ml$/.test(file) ? readYaml(text, file, []) : null;
  const texts = text.split('\n');
  const directives = directivesIn(texts).map(({ words, lines }) => ({
    lines,
    written: words.join(' '),
    shown: shownConfLine({ words: words.map((word) => ({ text: word, column: 1 })) }, masters),
  }));
  const names = root === null ? [] : namesIn(root, '', 1);
  return sortBy([...names, ...directives, ...texts.flatMap(variablesIn)], [({ lines }) => lines[0]]);
}
