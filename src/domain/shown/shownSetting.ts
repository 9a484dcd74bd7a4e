/** The value of a setting as an output may show it. */

import { lookUp } from '../../../models/lookUp.ts';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { canonicalDirective, setDirective } from '../../../models/redis/config/directives.ts';
import { type DirectiveType, MODELLED } from '../../../models/redis/config/directiveTable.ts';
import { UNMODELLED } from '../../../models/redis/config/directiveTableUnmodelled.ts';
import { MASK, OMITTED, shownValue } from '../../util/text/shownWords.ts';
import { isSecretName } from './redactCommands.ts';

/** The name of a host, user, master or file, or a pattern of such names. A URL with a login does not match. */
export const NAME = /^(?:@?[\w.:/*?[\]{}+-]+|\$\{?\w+\}?)$/;
export const NUMBER = /^-?\d+(?:\.\d+)?$/;
const SWITCH = /^(?:yes|no)$/i;
const NOTHING = /^$/;

/** What SENTINEL SET and SENTINEL CONFIG SET take, with the form of the values that are shown. */
export const SENTINEL_SETTINGS: Readonly<Record<string, RegExp>> = {
  'down-after-milliseconds': NUMBER,
  'failover-timeout': NUMBER,
  'parallel-syncs': NUMBER,
  quorum: NUMBER,
  'master-reboot-down-after-period': NUMBER,
  'primary-reboot-down-after-period': NUMBER,
  'notification-script': NAME,
  'client-reconfig-script': NAME,
  'auth-user': NAME,
  'auth-pass': NOTHING,
  'resolve-hostnames': SWITCH,
  'announce-hostnames': SWITCH,
  'announce-ip': NAME,
  'announce-port': NUMBER,
  'sentinel-user': NAME,
  'sentinel-pass': NOTHING,
};

/** The directives whose text names a user, a host or a file. */
const NAMING_DIRECTIVE = /(?:user|-ip|-addr|hostname|file|filename|dir|dirname|unixsocket|^bind)$/;

const typeOf = (name: string): DirectiveType | undefined =>
  [...MODELLED, ...UNMODELLED].find((each) => each.name === canonicalDirective(name))?.value;

/** The words that a directive takes. */
export function keywordsOfSetting(name: string): readonly string[] {
  const type = typeOf(name);
  if (type?.type === 'boolean') return ['yes', 'no'];
  return type !== undefined && 'words' in type ? type.words : [];
}

function shownDirectiveValue(name: string, value: string): string {
  const type = typeOf(name);
  if (type === undefined) return SWITCH.test(value) ? value : shownValue(value);
  if (NAMING_DIRECTIVE.test(name) && ['string', 'file name', 'special'].includes(type.type))
    return value.split(' ').every((word) => NAME.test(word)) ? value : OMITTED;
  if (type.type === 'string') return OMITTED;
  if (setDirective(defaultRedisConfig(), name, [value]) === null) return value;
  return shownValue(value, keywordsOfSetting(name));
}

/** Returns the value if it has the type of the setting, which is one of a server or of a Sentinel. */
export function shownSetting(name: string, value: string): string {
  if (value === '') return value;
  if (isSecretName(name)) return MASK;
  const form: RegExp | undefined = lookUp(SENTINEL_SETTINGS, name.toLowerCase());
  if (form === undefined) return shownDirectiveValue(canonicalDirective(name) ?? '', value);
  return form.test(value) ? value : shownValue(value);
}
