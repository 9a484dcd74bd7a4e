import { cpSync } from 'node:fs';
import { relative } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { withoutLocalPaths } from '../../src/domain/secrets/localPaths.ts';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { inputScript } from '../../src/lab/inputScripts.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { parseStoredInput } from '../../src/lab/storedInput.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { VERSION } from '../../src/util/version.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const linkedJson = async (input) =>
  inflateRawSync(Buffer.from((await encodeShareLink(input)).slice(5), 'base64url')).toString();

test.each([
  ['examples/kubernetes', false],
  ['test/deployments/build-fills-in-a-template', false],
  ['test/deployments/users', true],
])(
  'a link and a page of %s name no folder of the author, and give the same run',
  async (sample, isRelative) => {
    const folder = `${temporaryFolder()}/alice smith/shop`;
    cpSync(sample, folder, { recursive: true });
    const input = createLabInput(prepare(isRelative ? relative('', folder) : folder), 1);
    const json = await linkedJson(input);
    expect((json + inputScript(input)).match(/.{0,60}alice.{0,40}/g)).toBeNull();
    expect(simulate(parseStoredInput(json).prepared, 1).document.events).toEqual(
      simulate(input.prepared, 1).document.events,
    );
  },
);

test('files stay distinct, and the paths of a server stay whole', () => {
  const config = { dir: '/etc/redis/a' };
  const files = ['/etc/redis/a/redis.conf', '/etc/redis/b/redis.conf', 'C:\\Users\\alice\\s.conf'];
  expect(withoutLocalPaths({ files, config })).toEqual({
    files: ['a/redis.conf', 'b/redis.conf', 's.conf'],
    config,
  });
});

test('a link has a version, and does not open with a newer one', async () => {
  const stored = JSON.parse(await linkedJson(createLabInput(prepare('example:basic'), 1)));
  expect(stored.version).toBe(VERSION);
  expect(() => parseStoredInput(JSON.stringify({ ...stored, version: '100.0.0' }))).toThrow('newer version');
});
