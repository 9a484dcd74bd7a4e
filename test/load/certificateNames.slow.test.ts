/** Real Sentinels of Redis 8.10.5 and 8.12.2, and a replica of 8.10.5, were tried with such certificates. */
import { appendFileSync, copyFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withServer } from '../../src/domain/deployment/changes/serverChange.ts';
import { notCheckedOf } from '../../src/domain/verdict/notChecked.ts';
import { prepare } from '../../src/load/prepare.ts';
import { parseOutput, runCli } from '../support/cli.ts';
import { copyOf } from '../support/editedExamples.ts';

const tlsLines = (port: number) => `
port 0
tls-port ${port}
tls-replication yes
tls-cert-file /etc/redis/node.crt
tls-key-file /etc/redis/node.key
tls-ca-cert-file /etc/redis/node.crt
`;

/** `named` has the address of each node, and the name `shop`. `valid` has only the common name `valid`. */
function project(tag: string, certificate: string | null, { sentinel = '', server = '' } = {}) {
  const folder = copyOf('ci', [['redis:7.0', `redis:${tag}`]]);
  appendFileSync(`${folder}/redis/sentinel.conf`, `${tlsLines(26379)}${sentinel}\n`);
  for (const name of ['master', 'replica'])
    appendFileSync(`${folder}/redis/${name}.conf`, `${tlsLines(6379)}${server}\n`);
  if (certificate !== null)
    for (const name of ['node.crt', 'node.key'])
      copyFileSync(`test/load/fixtures/${certificate}.crt`, `${folder}/redis/${name}`);
  return folder;
}

const idsOf = (deployment) => notCheckedOf(deployment).map(({ allow }) => allow);
const LACKS = ['not-checked/certificate-lacks-name'];

test.each([
  ['8.12.2', 'valid', {}, LACKS],
  ['latest', 'valid', {}, LACKS],
  ['8.10.2', 'valid', {}, []],
  ['8.12.2', 'named', {}, []],
  ['8.12.2', null, {}, ['not-checked/certificate-names']],
  ['8.12.2', 'valid', { sentinel: 'sentinel tls-verify-hostnames no' }, []],
  ['8.12.2', null, { sentinel: 'sentinel tls-verify-hostnames no' }, []],
  ['8.12.2', 'valid', { sentinel: 'tls-expected-peer-name "other valid"' }, []],
  ['8.12.2', 'named', { sentinel: 'tls-expected-peer-name other\nsentinel tls-verify-hostnames no' }, LACKS],
  ['8.10.2', 'named', { sentinel: 'tls-expected-peer-name other' }, []],
  ['8.10.2', 'named', { server: 'tls-expected-peer-name other' }, LACKS],
  ['8.10.2', 'named', { server: 'tls-expected-peer-name shop' }, []],
])('Redis %s with the certificate %s and %j', (tag, certificate, lines, ids) => {
  expect(idsOf(prepare(project(tag, certificate, lines)).scenario.deployment)).toEqual(ids);
});

test('a Sentinel that monitors a hostname needs that name too', () => {
  const sentinel = 'sentinel resolve-hostnames yes\nsentinel monitor other redis-1 6379 2';
  expect(idsOf(prepare(project('8.12', 'named', { sentinel })).scenario.deployment)).toEqual(LACKS);
});

test('the reason names the version that runs for latest', () => {
  const { deployment } = prepare(project('latest', 'valid')).scenario;
  expect(JSON.stringify(notCheckedOf(deployment))).toContain('Redis 8.12');
});

test('a changed version decides, in both directions', () => {
  const changed = (from: string, to: string) =>
    withServer(prepare(project(from, 'valid')).scenario.deployment, to).deployment;
  expect(idsOf(changed('8.10', 'redis:8.12'))).toEqual(LACKS);
  expect(idsOf(changed('8.12', 'redis:8.10'))).toEqual([]);
});

test('check reports it, and explain knows the event', async () => {
  const folder = project('8.12.2', 'valid');
  const checked = await runCli(['check', folder, '--json']);
  expect(JSON.stringify(parseOutput(checked).findings)).toContain(LACKS[0]);
  const line =
    "1:X 10 Jan 2027 11:47:12.580 # -tls-identity-mismatch master m 127.0.0.1 17101 #IP address mismatch: the certificate does not carry the expected identity '127.0.0.1'.\n";
  appendFileSync(`${folder}/sentinel.log`, line);
  expect((await runCli(['explain', `${folder}/sentinel.log`, '--json'])).out).toContain('"tls-certificate"');
});
