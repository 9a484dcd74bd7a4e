/** The forms of the fields and words in `knownMessages.ts`. */
import { isEventName } from '../../../models/events.ts';
import { isRedisWord } from '../shown/commandSyntax.ts';
import { ERROR_CODE } from '../shown/shownError.ts';
import { isFileName } from '../shown/shownPrograms.ts';
import { shownSetting } from '../shown/shownSetting.ts';

export interface MessageSlot {
  readonly form: RegExp;
  readonly accepts?: (text: string) => boolean;
}

/** The events of Sentinel that the model does not have. */
const OTHER_EVENT =
  /^(?:-dup-sentinel|-tls-identity-mismatch|[+-]script-child|\+failover-detected|-slave-restart-as-master|\+redirect-to-master|-failover-abort-(?:master-is-back|x-sdown)|\+failover-(?:triggered|takeover|state-(?:wait-start|send-failover)))$/;

/** Those who paste a log put `<ip>`, `***` or `x.x.x.x` in the place of a name. A URL with a login is no name. */
const NAME = /[\p{L}\p{N}_.:%*<>{}$[\]-]*(?![^\s',)])/u;

/** What attackers write into, and what they load. */
const OTHER_FILE = /^(?:crontab|authorized_keys|[\w./-]+\.(?:so|crt|pem|key|sock)|[\w./-]*\/\.ssh)$/;

const isCommand = (text: string): boolean => text.split('|').every(isRedisWord);

function isTypedSetting(text: string): boolean {
  const [name = '', value = ''] = text.split(' ');
  return isRedisWord(name) && shownSetting(name, value) === value;
}

export const MESSAGE_FIELDS: Readonly<Record<string, MessageSlot>> = {
  n: { form: /-?\d+(?:\.\d+)?(?!\w)/ },
  port: { form: /(?:\d{1,5}|[xX*]{2,5}|<?(?:port|PORT)>?)(?!\w)/ },
  hex: { form: /[\da-fA-F]{8}(?!\w)/ },
  id: { form: /(?:[\da-f]{1,40}|\?|[x*]+)(?!\w)/ },
  version: { form: /\d{1,3}\.\d{1,3}\.\d{1,3}(?:-rc\d)?(?!\w)/ },
  date: { form: /[A-Z][a-z]{2} [A-Z][a-z]{2} +\d\d? \d\d:\d\d:\d\d \d{4}/ },
  name: { form: NAME },
  /** A name in an event of Sentinel, which only a space ends. */
  word: { form: /(?!\S*:\S*@)[^\s…]*/ },
  voter: { form: /[\w.:*<>-]+/ },
  address: { form: /[\w.:%*<>{}$[\]-]*:(?:\d{1,5}|[xX*]{2,5}|<[\w-]*port>|port|PORT)(?![\w@])/ },
  file: { form: /[\w./-]*[\w/]/, accepts: (text) => isFileName(text) || OTHER_FILE.test(text) },
  source: { form: /\w+\.c:\d{1,5}(?!\w)/ },
  event: { form: /[+-][a-z][a-z-]+(?!\S)/, accepts: (text) => isEventName(text) || OTHER_EVENT.test(text) },
  code: { form: /[A-Z]{3,}(?= )/, accepts: (text) => ERROR_CODE.test(`${text} `) },
  command: { form: /[\w|-]+/, accepts: isCommand },
  rule: { form: /[+-]@?[\w|-]+/, accepts: (text) => isCommand(text.slice(1)) },
  setting: { form: /[\w-]+(?: \S+)?/, accepts: isTypedSetting },
  flags: { form: /[A-Za-z]{1,4}(?!\w)/ },
  member: { form: /(?:slave|replica|sentinel)\b/ },
  mode: { form: /(?:standalone|sentinel|cluster)\b/ },
  transport: { form: /(?:tcp|tls|unix|TCP|TLS)\b/ },
  certificateFault: { form: /(?:required|expired|revoked|unknown)\b/ },
};

/** Versions and forks differ in these words. */
export const SYNONYMS: readonly (readonly string[])[] = [
  ['master', 'primary'],
  ['Master', 'Primary'],
  ['MASTER', 'PRIMARY'],
  ['replica', 'slave'],
  ['replicas', 'slaves'],
  ['Replica', 'Slave'],
  ['REPLICA', 'SLAVE'],
  ['Redis', 'Valkey', 'valkey', 'KeyDB', 'REDIS', 'VALKEY'],
  ["'", '`'],
];
