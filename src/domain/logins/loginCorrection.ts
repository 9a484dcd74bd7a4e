/** Derives from the nodes' users the smallest change with which a refused login works on all of them. */

import { type Accounts, logIn, needsNoAuth, refuseByLimits } from '../../../models/acl/access.ts';
import { blankUser, DEFAULT_USER, type User } from '../../../models/acl/user.ts';
import { usersOf } from '../../../models/acl/userLine.ts';
import type { Credentials } from '../../../models/client/libraries/credentials.ts';
import type { Request } from '../../../models/commands.ts';
import { formatList } from '../../util/text/format.ts';
import { ALL_SENDERS, type Denial, type LoginDifference, type Requester } from '../causes/denialAdvice.ts';
import { passwordsOf, refusesLogin } from '../deployment/credentials.ts';
import type { DeploymentNode, SentinelNode } from '../deployment/deployment.ts';

export interface LoginAttempts {
  readonly requester: Requester;
  /** The nodes or clients that log in, with what they send. */
  readonly senders: readonly (Credentials & { readonly name: string })[];
  /** The nodes that must all accept them, the master first. */
  readonly targets: readonly DeploymentNode[];
  /** The commands that they must then be allowed, each with its ACL rules. */
  readonly needs?: readonly { readonly request: Request; readonly rule: string }[];
}

export interface LoginCorrection {
  readonly denial: Denial & { readonly login: LoginDifference };
  /** The login to use. Its password is null if a new one must be chosen, or none is needed. */
  readonly login: Credentials;
  /** The senders that must change to it. */
  readonly changing: readonly string[];
}

/** Names some of the nodes of one kind. */
export function nodesText(names: readonly string[], all: readonly DeploymentNode[]): string {
  if (!all.every(({ name }) => names.includes(name))) return formatList([...new Set(names)]);
  return all[0]!.kind === 'redis' ? 'every server' : 'every Sentinel';
}

const hasDefaultUser = ({ users }: Accounts): boolean => users.some(({ name }) => name === DEFAULT_USER);

export const userOn = ({ config }: DeploymentNode, user: string): User | undefined =>
  usersOf(config).find(({ name }) => name === user);

/** Whether the user has that password, even if it is off. */
function hasPassword(target: DeploymentNode, name: string, password: string | null): boolean {
  const user = userOn(target, name);
  if (user === undefined || password === null) return false;
  if (user.isOpen) return name !== DEFAULT_USER;
  const accounts = { users: [{ ...user, isOn: true }], requirepass: '' };
  return 'limits' in logIn(accounts, { kind: 'AUTH', user: name, password });
}

/** Only a Sentinel carries on as the default user after a refused AUTH. */
export function isLoginRefused(requester: Requester, accounts: Accounts, login: Credentials): boolean {
  const { user, password } = login;
  if ((requester === 'sentinel' || requester === 'peer') && needsNoAuth(accounts)) return false;
  if (!password) return refusesLogin(accounts, login);
  return 'refusal' in logIn(accounts, { kind: 'AUTH', user, password });
}

/** The rules that the user lacks for these commands. Redis refuses to start if a channel is added after `&*`. */
export function lackingRules(limits: User['permissions'], needs: LoginAttempts['needs'] = []): string[] {
  const root = limits[0]!;
  return needs
    .filter(({ request }) => refuseByLimits(limits, request) !== null)
    .flatMap(({ request, rule }) =>
      rule.split(' ').filter((each) => {
        const others = each.startsWith('&') ? { commands: ['+@all'] } : { channels: ['*'] };
        return refuseByLimits([{ ...root, ...others }], request) !== null;
      }),
    );
}

/** Prefers the sender's own user, then one that needs no new rights. Another client's user is never a guess. */
function chooseUser({ requester, senders, targets, needs }: LoginAttempts, sent: Credentials): string {
  const own = sent.user ?? DEFAULT_USER;
  const exists = targets.some((each) => userOn(each, own) !== undefined);
  if (own !== DEFAULT_USER && exists) return own;
  const fit = usersOf(targets[0]!.config).flatMap(({ name, isOn, permissions }) =>
    isOn && lackingRules(permissions, needs).length === 0 ? name : [],
  );
  const used = senders.flatMap(({ user, password }) =>
    user !== null && targets.every((each) => hasPassword(each, user, password)) ? user : [],
  );
  const found =
    fit.find((name) => name !== DEFAULT_USER && used.includes(name)) ??
    fit.find((name) => !userOn(targets[0]!, name)!.isOpen && hasPassword(targets[0]!, name, sent.password));
  if (found !== undefined) return found;
  if (own !== DEFAULT_USER || targets.some((each) => userOn(each, own)!.isOn)) return own;
  if (needs === undefined) return 'app';
  const isLimited = (name: string) => !userOn(targets[0]!, name)!.permissions[0]!.commands.includes('+@all');
  return fit.find(isLimited) ?? fit[0] ?? requester;
}

/** A password that is in use on the master stays. Otherwise the one that most nodes have wins. */
function choosePassword({ senders, targets }: LoginAttempts, user: string): string | null {
  const count = (password: string | null) =>
    targets.filter((each) => hasPassword(each, user, password)).length;
  const sent = senders.map(({ password }) => password);
  const inUse = sent.filter((password) => hasPassword(targets[0]!, user, password));
  const stated = targets.flatMap((target) => userOn(target, user) ?? []).flatMap(passwordsOf);
  const candidates = inUse.length > 0 ? inUse : [...sent.filter((each) => count(each) > 0), ...stated];
  return candidates.toSorted((a, b) => count(b) - count(a))[0] ?? null;
}

/** The rules without which the user cannot log in, or cannot work. */
function rulesFor(user: User | undefined, needs: LoginAttempts['needs']): string[] {
  if (user === undefined) return lackingRules(blankUser('').permissions, needs);
  const hasPassword = user.isOpen || passwordsOf(user).length > 0;
  return [
    ...(user.isOn ? [] : ['on']),
    ...(hasPassword ? [] : ['>PASSWORD']),
    ...lackingRules(user.permissions, needs),
  ];
}

const namesOf = (all: readonly { readonly name: string }[]): string[] => all.map(({ name }) => name);

/** Null if no node refuses a sender. */
export function loginCorrectionOf(attempts: LoginAttempts): LoginCorrection | null {
  const { requester, senders, targets, needs } = attempts;
  const refuses = (target: DeploymentNode, login: Credentials) =>
    isLoginRefused(requester, target.config, login);
  const refused = senders.filter((each) => targets.some((to) => to.name !== each.name && refuses(to, each)));
  if (refused.length === 0) return null;
  const user = chooseUser(attempts, refused.find((each) => each.user !== null) ?? refused[0]!);
  const isUserMissing = targets.every((each) => userOn(each, user) === undefined);
  const password = isUserMissing ? refused[0]!.password : choosePassword(attempts, user);
  const login = { user: user === DEFAULT_USER ? null : user, password };

  const source = targets.find((each) => hasPassword(each, user, password));
  const stale = targets.filter(
    (each) => source && !hasPassword(each, user, password) && refuses(each, login),
  );
  const isRequirepass = login.user === null && !targets.some(({ config }) => hasDefaultUser(config));
  const copy = stale.length > 0 && { from: source!.name, to: formatList(namesOf(stale)), isRequirepass };
  const rulesOn = (target: DeploymentNode) =>
    rulesFor(userOn(stale.includes(target) ? source! : target, user), needs);
  const lacking = targets.filter((each) => rulesOn(each).length > 0);

  // Without sentinel-pass, a Sentinel sends its own requirepass.
  const copied = stale.filter(
    (each) => requester === 'peer' && isRequirepass && !(each as SentinelNode).config.sentinelPass,
  );
  const differs = {
    user: (sent: Credentials) => (sent.user ?? DEFAULT_USER) !== user,
    password: (sent: Credentials) => sent.password === null || sent.password !== password,
  };
  const changing = refused.filter(
    (each) => (differs.user(each) || differs.password(each)) && !namesOf(copied).includes(each.name),
  );
  const wrong = (['user', 'password'] as const).filter((part) => changing.some(differs[part]));
  const isUnneeded = login.user === null && password === null && lacking.length === 0;
  const whom = namesOf(changing.length > 0 ? changing : refused);
  const all = whom.length === senders.length ? ALL_SENDERS[requester] : undefined;
  const denial = {
    requester,
    user,
    whom: all ?? formatList(whom),
    where: nodesText(namesOf(lacking), targets),
    rules: lacking.flatMap(rulesOn),
    login: { wrong, isUserMissing, isUnneeded, ...(copy && { copy }) },
  };
  return { denial, login, changing: namesOf(changing) };
}
