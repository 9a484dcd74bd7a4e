/** The words that mean something to a simulation, and so cannot be replaced by stand-ins. */

import { MODELLED } from '../../../models/redis/config/directiveTable.ts';
import { UNMODELLED } from '../../../models/redis/config/directiveTableUnmodelled.ts';
import { COMMAND_SPEC_TABLE } from '../../../models/redis/syntax/commandSpecTable.ts';
import { lazy } from '../../util/memoize.ts';
import { looksRandom, wordsOf } from '../../util/text/randomTokens.ts';
import { POD_ADDRESS } from '../deployment/platforms/containerSetup.ts';
import { isSecretName } from './redactCommands.ts';

/** Words of Sentinel, replies, images and the shell that the tables of directives and commands lack. */
const OTHER_WORDS = `sentinel sentinels masters slaves primary primaries quorum ckquorum addr milliseconds parallel
  hostnames resolve known myid flushconfig pending remove pong noauth masterdown wrongpass connected connecting
  disconnected online status offset progress nopass allcommands allchannels resetchannels foobared valkey bitnami
  docker entrypoint supervisord localhost internal enabled disabled true false none standalone insecure cacert sleep
  exit bash dash dumb gosu tini printf export source return getent nslookup envsubst mkdir chown chmod touch grep
  infinity yes mymaster sbin https rediss redis master slave replica replicas leader link down seconds reachable
  usable reached uptime version memory persistence keyspace refused connection nogoodslave inprog noquorum`;

export const lowerWordsOf = (text: string): string[] => wordsOf(text.toLowerCase());

export const redisWords = lazy(
  (): ReadonlySet<string> =>
    new Set(
      lowerWordsOf(
        `${COMMAND_SPEC_TABLE} ${JSON.stringify([MODELLED, UNMODELLED])} ${OTHER_WORDS} ${POD_ADDRESS}`,
      ),
    ),
);

/** Whether a value is made of small numbers and words of Redis, so that a report may quote it. */
export const isPlainSetting = (value: string): boolean =>
  lowerWordsOf(value).every((word) => redisWords().has(word) || /^\d{1,6}[a-z]{0,2}$/.test(word));

/** Keys whose values are quoted from the input, or are secret. */
const SKIPPED_KEYS = [
  'notes',
  'valuesToMask',
  'pinned',
  'libraries',
  'at',
  'lines',
  'digests',
  'renamedCommands',
];
/** The keys whose lines are the path of a module and its arguments. */
export const MODULE_KEYS: readonly string[] = ['loadmodule', 'addedModules'];
/** Settings that work the same with any value. */
const FREE_TEXT_KEYS = ['unmodelled'];

/** The names, addresses and settings in a deployment or a part of it, with their keys. */
export function settingTextsOf(value: unknown, key = ''): string[] {
  if (typeof value === 'string' && MODULE_KEYS.includes(key)) return value.match(/^\S+/gm) ?? [];
  if (typeof value === 'string' || typeof value === 'number')
    return isSecretName(key) || /^[><#!]/.test(String(value)) ? [] : [String(value)];
  if (typeof value !== 'object' || value === null || SKIPPED_KEYS.includes(key)) return [];
  const texts = Array.isArray(value)
    ? value.flatMap((each) => settingTextsOf(each, key))
    : (value instanceof Map ? [...value] : Object.entries(value)).flatMap(([name, each]) => [
        String(name),
        ...settingTextsOf(each, name),
      ]);
  return FREE_TEXT_KEYS.includes(key) ? texts.flatMap(wordsOf).filter((word) => !looksRandom(word)) : texts;
}
