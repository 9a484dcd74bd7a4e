/** The settings in a file that `check --fix` edits, as its diff may show them. */

import { sortBy } from 'es-toolkit';
import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import { shownConfLine } from '../../../domain/deployment/config/shownConfLine.ts';
import { isSecretName } from '../../../domain/secrets/redactCommands.ts';
import { NAME } from '../../../domain/secrets/shownSetting.ts';
import { readYaml, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';

export interface FileSetting {
  readonly line: number;
  /** Only for comparing. */
  readonly written: string;
  readonly shown: string;
}

/** A word, or what ends a command, a quoted line or an item of a list. */
const TOKEN = /\\n|[;&|<>]+|(?:\$\{[^}]*\}|[^\s"',;&|<>[\]{}\\])+/g;
const END_OF_COMMAND = /^(?:\\n|[;&|<>]+)$/;
const IMAGE_VARIABLE = /\b((?:REDIS|VALKEY)_\w+)["']?(?:=|: +)["']?([^\s"',\]}]*)/g;

/** The directives of a line of a config file, of a server's command, or of a script that writes a config. */
function directivesIn(text: string): string[][] {
  const directives: string[][] = [];
  let current: string[] | null = null;
  for (const word of text.replace(/(?:^|\s)#.*/, '').match(TOKEN) ?? []) {
    const name = word.replace(/^--/, '');
    const isArgument: boolean = current !== null && name === word && current.length < 2;
    if (!isArgument && (name === 'sentinel' || canonicalDirective(name) !== null)) {
      current = [name];
      directives.push(current);
    } else if (END_OF_COMMAND.test(word) || name !== word) current = null;
    else current?.push(word);
  }
  return directives.filter((words) => words.length > 1);
}

function settingsInLine(text: string, line: number, masters: readonly string[]): FileSetting[] {
  const directives = directivesIn(text).map((words) => ({
    line,
    written: words.join(' '),
    shown: shownConfLine({ words: words.map((word) => ({ text: word, column: 1 })) }, masters),
  }));
  const variables = [...text.matchAll(IMAGE_VARIABLE)].map(([written, name = '', value = '']) => {
    const isTyped = !isSecretName(name) && /^(?:yes|no|\d{1,7})$/.test(value);
    return { line, written, shown: `${name}=${isTyped ? value : OMITTED}` };
  });
  return [...directives, ...variables];
}

/** The keys of a Compose file under which there are only names, addresses and numbers. */
const NAMING_KEY =
  /^(?:volumes\.[^.]+|networks\.[^.]+(?:\.ipam\.config\.(?:subnet|ip_range))?|services\.[^.]+(?:\.(?:image|container_name|hostname|scale|deploy\.replicas|ports|volumes(?:\.source|\.target)?|networks(?:\.[^.]+\.ipv4_address)?))?)$/;

function namesIn(node: YamlNode, path: string, line: number): FileSetting[] {
  if (node.kind === 'list') return node.items.flatMap((item) => namesIn(item, path, item.at.line));
  const value = node.kind === 'scalar' && NAME.test(node.text) && node.value !== null ? `: ${node.text}` : '';
  const isShown = NAMING_KEY.test(path) && (value !== '' || path.split('.').length === 2);
  const own = isShown ? [{ line, written: path + value, shown: path + value }] : [];
  if (node.kind !== 'mapping') return own;
  const below = [...node.entries].flatMap(([key, entry]) =>
    namesIn(entry.value, path === '' ? key : `${path}.${key}`, entry.keyAt.line),
  );
  return [...own, ...below];
}

/** `masters` are the names that the Sentinels monitor. */
export function settingsInFile(file: string, text: string, masters: readonly string[]): FileSetting[] {
  const root = /\.ya?ml$/.test(file) ? readYaml(text, file, []) : null;
  const settings = text.split('\n').flatMap((line, index) => settingsInLine(line, index + 1, masters));
  return sortBy([...(root === null ? [] : namesIn(root, '', 1)), ...settings], ['line']);
}
