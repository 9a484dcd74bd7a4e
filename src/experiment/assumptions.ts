/** What a result rests on besides the user's files. Every command takes these from here, and prints them. */

import { uniqBy } from 'es-toolkit';
import { findLibrary } from '../../models/client/libraries/index.ts';
import { tlsOf } from '../../models/tls.ts';
import { hasDefaultOptions, libraryLabel } from '../domain/clients/libraryChoice.ts';
import { type Deployment, isTopology } from '../domain/deployment/deployment.ts';
import { guessesOf } from '../domain/deployment/guesses.ts';
import type { Guess } from '../domain/deployment/loadOptions.ts';
import { placementOf } from '../domain/deployment/placement.ts';
import type { KubernetesTiming } from '../domain/deployment/platforms/kubernetes.ts';
import type { ServerVersion } from '../domain/deployment/versions/serverVersion.ts';
import { assumedPasswordsOf } from '../domain/scenario/clientCredentials.ts';
import { cutsOffHosts } from '../domain/scenario/podActionTime.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../domain/scenario/scenario.ts';
import { effectiveWorkloadOf } from '../domain/scenario/snapshotCosts.ts';

export interface AssumedClient {
  /** The library and its modelled version, such as `ioredis 6.2`. Null for the generic client. */
  readonly library: string | null;
  /** Set if the version that was asked for is not modelled. */
  readonly isNearest?: true;
  /** True if the library has options other than its defaults. */
  readonly hasOptions: boolean;
  /** The reply timeout of the generic client. Null for none, and for a library, which has its own. */
  readonly timeoutMs: number | null;
  /** Null for a client that does not write. */
  readonly writesPerSecond: number | null;
  /** The `wait` setting, which a library does not follow. Absent if it is 0. */
  readonly waitReplicas?: number;
  /** The passwords that the client is not given, but takes from the deployment. Absent if there are none. */
  readonly assumedPasswords?: readonly ('server' | 'sentinel')[];
}

export interface Assumptions {
  /** The distinct server versions that the input names. */
  readonly servers: readonly ServerVersion[];
  /** Set if the files of a node name no version, so that the default stands in. */
  readonly guessesVersion?: true;
  /** What was chosen because the files do not say it. */
  readonly guesses?: readonly Pick<Guess, 'subject' | 'chosen'>[];
  /** The distinct kinds of client. */
  readonly clients: readonly AssumedClient[];
  /** Null if the timeline of a scenario names the nodes of each fault, so that placement plays no part. */
  readonly hosts: { readonly count: number; readonly isAssumed: boolean } | null;
  /** Where the nodes run. Absent if the input names no host and no site. */
  readonly placement?: {
    readonly hosts: readonly {
      readonly name: string;
      readonly site: string | null;
      readonly nodes: readonly string[];
    }[];
    readonly siteLatencyMs: number | null;
  };
  /** Set if the sites are the zones of Kubernetes pods. */
  readonly zones?: { readonly count: number; readonly isAssumed: boolean; readonly isPreferred: boolean };
  /** Set if a Kubernetes node is lost, and the Sentinels resolve hostnames. No run loses a DNS pod with its node. */
  readonly needsDns?: true;
  /** The data, the load and the speeds, as stated or by default. Absent if they vary. */
  readonly workload?: ReturnType<typeof effectiveWorkloadOf>;
  /** Set if a node has certificates, which are assumed to be accepted. */
  readonly usesTls?: true;
  /** The distinct pod start and DNS cache times. Absent without Kubernetes pods. */
  readonly podTimings?: readonly KubernetesTiming[];
}

function distinct<Item>(items: readonly Item[]): Item[] {
  return uniqBy(items, (item) => JSON.stringify(item));
}

function assumedClient(client: ClientPlan, { deployment, workload }: Scenario): AssumedClient {
  const { library, timeoutUs, writeUs } = client;
  const assumedPasswords = assumedPasswordsOf(client, deployment);
  return {
    library: library === undefined ? null : libraryLabel(library),
    ...(library !== undefined && !findLibrary(library.like)!.isExact && { isNearest: true }),
    hasOptions: library !== undefined && !hasDefaultOptions(library),
    timeoutMs: library === undefined && timeoutUs !== null ? timeoutUs / 1000 : null,
    writesPerSecond: writeUs === null ? null : 1_000_000 / writeUs,
    ...(workload?.waitReplicas ? { waitReplicas: workload.waitReplicas } : {}),
    ...(assumedPasswords.length === 0 ? {} : { assumedPasswords }),
  };
}

export function podTimingsOf(deployments: readonly Deployment[]): Pick<Assumptions, 'podTimings'> {
  const podTimings = distinct(deployments.flatMap(({ kubernetes }) => kubernetes?.timing ?? []));
  return podTimings.length === 0 ? {} : { podTimings };
}

export function declaredPlacementOf(deployment: Deployment): Pick<Assumptions, 'placement' | 'zones'> {
  const { boxes, kubernetes, siteLatencyUs } = deployment;
  const { hosts, sites } = placementOf(deployment);
  if (sites.length === 0 && (boxes.size === 0 || kubernetes !== undefined)) return {};
  const zones = kubernetes?.zones;
  return {
    ...(zones && {
      zones: {
        count: zones.count,
        isAssumed: zones.isCountAssumed,
        isPreferred: zones.restsOn === 'preference',
      },
    }),
    placement: {
      hosts: hosts.map(({ name, site, nodes }) => ({ name, site, nodes })),
      siteLatencyMs: siteLatencyUs === undefined ? null : siteLatencyUs / 1000,
    },
  };
}

/** The assumptions of an analysis that chooses its own faults. Pass the scenario with the clients that it uses. */
export function assumptionsOf(
  scenario: Scenario,
  // The default version is part of the format of a topology.
  isFromTopology = isTopology(scenario.deployment),
): Assumptions {
  const { deployment, clients } = scenario;
  const nodes = [...deployment.redis, ...deployment.sentinels];
  const { hosts, isAssumed } = placementOf(deployment);
  return {
    servers: distinct(nodes.flatMap(({ server }) => server ?? [])),
    ...(!isFromTopology && nodes.some(({ server }) => server === undefined) && { guessesVersion: true }),
    guesses: isFromTopology ? [] : guessesOf(deployment).map(({ subject, chosen }) => ({ subject, chosen })),
    clients: distinct(clients.map((client) => assumedClient(client, scenario))),
    hosts: { count: hosts.length, isAssumed },
    ...declaredPlacementOf(deployment),
    ...((deployment.hasChartTls || nodes.some(({ config }) => tlsOf(config))) && {
      usesTls: true,
    }),
    ...(deployment.kubernetes &&
      deployment.sentinels.some(({ config }) => config.resolveHostnames) && { needsDns: true }),
    workload: effectiveWorkloadOf(scenario),
    ...podTimingsOf([deployment]),
  };
}

/** The assumptions of the built-in failover test of a deployment, or of a scenario that runs as written. */
export function assumptionsOfRun({ scenario, isDeployment }: PreparedRun): Assumptions {
  const { needsDns, ...others } = assumptionsOf(scenario);
  const losesHost = scenario.timeline.some(
    ({ verb }) => verb.do === 'power-off' || cutsOffHosts(verb, scenario.deployment),
  );
  const hasDnsFault = scenario.timeline.some(({ verb }) => verb.do === 'names');
  const assumptions = { ...others, ...(needsDns && losesHost && !hasDnsFault && { needsDns }) };
  const hasPods = assumptions.podTimings !== undefined;
  return isDeployment || hasPods || !assumptions.hosts?.isAssumed
    ? assumptions
    : { ...assumptions, hosts: null };
}
