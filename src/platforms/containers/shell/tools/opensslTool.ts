/** The digests and random strings of `openssl`, from which scripts make Sentinel ids. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeVerbatim } from '../../../../util/text/rawBytes.ts';
import { refuse } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import type { ScriptHost, Tool } from '../scriptHost.ts';

const DIGESTS = [
  ['sha1', 'SHA1', sha1],
  ['sha256', 'SHA2-256', sha256],
  ['md5', 'MD5', md5],
] as const;

/** Digits that differ between containers and between a pod's addresses, and are the same in every run. */
export async function pseudoRandomHex(host: ScriptHost, length: number): Promise<string> {
  const seed = `${host.container.hostname} ${await host.ownAddress()}`;
  let text = '';
  while (text.length < length) text += bytesToHex(sha256(encodeVerbatim(`${seed} ${text.length}`)));
  return text.slice(0, length);
}

export const openssl: Tool = async (args, context, process) => {
  const [, bytes] = /^rand -hex (\d{1,4})$/.exec(args.join(' ')) ?? [];
  if (bytes !== undefined) return execResult(`${await pseudoRandomHex(process.host, 2 * Number(bytes))}\n`);
  const name = args.join(' ').replace(/^dgst -/, '');
  const [, label, digest] = DIGESTS.find(([known]) => known === name) ?? [];
  if (digest === undefined) refuse('openssl for more than a digest or rand -hex');
  return execResult(`${label}(stdin)= ${bytesToHex(digest(encodeVerbatim(context.stdin)))}\n`);
};
