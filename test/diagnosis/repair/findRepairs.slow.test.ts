import { expect, test } from 'vitest';
import { DEFAULT_TEST, testSetupOf } from '../../../src/cli/testSetup.ts';
import { findRepairs } from '../../../src/diagnosis/repair/findRepairs.ts';
import { Trials } from '../../../src/diagnosis/repair/trials.ts';
import { tableRepairs } from '../../../src/lint/repairs/table.ts';
import { NO_WORKER } from '../../support/commandHost.ts';
import { commandProject } from './projects.ts';
import { withAllRepairs } from './repairedFiles.ts';

/** Asks for servers that keep their roles, in a project with an AOF and fixed addresses. */
async function keepRoles(path, spentRuns = 0) {
  const { after: base } = withAllRepairs(
    path,
    {},
    { ids: ['enable-aof', 'fixed-addresses', 'data-volumes'] },
  );
  const settings = { ...DEFAULT_TEST, runs: 6, workers: 1 };
  const trials = new Trials(
    testSetupOf(settings, NO_WORKER, () => {}, new AbortController().signal),
    base,
  );
  trials.runs = spentRuns;
  const repairs = tableRepairs(base.context, ['server-config-volumes']);
  const { revision, withheld } = await findRepairs(
    base,
    { repairs, allowsUnsafe: true, budgetShare: 1 },
    trials,
  );
  return {
    added: revision.repairs.slice(base.repairs.length).map(({ candidate }) => candidate.key),
    reasons: withheld.map(({ reason }) => reason),
  };
}

test.each([
  ['cp', 'a restart of all containers'],
  ['cp -n', 'docker compose down and up'],
])('servers do not keep their roles if the Sentinels lose theirs: %s', async (copy, outage) => {
  const sentinelCommand = `sh -c "${copy} /seed.conf /tmp/s.conf; exec redis-sentinel /tmp/s.conf"`;
  expect(await keepRoles(commandProject({ sentinelCommand }))).toEqual({
    added: [],
    reasons: [`the cluster would not recover from a failover and then ${outage}`],
  });
});

test('an outage that no longer ends pulls in the repair that it needs', async () => {
  const path = commandProject({ sentinelCommand: 'redis-sentinel /seed.conf', mountMode: 'rw' });
  expect(await keepRoles(path)).toEqual({
    added: ['sentinel-config-volumes db', 'server-config-volumes db'],
    reasons: [],
  });
});

test('no repair is accepted untested once the budget is spent', async () => {
  expect(await keepRoles(commandProject(), 1500)).toEqual({
    added: [],
    reasons: [expect.stringContaining('limit of runs')],
  });
});
