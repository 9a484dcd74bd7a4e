/** Tests `rehearse`: isolation from the real machine, claim checking and the report formats. */
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { type RehearsalReport, rehearse } from '../../../src/addons/runbooks/rehearse.ts';
import { rehearsalHtml } from '../../../src/addons/runbooks/report/rehearsalHtml.ts';
import { rehearsalMarkdown } from '../../../src/addons/runbooks/report/rehearsalMarkdown.ts';
import { type RehearsalView, rehearsalText } from '../../../src/addons/runbooks/report/rehearsalText.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';

const SHOP = fileURLToPath(new URL('./samples/shop', import.meta.url));
const EXAMPLE = fileURLToPath(new URL('../../../examples/redis-ha', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'rehearse-'));
afterAll(() => rmSync(folder, { recursive: true }));

const codeBlock = (text: string) => `\`\`\`bash\n${text}\n\`\`\`\n`;

function textOf(report: RehearsalReport, detail: RehearsalView['detail'] = 'default'): string {
  return rehearsalText(report, { detail, nextCommand: 'sentinelsim shell .', paint: createPaint(false) });
}

function reportOf(...texts: readonly string[]) {
  const file = join(folder, 'document.md');
  writeFileSync(file, texts.join('\n'));
  return rehearse(file, SHOP, {}, 1);
}

async function verdictsOf(...texts: readonly string[]) {
  const { steps } = await reportOf(...texts);
  return steps.map(({ verdict }) => verdict);
}

describe('hostile runbooks', () => {
  test.each([
    'while [ 1 -lt 2 ]; do :; done',
    'x=a; for i in $(seq 1 60); do x=$x$x; done; docker ps',
    'seq 1 100000000 | docker exec -i redis-master redis-cli',
  ])('%s is aborted and the next step still runs', async (text) => {
    expect(await verdictsOf(codeBlock(text), codeBlock('docker exec redis-master redis-cli ping'))).toEqual([
      'skip',
      'ok',
    ]);
  });

  test('a fork bomb has no effect', async () => {
    expect(await verdictsOf(codeBlock(':(){ :|:& };:'), codeBlock('docker ps'))).toHaveLength(2);
  });

  test('real files are neither read nor written', async () => {
    const before = readdirSync(SHOP);
    const target = join(folder, 'written');
    const text = `cat /etc/passwd | grep root && docker ps\necho x > ${target}\nrm -rf / ${SHOP}/*\ntouch ${SHOP}/new`;
    await verdictsOf(codeBlock(text));
    expect(existsSync(target)).toBe(false);
    expect(readdirSync(SHOP)).toEqual(before);
  });
});

describe('claims', () => {
  const INFO = 'docker exec redis-master redis-cli info replication';

  test.each([
    ['Are both replicas connected? (connected_slaves:2)', 'ok'],
    ['Are both replicas connected? (connected_slaves:5)', 'wrong'],
    ['Is it a replica? (role:master)', 'ok'],
    ['There are two replicas', 'ok'],
    ['This node is a replica', 'wrong'],
  ])('the comment "%s" on the master is %s', async (comment, verdict) => {
    expect(await verdictsOf(codeBlock(`# ${comment}\n${INFO}`))).toEqual([verdict]);
  });

  test.each([
    ['Replication is synchronous.', 1],
    ['Replication is synchronous, so no write is lost.', 1],
    ['Redis does not use synchronous replication.', 0],
  ])('"%s" between two code blocks gives %i false claims', async (sentence, count) => {
    const { claims } = await reportOf(codeBlock(INFO), `${sentence}\n`, codeBlock(INFO));
    expect(claims).toHaveLength(count);
  });

  test("a claim of a new master is checked against the Sentinel's reply", async () => {
    const query = 'docker exec sentinel-1 redis-cli -p 26379 sentinel get-master-addr-by-name mymaster';
    const early = ['Another node has taken over:', codeBlock(`docker stop redis-master\nsleep 1\n${query}`)];
    const late = ['Another node has taken over:', codeBlock(`docker stop redis-master\nsleep 15\n${query}`)];
    expect(await verdictsOf(...early)).toEqual(['wrong']);
    expect(await verdictsOf(...late)).toEqual(['ok']);
  });
});

describe('valid steps are not reported as wrong', () => {
  const info = (name: string) => `docker exec ${name} redis-cli info replication`;

  test.each([
    [
      'a line that goes on, in a file from Windows',
      [codeBlock('docker exec redis-master redis-cli \\\n  ping')],
    ],
    [
      'a remark behind an open prompt',
      [codeBlock('docker exec -it redis-master redis-cli\n\n# Ask a Sentinel\ndocker ps')],
    ],
    ['one of two roles', [codeBlock(info('redis-master')), 'You see `role:slave` or `role:master`.']],
    ['a case that is not so', [codeBlock(info('redis-master')), 'If another node is master, ask that one.']],
  ])('%s', async (_, texts) => {
    expect(await verdictsOf(texts.join('\n').replaceAll('\n', '\r\n'))).toEqual(['ok']);
  });

  test('a step with a service name placeholder is skipped', async () => {
    expect(await verdictsOf(codeBlock('docker compose logs -f [service-name]'))).toEqual(['skip']);
  });
});

describe('the headline', () => {
  const ping = codeBlock('docker exec redis-master redis-cli ping');

  test.each([
    [[ping], 'PASS  1 of 1 step passed.'],
    [[codeBlock('docker stop <name>')], 'INCONCLUSIVE  No step was run (1 skipped).'],
    [[ping, '## Design\n\nReplication is synchronous.'], 'WARN  1 of 1 step passed, but 1 claim is false.'],
    [[ping, '- [ ] Zero downtime'], 'WARN  1 of 1 step passed, but 1 of 1 checklist item failed.'],
  ])('agrees with the exit status in every format: %#', async (texts, headline) => {
    const report = await reportOf(...texts);
    const inline = headline.replace('  ', ': ');
    expect(textOf(report).split('\n')[0]).toBe(headline);
    expect(rehearsalMarkdown(report)).toContain(`> ${inline}`);
    expect(rehearsalHtml(report)).toContain(`<b>${inline}`);
  });
});

test('a long document fits one screen with a failure of each kind, and --verbose lists all', async () => {
  const missing = (index: number) => `docker stop ${'long-name-'.repeat(30)}${index}\n`;
  const steps = Array.from(
    { length: 20 },
    (_, index) => `## ${'Title '.repeat(40)}\n${codeBlock(missing(index).repeat(3))}`,
  );
  const report = await reportOf(
    ...steps,
    '- [ ] Zero downtime\n',
    '## Design\n\nReplication is synchronous.',
  );
  const text = textOf(report);
  expect(text.split('\n').length).toBeLessThanOrEqual(30);
  expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
  expect(text).toMatch(
    /Step 1:.*Checklist, line.*False claim.*--verbose shows \d+ more failures.*\nAssumes .*\nNext /s,
  );
  expect(textOf(report, 'verbose').match(/Step \d+:/g)).toHaveLength(20);
});

describe('the example runbook', () => {
  const report = rehearse(join(EXAMPLE, 'RUNBOOK.md'), EXAMPLE, {}, 1);

  test('the text report starts with the number of failed steps and fits in 100 columns', async () => {
    const text = textOf(await report);
    expect(text.split('\n')[0]).toBe(
      'FAIL  1 of 9 steps failed, 1 of 8 checklist items failed and 1 claim is false.',
    );
    expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
  });

  test('the failback is repeated until it reaches its goal', async () => {
    expect((await report).steps[3]!.what).toMatch(/^after \d attempts, failover from \S+ to redis-master/);
  });

  test('the Markdown report fills in the checkboxes', async () => {
    const text = rehearsalMarkdown(await report);
    expect(text).toMatch(/- \[x\] .*failover.*✓/i);
    expect(text).toMatch(/- \[ \] .*password.*✗/i);
  });

  test('the HTML report contains no scripts', async () => {
    const page = rehearsalHtml(await report);
    expect(page).toContain('Does the document do what it says?');
    expect(page).not.toContain('<script');
  });

  test('the failover test script passes', async () => {
    const { steps } = await rehearse(join(EXAMPLE, 'test_redis_failover.sh'), EXAMPLE, {}, 1);
    expect(steps.filter(({ verdict }) => verdict === 'wrong')).toEqual([]);
    expect(steps.filter(({ verdict }) => verdict === 'ok')).toHaveLength(8);
  });
});
