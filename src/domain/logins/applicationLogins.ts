/** Tries the logins that the files give an application against the users of the nodes. */

import { DEFAULT_USER } from '../../../models/acl/user.ts';
import type { Credentials } from '../../../models/client/libraries/credentials.ts';
import { type ApplicationWiring, isStandIn, type StatedLogin } from '../deployment/applicationWiring.ts';
import { passwordsOf } from '../deployment/credentials.ts';
import type { DeploymentNode, SentinelNode } from '../deployment/deployment.ts';
import { MISSING_SECRET_VALUE } from '../deployment/missingSecret.ts';
import { isLoginRefused, userOn } from './loginCorrection.ts';

/** The stated login, with the most favourable value for what the files do not show. Null if the node refuses it. */
export function acceptedLogin(node: DeploymentNode, { user, password }: Credentials): Credentials | null {
  const isDefaultOff = userOn(node, DEFAULT_USER)?.isOn === false;
  // The code of the application may name a user.
  const names = user === null && isDefaultOff ? node.config.users.map(({ name }) => name) : [user];
  for (const name of names) {
    const account = userOn(node, name ?? DEFAULT_USER);
    if (!account?.isOn) continue;
    if (account.isOpen) return { user: name, password };
    const unknown = passwordsOf(account).filter(
      (each) => password === null || each === '' || isStandIn(each),
    );
    const tried = [password, ...unknown, MISSING_SECRET_VALUE].map((each) => ({
      user: name,
      password: each,
    }));
    const found = tried.find((each) => each.password === '' || !isLoginRefused('client', node.config, each));
    if (found !== undefined) return found;
  }
  return null;
}

export const acceptsAny = (node: DeploymentNode, logins: readonly StatedLogin[]): boolean =>
  logins.length === 0 || logins.some((each) => acceptedLogin(node, each) !== null);

/** The logins that are meant for the servers. One in an address is not, if a Sentinel requires it. */
export function serverLoginsOf(
  { logins }: ApplicationWiring,
  sentinels: readonly SentinelNode[],
): readonly StatedLogin[] {
  const isForSentinel = (login: StatedLogin) =>
    sentinels.some((node) => {
      const user = acceptedLogin(node, login)?.user;
      return user !== undefined && !userOn(node, user ?? DEFAULT_USER)!.isOpen;
    });
  return logins.filter((each) => !each.isAmbiguous || !isForSentinel(each));
}
