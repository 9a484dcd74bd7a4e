import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { PRESETS } from '../../src/lab/layout/presets.ts';
import { decodeShareLink, encodeShareLink } from '../../src/lab/shareLink.ts';

const input = { title: 'Ours', ask: '', layout: PRESETS['Three hosts'], exercise: null };
const linkTo = (data) => `#run=${deflateRawSync(JSON.stringify(data)).toString('base64url')}`;

test('a link to a layout has a version, opens without one, and not with a newer one', async () => {
  const link = await encodeShareLink(input);
  expect(JSON.parse(inflateRawSync(Buffer.from(link.slice(5), 'base64url'))).layoutVersion).toBe(1);
  expect(await decodeShareLink(link)).toEqual(input);
  expect(await decodeShareLink(linkTo(input))).toEqual(input);
  await expect(decodeShareLink(linkTo({ ...input, layoutVersion: 2 }))).rejects.toThrow('newer version');
});
