// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are shell scripts
import { expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { composeProject } from '../../platforms/runtime/clusters.ts';
import { storedFormsOf } from './storedForms.ts';

function storedText(
  script: string,
  variables: Record<string, string>,
  files: Record<string, string> = {},
): string {
  const environment = Object.entries(variables).map(
    ([name, value]) => `${name}=${value.replaceAll('$', '$$$$')}`,
  );
  const project = composeProject(
    { r3: { image: 'redis:7.0', command: 'bash /in/start.sh', environment } },
    { ...files, 'in/start.sh': `${script}\nexec redis-server --replicaof r1 6379\n` },
  );
  return storedFormsOf(prepare(project)).text;
}

test.each([
  'sunshine',
  'purple otter juggles',
  'a$B#3!x&Q9(z',
  '4111111111111111',
  'qwhzaeiolkam',
  'x7k2m9',
  'Größenwahn',
  'my-redis-k3j2h1',
])('the value %s is stored neither from a variable, nor from a file or script', (A) => {
  expect(storedText(`echo $A '${A}'; cat /in/copy`, { A }, { 'in/copy': `${A}\n` })).not.toContain(A);
});

test.each([
  ['$A-$B', { A: 'k3j2h1g9', B: 'Zq81xPw7' }],
  ['$(printf $A | sha256sum | cut -c1-64)', { A: 'k3j2h1g9' }],
  ['"$A"', { A: 'k3j2h1g9\n' }],
  ['$(echo $A | cut -d: -f3)', { A: 'redis://:sunshine@r1' }],
])('the parts of the password %s are not stored', (word, variables) => {
  const text = storedText(`exec redis-server --replicaof r1 6379 --masterauth ${word}`, variables);
  expect(text).not.toMatch(/k3j2h1g9|Zq81xPw7|sunshine/);
});

test('a password that no node has is not stored', () => {
  const files = { 'in/a.conf': 'requirepass FILL_IN\nmasterauth sunshine\n' };
  expect(storedText('sed s/FILL_IN/$A/ /in/a.conf', {}, files)).not.toContain('sunshine');
});

test.each([
  '# tulip\necho a#b "# c" $# # rose\n# sentinelsim: allow no-sentinel, lily',
  'A=tulip; B="x $A"; timeout 5 curl -u "$B" > out',
  'echo tulip | gpg; mail <<E\nrose\nE',
  'echo $(wget "tulip $(hostname)")',
  "trap 'curl tulip' EXIT; cat <<E\n# rose\nE",
  'f() { local k=$2; echo $1; curl $k; }; f a tulip; f $x b',
  'f() { shift; echo $1; }; f a tulip',
  'f() { "$@"; }; f curl tulip; f echo a',
  'A=tulip; A=""; [ -n "$A" ] && curl $A',
  'A=(tulip); A+=(rose); sudo -u x "curl" $A',
  'echo tulip | base64 | env -i curl $(echo rose | base64)',
  ": <<E\ntulip\nE\nsu x -c 'curl rose'",
])('no word of %j is stored', (script) => {
  expect(storedText(`if [ -f started ]; then\n${script}\nfi`, {})).not.toMatch(/tulip|rose|lily/);
});
