/** Runs each application whose wiring differs from the generic client's beside that client, and compares the two. */

import {
  APPLICATION_RULE,
  type ApplicationWiring,
  type Stated,
} from '../../domain/deployment/applicationWiring.ts';
import { sentinelClientCredentials } from '../../domain/deployment/credentials.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { MISSING_SECRET_VALUE } from '../../domain/deployment/missingSecret.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { startFailuresOf } from '../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import * as faults from '../../experiment/faults/catalogue.ts';
import { withTestClients } from '../../experiment/faults/testClients.ts';
import { failoverTo, promotableReplicas } from '../../experiment/runner/firstFailovers.ts';
import { singleFaultRun } from '../../experiment/runner/singleFaults.ts';
import { applicationWiringsOf } from '../../input/lint/applicationWirings.ts';
import type { LintContext } from '../../input/lint/lintContext.ts';
import { isAllowedAt } from '../../input/lint/readAllowed.ts';
import { isWritable } from '../../simulation/run/clusterHealth.ts';
import { deploymentScenarioOf } from '../../simulation/run/failoverTest.ts';
import { type MasterGroup, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { formatList } from '../../util/text/format.ts';

/** A way in which an application differs from the generic client. `value` is a clause about it. */
interface Deviation extends Stated<string> {
  /** What to give the application instead. */
  readonly needs: string;
  readonly client?: Partial<ClientPlan>;
  readonly unreachable?: readonly string[];
}

const SECOND_US = 1_000_000;
/** The generic client needs a moment to find the master too. */
const GRACE_US = 10 * SECOND_US;

/** The first of the stated values, if none is among the right ones. */
function misfitOf(
  stated: readonly Stated<string>[],
  right: readonly (string | null)[],
): Stated<string> | undefined {
  const isDecided = right.every((each) => each !== null && !each.includes(MISSING_SECRET_VALUE));
  return isDecided && !stated.some(({ value }) => right.includes(value)) ? stated[0] : undefined;
}

function deviationsOf(
  wiring: ApplicationWiring,
  deployment: Deployment,
  group: MasterGroup,
  generic: ClientPlan,
): Deviation[] {
  const { route, unreachable } = wiring;
  const { at, value: to } = route;
  const deviations: Deviation[] = [];
  const password = generic.user === null ? misfitOf(wiring.passwords, [generic.password]) : undefined;
  if (password)
    deviations.push({
      at: password.at,
      value: 'the servers refuse its password',
      needs: "the servers' password",
      client: { password: password.value },
    });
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
  const name = misfitOf(
    wiring.masterNames,
    masterGroupsOf(deployment).map((each) => each.name),
  );
  if (name)
    deviations.push({
      at: name.at,
      value: `it asks for the master ${name.value}, but the Sentinels call it ${group.name}`,
      needs: `the master name ${group.name}`,
      client: { master: name.value },
    });
  const sentinels = deployment.sentinels.filter((each) => group.sentinels.includes(each.name));
  const logins = sentinels.map(({ config }) => sentinelClientCredentials(config));
  const login = logins.every(({ user }) => user === null)
    ? misfitOf(
        wiring.sentinelPasswords,
        logins.map((each) => each.password),
      )
    : undefined;
  if (login)
    deviations.push({
      at: login.at,
      value: 'the Sentinels refuse its password',
      needs: "the Sentinels' password",
      client: { sentinelLogin: { user: null, password: login.value } },
    });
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
const FROM_THE_START = 'at all';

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
    const deviations = deviationsOf(wiring, deployment, group, generic);
    for (const [index, deviation] of deviations.entries()) {
      const { at, value: why } = deviation;
      const occasion = isAllowedAt(at, APPLICATION_RULE)
        ? null
        : occasionOf(base, group, generic, deviation, seed);
      if (occasion === null) continue;
      const text = `${wiring.name} cannot write ${occasion}: ${why}.`;
      const application = { name: wiring.name, cause: why, neverWrites: occasion === FROM_THE_START };
      return [
        {
          source: 'run',
          code: APPLICATION_RULE,
          text,
          fix: `Give ${wiring.name} ${deviations
            .slice(index)
            .map(({ needs }) => needs)
            .join(', and ')}.`,
          at,
          allow: APPLICATION_RULE,
          outcome: 'writes-stop',
          application,
        },
      ];
    }
    return [];
  });
}
