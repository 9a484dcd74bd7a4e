/** The advice on a denied command, channel or login. `run`, `check` and `explain` all take it from here. */

import { DEFAULT_USER } from '../../../models/acl/user.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';

/** Who logs in: a replica, Sentinel or client to a server, a `peer` or `sentinel-client` to a Sentinel. */
export type Requester = 'replica' | 'sentinel' | 'client' | 'peer' | 'sentinel-client';

/** What differs between a refused login and one that all nodes would accept. It holds no password. */
export interface LoginDifference {
  /** The parts that the requester must change. */
  readonly wrong: readonly ('user' | 'password')[];
  /** Set if the nodes have no password, so that the requester must send none. */
  readonly isUnneeded?: boolean;
  /** Set if no node has the user. */
  readonly isUserMissing?: boolean;
  /** The nodes that lack the user or its password, and one that has both. */
  readonly copy?: { readonly from: string; readonly to: string; readonly isRequirepass: boolean };
}

/** What was denied, to whom and where. What the evidence does not show is absent. */
export interface Denial {
  readonly requester?: Requester;
  /** The nodes or clients that were denied. */
  readonly whom?: string;
  readonly user?: string | undefined;
  /** The nodes that need `rules`. */
  readonly where?: string;
  /** The ACL rules that the user lacks. */
  readonly rules?: readonly string[];
  /** Set if the login itself was refused. */
  readonly login?: LoginDifference | 'unknown';
  /** The name under which the Sentinels monitor the master. */
  readonly masterName?: string;
  /** Set if `user` is the default user, and needs no password. */
  readonly isAnonymous?: boolean;
  /** A sentence on what the evidence cannot show. */
  readonly caveat?: string | undefined;
}

/** The ACL rule without which a Sentinel gets neither a peer's opinion of the master nor its vote. */
export const PEER_QUESTION_RULE = '+sentinel|is-master-down-by-addr';

/** `directives` hold the user and the password. A client has its own names for them. */
const REQUESTERS: Readonly<
  Record<Requester, { name: string; target: string; directives?: [string, string] }>
> = {
  replica: { name: 'the replicas', target: 'server', directives: ['masteruser', 'masterauth'] },
  sentinel: {
    name: 'the Sentinels',
    target: 'server',
    directives: ['sentinel auth-user <name>', 'sentinel auth-pass <name>'],
  },
  peer: {
    name: 'the Sentinels',
    target: 'Sentinel',
    directives: ['sentinel sentinel-user', 'sentinel sentinel-pass'],
  },
  client: { name: 'the client', target: 'server' },
  'sentinel-client': { name: 'the client', target: 'Sentinel' },
};

export const ALL_SENDERS: Partial<Record<Requester, string>> = {
  replica: 'every server',
  sentinel: 'every Sentinel',
  peer: 'every Sentinel',
};

/** The change of the requester's own login. */
function ownLoginStep(requester: Requester, login: LoginDifference | 'unknown', denial: Denial): string {
  const { name, target, directives } = REQUESTERS[requester];
  const { user, masterName = '<name>', whom = ALL_SENDERS[requester] ?? name } = denial;
  const [userKey, passwordKey] = directives?.map((each) => each.replace('<name>', () => masterName)) ?? [];
  if (login === 'unknown') {
    const accepted = `a password that every ${target} accepts`;
    if (!directives) return `Give ${whom} ${accepted}, and the name of its user unless that is default.`;
    return `Set ${passwordKey} on ${whom} to ${accepted}, and ${userKey} to its user unless that is default.`;
  }
  const listOf = (parts: Record<'user' | 'password', unknown>) =>
    formatList(login.wrong.map((each) => `${parts[each]}`));
  if (login.isUnneeded && !directives) return `Give ${whom} no login for the ${target}s.`;
  if (login.isUnneeded) return `Remove ${listOf({ user: userKey, password: passwordKey })} on ${whom}.`;
  const password = user === DEFAULT_USER ? `the ${target}s' password` : `${user}'s password`;
  if (directives)
    return `Set ${listOf({ user: `${userKey} to ${user}`, password: `${passwordKey} to ${password}` })} on ${whom}.`;
  const named = `the user ${user} of the ${target}s`;
  const own = login.wrong.includes('user') ? 'its password' : `the password of ${named}`;
  return `Give ${whom} ${listOf({ user: named, password: user === DEFAULT_USER ? password : own })}.`;
}

function loginSteps(denial: Denial): string[] {
  const { requester, whom, user, login } = denial;
  if (login === undefined || requester === undefined) return [];
  if (login === 'unknown') return [ownLoginStep(requester, login, denial)];
  const steps: string[] = [];
  if (login.isUserMissing) {
    const password = login.wrong.includes('password') ? 'a new password' : `the password sent by ${whom}`;
    steps.push(
      `Create the user ${user} on every ${REQUESTERS[requester].target}, enabled and with ${password}.`,
    );
  }
  if (login.copy) {
    const { from, to, isRequirepass } = login.copy;
    steps.push(`Copy ${isRequirepass ? 'requirepass' : `the user ${user}`} from ${from} to ${to}.`);
  }
  return login.wrong.length === 0 ? steps : [...steps, ownLoginStep(requester, login, denial)];
}

function userText({ requester, user }: Denial): string {
  if (user) return `the user ${user}`;
  return requester === undefined ? 'its user' : `the user of ${REQUESTERS[requester].name}`;
}

function whereText({ requester, where }: Denial): string {
  return where ?? `every ${requester === undefined ? 'node' : REQUESTERS[requester].target}`;
}

const ANONYMOUS_CAVEAT =
  'The user default needs no password, so every client has its rights. It is safer to log in as another user.';

/** Ends without a full stop, because punctuation after a rule would be copied with it. */
function ruleSteps(denials: readonly Denial[]): string[] {
  if (denials.length === 0) return [];
  const byUser = [...groupBy(denials, userText)].map(([user, own]) => {
    const byPlace = [...groupBy(own, whereText)].map(
      ([where, same]) => `on ${where}: ${[...new Set(same.flatMap(({ rules }) => rules!))].join(' ')}`,
    );
    return `to ${user} ${byPlace.join(' and ')}`;
  });
  const caveats = [
    ...(denials.some(({ isAnonymous }) => isAnonymous) ? [ANONYMOUS_CAVEAT] : []),
    ...denials.flatMap(({ caveat }) => caveat ?? []),
  ];
  return [...new Set(caveats), `Add these ACL rules ${byUser.join(' and ')}`];
}

/** Sentences that remove all these denials. They may contain the placeholder `<name>` of `withNames`. */
export function denialAdvice(...denials: readonly Denial[]): string {
  const steps = [
    ...new Set(denials.flatMap(loginSteps)),
    ...ruleSteps(denials.filter(({ rules = [] }) => rules.length > 0)),
  ];
  if (steps.length > 0) return steps.join(' ');
  const [denial = {}] = denials;
  const logins = denial.requester === undefined ? ' Correct each login that it lists as auth.' : '';
  return `Run ACL LOG on ${whereText(denial)}, and add each denied +command or &channel to ${userText(denial)}.${logins}`;
}

/** Whether the nodes that denied it must change, and not only the login of the requester. */
export const changesUsers = ({ login, rules = [] }: Denial): boolean =>
  rules.length > 0 || (typeof login === 'object' && Boolean(login.copy || login.isUserMissing));

const DENIED_COMMAND =
  /NOPERM (?:User ([\w.:@-]+)|this user) has no permissions to run the '([\w|-]+)' command/;

/** What a NOPERM error shows. Redis names the user since 7.2. */
export function denialInError(text: string): Pick<Denial, 'user' | 'rules'> {
  const [, user, command] = DENIED_COMMAND.exec(text) ?? [];
  return command === undefined ? {} : { user, rules: [`+${command}`] };
}
