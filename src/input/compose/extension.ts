/** `x-sentinelsim:` in a compose file, or `--set`: what its owner says where the files cannot be followed. */

import type { Setting } from '../../domain/deployment/loadOptions.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, type Problems, UNKNOWN } from '../../util/parsing/problems.ts';
import { child, entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { Words } from './project.ts';
import { readWords } from './reading/words.ts';

const KEYS = ['allow', 'boxes', 'promise', 'run'];
const AT = { file: '--set', line: 1, column: 1 };

function scalar(text: string): YamlNode {
  return { kind: 'scalar', at: AT, value: text, text, textColumn: 1 };
}

/** The extension with a value put at a place in it. */
function withSetting(node: YamlNode | null, path: readonly string[], value: YamlNode): YamlNode {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  const entries = new Map(node?.kind === 'mapping' ? node.entries : []);
  const inner = withSetting(entries.get(key)?.value ?? null, rest, value);
  return { kind: 'mapping', at: node?.at ?? AT, entries: entries.set(key, { keyAt: AT, value: inner }) };
}

/** `run.name=...`: the rest of a key is a name, which may have dots. */
function pathOf(key: string): readonly string[] {
  const dot = key.indexOf('.');
  return dot === -1 ? [key] : [key.slice(0, dot), key.slice(dot + 1)];
}

export function withSettings(node: YamlNode | null, settings: readonly Setting[]): YamlNode | null {
  return settings.reduce(
    (all: YamlNode | null, { key, value }) => withSetting(all, pathOf(key), scalar(value)),
    node,
  );
}

/** Service → the command that starts its server, or null where it runs none. */
export type SaidCommands = ReadonlyMap<string, Words | null>;

export function readSaidCommands(
  node: YamlNode | null,
  services: readonly string[],
  problems: Problems,
): SaidCommands {
  const commands = new Map<string, Words | null>();
  for (const [key, { keyAt }] of entriesOf(node ?? undefined)) {
    if (KEYS.includes(key)) continue;
    addError(problems, keyAt, `x-sentinelsim has no ${key}`, {
      found: key,
      expected: KEYS.join(', '),
      hint: suggestion(key, KEYS),
      rule: UNKNOWN,
    });
  }
  for (const [name, { keyAt, value }] of entriesOf(child(node ?? undefined, 'run'))) {
    if (!services.includes(name)) {
      addError(problems, keyAt, `there is no service ${name}`, {
        found: name,
        expected: 'a service of the compose file',
        hint: suggestion(name, services),
        rule: UNKNOWN,
      });
    }
    const isOff = value.kind === 'scalar' && (value.text === 'off' || value.value === false);
    commands.set(name, isOff ? null : readWords(value, { problems, own: problems }));
  }
  return commands;
}
