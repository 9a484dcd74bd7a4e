/** Which credentials a client sends, and whether its Sentinels accept them. */

import type { ClientCredentials, Credentials } from '../../../models/client/libraries/credentials.ts';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { formatList } from '../../util/text/format.ts';
import { clientPassword } from '../causes/accessCauses.ts';
import { fixClauseOf } from '../causes/cause.ts';
import { refusesLogin, sentinelClientCredentials } from '../deployment/credentials.ts';
import type { Deployment, SentinelNode } from '../deployment/deployment.ts';
import type { ClientPlan, PerSentinel } from './scenario.ts';

const NONE: Credentials = { user: null, password: null };

/** The Sentinels that a client asks for the master, in order. */
export function sentinelsOf({ discover }: ClientPlan, { sentinels }: Deployment): readonly SentinelNode[] {
  if (discover === 'sentinel') return sentinels;
  return (discover ?? []).flatMap((name) => sentinels.filter((sentinel) => sentinel.name === name));
}

/** The credentials that a client has for a Sentinel, apart from its library's options. */
export function givenSentinelCredentials(
  { sentinelLogin }: ClientPlan,
  { name, config }: SentinelNode,
): Credentials {
  if (sentinelLogin === undefined) return sentinelClientCredentials(config);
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

/** Null unless every Sentinel that the client asks refuses it, as they are configured at the start. */
export function sentinelLoginProblem(client: ClientPlan, deployment: Deployment): LoginProblem | null {
  const attempts = sentinelsOf(client, deployment).map((node) => ({
    ...node,
    ...sentinelCredentialsOf(client, node),
  }));
  if (attempts.length === 0 || !attempts.every((each) => refusesLogin(each.config, each))) return null;
  const names = formatList(attempts.map(({ name }) => name));
  const ending = attempts.length === 1 ? 's' : '';
  return attempts.every(({ password }) => !password)
    ? {
        text: `cannot find the master: its Sentinel password is missing, and ${names} require${ending} one`,
        fix: 'give the client the Sentinel password (sentinelPassword in a scenario)',
      }
    : {
        text: `cannot find the master: ${names} reject${ending} its Sentinel user or password`,
        fix: fixClauseOf(clientPassword),
      };
}
