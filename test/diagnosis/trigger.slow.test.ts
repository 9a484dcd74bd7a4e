/** Which faults mattered, and that a Fix with figures is the edit that was replayed. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { causeText } from '../../src/diagnosis/causeText.ts';
import { defectsFixText } from '../../src/diagnosis/defects/defect.ts';
import { suspectsIn } from '../../src/diagnosis/defects/fileSuspects.ts';
import { revisionOfRun } from '../../src/diagnosis/remedies/revisionOfRun.ts';
import { replay } from '../../src/diagnosis/replay.ts';
import { keepsEffects } from '../../src/diagnosis/runEnd.ts';
import { stepsOf } from '../../src/diagnosis/steps.ts';
import { figuresOf } from '../../src/explain/figures.ts';
import { diagnose, diagnosisOf, preparedRunOf } from '../support/diagnosis.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { configFiles, namedPair, SHORT_TIMERS } from './smallDeployments.ts';
import { argsOf } from './smallIncidents.ts';

const faultsOf = (...faults) => faults.flatMap((each) => ['--fault', each]);
const namesIn = ({ omissions }) => omissions.map(({ steps }) => steps.map(({ name }) => name));

test('a command to several nodes is one step, and a fault goes with its end', () => {
  const faults = [
    'command redis-1 CONFIG SET hz 20',
    'command redis-2 CONFIG SET hz 20 at 1s',
    'crash redis-3 at 2s',
    'start redis-3 at 4s',
    'command redis-1 CONFIG SET hz 20 at 6s',
  ];
  expect(stepsOf(diagnose(faults).original()).map(({ name, entries }) => [name, entries.length])).toEqual([
    ['CONFIG SET hz at 0.0 s', 2],
    ['the crash of redis-3 at 2.0 s', 2],
    ['CONFIG SET hz on redis-1 at 6.0 s', 1],
  ]);
});

test('a fault that is over within the set-up of a property is no step', () => {
  const faults = ['crash redis-2 for 2s', 'crash redis-3 at 1s', 'pause redis-1 at 6s for 1s'];
  const run = { ...diagnose(faults).original(), setUpMs: 5000 };
  expect(stepsOf(run).map(({ atMs }) => atMs)).toEqual([1000, 6000]);
});

test('two partitions at one time are named by their sides', () => {
  const run = diagnose(['partition redis-1 from redis-2', 'partition redis-1 from redis-3']).original();
  expect(stepsOf(run).map(({ name }) => name)).toEqual([
    'the partition of redis-1 from redis-2 at 0.0 s',
    'the partition of redis-1 from redis-3 at 0.0 s',
  ]);
});

test('a DNS outage that prolongs a failover is named with its figures, and a bystander is not', () => {
  const outage = '{ at: 0s, names: { unresolvable: [redis-0, redis-1, redis-2] }, for: 1m }';
  const faults = [outage, 'pause redis-2 at 2s for 100ms', 'down @master at 20s for 90s'];
  const cause = diagnosisOf(argsOf({ config: 'pods', faults })).cause();
  expect(namesIn(cause.trigger)).toEqual([
    ['the DNS outage at 0.0 s'],
    ['the power loss of redis-0 at 20.0 s'],
  ]);
  expect(causeText(cause)).toMatch(/Without the DNS outage at 0.0 s: write downtime .* → \d\.\d s/);
});

test('faults of which each suffices are left out together', () => {
  const faults = [
    'partition redis-2,redis-3 for 30s',
    'pause redis-2,redis-3 for 30s',
    'pause sentinel-1 for 1s',
  ];
  expect(namesIn(diagnose(faults).cause().trigger)).toEqual([
    ['the partition of redis-2 and redis-3 at 0.0 s', 'the pause of redis-2 and redis-3 at 0.0 s'],
  ]);
});

test('a slow link is named as what a loss needs', () => {
  const faults = ['{ at: 0s, network: { bandwidth: 500kb/s }, for: 25s }', 'crash r1 at 20s'];
  const text = causeText(diagnosisOf(argsOf({ config: 'load-fenced', faults })).cause());
  expect(text).toMatch(
    /Without .*the network change \(bandwidth 500kb\/s\) at 0.0 s.*: lost writes \d+ → \d\b/,
  );
});

test('of several commands, the Cause names the one that makes a follow-up fault worse', () => {
  const faults = ['command redis-2 CONFIG SET hz 20', 'command redis-1 CONFIG SET appendonly no at 2s'];
  const { followUp } = diagnose(faults).cause();
  expect(namesIn(followUp.trigger)).toEqual([['CONFIG SET appendonly on redis-1 at 2.0 s']]);
});

const NEW_PASSWORD = 'command r1,r2,r3 CONFIG SET requirepass juniper';
const NEW_LOGIN = 'command @sentinels SENTINEL SET m auth-pass juniper at 1s';
const FAILOVER = 'failover at 10s';

test('no figure comes from a replay in which the planned failover is rejected', () => {
  const { files } = configFiles({
    server: 'requirepass hazel\nmasterauth hazel\nmin-replicas-to-write 1\n',
    sentinel: `${SHORT_TIMERS}sentinel auth-pass m hazel\n`,
  });
  const path = join(writeFiles(files), 'd');
  const diagnose = (faults) => diagnosisOf([path, ...faultsOf(...faults)]);
  const diagnosis = diagnose([NEW_PASSWORD, NEW_LOGIN, FAILOVER]);
  expect(keepsEffects(diagnosis.original(), diagnose([NEW_LOGIN, FAILOVER]).original())).toBe(false);
  const cause = diagnosis.cause();
  const [rotation] = cause.trigger.omissions;
  expect(rotation.steps).toHaveLength(2);
  expect(rotation.effect.after).toEqual(figuresOf(diagnose([FAILOVER]).original()).downtimeMs);
  expect(cause.evidence.effects[0].after).toEqual(rotation.effect.after);
  expect(defectsFixText(cause)).not.toContain('→');
});

test('the figures of an ideal part are in the Cause, and not in its Fix', () => {
  const cause = diagnosisOf(['examples/causes/replica-rights.yaml']).cause();
  expect(causeText(cause)).toMatch(/Replayed without passwords and ACLs: write downtime/);
  expect(defectsFixText(cause)).toMatch(/^Add these ACL rules[^→]*\(not simulated\)$/);
});

test('the Fix of protected mode is a password, and does not open the servers', () => {
  const cause = diagnosisOf(['examples/causes/protected-mode.yaml']).cause();
  expect(causeText(cause)).toMatch(/Replayed without protected mode: write downtime/);
  expect(defectsFixText(cause)).toMatch(/^Set a password [^.→]*\(not simulated\)$/);
});

test('an ideal part has the repairs of check as suspects of their own', () => {
  const suspects = suspectsIn(revisionOfRun(preparedRunOf(['example:redis-ha'])));
  const { defect } = suspects
    .idealParts()
    .flat()
    .find((each) => each.defect.ideal?.id === 'dns');
  const edits = suspects.ownEditsOf(defect).flat();
  expect(edits.map((each) => each.defect.edit)).toContainEqual(expect.stringContaining('fixed IP addresses'));
  expect(edits.filter((each) => each.defect.ideal)).toEqual([]);
});

test('a finding is no defect if only another edit that its repair needs ends the harm', () => {
  const faults = faultsOf('crash store-a for 30s', 'crash @master at 80s for 50s');
  const cause = diagnosisOf([writeFiles({ 'compose.yaml': namedPair() }), ...faults]).cause();
  expect(defectsFixText(cause)).toMatch(/^Set replica-announce-ip store-a on the master\. Replayed: /);
});

test.each(['ioredis', 'redis-py@5.2'])(
  '--client accepts the options of a Fix for %s, and gives its figures',
  (library) => {
    const args = ['example:basic', ...faultsOf('down host-1 for 2m')];
    const { text, effects } = diagnosisOf([...args, '--client', library])
      .advice()
      .bestFix('lasting');
    const [, client] = /^let app use (.*\})/.exec(text);
    const { downtimeMs } = figuresOf(replay(preparedRunOf([...args, '--client', client]), 1));
    expect(effects.find(({ figure }) => figure === 'downtimeMs').after).toEqual(downtimeMs);
  },
);

test('the Cost of a lower timer is that of a pause that just outlasts it', () => {
  const fix = diagnose(['crash @master'], '', '--require', 'downtime within 5s').advice().bestFix('lasting');
  expect(fix.limit).toMatch(/^a pause of redis-1 for 5 s would then cause a false failover/);
});
