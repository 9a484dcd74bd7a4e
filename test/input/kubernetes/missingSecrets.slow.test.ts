import { expect, test } from 'vitest';
import { sha256 } from '../../../models/acl/sha256.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { diagnosticsOf } from '../../support/inputFiles.ts';
import { knownFailuresOf } from '../../support/judging.ts';
import { edited, MANIFEST, manifestFile, PASSWORD } from './manifests.ts';

const load = (edits) => prepare(manifestFile(edited(edits, MANIFEST.slice(MANIFEST.indexOf('---')))));

const ENV = 'env: &env [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: login, key: password } } }]';
const LITERAL = { '"requirepass $PASSWORD"': `"requirepass ${PASSWORD}"` };
const WHOLE = { [ENV]: 'env: &env []\n          envFrom: [{ secretRef: { name: login } }]' };
const mounted = (line) => ({
  'me=$HOSTNAME.peers': `${line}; me=$HOSTNAME.peers`,
  'volumeMounts: [{ name: boot,': 'volumeMounts: [{ name: login, mountPath: /login }, { name: boot,',
  '      volumes:\n': '      volumes:\n        - { name: login, secret: { secretName: login } }\n',
});

test.each([
  ['requirepass', LITERAL],
  ['auth-pass', { 'auth-pass shop $PASSWORD': `auth-pass shop ${PASSWORD}` }],
  ['an ACL hash', { '"requirepass $PASSWORD"': `"user default on #${sha256(PASSWORD)} ~* &* +@all"` }],
  ['requirepass, through envFrom', { ...LITERAL, ...WHOLE }],
  ['requirepass, through a volume', { ...LITERAL, ...mounted('PASSWORD=$(cat /login/password)') }],
])('a missing Secret is assumed to fit %s', (_, edits) => {
  const prepared = load(edits);
  expect(prepared.scenario.deployment.notes).toMatchObject([{ severity: 'note', found: 'login' }]);
  expect(simulate(prepared, 1).document.failovers.some(({ to }) => to)).toBe(true);
});

test.each([
  ['a quorum', { '6379 2': '6379 $QUORUM', ...WHOLE }],
  ['a configuration file', mounted('cat /login/redis.conf')],
  ['a hostname', { 'master=store-0.peers': 'master=$PASSWORD' }],
])('a missing Secret with %s is asked for', (_, edits) => {
  expect(diagnosticsOf(() => load(edits))).toMatchObject([
    { rule: 'unknown', hint: expect.stringContaining('get secret login') },
  ]);
});

test('a defect that no value of the Secret repairs is still found', () => {
  const findings = knownFailuresOf(load({ '"masterauth $PASSWORD"': '' }));
  expect(findings.map(({ text }) => text).join()).toContain('masterauth');
});

test.each([`>${PASSWORD}`, `#${sha256(PASSWORD)}`])(
  "a chart's existingSecret is assumed to fit %s",
  (rule) => {
    const values = `auth: { existingSecret: login }
sentinel: { enabled: true, downAfterMilliseconds: 5000 }
commonConfiguration: "appendonly yes\\nuser default on ${rule} ~* &* +@all"`;
    expect(knownFailuresOf(prepare(manifestFile(values)))).toEqual([]);
  },
);
