/** Which credentials a client sends, and whether its Sentinels accept them. */

import { DEFAULT_USER } from '../../../models/acl/user.ts';
import type { ClientCredentials, Credentials } from '../../../models/client/libraries/credentials.ts';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { formatList } from '../../util/text/format.ts';
import { fixClauseOf } from '../causes/cause.ts';
import { changesUsers, denialAdvice } from '../causes/denialAdvice.ts';
import {
  mayWrite,
  refusesLogin,
  sentinelClientCredentials,
  sentinelNeedsOf,
} from '../deployment/credentials.ts';
import type { Deployment, RedisNode, SentinelNode } from '../deployment/deployment.ts';
import { lackingRules, loginCorrectionOf, userOn } from '../logins/loginCorrection.ts';
import type { ClientPlan, PerSentinel } from './scenario.ts';

const NONE: Credentials = { user: null, password: null };

/** The Sentinels that a client asks for the master, in order. */
export function sentinelsOf({ discover }: ClientPlan, { sentinels }: Deployment): readonly SentinelNode[] {
  if (discover === 'sentinel') return sentinels;
  return (discover ?? []).flatMap((name) => sentinels.filter((sentinel) => sentinel.name === name));
}

export const sentinelQueriesOf = ({ library }: Pick<ClientPlan, 'library'>): readonly string[] | undefined =>
  library && findLibrary(library.like)!.sentinelQueries(library.options);

/** The credentials that a client has for a Sentinel, apart from its library's options. */
export function givenSentinelCredentials(client: ClientPlan, { name, config }: SentinelNode): Credentials {
  const { sentinelLogin } = client;
  if (sentinelLogin === undefined) return sentinelClientCredentials(config, sentinelQueriesOf(client));
  const valueFor = (value: PerSentinel) =>
    typeof value === 'object' && value !== null ? (lookUp(value, name) ?? null) : value;
  return { user: valueFor(sentinelLogin.user), password: valueFor(sentinelLogin.password) };
}

function withLibraryOptions({ library }: ClientPlan, given: ClientCredentials): ClientCredentials {
  return library === undefined ? given : findLibrary(library.like)!.credentials(library.options, given);
}

export function serverCredentialsOf(client: ClientPlan): Credentials {
  const { user, password } = client;
  return withLibraryOptions(client, { server: { user, password }, sentinel: NONE }).server;
}

export function sentinelCredentialsOf(client: ClientPlan, node: SentinelNode): Credentials {
  const { user, password } = client;
  const sentinel = givenSentinelCredentials(client, node);
  return withLibraryOptions(client, { server: { user, password }, sentinel }).sentinel;
}

/** The kinds of password that a client was not given, but takes from its deployment. */
export function assumedPasswordsOf(client: ClientPlan, deployment: Deployment): (keyof ClientCredentials)[] {
  const uninformed: ClientPlan = {
    ...client,
    ...(client.isPasswordAssumed ? NONE : {}),
    sentinelLogin: client.sentinelLogin ?? NONE,
  };
  const differs = (credentialsOf: (each: ClientPlan) => Credentials) =>
    credentialsOf(client).password !== credentialsOf(uninformed).password;
  const forSentinel = sentinelsOf(client, deployment).some((node) =>
    differs((each) => sentinelCredentialsOf(each, node)),
  );
  return [
    ...(differs(serverCredentialsOf) ? ['server' as const] : []),
    ...(forSentinel ? ['sentinel' as const] : []),
  ];
}

export interface LoginProblem {
  /** A clause that follows the client's name. */
  readonly text: string;
  readonly fix: string;
}

/** Null unless every Sentinel that the client asks refuses its login or a command that it needs, as they are configured at the start. */
export function sentinelLoginProblem(client: ClientPlan, deployment: Deployment): LoginProblem | null {
  const attempts = sentinelsOf(client, deployment).map((node) => ({
    ...node,
    ...sentinelCredentialsOf(client, node),
  }));
  if (attempts.length === 0) return null;
  const needs = sentinelNeedsOf(sentinelQueriesOf(client));
  const names = formatList(attempts.map(({ name }) => name));
  const ending = attempts.length === 1 ? 's' : '';
  if (attempts.every((each) => refusesLogin(each.config, each))) {
    const senders = [{ ...attempts[0]!, name: client.name }];
    const { denial } = loginCorrectionOf({
      requester: 'sentinel-client',
      senders,
      targets: attempts,
      needs,
    })!;
    const reason = attempts.every(({ password }) => !password)
      ? `its Sentinel password is missing, and ${names} require${ending} one`
      : `${names} reject${ending} its Sentinel user or password`;
    const hint = client.library || changesUsers(denial) ? '' : ', as sentinelPassword in a scenario';
    return {
      text: `cannot find the master: ${reason}`,
      fix: fixClauseOf({ fix: denialAdvice(denial) }) + hint,
    };
  }
  const user = attempts[0]!.user ?? DEFAULT_USER;
  const lacking = attempts.map((each) => {
    const account = userOn(each, each.user ?? DEFAULT_USER);
    return account ? lackingRules(account.permissions, needs) : [];
  });
  if (lacking.some(({ length }) => length === 0)) return null;
  const rules = [...new Set(lacking.flat())];
  return {
    text: `cannot find the master: its user ${user} on the Sentinels lacks ${rules.join(' ')}`,
    fix: fixClauseOf({ fix: denialAdvice({ requester: 'sentinel-client', user, rules }) }),
  };
}

/** Null unless one of the servers, with the master first, refuses the client's login as it is configured at the start. */
export function serverLoginProblem(client: ClientPlan, servers: readonly RedisNode[]): LoginProblem | null {
  const login = serverCredentialsOf(client);
  const refusing = servers.flatMap(({ name, config }) => (refusesLogin(config, login) ? name : []));
  if (refusing.length === 0) {
    const user = login.user ?? DEFAULT_USER;
    const isReadOnly = !servers.flatMap((node) => userOn(node, user) ?? []).every(mayWrite);
    if (!isReadOnly || client.writeUs === null) return null;
    return { text: `may not write as the user ${user}`, fix: `give ${client.name} a user that may write` };
  }
  const senders = [{ ...login, name: client.name }];
  const { denial } = loginCorrectionOf({ requester: 'client', senders, targets: servers })!;
  return {
    text: `cannot log in to ${refusing.length === servers.length ? 'the servers' : formatList(refusing)}`,
    fix: fixClauseOf({ fix: denialAdvice(denial) }),
  };
}
