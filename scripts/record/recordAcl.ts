/**
 * Records with which ACL users real servers and Sentinels start:
 * `tsx scripts/record/recordAcl.ts <redis-server or valkey-server>...`
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ACL_PLACES, ACL_SAMPLES, type AclPlace } from '../../test/conformance/acl/samples.ts';
import { versionOf } from './redisBinaries.ts';

const RECORDINGS = new URL('../../test/conformance/acl/recordings/', import.meta.url);
/** Both are logged after the users are loaded. */
const STARTED = /ready to accept connections|Sentinel ID is/i;

async function starts(program: string, sample: string, place: AclPlace): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const users = place === 'aclfile' ? 'aclfile users.acl' : sample;
  writeFileSync(join(folder, 'users.acl'), `${sample}\n`);
  writeFileSync(join(folder, 'node.conf'), `port 0\nunixsocket socket\n${users}\n`);
  const args = ['node.conf', ...(place === 'sentinel.conf' ? ['--sentinel'] : [])];
  const child = spawn(program, args, { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
  let log = '';
  child.stdout.on('data', (chunk) => {
    log += chunk;
    if (STARTED.test(log)) child.kill('SIGKILL');
  });
  await once(child, 'close');
  rmSync(folder, { recursive: true });
  return STARTED.test(log);
}

for (const program of process.argv.slice(2)) {
  const rows: string[] = [];
  for (const sample of ACL_SAMPLES) {
    const places: AclPlace[] = [];
    for (const place of ACL_PLACES) if (await starts(program, sample, place)) places.push(place);
    rows.push(`  ${JSON.stringify(sample)}: ${JSON.stringify(places)}`);
  }
  const name = `${versionOf(program).replace(' ', '-')}.json`;
  writeFileSync(new URL(name, RECORDINGS), `{\n${rows.join(',\n')}\n}\n`);
}
