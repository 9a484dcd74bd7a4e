/** The new name in `rename-command` protects the command as a password does. */
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { redisWords } from './publicWords.ts';
import type { Redact } from './redactCommands.ts';
import type { StandIns } from './standIns.ts';

const MIN_LENGTH = 4;

/** Those of all servers and Sentinels in plain data. A word of Redis, or a very short one, is no secret. */
export function newCommandNamesIn(value: unknown, key = ''): string[] {
  if (typeof value !== 'object' || value === null) return [];
  if (key !== 'renamedCommands')
    return Object.entries(value).flatMap(([name, each]) => newCommandNamesIn(each, name));
  const names: string[] = Array.isArray(value) ? value.map(([, name]) => name) : Object.values(value);
  return names.filter((name) => name.length >= MIN_LENGTH && !redisWords().has(name.toLowerCase()));
}

/** Redis ignores the case of a command. A name that a node, a user or a file has too must stay. */
export function commandNameReplacer(value: unknown, standIns: StandIns): Redact {
  const names = [...new Set(newCommandNamesIn(value).map((name) => name.toLowerCase()))];
  const json = names.length === 0 ? '' : stringifyWithMaps(value);
  const replacements = names.flatMap((name) => {
    const source = `(?<![\\w-])${name.replace(/\W/g, '\\$&')}(?![\\w-])`;
    if (new RegExp(`"(?:name|host|user)":"${source}|${source}[\\w./-]*":`, 'i').test(json)) return [];
    standIns.add(name, '_');
    return [[new RegExp(source, 'gi'), standIns.replacements.get(name)!] as const];
  });
  return (text) =>
    replacements.reduce((result, [pattern, standIn]) => result.replace(pattern, standIn), text);
}
