import { expect, test } from 'vitest';
import { runSimulated } from '../../../scripts/verify/shell/runShells.ts';

const overKeys = (body) =>
  runSimulated(`awk 'BEGIN { c["a"]=1; c["b"]=3; c["c"]=2; for (k in c) ${body} }'`, 'ash');

test('awk runs if a doubt does not change the result', async () => {
  expect(await overKeys('if (c[k] > m) { m=c[k]; w=k }; print w')).toEqual({ stdout: 'b\n', status: 0 });
});

test('awk is refused if a single reading differs', async () => {
  expect(await overKeys('s=s k; print (s == "bca")')).toContain('order');
});

test.each([
  ['7.0.10', 'master\n'],
  ['7.4.1', 'master\n'],
  ['6.2', 'master\r\n'],
  ['7', 'master\r\n'],
  ['8.2', 'master\r\n'],
])('the awk of redis:%s-alpine reads a line of INFO as %j', async (tag, stdout) => {
  const script = String.raw`printf 'role master\r\n' | awk '{ print $2 }'`;
  expect(await runSimulated(script, 'ash', tag)).toEqual({ stdout, status: 0 });
});
