import fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import {
  forgetPasswords,
  maskJson,
  maskKnownPasswords,
  maskPasswords,
  rememberNames,
  rememberPasswords,
  rememberPasswordsInYaml,
} from '../../../src/util/text/knownPasswords.ts';

beforeEach(forgetPasswords);

/** `%` stands for the password. */
const WITH_PASSWORD = [
  'requirepass %',
  '  MasterAuth "%"  ',
  "primaryauth '%'",
  'requirepass\u00a0%',
  'tls-key-file-pass %',
  'sentinel auth-pass mymaster %',
  'sentinel sentinel-pass %',
  'user app on >% ~* +@all',
  'user app ~* on <%',
  'ACL SETUSER app on ">%" +get',
  'server --requirepass % --appendonly yes',
  '["server", "--masterauth", "%"]',
  '- --requirepass\n- %\n',
  'echo "requirepass %" >> server.conf',
  'REDIS_PASSWORD=%',
  'export REDISCLI_AUTH="%"',
  'PW=%',
  '      REDIS_MASTER_PASSWORD: %',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of Compose
  'command: run ${REDIS_PASSWORD:-%}',
  'rediss://:%@host:6379/0',
  'url: "sentinel://app:%@host/mymaster"',
  'redis-cli -h host -a % ping',
  'valkey-cli \\\n  -a % ping',
  'valkey-cli --pass % ping',
  'test: [CMD, valkey-cli, -a, %, ping]',
  'AUTH %',
  '127.0.0.1:6379> auth app %',
  'valkey-cli auth %',
  '{ at: 0s, command: [node, AUTH, %] }',
  'HELLO 3 AUTH app % SETNAME x',
  'MIGRATE host 6379 key 0 5000 AUTH2 app %',
  'CONFIG SET maxmemory 0 requirepass % appendonly yes',
  'SENTINEL SET mymaster quorum 2 auth-pass % parallel-syncs 3',
  'SENTINEL CONFIG SET sentinel-pass %',
  '1:X 05 Jan 2026 10:00:00.000 # +set master mymaster 10.0.0.1 6379 auth-pass %',
  ">>> 'requirepass %'",
  'masterauth\n%\n',
  '1) "requirepass"\n2) "%"',
  'ioredis { sentinelPassword: %, db: 1 }',
  '{"password":"%"}',
  '--change auth-pass=%',
];

describe.each(['Sup3rS3cret', 'redis', 'password', '1'])('the password %s', (password) => {
  test.each(WITH_PASSWORD)('is masked in %j, and nothing else is', (template) => {
    expect(maskPasswords(template.replace('%', password))).toBe(template.replace('%', '******'));
  });
});

test.each([
  'Set requirepass before you start, and use the same masterauth everywhere.',
  'requirepass must match on all nodes',
  'Use the same password for requirepass, masterauth and auth-pass on every node.',
  'Set sentinel auth-pass and sentinel auth-user on every Sentinel.',
  'Password: see the vault',
  'AUTH failed: WRONGPASS invalid username-password pair or user is disabled.',
  'ALLOW_EMPTY_PASSWORD=yes',
  'REDIS_PASSWORD_FILE=/run/secrets/redis_pw',
  'redis-cli -a "$REDIS_PASSWORD" ping && docker ps -a --quiet',
  'redis-cli -a <password> ping',
  'password: process.env.REDIS_PASSWORD',
  'docker exec --user redis cache cat log >out.txt',
  'redis://redis-master:6379/0',
  'sentinel auth-user mymaster app',
  '1) "requirepass"\n2) ""\n3) "masterauth"\n4) ""',
  'requirepass\n\nmaxmemory\n0',
])('%j has no password', (text) => {
  expect(maskPasswords(text)).toBe(text);
});

test('a common password leaves other text, JSON keys and numbers alone', () => {
  rememberPasswords(['redis', 'password', '1']);
  const text = 'redis-1 has 1 replica after 1.5 s: the password of redis is wrong. redis-cli -a redis-x';
  expect(maskKnownPasswords(text)).toBe(text);
  expect(maskKnownPasswords('ERR AUTH <password> called')).toBe('ERR AUTH <password> called');
  const json = { redis: 1, kind: 'redis', password: 'redis', args: ['redis', 'AUTH', '1'] };
  expect(JSON.parse(maskJson(JSON.stringify(json)))).toEqual({
    ...json,
    password: '******',
    args: ['redis', 'AUTH', '******'],
  });
});

test('a password that is part of a name is masked only where a password belongs', () => {
  rememberPasswords(['shop2024']);
  rememberNames(['shop2024-master']);
  expect(maskKnownPasswords('shop2024-master: requirepass shop2024')).toBe(
    'shop2024-master: requirepass ******',
  );
});

test('any other password is masked anywhere, also when it is quoted or encoded, and JSON stays valid', () => {
  const passwords = fc.string({ unit: 'grapheme-ascii', maxLength: 20 }).map((text) => `Zq7${text}Zq7`);
  fc.assert(
    fc.property(passwords, (password) => {
      forgetPasswords();
      rememberPasswords([password]);
      const spellings = [password, encodeURIComponent(password), btoa(password)];
      const masked = JSON.parse(maskJson(JSON.stringify(spellings.map((each) => `got ${each}.`))));
      expect(masked).toEqual(spellings.map(() => 'got ******.'));
    }),
  );
});

test('an ordinary word in a YAML description is not a password, but a distinct one is', () => {
  const yaml = 'name: "token: refresh"\nabout: redis-cli -a Xk29fjq7 ping\npassword: winter\n';
  rememberPasswordsInYaml(yaml);
  expect(maskKnownPasswords(yaml)).toBe(
    'name: "token: refresh"\nabout: redis-cli -a ****** ping\npassword: ******\n',
  );
});
