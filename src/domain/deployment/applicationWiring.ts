/** How an application reaches the cluster, as far as the files state it. It holds passwords, so it is never stored. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { MISSING_SECRET_VALUE } from './missingSecret.ts';

/** The id with which `allow` accepts an application that cannot write. */
export const APPLICATION_RULE = 'client-not-following';

export interface Stated<Value> {
  readonly value: Value;
  readonly at: Position;
}

export interface ApplicationWiring {
  readonly name: string;
  /** The Sentinels that its addresses lead to, or else the one server. `address` is as written. */
  readonly route: Stated<
    { readonly sentinels: readonly string[] } | { readonly server: string; readonly address: string }
  >;
  /** The nodes with which it shares no network. */
  readonly unreachable: readonly string[];
  /** The application may use any of these, so one that fits is enough. Empty if the files state none. */
  readonly masterNames: readonly Stated<string>[];
  readonly passwords: readonly Stated<string>[];
  readonly sentinelPasswords: readonly Stated<string>[];
}

export interface Variable extends Stated<string> {
  readonly name: string;
}

const MASTER_VARIABLE =
  /SENTINELS?_*(?:MASTER|SERVICE|GROUP)?_*(?:NAME|MASTER|SERVICE|GROUP|SET|ID)$|MASTER_?(?:NAME|SET|GROUP)$/i;
const MASTER_IN_TEXT =
  /\b(?:serviceName|service_name|master_?name|sentinelMasterId)["']? *[=:] *["']?([\w.-]+)|^[\w+-]*sentinel[\w+-]*:\/\/(?:\S*#([\w.-]+)$|[^/\s]*\/([a-z][\w.-]*)(?:\/\d+)?$)/i;
const ABOUT_REDIS = /REDIS|VALKEY|SENTINEL|^MASTER/i;
const PASSWORD_VARIABLE = /^(.*?)(?:REDIS|VALKEY)_+(?:MASTER_+)?(?:PASSWORD|PASS|AUTH)$/i;
const SENTINEL_PASSWORD_VARIABLE = /^(.*?)(?:(?:REDIS|VALKEY)_+)?SENTINELS?_+(?:PASSWORD|PASS|AUTH)$/i;
const USER_VARIABLE = /(?:REDIS|VALKEY|SENTINELS?)_+USER(?:NAME)?$/i;

const isKnown = ({ value }: Stated<string>): boolean =>
  !/\$[({]/.test(value) && !value.includes(MISSING_SECRET_VALUE);

/**
 * `addressVariable` has the application's addresses. A password counts only under the same prefix, such as `QUEUE_`,
 * because another may be that of another Redis.
 */
export function loginOf(
  variables: readonly Variable[],
  addressVariable: string,
  isHost: (text: string) => boolean,
): Pick<ApplicationWiring, 'masterNames' | 'passwords' | 'sentinelPasswords'> {
  const prefix = /^(.*?)(?:REDIS|VALKEY|SENTINEL)/i.exec(addressVariable)?.[1];
  const hasUser = variables.some(({ name }) => USER_VARIABLE.test(name));
  const hasLoginInUrl = variables.some(
    ({ name, value }) => name === addressVariable && /@|password=/i.test(value),
  );
  const allOrNone = (found: readonly Stated<string>[]) => (found.every(isKnown) ? found : []);
  const passwordsLike = (pattern: RegExp) =>
    hasUser || hasLoginInUrl || prefix === undefined
      ? []
      : allOrNone(variables.filter(({ name }) => pattern.exec(name)?.[1] === prefix));
  const masterNames = variables.flatMap(({ name, value, at }) => {
    if (name !== addressVariable && !ABOUT_REDIS.test(name)) return [];
    if (MASTER_VARIABLE.test(name)) return /^[^\s:,]+$/.test(value) ? { value, at } : [];
    const found = MASTER_IN_TEXT.exec(value)?.slice(1).find(Boolean);
    return found === undefined ? [] : { value: found, at };
  });
  return {
    // A variable such as SENTINEL_SERVICE may name a host instead.
    masterNames: masterNames.some(({ value }) => isHost(value)) ? [] : allOrNone(masterNames),
    passwords: passwordsLike(PASSWORD_VARIABLE),
    sentinelPasswords: passwordsLike(SENTINEL_PASSWORD_VARIABLE),
  };
}
