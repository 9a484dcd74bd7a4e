/** Authentication and permission checks (NOAUTH, WRONGPASS, NOPERM). */
import { errorReply, type Reply, type Request } from '../commands.ts';
import { matchesGlob } from '../glob.ts';
import { categoriesOf, commandName, isMeant } from './commands.ts';
import { sha256 } from './sha256.ts';
import { DEFAULT_USER, type Permissions, type User } from './user.ts';

/** The configured users. Without a user `default`, `requirepass` is the password of that user. */
export interface Accounts {
  readonly users: readonly User[];
  readonly requirepass: string;
}

const NO_PASSWORD = errorReply(
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
);
const WRONGPASS = errorReply('WRONGPASS invalid username-password pair or user is disabled.');
export const KEY_DENIED = errorReply(
  'NOPERM this user has no permissions to access one of the keys used as arguments',
);
export const CHANNEL_DENIED = errorReply(
  'NOPERM this user has no permissions to access one of the channels used as arguments',
);

function userNamed({ users }: Accounts, name: string): User | undefined {
  for (const user of users) if (user.name === name) return user;
  return undefined;
}

/** True if the default user has no password, so that protected mode rejects remote clients. */
export function isUnprotected(accounts: Accounts): boolean {
  return userNamed(accounts, DEFAULT_USER)?.isOpen ?? accounts.requirepass === '';
}

/** Whether clients may begin without AUTH. */
export function needsNoAuth(accounts: Accounts): boolean {
  const user = userNamed(accounts, DEFAULT_USER);
  return user === undefined ? accounts.requirepass === '' : user.isOn && user.isOpen;
}

/** Stands for a password of which the files have only the digest. No real password in a file contains a NUL. */
export function passwordOfDigest(digest: string): string {
  return `\0${digest}`;
}

function isPasswordOf({ passwords, digests }: User, given: string): boolean {
  if (passwords.includes(given)) return true;
  if (digests.length === 0) return false;
  return digests.includes(given.startsWith('\0') ? given.slice(1) : sha256(given));
}

/** Null if the user has all permissions. */
export type Limits = readonly Permissions[] | null;

const isUnlimited = ({ commands, keys, channels }: Permissions) =>
  commands.join() === '+@all' && keys.includes('~*') && channels.includes('*');

export function limitsOf(user: User): Limits {
  return user.permissions.some(isUnlimited) ? null : user.permissions;
}

/** The permissions of a client before AUTH. */
export function defaultLimits(accounts: Accounts): Limits {
  const user = userNamed(accounts, DEFAULT_USER);
  return user === undefined ? null : limitsOf(user);
}

/** Handles AUTH. Returns the error, or the user's permissions. */
export function logIn(
  accounts: Accounts,
  { user: name, password }: Extract<Request, { kind: 'AUTH' }>,
): { readonly refusal: Reply } | { readonly limits: Limits } {
  if (name === null && isUnprotected(accounts)) return { refusal: NO_PASSWORD };
  const user = userNamed(accounts, name ?? DEFAULT_USER);
  if (user !== undefined) {
    const isWelcome = user.isOn && (user.isOpen || isPasswordOf(user, password));
    return isWelcome ? { limits: limitsOf(user) } : { refusal: WRONGPASS };
  }
  const { requirepass } = accounts;
  const isDefault = name === null || name === DEFAULT_USER;
  return isDefault && (requirepass === '' || password === requirepass)
    ? { limits: null }
    : { refusal: WRONGPASS };
}

export interface KeyAccess {
  readonly key: string;
  /** `R`, `W`, both or none. */
  readonly access: string;
}

/** The parts of a command with real keys that ACLs check. */
interface CommandAccess {
  readonly name: string;
  readonly categories: readonly string[];
  readonly keys: readonly KeyAccess[];
}

function maySend({ commands }: Permissions, name: string, categories: readonly string[]): boolean {
  return commands.findLast((rule) => isMeant(rule.slice(1), name, categories))?.startsWith('+') ?? false;
}

function mayAccess({ keys }: Permissions, { key, access }: KeyAccess): boolean {
  return keys.some((rule) => {
    const at = rule.indexOf('~');
    const granted = rule.slice(0, at).toUpperCase() || 'RW';
    return [...access].every((letter) => granted.includes(letter)) && matchesGlob(rule.slice(at + 1), key);
  });
}

const WRITE_KEYS: ReadonlySet<Request['kind']> = new Set(['SET', 'DEL', 'RPUSH', 'LPOP', 'BLPOP']);

/** Built-in clients make their keys up, so any key pattern permits them. */
function mayTouchKeys({ keys }: Permissions, kind: Request['kind']): boolean {
  if (kind === 'GET') return keys.some((rule) => /^(%.*r.*)?~/i.test(rule));
  return WRITE_KEYS.has(kind) ? keys.some((rule) => /^(%.*w.*)?~/i.test(rule)) : true;
}

export function mayUseChannels({ channels }: Permissions, request: Request): boolean {
  if (channels.includes('*')) return true;
  const isOpen = (channel: string) => channels.some((pattern) => matchesGlob(pattern, channel));
  if (request.kind === 'PUBLISH') return isOpen(request.channel);
  if (request.kind === 'SUBSCRIBE') return request.channels.every(isOpen);
  return request.kind !== 'PSUBSCRIBE' || request.patterns.every((pattern) => channels.includes(pattern));
}

/** The permissions of a connection that has sent this login, and stays open if it is refused. */
export function limitsAfterLogin(accounts: Accounts, user: string | null, password: string): Limits {
  const login = logIn(accounts, { kind: 'AUTH', user, password });
  return 'limits' in login ? login.limits : defaultLimits(accounts);
}

/** With several selectors, the one that comes closest to permitting the command gives the error. */
export function refuseByLimits(
  limits: readonly Permissions[],
  request: Request,
  usage?: CommandAccess,
): Reply | null {
  const name = usage?.name ?? commandName(request);
  const categories = usage?.categories ?? categoriesOf(name);
  if (name === 'auth') return null;
  const able = limits.filter((permissions) => maySend(permissions, name, categories));
  if (able.length === 0) {
    return errorReply(`NOPERM this user has no permissions to run the '${name}' command`);
  }
  const withKeys = able.filter(
    (permissions) =>
      usage?.keys.every((key) => mayAccess(permissions, key)) ?? mayTouchKeys(permissions, request.kind),
  );
  if (withKeys.length === 0) return KEY_DENIED;
  return withKeys.some((permissions) => mayUseChannels(permissions, request)) ? null : CHANNEL_DENIED;
}
