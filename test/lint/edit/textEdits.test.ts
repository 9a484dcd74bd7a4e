import { expect, test } from 'vitest';
import {
  addDirective,
  addOption,
  removeDirective,
  replaceDirective,
} from '../../../src/lint/edit/directiveText.ts';
import { appendYaml, setYaml } from '../../../src/lint/edit/yamlEdits.ts';

test.each([
  ['# hz 10\n  hz 10\n', '# hz 10\n  hz 20\n'],
  ['["redis-server", "--hz", "10", "--port", "1"]', '["redis-server", "--hz", "20", "--port", "1"]'],
  ['- --hz\n- "10" # why\n- --port', '- --hz\n- "20" # why\n- --port'],
  ['sh -c "redis-server --dynamic-hz no --hz 10"', 'sh -c "redis-server --dynamic-hz no --hz 20"'],
  ['redis-server --hz 10\necho done', 'redis-server --hz 20\necho done'],
  ["printf 'port 1\\nhz 10\\n' > f", "printf 'port 1\\nhz 20\\n' > f"],
  ['echo "hz $HZ" >> f', 'echo "hz 20" >> f'],
  ['dynamic-hz yes', null],
])('replaces a value in %j', (text, expected) => {
  expect(replaceDirective(text, 'hz', '10', '20')).toBe(expected);
});

test('keeps the variables of the words that stay', () => {
  expect(
    replaceDirective('sentinel monitor $NAME $HOST 6379 1', 'sentinel monitor m', 'a 6379 1', 'a 6379 2'),
  ).toBe('sentinel monitor $NAME $HOST 6379 2');
});

test.each([
  ['port 1\nslaveof a 1\nhz 5', 'port 1\nhz 5'],
  ['redis-server --replicaof a 1 --hz 5', 'redis-server --hz 5'],
  ['[redis-server, --replicaof, a, "1"]', '[redis-server]'],
])('removes a directive from %j', (text, expected) => {
  expect(removeDirective(text, 'replicaof')).toBe(expected);
});

test.each([
  ['  port 1\n', '  port 1\n  hz 5\n'],
  ['echo "port 1" > f && run', 'echo "port 1" > f && echo "hz 5" >> f && run'],
  ["  echo 'port 1' > f &&\n  run", "  echo 'port 1' > f &&\n  echo 'hz 5' >> f &&\n  run"],
  ["printf 'port 1\\n' > f", "printf 'port 1\\nhz 5\\n' > f"],
  ["printf '%s\\n' 'port 1' > f", "printf '%s\\n' 'port 1' 'hz 5' > f"],
])('adds a line to %j', (text, expected) => {
  expect(addDirective(text, 'port', 'hz 5')).toBe(expected);
});

test('adds an option to the server of a script, and not to its Sentinel', () => {
  expect(addOption('redis-server a.conf & redis-server s.conf --sentinel', '--hz 5', false)).toBe(
    'redis-server a.conf --hz 5 & redis-server s.conf --sentinel',
  );
});

test.each([
  ['a:\n  b: "1" # why\n', 'a:\n  b: "2" # why\n'],
  ['a:\n    c: 1 # why\n\n# next\nd: 1\n', 'a:\n    c: 1 # why\n    b: 2\n\n# next\nd: 1\n'],
  ['a: { c: 1 }\n', 'a: { c: 1, b: 2 }\n'],
  ['a:\nd: 1\n', 'a:\n  b: 2\nd: 1\n'],
  ['x: &x { b: 1 }\na: *x\n', 'x: &x { b: 1 }\na:\n  <<: *x\n  b: 2\n'],
])('sets a value in %j', (text, expected) => {
  expect(setYaml(text, [0, 'a', 'b'], 2)).toBe(expected);
});

test('copies an inherited list before it adds to it', () => {
  expect(appendYaml('x: &x\n  l: [p]\na:\n  <<: *x\n', [0, 'a', 'l'], ['yes'])).toBe(
    'x: &x\n  l: [p]\na:\n  <<: *x\n  l:\n    - p\n    - "yes"\n',
  );
});
