import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { sha256 } from '../../../models/acl/sha256.ts';
import { counterexampleText } from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { originOfRun } from '../../../src/input/scenarioWriter/savedSource.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { oddNames } from '../../support/oddNames.ts';

const PASSWORD = 'Zq7-plant/ed';
const PLAIN = `requirepass ${PASSWORD}\nmasterauth ${PASSWORD}\nuser app on >${PASSWORD}-acl ~* +@all\n`;
const DIGEST_ONLY = `user default on #${sha256(PASSWORD)} ~* &* +@all\nmasterauth ${PASSWORD}\n`;

const deployment = (conf) => ({
  'd/compose.yaml': `services:
  r1: { image: "redis:7.0", command: redis-server /r.conf, volumes: ["./r.conf:/r.conf"] }
  r2: { image: "redis:7.0", command: redis-server /r.conf --replicaof r1 6379, volumes: ["./r.conf:/r.conf"] }
  s1: { image: "redis:7.0", command: redis-sentinel /data/s.conf, volumes: ["./s:/data"] }
`,
  'd/r.conf': conf,
  'd/s/s.conf': `requirepass ${PASSWORD}-sentinel
sentinel resolve-hostnames yes
sentinel monitor m r1 6379 1
sentinel auth-pass m ${PASSWORD}
sentinel down-after-milliseconds m 1000
`,
});

const RUN = `duration: 8s
clients:
  - { name: assumed, write: 500ms }
  - { name: right, write: 500ms, password: ${PASSWORD}, sentinelPassword: ${PASSWORD}-sentinel }
  - { name: named, write: 500ms, user: app, password: ${PASSWORD}-acl }
  - { name: library, write: 500ms, like: ioredis, options: { password: ${PASSWORD} } }
  - { name: wrong, write: 500ms, password: ${PASSWORD}-wrong } # not ${PASSWORD}
  - { name: lost, write: 500ms, sentinelPassword: ${PASSWORD} }
timeline:
  - { at: 0s, redis-cli: [r1, -u, "redis://default:${encodeURIComponent(PASSWORD)}@r1", SET, a, b] }
  - { at: 0s, command: [r1, AUTH, ${PASSWORD}-wrong] }
  - { at: 1s, kill: r1 }
`;

function save(folder, target, options = {}, name = 'saved') {
  const path = join(folder, target);
  const prepared = prepare(path, options);
  const text = counterexampleText(prepared.scenario, originOfRun(prepared), folder, {
    name,
    about: name,
    expect: [],
    head: [name],
  });
  return { prepared, text };
}

function outcomeOf(prepared) {
  const { events, clients, failovers, final, actions } = simulate(prepared, 3).document;
  return { events, clients, failovers, final, replies: actions.map(({ reply }) => reply) };
}

const CHANGE = `{ path: ./d, change: { masterauth: ${PASSWORD}-changed } }`;

test.each([
  ['a scenario', PLAIN, './d', 'deployment'],
  ['a scenario that changes a password', PLAIN, CHANGE, 'topology'],
  ['a scenario whose deployment has only a digest', DIGEST_ONLY, './d', 'topology'],
])('the saved copy of %s has no password, and gives the same run', (_, conf, source, key) => {
  const folder = writeFiles({ ...deployment(conf), 'run.yaml': `deployment: ${source}\n${RUN}` });
  const { prepared, text } = save(folder, 'run.yaml');
  expect(text).not.toMatch(/Zq7/);
  expect(text).not.toContain(sha256(PASSWORD));
  expect(parse(text)).toHaveProperty(key);
  writeFileSync(join(folder, 'saved.yaml'), text);
  const outcome = outcomeOf(prepared);
  const writers = outcome.clients.filter(({ acked }) => acked > 0).map(({ name }) => name);
  expect(writers).toEqual(expect.arrayContaining(['assumed', 'right', 'library']));
  expect(writers).not.toContain('wrong');
  expect(outcomeOf(prepare(join(folder, 'saved.yaml')))).toEqual(outcome);
});

test('a saved scenario has the same name when it is read back', () => {
  const { scenario } = prepare(join(writeFiles(deployment(PLAIN)), 'd'));
  fc.assert(
    fc.property(oddNames, (name) => {
      const texts = { name, about: name, expect: [], head: [name] };
      const text = counterexampleText(scenario, { kind: 'deployment', path: 'd' }, '.', texts);
      expect(parse(text)).toMatchObject({ name, about: name, deployment: './d' });
    }),
    { numRuns: 300 },
  );
});
