/** Runs each application whose wiring differs from the generic client's beside that client, and compares the two. */

import { DEFAULT_USER } from '../../models/acl/user.ts';
import { denialAdvice, type Requester } from '../domain/causes/denialAdvice.ts';
import { planOfUsed } from '../domain/clients/libraryChoice.ts';
import { isAllowed } from '../domain/deployment/allowedRules.ts';
import {
  APPLICATION_RULE,
  APPLICATION_STOPS_ID,
  type ApplicationWiring,
  type Stated,
  type StatedLogin,
} from '../domain/deployment/applicationWiring.ts';
import { passwordsOf, sentinelNeedsOf } from '../domain/deployment/credentials.ts';
import type { Deployment, RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import { MISSING_SECRET_VALUE } from '../domain/deployment/missingSecret.ts';
import { placementOf } from '../domain/deployment/placement.ts';
import { acceptedLogin, acceptsAny, serverLoginsOf } from '../domain/logins/applicationLogins.ts';
import { lackingRules, loginCorrectionOf, userOn } from '../domain/logins/loginCorrection.ts';
import { sentinelQueriesOf } from '../domain/scenario/clientCredentials.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../domain/scenario/scenario.ts';
import { recoveryMs } from '../domain/scenario/timeSpans.ts';
import { startFailuresOf } from '../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { withTestClients } from '../experiment/faults/testClients.ts';
import { failoverTo, promotableReplicas } from '../experiment/runner/firstFailovers.ts';
import { singleFaultRun } from '../experiment/runner/singleFaults.ts';
import { applicationWiringsOf } from '../lint/applicationWirings.ts';
import type { LintContext } from '../lint/lintContext.ts';
import { isAllowedAt } from '../lint/readAllowed.ts';
import * as faults from '../simulation/faults/catalogue.ts';
import { isWritable } from '../simulation/run/clusterHealth.ts';
import { deploymentScenarioOf } from '../simulation/run/failoverTest.ts';
import { type MasterGroup, masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { formatList } from '../util/text/format.ts';

/** A way in which an application differs from the generic client. `value` is a clause about it. */
interface Deviation extends Stated<string> {
  /** What to give the application instead. */
  readonly needs?: string;
  /** The advice on a denial, in place of `needs`. */
  readonly fix?: string;
  /** When it cannot write, if the users of the nodes settle that without a run. */
  readonly occasion?: string;
  readonly client?: Partial<ClientPlan>;
  readonly unreachable?: readonly string[];
}

const SECOND_US = 1_000_000;
/** The generic client needs a moment to find the master too. */
const GRACE_US = 10 * SECOND_US;

const FROM_THE_START = 'at all';

function loginFix(
  requester: Requester,
  name: string,
  login: StatedLogin,
  targets: readonly (RedisNode | SentinelNode)[],
): string {
  const { user } = login;
  const [own = MISSING_SECRET_VALUE] = targets
    .flatMap((node) => userOn(node, user ?? DEFAULT_USER) ?? [])
    .flatMap(passwordsOf);
  const senders = [{ name, user, password: login.password ?? own }];
  const correction = loginCorrectionOf({ requester, senders, targets });
  return denialAdvice(correction?.denial ?? { requester, whom: name, login: 'unknown' });
}

/** A user that may only read is no deviation, since the application may only read. */
function serverLoginDeviations(
  wiring: ApplicationWiring,
  deployment: Deployment,
  group: MasterGroup,
): Deviation[] {
  const master = deployment.redis.find(({ name }) => name === group.master)!;
  const logins = serverLoginsOf(wiring, deployment.sentinels);
  const servers = [master, ...promotableReplicas(deployment, group)];
  const refusing = servers.filter((node) => !acceptsAny(node, logins));
  if (refusing.length === 0) return [];
  const login = logins.find((each) => acceptedLogin(master, each) !== null) ?? logins[0]!;
  const names =
    refusing.length === servers.length ? 'the servers' : formatList(refusing.map(({ name }) => name));
  const verb = names === refusing[0]!.name ? 'refuses' : 'refuse';
  return [
    {
      at: login.at,
      value: `${names} ${verb} its ${login.user === null ? 'password' : `login as ${login.user}`}`,
      fix: loginFix('client', wiring.name, login, servers),
      occasion: refusing[0] === master ? FROM_THE_START : `once ${refusing[0]!.name} is the master`,
    },
  ];
}

/** An unknown library may use any of these. */
const MASTER_QUERIES = ['get-master-addr-by-name', 'masters', 'master'];

function sentinelLoginDeviations(
  { name, sentinelLogins: logins }: ApplicationWiring,
  { libraries }: Deployment,
  sentinels: readonly SentinelNode[],
): Deviation[] {
  if (logins.length === 0) return [];
  const accepting = sentinels.filter((node) => acceptsAny(node, logins));
  const { at } = logins[0]!;
  if (accepting.length < sentinels.length) {
    const fix = loginFix('sentinel-client', name, logins[0]!, sentinels);
    const what = logins[0]!.user === null ? 'password' : `login as ${logins[0]!.user}`;
    if (accepting.length === 0)
      return [{ at, value: `the Sentinels refuse its ${what}`, fix, occasion: FROM_THE_START }];
    const discover = accepting.map((each) => each.name);
    return [
      {
        at,
        value: `only ${formatList(discover)} accept${discover.length === 1 ? 's' : ''} its ${what}`,
        fix,
        client: { discover },
      },
    ];
  }
  const used = libraries?.find(({ service }) => service === name);
  const queries = used && sentinelQueriesOf({ library: planOfUsed(used) });
  const users = sentinels.flatMap((node) =>
    logins.flatMap((login) => {
      const accepted = acceptedLogin(node, login);
      return accepted === null ? [] : userOn(node, accepted.user ?? DEFAULT_USER)!;
    }),
  );
  const choices = used ? [queries] : MASTER_QUERIES.map((query) => [query]);
  const lacking = users.flatMap(({ permissions }) =>
    choices.map((each) => lackingRules(permissions, sentinelNeedsOf(each))),
  );
  if (lacking.some(({ length }) => length === 0)) return [];
  const [user, rules] = [users[0]!.name, lacking[0]!];
  return [
    {
      at,
      value: `its user ${user} on the Sentinels lacks ${rules.join(' ')}${used ? `, which ${used.library} needs` : ''}`,
      fix: denialAdvice({ requester: 'sentinel-client', user, rules }),
      occasion: FROM_THE_START,
    },
  ];
}

function deviationsOf(wiring: ApplicationWiring, deployment: Deployment, group: MasterGroup): Deviation[] {
  const { route, unreachable } = wiring;
  const { at, value: to } = route;
  const deviations = serverLoginDeviations(wiring, deployment, group);
  const cutOff = group.servers.filter((node) => unreachable.includes(node));
  if (cutOff.length > 0)
    deviations.push({
      at,
      value: `it shares no network with ${formatList(cutOff)}`,
      needs: 'a network that it shares with every server',
      unreachable: cutOff,
    });
  if ('server' in to)
    return [
      ...deviations,
      {
        at,
        value: `it connects to ${to.address} instead of asking the Sentinels`,
        needs: `a client that asks ${formatList(group.sentinels)} for the master ${group.name}`,
        client: { discover: null, connect: to.server },
      },
    ];
  const [name] = wiring.masterNames;
  const isMonitored = masterGroupsOf(deployment).some((each) =>
    wiring.masterNames.some(({ value }) => value === each.name),
  );
  if (name && !isMonitored)
    deviations.push({
      at: name.at,
      value: `it asks for the master ${name.value}, but the Sentinels call it ${group.name}`,
      needs: `the master name ${group.name}`,
      client: { master: name.value },
    });
  const sentinels = deployment.sentinels.filter((each) => group.sentinels.includes(each.name));
  deviations.push(...sentinelLoginDeviations(wiring, deployment, sentinels));
  const known = sentinels.flatMap((each) =>
    to.sentinels.includes(each.name) && !unreachable.includes(each.name) ? each.name : [],
  );
  if (known.length < sentinels.length)
    deviations.push({
      at,
      value:
        known.length === 0
          ? 'none of its addresses leads to a Sentinel'
          : `it can ask only ${formatList(known)} for the master`,
      needs: `addresses at which it reaches ${formatList(group.sentinels)}`,
      client: { discover: known },
    });
  return deviations;
}

/** The group that the application means, or else the first. */
function groupOf(
  { route: { value }, masterNames }: ApplicationWiring,
  groups: readonly MasterGroup[],
): MasterGroup | undefined {
  const near = groups.filter((each) =>
    'server' in value
      ? each.servers.includes(value.server)
      : each.sentinels.some((name) => value.sentinels.includes(name)),
  );
  return near.find(({ name }) => masterNames.some((each) => each.value === name)) ?? near[0] ?? groups[0];
}

const APPLICATION = 'application';

/** Whether the generic client writes while the application does not: from the start, or after the timeline's fault. */
function failureIn(scenario: Scenario, seed: number, generic: ClientPlan): 'start' | 'fault' | null {
  const simulation = new Simulation({ path: '', isDeployment: false, scenario }, seed);
  const writes = (name: string) =>
    isWritable(
      simulation.cluster,
      scenario.clients.filter((each) => each.name === name),
    );
  const isLeftBehind = (untilUs: number): boolean => {
    while (simulation.nowUs < untilUs && !writes(APPLICATION)) simulation.runTo(simulation.nowUs + SECOND_US);
    return writes(generic.name) && !writes(APPLICATION);
  };
  const faultUs = scenario.timeline.at(-1)!.atUs;
  simulation.runTo(faultUs - GRACE_US);
  if (isLeftBehind(faultUs - SECOND_US)) return 'start';
  simulation.runTo(faultUs + 2 * SECOND_US);
  while (simulation.nowUs < scenario.durationUs - GRACE_US && !writes(generic.name))
    simulation.runTo(simulation.nowUs + SECOND_US);
  return isLeftBehind(simulation.nowUs + GRACE_US) ? 'fault' : null;
}

/** When the deviation keeps the application from writing, as words that follow "cannot write". Null if it never does. */
function occasionOf(
  base: PreparedRun,
  group: MasterGroup,
  generic: ClientPlan,
  { client, unreachable }: Deviation,
  seed: number,
): string | null {
  const { scenario } = base;
  const { deployment, network } = scenario;
  const cut = unreachable
    ? [{ between: [[APPLICATION], unreachable] as const, lossPerMillion: 1_000_000 }]
    : [];
  const wired = {
    ...scenario,
    clients: [generic, { ...generic, ...client, name: APPLICATION }],
    network: { ...network, overrides: [...network.overrides, ...cut] },
  };
  const shortMs = recoveryMs(scenario, 'thirdAttempt');
  for (const master of [group.master, ...promotableReplicas(deployment, group).map(({ name }) => name)]) {
    const failover = master === group.master ? null : failoverTo(base, master, seed);
    if (failover === undefined) continue;
    const host = placementOf(deployment).hosts.find(({ nodes }) => nodes.includes(master))!;
    const tried = [
      [faults.crash([master]), `after a crash of ${master}`],
      [faults.powerOff(host.nodes), `while the host of ${master} is down`],
    ] as const;
    for (const [fault, text] of tried) {
      const plan = {
        fault,
        shortMs,
        corner: null,
        failover,
        isAfterFailover: failover !== null,
        atUs: 2 * GRACE_US,
      };
      const run = singleFaultRun({ ...base, scenario: wired }, plan, seed, false);
      // The fault lasts, so that the application cannot just wait for the old master.
      const timeline = run.prepared.scenario.timeline.filter(({ atUs }) => atUs <= plan.atUs);
      const failure = failureIn({ ...run.prepared.scenario, timeline }, run.seed, generic);
      if (failure === 'fault') return text;
      if (failure === 'start') return failover === null ? FROM_THE_START : `once ${master} is the master`;
    }
  }
  return null;
}

function fixOf(name: string, deviations: readonly Deviation[]): string {
  const needs = deviations.flatMap((each) => each.needs ?? []);
  const denials = deviations.flatMap(({ fix }) => fix ?? []);
  return [...(needs.length > 0 ? [`Give ${name} ${needs.join(', and ')}.`] : []), ...denials].join(' ');
}

/** At most one failure for each application. The faults and clients of a scenario play no part. */
export function applicationFailures(
  prepared: PreparedRun,
  context: LintContext | null,
  seed: number,
): KnownFailure[] {
  const { deployment } = prepared.scenario;
  if (context === null || deployment.allow?.includes(APPLICATION_RULE)) return [];
  if (startFailuresOf(deployment).length > 0) return [];
  const groups = masterGroupsOf(deployment);
  return applicationWiringsOf(context).flatMap((wiring): KnownFailure[] => {
    const base = withTestClients({
      path: prepared.path,
      isDeployment: true,
      scenario: deploymentScenarioOf(deployment),
    });
    const group = groupOf(wiring, groups);
    const generic = base.scenario.clients.find(
      ({ master, discover, measuresLossOnly }) =>
        discover !== null && !measuresLossOnly && (master ?? groups[0]?.name) === group?.name,
    );
    if (group === undefined || generic === undefined) return [];
    const deviations = deviationsOf(wiring, deployment, group);
    for (const [index, deviation] of deviations.entries()) {
      const { at, value: why } = deviation;
      const occasion = isAllowedAt(at, APPLICATION_RULE)
        ? null
        : (deviation.occasion ?? occasionOf(base, group, generic, deviation, seed));
      if (occasion === null) continue;
      const text = `${wiring.name} cannot write ${occasion}: ${why}.`;
      const application = { name: wiring.name, cause: why, neverWrites: occasion === FROM_THE_START };
      const ids = [
        ...(application.neverWrites ? [`${APPLICATION_RULE}/never-writes`] : []),
        APPLICATION_STOPS_ID,
      ];
      const open = ids.filter((id) => !isAllowedAt(at, APPLICATION_RULE, id) && !isAllowed(deployment, id));
      if (open.length === 0) continue;
      return [
        {
          source: 'run',
          code: APPLICATION_RULE,
          text,
          fix: fixOf(wiring.name, deviations.slice(index)),
          at,
          allow: open.join(','),
          outcome: 'writes-stop',
          application,
        },
      ];
    }
    return [];
  });
}
