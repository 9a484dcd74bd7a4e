/** How an application reaches the cluster, as far as the files state it. It holds passwords, so it is never stored. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { percentDecoded } from '../../util/text/percentDecoded.ts';

/** The id with which `allow` accepts an application that cannot write. */
export const APPLICATION_RULE = 'client-not-following';
/** Accepts an application whose writes stop after a fault. */
export const APPLICATION_STOPS_ID = `${APPLICATION_RULE}/writes-stop`;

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
  readonly logins: readonly StatedLogin[];
  readonly sentinelLogins: readonly StatedLogin[];
}

export interface StatedLogin {
  /** Null if the files name none. */
  readonly user: string | null;
  /** Null if the files do not show it. */
  readonly password: string | null;
  readonly at: Position;
  /** Set for the login in an address of the Sentinels, which some libraries send to them, and others to the servers. */
  readonly isAmbiguous?: true;
}

export interface Variable extends Stated<string> {
  readonly name: string;
  /** Set if the value may be another in production, as when a variable in it is not set. */
  readonly isDoubtful?: boolean;
}

const MASTER_VARIABLE =
  /SENTINELS?_*(?:MASTER|SERVICE|GROUP)?_*(?:NAME|MASTER|SERVICE|GROUP|SET|ID)$|MASTER_?(?:NAME|SET|GROUP)$/i;
const MASTER_IN_TEXT =
  /\b(?:serviceName|service_name|master_?name|sentinelMasterId)["']? *[=:] *["']?([\w.-]+)|^[\w+-]*sentinel[\w+-]*:\/\/(?:\S*#([\w.-]+)$|[^/\s]*\/([a-z][\w.-]*)(?:\/\d+)?$)/i;
const ABOUT_REDIS = /REDIS|VALKEY|SENTINEL|^MASTER/i;
const PASSWORD_VARIABLE = /^(.*?)(?:REDIS|VALKEY)_+(?:MASTER_+)?(?:PASSWORD|PASS|AUTH)$/i;
const SENTINEL_PASSWORD_VARIABLE = /^(.*?)(?:(?:REDIS|VALKEY)_+)?SENTINELS?_+(?:PASSWORD|PASS|AUTH)$/i;
const USER_VARIABLE = /^(.*?)(?:REDIS|VALKEY)_+(?:(?:MASTER|ACL|AUTH)_+)?USER(?:_?NAME)?$/i;
const SENTINEL_USER_VARIABLE =
  /^(.*?)(?:(?:REDIS|VALKEY)_+)?SENTINELS?_+(?:(?:ACL|AUTH)_+)?USER(?:_?NAME)?$/i;
const URL_LOGIN = /\b(?:redis|valkey|sentinel)[\w+-]*:\/\/(?:([^:@/\s]*):)?(\S*)@([^:/,;\s]*)/i;
const OPTION_LOGIN = ['user(?:name)?', 'password'].map((key) => new RegExp(`[,?&]\\s*${key}=([^,&#]*)`, 'i'));

/** The readers put such a text in place of a missing Secret, or of a required variable that is not set. */
export const isStandIn = (value: string): boolean => /value-of-/.test(value);

const isKnown = ({ value }: { readonly value: string }): boolean =>
  value !== '' && !/\$[({]/.test(value) && !isStandIn(value);

/** The user and the password in a URL or in a connection string, as variables. */
function partsOf(variable: Variable): { users: Variable[]; passwords: Variable[] } {
  const url = URL_LOGIN.exec(variable.value);
  const [user, password] = url
    ? [url[1], url[2]].map((each) => each && percentDecoded(each))
    : OPTION_LOGIN.map((pattern) => pattern.exec(variable.value)?.[1]);
  return {
    users: user ? [{ ...variable, value: user, isDoubtful: false }] : [],
    passwords: password === undefined ? [] : [{ ...variable, value: password }],
  };
}

/** Each pair of a user and a password. Empty if a user is unknown, since any password may be that user's. */
function loginsOf(users: readonly Variable[], passwords: readonly Variable[]): StatedLogin[] {
  const isCertain = (each: Variable) => isKnown(each) && !each.isDoubtful;
  if (!users.every(isCertain)) return [];
  if (passwords.length === 0 || !passwords.every(isCertain))
    return users.map(({ value, at }) => ({ user: value, password: null, at }));
  const names = users.length === 0 ? [null] : users.map(({ value }) => value);
  return names.flatMap((user) => passwords.map(({ value, at }) => ({ user, password: value, at })));
}

/**
 * `addressVariable` has the application's addresses. A password counts only under the same prefix, such as `QUEUE_`,
 * because another may be that of another Redis.
 */
export function loginOf(
  variables: readonly Variable[],
  addressVariable: string,
  isHost: (text: string) => boolean,
): Pick<ApplicationWiring, 'masterNames' | 'logins' | 'sentinelLogins'> {
  const prefix = /^(.*?)(?:REDIS|VALKEY|SENTINEL)/i.exec(addressVariable)?.[1];
  const allOrNone = (found: readonly Stated<string>[]) => (found.every(isKnown) ? found : []);
  const masterNames = variables.flatMap(({ name, value, at }) => {
    if (name !== addressVariable && !ABOUT_REDIS.test(name)) return [];
    if (MASTER_VARIABLE.test(name)) return /^[^\s:,]+$/.test(value) ? { value, at } : [];
    const found = MASTER_IN_TEXT.exec(value)?.slice(1).find(Boolean);
    return found === undefined ? [] : { value: found, at };
  });
  const like = (pattern: RegExp) =>
    variables.filter(({ name }) => prefix !== undefined && pattern.exec(name)?.[1] === prefix);
  const inText = (isMeant: (variable: Variable) => boolean) => variables.filter(isMeant).map(partsOf);
  const inAddress = inText(({ name }) => name === addressVariable);
  // A URL whose host is the master's name is that of the servers.
  const inServerUrl = inText(({ value }) =>
    masterNames.some((each) => each.value === URL_LOGIN.exec(value)?.[3]),
  );
  const users = [...like(USER_VARIABLE), ...inServerUrl.flatMap((each) => each.users)];
  const passwords = [...like(PASSWORD_VARIABLE), ...inServerUrl.flatMap((each) => each.passwords)];
  const ambiguous = inAddress.flatMap((own) => {
    if (own.users.length + own.passwords.length === 0) return [];
    return loginsOf([...own.users, ...users], own.passwords).map((each) => ({
      ...each,
      isAmbiguous: true as const,
    }));
  });
  // A user under another prefix may still be the one to whom the password belongs.
  const hasOtherUser = (pattern: RegExp) =>
    like(pattern).length === 0 && variables.some(({ name }) => pattern.test(name));
  const [sentinelUsers, sentinelPasswords] = [like(SENTINEL_USER_VARIABLE), like(SENTINEL_PASSWORD_VARIABLE)];
  return {
    // A variable such as SENTINEL_SERVICE may name a host instead.
    masterNames: masterNames.some(({ value }) => isHost(value)) ? [] : allOrNone(masterNames),
    logins: hasOtherUser(USER_VARIABLE)
      ? []
      : [
          ...loginsOf(users, passwords).filter(({ password }) => password !== null || ambiguous.length === 0),
          ...ambiguous,
        ],
    sentinelLogins: hasOtherUser(SENTINEL_USER_VARIABLE) ? [] : loginsOf(sentinelUsers, sentinelPasswords),
  };
}
