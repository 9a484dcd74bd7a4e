/**
 * Tests that findings refer to the user's own files: the line as written, and the directive names that the
 * Redis version knows.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { LintFinding } from '../../src/lint/runRules.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../support/inputFiles.ts';

function findingFor(files: Readonly<Record<string, string>>, rule: string): LintFinding | undefined {
  return checkDeployment(loadLintContext(writeFiles(files), {})).findings.find(
    (finding) => finding.rule.id === rule,
  );
}

test('suggests min-slaves-to-write for Redis 3.2, which rejects min-replicas-to-write', () => {
  const compose = (tag: string) => ({
    'compose.yaml': `services:
  master: { image: "redis:${tag}" }
  replica: { image: "redis:${tag}", command: redis-server --slaveof master 6379 }
`,
  });
  const { message, fix } = findingFor(compose('3.2'), 'no-write-fence')!;
  expect(message).toContain('min-slaves-to-write is 0');
  expect(fix).toBe(
    'Set min-slaves-to-write 1 and min-slaves-max-lag 3 on every server. So that it does not block writes: Add 1 replica.',
  );
  expect(findingFor(compose('5.0'), 'no-write-fence')!.fix).toContain('min-replicas-to-write 1');
});

test('locates a line filled in by a script at its template line, not at the comment above', () => {
  const files = {
    'compose.yaml': `services:
  master: { image: "redis:7.2" }
  replica: { image: "redis:7.2", command: redis-server --replicaof master 6379 }
  s1: { build: s1, environment: { QUORUM: "2" } }
`,
    's1/Dockerfile': 'FROM redis:7.2\nCOPY . /own/\nENTRYPOINT ["sh", "/own/start.sh"]\n',
    's1/start.sh':
      'sed -i "s/@NAME/m/; s/@HOST/master/; s/@PORT/6379/; s/@QUORUM/$QUORUM/" /own/sentinel.conf\nexec redis-sentinel /own/sentinel.conf\n',
    's1/sentinel.conf':
      'sentinel resolve-hostnames yes\n# sentinel monitor <name> <ip> <port> <quorum>\nsentinel monitor @NAME @HOST @PORT @QUORUM\n',
  };
  expect(findingFor(files, 'quorum-unreachable')!.at).toMatchObject({ line: 3, column: 1 });
});

test('reads the config file of a mount that names the project folder under another absolute path', () => {
  const folder = writeFiles({ 'shop/redis.conf': 'requirepass secret\n' });
  writeFileSync(
    join(folder, 'shop/compose.yaml'),
    `services:
  master:
    image: redis:7.2
    command: redis-server /etc/redis/redis.conf
    volumes: ["/nowhere/shop:/etc/redis"]
    ports: ["6379:6379"]
`,
  );
  const { findings } = checkDeployment(loadLintContext(join(folder, 'shop'), {}));
  expect(findings.map(({ rule }) => rule.id)).not.toContain('open-to-network');
  expect(findings.find(({ rule }) => rule.id === 'does-not-start')!.fix).toMatch(/^Use \.\/ in .*:5/);
});
