/** What holds for every rehearsal: nothing real is touched, whatever a document asks for, and the reports say what matters first. */
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { rehearse } from '../../../src/analysis/rehearse/rehearse.ts';
import { rehearsedPage } from '../../../src/ui/report/rehearse/html.ts';
import { rehearsedMarkdown } from '../../../src/ui/report/rehearse/markdown.ts';
import { rehearsedText } from '../../../src/ui/report/rehearse/text.ts';
import { createPaint } from '../../../src/util/text/paint.ts';

const SHOP = fileURLToPath(new URL('./documents/shop', import.meta.url));
const EXAMPLE = fileURLToPath(new URL('../../../examples/redis-ha', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'rehearse-'));
afterAll(() => rmSync(folder, { recursive: true }));

const block = (text: string) => `\`\`\`bash\n${text}\n\`\`\`\n`;

async function verdictsOf(...texts: readonly string[]) {
  const file = join(folder, 'document.md');
  writeFileSync(file, texts.join('\n'));
  const { blocks } = await rehearse(file, SHOP, {}, 1);
  return blocks.map(({ verdict }) => verdict);
}

describe('hostile documents', () => {
  test.each([
    'while [ 1 -lt 2 ]; do :; done',
    'x=a; for i in $(seq 1 60); do x=$x$x; done; docker ps',
    'seq 1 100000000 | docker exec -i redis-master redis-cli',
  ])('%s comes to an end, and the next step is played', async (text) => {
    expect(await verdictsOf(block(text), block('docker exec redis-master redis-cli ping'))).toEqual([
      'wrong',
      'ok',
    ]);
  });

  test('a fork bomb does nothing', async () => {
    expect(await verdictsOf(block(':(){ :|:& };:'), block('docker ps'))).toHaveLength(2);
  });

  test('files of this machine are neither read nor written', async () => {
    const before = readdirSync(SHOP);
    const target = join(folder, 'written');
    const text = `cat /etc/passwd | grep root && docker ps\necho x > ${target}\nrm -rf / ${SHOP}/*\ntouch ${SHOP}/new`;
    await verdictsOf(block(text));
    expect(existsSync(target)).toBe(false);
    expect(readdirSync(SHOP)).toEqual(before);
  });
});

describe('promises', () => {
  test('a sentence that promises a new master is held against what Sentinel says', async () => {
    const ask = 'docker exec sentinel-1 redis-cli -p 26379 sentinel get-master-addr-by-name mymaster';
    const early = ['Another node has taken over:', block(`docker stop redis-master\nsleep 1\n${ask}`)];
    const late = ['Another node has taken over:', block(`docker stop redis-master\nsleep 15\n${ask}`)];
    expect(await verdictsOf(...early)).toEqual(['wrong']);
    expect(await verdictsOf(...late)).toEqual(['ok']);
  });
});

describe('what is no mistake', () => {
  const info = (name: string) => `docker exec ${name} redis-cli info replication`;

  test.each([
    ['a line that goes on, in a file from Windows', [block('docker exec redis-master redis-cli \\\n  ping')]],
    [
      'a remark behind an open prompt',
      [block('docker exec -it redis-master redis-cli\n\n# Ask a Sentinel\ndocker ps')],
    ],
    ['one of two roles', [block(info('redis-master')), 'You see `role:slave` or `role:master`.']],
    ['a case that is not so', [block(info('redis-master')), 'If another node is master, ask that one.']],
  ])('%s', async (_, texts) => {
    expect(await verdictsOf(texts.join('\n').replaceAll('\n', '\r\n'))).toEqual(['ok']);
  });

  test('a service that the reader has to name', async () => {
    expect(await verdictsOf(block('docker compose logs -f [service-name]'))).toEqual(['skip']);
  });
});

describe('the runbook of the example', () => {
  const rehearsed = rehearse(join(EXAMPLE, 'RUNBOOK.md'), EXAMPLE, {}, 1);

  test('begins with what does not do what it says, within 100 columns', async () => {
    const text = rehearsedText(await rehearsed, false, createPaint(false));
    expect(text.split('\n')[0]).toMatch(/^\d+ of \d+ steps (?:do|does) not do what the document says\.$/);
    expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
  });

  test('is written back with its boxes ticked', async () => {
    const text = rehearsedMarkdown(await rehearsed);
    expect(text).toMatch(/- \[x\] .*failover.*✓/i);
    expect(text).toMatch(/- \[ \] .*password.*✗/i);
  });

  test('is a page without scripts', async () => {
    const page = rehearsedPage(await rehearsed);
    expect(page).toContain('Does the document do what it says?');
    expect(page).not.toContain('<script');
  });

  test('has a test of the failover that passes', async () => {
    const { blocks } = await rehearse(join(EXAMPLE, 'test_redis_failover.sh'), EXAMPLE, {}, 1);
    expect(blocks.filter(({ verdict }) => verdict === 'wrong')).toEqual([]);
    expect(blocks.filter(({ verdict }) => verdict === 'ok')).toHaveLength(8);
  });
});
