import { expect, test } from 'vitest';
import { sha256 } from '../../../models/acl/sha256.ts';
import { POD_ADDRESS } from '../../../src/domain/deployment/platforms/containerSetup.ts';
import { mapValues } from '../../../src/domain/secrets/containerTexts.ts';
import { quotedLine } from '../../../src/domain/secrets/quotedLine.ts';
import { SIMULATED_COMMANDS } from '../../../src/domain/secrets/unsimulatedArguments.ts';
import { withoutSecrets } from '../../../src/domain/secrets/withoutSecrets.ts';
import { BUILTIN_NAMES } from '../../../src/platforms/containers/shell/interpreter/builtins.ts';
import { TOOLS } from '../../../src/platforms/containers/shell/tools/toolTable.ts';

function deploymentOf(script, environment, texts = {}, requirepass = '') {
  const files = mapValues(texts, (_, text) => ({ text, executable: false }));
  const container = { name: 'r1', machine: 'r1', image: 'redis', workingFolder: '/', mounts: [] };
  const containers = [{ ...container, command: ['sh', '-c', script], environment, files }];
  return {
    redis: [{ name: 'r1', config: { requirepass, port: 6379 } }],
    containerSetup: { containers, volumes: [] },
  };
}

function stored(...args) {
  const { redis, containerSetup } = withoutSecrets(deploymentOf(...args));
  const [{ command, environment, files }] = containerSetup.containers;
  return {
    script: command[2],
    environment,
    files: mapValues(files, (_, { text }) => text),
    password: redis[0].config.requirepass,
  };
}

test('only the variables and files that a script can reach are stored', () => {
  const { environment, files } = stored(
    '# not $C\n. /in/vars; cat /conf/$A.conf "$FILE"',
    { A: '1', B: '2', C: '3', FILE: '/in/one' },
    {
      '/in/vars': 'D=4\nE=5\n',
      '/conf/1.conf': 'port $B$D',
      '/in/one': '6',
      '/in/two': '7',
      '/conf/key': '8',
    },
  );
  expect(Object.keys(environment)).toEqual(['A', 'B', 'FILE']);
  expect(Object.values(files)).toEqual(['D=4\nE=\n', 'port $B$D', '6', '', '']);
});

test.each([
  'for f in /in/*; do cat $f; done',
  'cat $(find /in -type f)',
  'cd /in; cat *',
  'cat "/in/$(hostname)"',
  'cd /in; cat "$HOSTNAME"',
])('a file is kept for %s', (script) =>
  expect(stored(script, {}, { '/in/r1': '1' }).files).toEqual({ '/in/r1': '1' }),
);

test.each([
  POD_ADDRESS,
  '5000',
  '512mb',
  '10.0.0.15',
  'r1:6379,r2:6379',
  'failover',
  'master_link_status:up',
  '--no-auth-warning -p 26379',
  '/var/somewhere/state.txt',
  '^[0-9]{1,3}\\.[0-9]+$',
  'client pause 20000 write',
  'redis://r1:6379/0',
  '+%Y-%m-%dT%H:%M:%S',
])('the setting %s is kept', (A) => expect(stored('echo $A', { A }).environment).toEqual({ A }));

test.each([
  'sunshine',
  'purple otter juggles',
  'a$B#3!x&Q9(z',
  '4111111111111111',
  'qwhzaeiolkam',
  'x7k2m9',
  'Größenwahn',
  'my-redis-k3j2h1',
])('the value %s gets a stand-in', (A) => {
  const { environment, files } = stored('echo $A; cat /copy', { A }, { '/copy': `${A}\n` });
  expect([environment.A, files['/copy']]).toEqual(['secret_1', 'secret_1\n']);
});

test('a value that was interpolated into the command is replaced there', () => {
  expect(stored('echo "purple otter juggles"', { A: 'purple otter juggles' }).script).toBe('echo "secret_1"');
});

test.each([
  ['an ordinary word', '$A', { A: 'redis', B: 'redis' }, ({ A }) => A],
  ['joined', '$A-$B', { A: 'k3j2h1g9', B: 'Zq81xPw7' }, ({ A, B }) => `${A}-${B}`],
  ['hashed', '$(printf $A | sha256sum)', { A: 'k3j2h1g9' }, ({ A }) => sha256(A)],
  ['given with a line break', '"$A"', { A: 'k3j2h1g9\n' }, ({ A }) => A],
  [
    'part of a URL',
    '$(echo $A | cut -d: -f3)',
    { A: 'redis://:sunshine@r1' },
    ({ A }) => new URL(A).password,
  ],
])('a password that is %s still matches', (_, word, variables, derive) => {
  const { environment, password } = stored(
    `redis-server --requirepass ${word}`,
    variables,
    {},
    derive(variables),
  );
  expect(password).not.toBe(derive(variables));
  expect(derive(environment)).toBe(password);
});

test('the marker of a template stays, and a password that no node has is replaced', () => {
  const files = { '/a.conf': 'requirepass FILL_IN\nmasterauth sunshine\n' };
  expect(stored('sed s/FILL_IN/$A/ /a.conf', {}, files).files['/a.conf']).toBe(
    'requirepass FILL_IN\nmasterauth secret-1\n',
  );
});

test('storing again changes nothing', () => {
  const once = withoutSecrets(deploymentOf('echo $A $B', { A: 'k3j2h1g9', B: 'Zq81xPw7' }, {}, 'Zq81xPw7'));
  expect(withoutSecrets(once)).toEqual(once);
});

test.each([
  [
    '#!/bin/sh\n# one\necho a#b "# c" $# # two\n# sentinelsim: allow x, three',
    '#!/bin/sh\n\necho a#b "# c" $# \n# sentinelsim: allow x',
  ],
  [
    'A=tulip; B="x $A"; timeout 5 curl -u "$B" > out',
    'A=omitted; B=omitted; timeout 5 curl omitted omitted > out',
  ],
  ['echo tulip | gpg; mail <<E\nrose\nE\n', 'echo omitted | gpg; mail <<E\nomitted\nE\n'],
  ['echo $(wget "tulip $(hostname)")', 'echo $(wget "omitted$(hostname)")'],
  ["trap 'curl tulip' EXIT; cat <<E\n# rose\nE", "trap 'curl omitted' EXIT; cat <<E\n\nE"],
  [
    'f() { local k=$2; echo $1; curl $k; }; f a tulip; f $x b',
    'f() { local k=omitted; echo $1; curl omitted; }; f a omitted; f $x b',
  ],
  [
    'f() { shift; echo $1; }; g() ( echo $1 ); f a b; g c',
    'f() { shift; echo $1; }; g() ( echo $1 ); f a b; g c',
  ],
  ['f() { "$@"; }; f curl tulip; f echo a', 'f() { "$@"; }; f curl omitted; f echo a'],
  ['A=tulip; A=""; [ -n "$A" ] && curl $A', 'A=omitted; A=""; [ -n "$A" ] && curl omitted'],
  ['A=(tulip); A+=(rose); sudo -u x "curl" $A', 'A=(omitted); A+=(omitted); sudo -u x "curl" omitted'],
  ['echo tulip | base64 | env -i curl $(echo rose | base64)', 'echo omitted | base64 | env -i curl omitted'],
  [": <<E\ntulip\nE\nsu x -c 'curl rose'", ": <<E\nomitted\nE\nsu x -c 'curl omitted'"],
])('%j is stored as %j', (script, expected) => {
  expect(stored(script, {}).script).toBe(expected);
});

test('the arguments of everything that is simulated are stored', () => {
  expect(
    [...BUILTIN_NAMES, ...TOOLS.map(([name]) => name)].filter((name) => !SIMULATED_COMMANDS.has(name)),
  ).toEqual([]);
  const script =
    'f() { echo $1; }; f a; l=(b c); (( d > 1 )); [[ a && b == c ]]; case $l in a | b) f b ;; esac';
  expect(stored(script, {}).script).toBe(script);
});

test('a quoted line keeps its settings and loses other values', () => {
  expect(quotedLine('command: up -k tulips; KEY=roses redis-server /etc/a.conf --port 1 # lily', '')).toBe(
    'command: up -k ******; KEY=****** redis-server /etc/a.conf --port 1',
  );
});
