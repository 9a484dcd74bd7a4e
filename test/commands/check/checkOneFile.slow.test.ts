/** Tests `sentinelsim check` with a single config file. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { confKindOf } from '../../../src/input/conf/singleConfFile.ts';
import { checkSingleFile } from '../../../src/verdict/check/singleFile.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const fileWith = (lines: readonly string[], name = 'pasted.txt') =>
  join(writeFiles({ [name]: `${lines.join('\n')}\n` }), name);

function check(lines: readonly string[]) {
  const path = fileWith(lines);
  const { found, scope } = checkSingleFile(path, confKindOf(path)!, {});
  return {
    ...scope,
    rules: found.findings.map(({ rule }) => rule.id),
    text: found.findings.map(({ message }) => message).join(),
  };
}

const sentinel = (host: string, quorum = 2) => [
  `sentinel monitor m ${host} 6379 ${quorum}`,
  'sentinel down-after-milliseconds m 5000',
  'sentinel failover-timeout m 20000',
];
const SOUND = sentinel('10.0.0.1');
const PEER = `sentinel known-sentinel m 10.0.0.2 26379 ${'a'.repeat(40)}`;

test.each([
  [SOUND, []],
  [sentinel('10.0.0.1', 1), []],
  [[...sentinel('10.0.0.1', 1), PEER], ['quorum-one']],
  [[...SOUND, 'prot 26379'], ['bad-directive']],
  [[...SOUND, 'bind 127.0.0.1'], ['sentinels-closed']],
  [[...sentinel('127.0.0.1'), 'bind 127.0.0.1'], []],
  [[...SOUND, 'user default on nopass &* +@all -sentinel|is-master-down-by-addr'], ['command-renamed']],
  [[...SOUND, 'sentinel announce-ip 0.0.0.0'], ['sentinels-announce-wrong-address']],
  [[...SOUND, 'sentinel announce-ip 127.0.0.1'], ['sentinels-announce-wrong-address']],
  [[...sentinel('127.0.0.1'), 'sentinel announce-ip 127.0.0.1'], []],
  [['replicaof 10.0.0.1 6379', 'replica-announce-ip 0.0.0.0'], ['replica-unusable']],
  [[...SOUND, 'user default on nopass ~* &* alldbs +@all'], []],
  [[SOUND[0]!], ['slow-detection', 'failover-timeout']],
  [['replicaof 10.0.0.1 6379', 'appendonly yes'], []],
  [['replicaof 10.0.0.1 6379', 'rename-command SLAVEOF ""'], []],
  [
    ['replicaof 10.0.0.1 6379', 'rename-command SLAVEOF ""', 'rename-command REPLICAOF ""'],
    ['command-renamed'],
  ],
  [['replicaof 10.0.0.1 6379', 'bind 127.0.0.1'], ['replica-unusable']],
  [['requirepass example'], ['master-without-masterauth', 'default-password']],
  [['dual-channel-replication-enabled yes', 'port 6379'], []],
])('%j violates %j', (lines, rules) => {
  expect(check(lines).rules).toEqual(rules);
});

test('nothing is claimed about the other Sentinels', () => {
  const { rules, text, notJudged } = check(sentinel('cache-0'));
  expect(rules).toEqual(['hostname-not-resolved']);
  expect(text).not.toContain('No failover');
  expect(notJudged).toContain('quorum-unreachable');
  expect(notJudged).not.toContain('slow-detection');
});

test('an included file that is absent leaves the settings unjudged', () => {
  const { rules, notJudged } = check([SOUND[0]!, 'include /etc/redis/timeouts.conf']);
  expect(rules).toEqual([]);
  expect(notJudged).toContain('slow-detection');
});

test('a Compose file that embeds a config file, and prose, are not config files', () => {
  expect(
    confKindOf(
      fileWith(['configs:', '  a:', '    content: |', ...SOUND.map((line) => `      ${line}`)], 'compose'),
    ),
  ).toBeNull();
  expect(confKindOf(fileWith(['Our notes', 'on the', 'port numbers']))).toBeNull();
});

test('the report counts the rules that were not judged, and JUnit skips them', async () => {
  const path = fileWith(SOUND);
  const [text, junit] = await Promise.all([
    runCli(['check', path]),
    runCli(['check', path, '--format', 'junit']),
  ]);
  expect(text.status).toBe(0);
  expect(text.out).toMatch(/\d+ rules were not checked, because they need the files of the other nodes/);
  expect(junit.out).toMatch(/name="quorum-unreachable">\s*<skipped/);
});
