// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are shell scripts

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { composeProject, manifests } from '../../platforms/runtime/clusters.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { storedFormsOf } from './storedForms.ts';

const START = 'exec redis-server --replicaof r1 6379';
const RESTART = {
  's.yaml': 'deployment: .\nduration: 10s\ntimeline: [{ at: 1s, kill: r3 }, { at: 2s, start: r3 }]\n',
};
const withScript = (script) =>
  join(
    composeProject(
      { r3: { image: 'redis:7.0', command: 'bash /in/start.sh' } },
      { ...RESTART, 'in/start.sh': `#!/bin/bash\nset -e\n${script}\n${START}\n` },
    ),
    's.yaml',
  );
const savedFiles = (prepared) => storedFormsOf(prepared).text;

test.each([
  'declare -A PASSWORDS; PASSWORDS[ops]=§; [ -n "${PASSWORDS[ops]}" ]',
  'declare -A PASSWORDS=([app]=§ [ops]=§x); [ -n "${PASSWORDS[ops]}" ]',
  'declare -A DB=([user]=app [password]=§); [ -n "${DB[password]}" ]',
  'printf -v DB_PASSWORD %s §',
  'read -r NAME DB_PASSWORD <<< "app §"',
  'mapfile -t PASSWORDS <<< §',
  'for DB_PASSWORD in § §x; do :; done',
  'set -- §; DB_PASSWORD=$1',
  'login() { local password=$2; echo "$1 $password" > f; }; login app §',
  'declare -n REF=DB_PASSWORD; REF=§',
  'NAME=DB_PASSWORD; export "$NAME=§"',
  'PAIR=app:§; DB_PASSWORD=${PAIR#*:}',
  'pick() { echo §; }; DB_PASSWORD=$(pick)',
  'put() { echo "$1=$2" >> f; }; put password §',
  'put() { echo "$1 $2" >> f; }; put masterauth §',
  'for each in §; do echo "user ops on >$each +@all"; done > f',
  '{ echo §; } > password.txt',
  'if [ -f started ]; then printf -v DB_PASSWORD %s §; fi; touch started',
  ...[
    'if [ "$ROLE" = slave ]; then ¶; fi',
    'case $ROLE in sentinel) exit 1 ;; slave) ¶ ;; esac',
    '[ "$ROLE" != slave ] || { false; ¶; }',
    'while [ "$ROLE" = slave ]; do ¶; break; done',
    'for each in $(echo "$ROLE" | grep slave); do ¶; done',
    'rejoin() { [ "$ROLE" = slave ] || return 0; ¶; }; rejoin',
    `if [ "$ROLE" != slave ]; then ${START}; fi; ¶`,
    'retry() { [ "$ROLE" = slave ] || return 0; ¶; retry; retry; }; retry',
    'stop() { ¶; }; trap stop TERM',
  ].map(
    (branch) =>
      `ROLE=$(redis-cli -h r1 role | head -1); ${branch.replace('¶', () => 'set -- §; DB_PASSWORD=$1')}`,
  ),
])('the password of `%s` is not saved', (line) => {
  for (const password of ['Tulip1971', 'tulipfield']) {
    const prepared = prepare(withScript(line.replaceAll('§', password)));
    const saved = savedFiles(prepared);
    expect(saved).toContain('deployment: ');
    expect(saved.match(/.{0,30}tulip.{0,12}/gi)).toBeNull();
  }
});

const exec = { command: ['bash', '-c', 'sleep 0.1; set -- Tulip1971; DB_PASSWORD=$1; redis-cli ping'] };

test.each([{ readinessProbe: { exec } }, { lifecycle: { preStop: { exec } } }])(
  'nor is that of %j',
  (redis) => {
    const saved = savedFiles(prepare(manifests({ redis })));
    expect(saved.match(/.{0,30}tulip.{0,12}/gi)).toBeNull();
  },
);

test('a script that takes its password apart does the same in the saved run', () => {
  const prepared = prepare(withScript('DB_PASSWORD=Tulip1971; [ "${DB_PASSWORD:0:1}" = T ]'));
  const { text, replayed } = storedFormsOf(prepared);
  expect(text).not.toContain('Tulip');
  expect(simulate(replayed(), 1).document.events).toEqual(simulate(prepared, 1).document.events);
});

test('two deployments give the same saved files alone and in both orders', () => {
  const project = (name, password, word) => {
    const command = ['sh', '-c', `echo "app \${DB_PASSWORD}" > f; echo "cache ${word}" > g; ${START}`];
    const folder = join(writeFiles({}), name);
    cpSync(
      composeProject({ r3: { image: 'redis:7.0', command } }, { '.env': `DB_PASSWORD=${password}\n` }),
      folder,
      { recursive: true },
    );
    return folder;
  };
  // The second has the first one's password in its name, and a word of the first as its password.
  const folders = [
    project('shop', 'tulip1971', 'orders2024'),
    project('tulip1971-old', 'orders2024', 'carts'),
  ];
  const savedAfterLoading = (order) => {
    const loaded = order.map((folder) => [
      prepare(folder),
      defineCluster({ from: folder }).start({ seed: 1 }),
    ]);
    return loaded.map(([prepared, run]) => savedFiles(prepared) + run.toScenario());
  };
  const alone = folders.flatMap((folder) => savedAfterLoading([folder]));
  expect(alone[0]).not.toMatch(/tulip1971|orders2024/);
  expect(savedAfterLoading(folders)).toEqual(alone);
  expect(savedAfterLoading(folders.toReversed()).toReversed()).toEqual(alone);
});
