/** The action `login`: an application restarts with new credentials. */

import type { ClientSpec } from '../../../models/client/state.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ActionOf, Login } from '../../domain/scenario/actionSyntax.ts';
import {
  sentinelCredentialsOf,
  sentinelsOf,
  serverCredentialsOf,
} from '../../domain/scenario/clientCredentials.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { specOf } from '../../engine/worldState.ts';
import type { Cluster } from './cluster.ts';
import { clientProcessNames } from './machineLayout.ts';
import { restartClient } from './nextClients.ts';

type Logins = Pick<ClientSpec, 'user' | 'password' | 'sentinels'>;

/** Some libraries send the server's password to Sentinels that have none of their own. */
function sharesPassword(client: ClientPlan, deployment: Deployment): boolean {
  const { library } = client;
  if (library === undefined) return false;
  const sentinelLogin = { user: null, password: null };
  const bare = {
    ...client,
    ...serverCredentialsOf(client),
    sentinelLogin,
    library: { ...library, options: {} },
  };
  return sentinelsOf(client, deployment).every((node) => {
    const { password } = sentinelCredentialsOf(bare, node);
    return password !== null && password === sentinelCredentialsOf(client, node).password;
  });
}

/** An empty text stands for none. */
const changed = (given: string | undefined, before: string | null): string | null =>
  given === undefined ? before : given || null;

export function withLogin(before: Logins, { user, password, sentinelUser, sentinelPassword }: Login): Logins {
  return {
    user: changed(user, before.user),
    password: changed(password, before.password),
    sentinels: before.sentinels.map((each) => ({
      ...each,
      user: changed(sentinelUser, each.user),
      password: changed(sentinelPassword, each.password),
    })),
  };
}

export function changeLogin({ world, scenario, processByName }: Cluster, action: ActionOf<'login'>): void {
  const { deployment, clients } = scenario;
  const { target, password } = action;
  for (const client of clients.filter(({ name }) => target.includes(name))) {
    const isShared = password !== undefined && sharesPassword(client, deployment);
    const login = isShared ? { sentinelPassword: password, ...action } : action;
    for (const index of clientProcessNames(client, deployment).flatMap(
      (name) => processByName.get(name) ?? [],
    )) {
      const process = world.state.processes[index]!;
      process.specChanges = withLogin(specOf(world.plan.programs[index]!, process) as Logins, login);
      restartClient(world, index);
    }
  }
}
