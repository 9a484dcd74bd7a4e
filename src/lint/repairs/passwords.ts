/** The repairs that let replicas and Sentinels log in to every server. They change no user or password of a server. */

import { denialAdvice } from '../../domain/causes/denialAdvice.ts';
import { type NodeSetting, settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import type { LoginCorrection } from '../../domain/logins/loginCorrection.ts';
import { withoutFullStop } from '../../util/text/format.ts';
import { nameOf } from '../lintContext.ts';
import { replicaCorrectionOf, sentinelCorrectionOf } from '../logins.ts';
import { perMaster, type Repair, type RepairScope, settingOn, settingsRepair } from './repair.ts';

/** The password as a server's config has it. One that stands only in a line of a user is not copied. */
function writtenPassword({ servers }: RepairScope, password: string | null): string | undefined {
  for (const name of ['requirepass', 'masterauth'] as const) {
    const source = servers.find(({ node }) => node.config[name] === password);
    if (source !== undefined) return settingsOfNode(source.node).get(name);
  }
  return undefined;
}

function loginRepair(
  scope: RepairScope,
  { denial, login }: LoginCorrection,
  settingsFor: (part: 'user' | 'password', value: string) => NodeSetting[],
  cause: string,
): Repair | null {
  const { wrong, isUserMissing } = denial.login;
  const values = { user: denial.user, password: writtenPassword(scope, login.password) };
  if (isUserMissing || wrong.some((part) => values[part] === undefined)) return null;
  const text = withoutFullStop(denialAdvice({ ...denial, whom: '{nodes}', login: { wrong }, rules: [] }));
  const settings = wrong.flatMap((part) => settingsFor(part, values[part]!));
  return settingsRepair(scope.context, settings, { text, cause });
}

export function repairMasterauth(scope: RepairScope): Repair | null {
  const correction = replicaCorrectionOf(scope.servers);
  if (correction === null) return null;
  const refused = scope.servers.filter((each) => correction.changing.includes(nameOf(each)));
  return loginRepair(
    scope,
    correction,
    (part, value) => settingOn(refused, part === 'user' ? 'masteruser' : 'masterauth', value),
    '{nodes} cannot log in to a new master',
  );
}

export function repairAuthPass(scope: RepairScope): Repair | null {
  const correction = sentinelCorrectionOf(scope.monitors, scope.servers);
  if (correction === null) return null;
  const refused = scope.monitors.filter(({ sentinel }) => correction.changing.includes(nameOf(sentinel)));
  return loginRepair(
    scope,
    correction,
    (part, value) => perMaster(refused, part === 'user' ? 'auth-user' : 'auth-pass', () => value),
    '{nodes} cannot log in to the servers',
  );
}
