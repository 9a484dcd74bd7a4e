/**
 * Reads the `x-sentinelsim:` compose extension and `--set`, with which users supply facts that cannot be
 * derived from their files.
 */

import type { Setting } from '../../domain/deployment/loadOptions.ts';
import { WORKLOAD_KEYS } from '../../domain/deployment/workloadKeys.ts';
import { addError, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import type { CommandArgs } from './composeProject.ts';
import { readCommandArgs } from './parser/commandLine.ts';

const KEYS = [
  'allow',
  'boxes',
  'clientOptions',
  'hosts',
  'promise',
  'require',
  'run',
  'siteLatency',
  'sites',
  ...WORKLOAD_KEYS,
] as const;
export const EXTENSION_KEYS: readonly string[] = KEYS;
export type ExtensionKey = (typeof KEYS)[number];

const SET_OPTION_POSITION = { file: '--set', line: 1, column: 1 };

function scalar(text: string): YamlNode {
  return { kind: 'scalar', at: SET_OPTION_POSITION, value: text, text, textColumn: 1 };
}

/** Returns a copy of `node` with `value` set at `path`. */
function withSetting(node: YamlNode | null, path: readonly string[], value: YamlNode): YamlNode {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  const entries = new Map(node?.kind === 'mapping' ? node.entries : []);
  const inner = withSetting(entries.get(key)?.value ?? null, rest, value);
  return {
    kind: 'mapping',
    at: node?.at ?? SET_OPTION_POSITION,
    entries: entries.set(key, { keyAt: SET_OPTION_POSITION, value: inner }),
  };
}

/** Splits a key such as `run.name` at the first dot only, because the name may contain dots. */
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

/**
 * Maps a service name to the command that starts its server, or to null if the service runs no server
 * (`off`).
 */
export type CommandOverrides = ReadonlyMap<string, CommandArgs | null>;

export function readCommandOverrides(
  node: YamlNode | null,
  services: readonly string[],
  problems: Problems,
): CommandOverrides {
  const commands = new Map<string, CommandArgs | null>();
  for (const [key, { keyAt }] of entriesOf(node ?? undefined)) {
    if (KEYS.some((known) => known === key)) continue;
    addError(problems, keyAt, `unknown key ${shownValue(key, KEYS)} in x-sentinelsim`, {
      found: key,
      keywords: KEYS,
      expected: KEYS.join(', '),
      hint: typoSuggestion(key, KEYS),
      rule: UNSUPPORTED_RULE,
    });
  }
  for (const [name, { keyAt, value }] of entriesOf(child(node ?? undefined, 'run'))) {
    if (!services.includes(name)) {
      addError(problems, keyAt, `unknown service ${name}`, {
        code: 'undefined-reference',
        shown: name,
        expected: 'a service of the Compose file',
        hint: typoSuggestion(name, services),
        rule: UNSUPPORTED_RULE,
      });
    }
    const isOff = value.kind === 'scalar' && (value.text === 'off' || value.value === false);
    commands.set(name, isOff ? null : readCommandArgs(value, { problems, serviceProblems: problems }));
  }
  return commands;
}
