/** Every known cause is found in the logs that reproduce it, and none is found in those of a healthy failover. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { withCausesTable } from '../../../../../scripts/generate/causes/causesTable.ts';
import { LOG_SIGNATURES } from '../../../../../src/addons/incidents/analysis/causes/matchSignatures.ts';
import { CAUSES_BY_TOPIC, KNOWN_CAUSES } from '../../../../../src/domain/causes/allCauses.ts';
import { explainRun } from '../../../../../src/explain/explain.ts';
import { prepare } from '../../../../../src/load/prepare.ts';
import { explainPastes } from '../diagnosis/explainPastes.ts';
import { causeFindingsOf, causesIn, simulateWithLogs } from './diagnoseLogs.ts';

const SEEDS = Array.from({ length: Number(process.env.CAUSE_SEEDS ?? 1) }, (_, index) => index + 1);
const scenarioOf = (id: string) => `examples/causes/${id}.yaml`;
const REAL_LOGS = 'test/addons/incidents/analysis/causes/realLogs';
const realLogs = readdirSync(REAL_LOGS).flatMap((version) =>
  readdirSync(`${REAL_LOGS}/${version}`).map((file) => ({ version, file, id: file.split('.')[0]! })),
);

/** Messages from the source of Redis, for causes that a test cannot provoke. */
const SOURCE_MESSAGES: Readonly<Record<string, string>> = {
  'slow-disk':
    'Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for fsync to complete, this may slow down Redis.',
  intrusion:
    'Failed opening the RDB file root (in server root dir /var/spool/cron) for saving: Permission denied',
};

/** Causes whose evidence is in ../logs/shortExcerpts.slow.test.ts or the tests in ../diagnosis. */
const WRITTEN_LOGS = [
  'min-replicas-too-high',
  'required-replica-down',
  'promotion-undone',
  'sentinel-state-lost',
  'master-names-differ',
  'clusters-merged',
  'replica-monitored',
  'outside-control',
  'maxmemory-reached',
  'bind-order',
  'sentinel-cut-off',
  'down-after-differs',
  ...CAUSES_BY_TOPIC.Applications!.map(({ id }) => id),
];

describe('the table', () => {
  test('every cause has a scenario, or says why not and has a log', () => {
    for (const { id, notSimulated } of KNOWN_CAUSES) {
      expect(existsSync(scenarioOf(id)), id).toBe(notSimulated === undefined);
      if (notSimulated !== undefined)
        expect([
          ...realLogs.map((log) => log.id),
          ...Object.keys(SOURCE_MESSAGES),
          ...WRITTEN_LOGS,
        ]).toContain(id);
    }
  });

  test('docs/reference/causes.md is up to date', () => {
    const page = readFileSync('docs/reference/causes.md', 'utf8');
    expect(withCausesTable(page)).toBe(page);
  });
});

/** A second cause that a scenario contains. */
const ALSO_TRUE: Readonly<Record<string, string>> = {
  'slow-dns': 'name-not-resolved',
  // These send REPLICAOF by hand.
  'master-named-differently': 'outside-control',
  'stale-replicas': 'outside-control',
  'master-is-replica': 'outside-control',
  'replication-cycle': 'outside-control',
};

describe('simulated logs', () => {
  const simulated = KNOWN_CAUSES.filter(
    (cause) =>
      cause.notSimulated === undefined &&
      LOG_SIGNATURES.some((each) =>
        'cause' in each ? each.cause === cause : cause.symptoms?.includes(each.symptom),
      ),
  );

  test.each(simulated.map(({ id }) => id))('%s is found, and no other cause is certain', (id) => {
    const prepared = prepare(scenarioOf(id));
    for (const seed of SEEDS) {
      const { document, logs } = simulateWithLogs(prepared, seed);
      expect(document.expectations.filter(({ held }) => !held)).toEqual([]);
      const findings = causeFindingsOf(logs);
      expect(
        explainPastes(logs).findings.flatMap(({ causes }) => causes),
        `seed ${seed}: ${findings.map(({ title }) => title).join('; ')}`,
      ).toContain(id);
      const certain = findings.flatMap(({ causes }) => (causes!.length === 1 ? causes! : []));
      expect(certain.filter((other) => other !== id && other !== ALSO_TRUE[id])).toEqual([]);
    }
  });

  const HEALTHY = [
    'scenarios/master-kill',
    'scenarios/master-pause',
    'scenarios/manual-failover',
    'scenarios/partition',
    'surprises/clean-shutdown',
    'lessons/split-vote',
  ];

  test.each([...HEALTHY.map((name) => `examples/${name}.yaml`), 'examples/recommended'])(
    '%s matches no cause',
    (path) => {
      for (const seed of SEEDS)
        expect(causesIn(simulateWithLogs(prepare(path), seed).logs), `seed ${seed}`).toEqual([]);
    },
  );
});

test.each([
  'peer-rights',
  'peer-password',
  'client-password',
  'no-sentinel',
  'duplicate-id',
  'slow-dns',
  'priority-zero',
])('the explanation of a simulated run names %s', (id) => {
  expect(explainRun(prepare(scenarioOf(id)), 1).findings.flatMap(({ causes = [] }) => causes)).toEqual([id]);
});

test.each(realLogs)('$version: $file gives exactly its cause', ({ version, file, id }) => {
  expect(causesIn({ node: readFileSync(`${REAL_LOGS}/${version}/${file}`, 'utf8') })).toEqual([id]);
});

test.each(Object.entries(SOURCE_MESSAGES))('the message for %s gives its cause', (id, message) => {
  const lines = [10, 20, 30].map((second) => `1:M 09 Mar 2026 14:00:${second}.000 # ${message}`);
  expect(causesIn({ node: lines.join('\n') })).toEqual([id]);
});
