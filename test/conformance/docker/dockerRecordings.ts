/** Compares the recordings of a real Docker with the same commands on the simulated host. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  DOCKER_FAULTS,
  type DockerRecording,
  EARLIER_FAILOVER,
  type Figures,
  variablesOf,
} from '../../../scripts/record/docker/plan.ts';
import { openHost } from '../../../src/addons/runbooks/host/openHost.ts';
import { lostWritesOf, promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { withFaults } from '../../../src/load/faultOptions.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { masterGroupsOf } from '../../../src/simulation/run/masterGroups.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { SECOND_US } from '../../../src/util/time.ts';

export const SEEDS = 100;
/** What a lookup took to fail with a silent DNS server. */
const SILENT_LOOKUP_US = 10 * SECOND_US;
const FOLDER = join(import.meta.dirname, 'fixtures');

export const FIXTURES = readdirSync(FOLDER).map((file) => join(FOLDER, file));

/** The project with the recorder's server version and client. */
export function prepareProject(path: string): PreparedRun {
  const prepared = prepare(path, { change: [{ name: 'server', value: 'redis:7.0.15' }] });
  const client = {
    ...prepared.scenario.clients[0]!,
    writeUs: 100_000,
    timeoutUs: SECOND_US,
    fromUs: -8 * SECOND_US,
  };
  return { ...prepared, scenario: { ...prepared.scenario, clients: [client] } };
}

/** Leaves out the runs that are kept but not compared. */
export function readFixture(file: string): { project: PreparedRun; recordings: DockerRecording[] } {
  const { source, runs } = JSON.parse(readFileSync(file, 'utf8'));
  return {
    project: prepareProject(resolve(FOLDER, '../../../..', source)),
    recordings: runs.filter(({ excluded }: DockerRecording) => excluded === undefined),
  };
}

export function rolesOf({ scenario: { deployment } }: PreparedRun) {
  const { name, master, servers, sentinels } = masterGroupsOf(deployment)[0]!;
  const password = deployment.redis[0]!.config.requirepass ?? '';
  return { masterName: name, servers: [...new Set([master, ...servers])], sentinels, password };
}

export function outcomeOf({ failovers, lost, writesAtEnd, healthyAtEnd }: Figures): string {
  return [
    failovers > 0 ? 'failover' : 'no failover',
    // A write or two can be under way at any fault.
    ...((lost ?? 0) > 2 ? ['writes lost'] : []),
    ...(writesAtEnd ? [] : ['no writes at the end']),
    ...(healthyAtEnd ? [] : ['unhealthy at the end']),
  ].join(', ');
}

export async function simulateFault(
  project: PreparedRun,
  { fault, dns }: Pick<DockerRecording, 'fault' | 'dns'>,
  seed: number,
): Promise<Figures> {
  const planned = DOCKER_FAULTS[fault];
  if ('operation' in planned) {
    const { downS, healedS } = EARLIER_FAILOVER;
    const faults = [`crash @master for ${downS}s`, `${planned.operation} at ${healedS}s`];
    const { failoverTest: _, ...scenario } = withFaults({ ...project.scenario, timeline: [] }, faults);
    const durationUs = (healedS + planned.durationS) * SECOND_US;
    return figuresOf(simulate(prepareScenario({ ...scenario, durationUs }), seed).document);
  }
  const { runtime, shell } = openHost(project, seed);
  const roles = rolesOf(project);
  const target = roles.servers.slice(0, 1);
  const [key = ''] = runtime.containerOf(target[0]!)!.place.addresses.keys();
  const variables = variablesOf(
    roles,
    (node) => runtime.containerOf(node)!.name,
    runtime.project!.networkNames.get(key)!,
  );
  for (const [name, value] of Object.entries(variables)) shell.export(name, value);
  if (dns === 'silent') {
    // For as long as the master is stopped.
    const forUs = fault === 'stop' ? 30 * SECOND_US : null;
    const verb = { do: 'names', target, afterUs: SILENT_LOOKUP_US, forUs } as const;
    runtime.simulation.add({ atUs: SECOND_US, verb });
  }
  // The simulated host has no process ids.
  if (fault === 'crash') runtime.do({ do: 'kill', target });
  else await shell.runInput(DOCKER_FAULTS[fault].commands);
  runtime.simulation.runTo(Math.max(runtime.simulation.nowUs, DOCKER_FAULTS[fault].durationS * SECOND_US));
  return figuresOf(runtime.simulation.document());
}

function figuresOf(run: RunDocument): Figures {
  const hasOneMaster = run.final.filter((view) => 'role' in view && view.role === 'master').length === 1;
  return {
    downtimeS: (writeDowntimeOf(run)?.ms ?? 0) / 1000,
    failovers: promotionsOf(run).length,
    lost: hasOneMaster ? lostWritesOf(run.clients) : null,
    writesAtEnd: run.clients[0]!.gaps.every(([from, to]) => to < run.durationMs || to - from < 2000),
    healthyAtEnd:
      hasOneMaster &&
      run.final.every((view) =>
        'flags' in view ? view.flags.join() === 'master' : 'link' in view && view.link !== 'down',
      ),
  };
}

/** Returns the recordings whose outcome no seed gives. */
export async function unmatchedOf(
  project: PreparedRun,
  recordings: readonly DockerRecording[],
): Promise<DockerRecording[]> {
  const keyOf = ({ fault, dns }: DockerRecording) => `${fault} ${dns}`;
  let unmatched = [...recordings];
  for (let seed = 1; seed <= SEEDS; seed++) {
    for (const [key, sample] of new Map(unmatched.map((real) => [keyOf(real), real]))) {
      const outcome = outcomeOf(await simulateFault(project, sample, seed));
      unmatched = unmatched.filter((real) => keyOf(real) !== key || outcomeOf(real) !== outcome);
    }
  }
  return unmatched;
}
