import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { commandProject, SENTINEL_CONF } from './projects.ts';

const PODS = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
const podsWith = (...edits) =>
  writeFiles({ 'redis.yaml': edits.reduce((text, [from, to]) => text.replace(from, to), PODS) });

const tested = (folder, ...args) =>
  runCli(['test', folder, '--workers', '1', '--runs', '4', '--out', temporaryFolder(), ...args]);
const adviceOn = async (folder, ...args) => JSON.parse((await tested(folder, '--json', ...args)).out).advice;

const textOn = async (folder, ...args) => (await tested(folder, ...args)).out.replace(/\s+/g, ' ');

const beforeReadiness = (lines) => ['          readinessProbe:', `          ${lines}\n$&`];

test('names both limits if neither cures the run alone, and does not ask whether this is a cache', async () => {
  const folder = podsWith(
    ['storage: 1Gi', 'storage: 20Mi'],
    beforeReadiness('resources: { limits: { memory: 30Mi } }'),
  );
  const text = await textOn(folder, '--change', 'data=30mb');
  expect(text).toMatch(
    /Cause redis-0 fills its volume.*pass with unlimited disk space and without a memory limit/,
  );
  expect(text).not.toMatch(/is a cache|Remove min-replicas-to-write/);
});

test('finds a probe for which check has no rule, with its line', async () => {
  const probe = 'livenessProbe: { exec: { command: [sh, -c, "redis-cli role | grep -q master"] } }';
  const { untried } = await adviceOn(podsWith(beforeReadiness(probe)));
  const line = PODS.split('\n').findIndex((each) => each.includes('readinessProbe:')) + 1;
  expect(untried).toMatchObject({ idealParts: ['probes'], isCauseShown: true, line });
  expect(untried.curedRuns).toBe(untried.replayedRuns);
});

test('finds a permission that the replicas lack', async () => {
  const user = ' --requirepass pw --user copy on ">pw" +ping +replconf --masteruser copy --masterauth pw';
  const conf = `${SENTINEL_CONF}sentinel auth-pass main pw\n`;
  const folder = commandProject({ options: ` --appendonly yes${user}`, files: { 'sentinel.conf': conf } });
  expect(await textOn(folder)).toMatch(/Cause .*lacks \+psync.*pass without passwords and ACLs/);
});

test('names what blocks the failover, and no fix, if nothing cures the run', async () => {
  const scenario = `deployment: example:basic
duration: 150s
timeline:
  - { at: 0s, crash: [sentinel-1, sentinel-2, sentinel-3, redis-1] }
`;
  const { out } = await tested(`${writeFiles({ 'all.yaml': scenario })}/all.yaml`);
  expect(out).toMatch(/^Cause +The master is not replaced: .*could not detect/m);
  expect(out).toMatch(/^Fix +None was found/m);
});
