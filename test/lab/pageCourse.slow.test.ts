import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { runCli } from '../support/cli.ts';
import { describeLab, open, secondsShown, textOf } from '../support/labBrowser.ts';
import { showLesson, waitForTitle } from '../support/labPage.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const numberIn = (text: string) => Number.parseInt(text.replaceAll(',', ''), 10);

describeLab('data, steps and courses in Chromium', () => {
  test.each([
    ['isolated-master-keeps-writing', ['r1'], 'full resync'],
    ['quick-restart-wipes-replicas', ['r1', 'r2', 'r3'], 'restart'],
  ])('%s: the drawn keys and discarded writes are those of the run result', async (name, losers, cause) => {
    const prepared = prepare(`examples/surprises/${name}.yaml`);
    const { final, clients } = simulate(prepared, 1).document;
    const lost = clients.reduce((sum, client) => sum + client.lost.count, 0);
    const page = await open(await encodeShareLink(createLabInput(prepared, 1)));
    expect(await page.locator('.discarded').count()).toBe(0);
    await page.keyboard.press('End');
    for (const server of ['r1', 'r2', 'r3']) {
      const row = `[data-server=${server}]`;
      expect(final.find(({ node }) => node === server)).toMatchObject({
        keys: numberIn(await textOf(page, `${row} .count`)),
      });
      const parts = await page.locator(`${row} .discarded[title]`).all();
      const titles = await Promise.all(parts.map((part) => part.getAttribute('title')));
      expect(titles.map(numberIn)).toEqual(losers.includes(server) ? [lost] : []);
    }
    expect(await textOf(page, '.notes')).toMatch(
      new RegExp(`^r1 discarded [^(]*${lost} acknowledged writes [^)]*\\) in a ${cause}`),
    );
  });

  test('an exported course renders Markdown, runs the sample of the docs, and survives a reload', async () => {
    const folder = temporaryFolder();
    const text =
      '- `{a}` <img src=x>\n- [web](https://example.org) [script](javascript:void(0)) [file](a.md)';
    writeFileSync(join(folder, '1.md'), `---\nscenario: example:master-kill\n---\n# First\n\n${text}`);
    writeFileSync(
      join(folder, '2.md'),
      /```markdown\n(.*?)```/s.exec(readFileSync('docs/teaching.md', 'utf8'))[1],
    );
    const file = join(folder, 'course.html');
    expect((await runCli(['lab', folder, '--export', file])).out).toMatch(/2\slessons/);
    const page = await open();
    await page.goto(pathToFileURL(file).href);
    await waitForTitle(page, 'First');
    expect(await page.locator('.ask li').allTextContents()).toEqual(['{a} <img src=x>', 'web script file']);
    expect(await page.locator('.ask :is(a, code, img)').allTextContents()).toEqual(['{a}', 'web']);

    await showLesson(page, 'Why does a failover take 6 seconds?');
    for (const button of ['#skip', '#continue', '#continue']) await page.click(button);
    const seconds = await secondsShown(page);
    await page.reload();
    await page.waitForSelector('#list:has-text("Lesson 2 of 2")');
    expect(await textOf(page, '.ask')).toBe('Enough of them agree that r1 is down.');
    expect(await secondsShown(page)).toBe(seconds);
    expect(
      await page.evaluate(
        "[...document.querySelectorAll('.node[data-highlighted=true]')].map((node) => node.dataset.node)",
      ),
    ).toEqual(['s1', 'r1']);
  });
});
