import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { describeLab, download, openPage, textOf } from '../support/labBrowser.ts';
import { pickMenuItem, showLesson } from '../support/labPage.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

async function editRun(page, opener, ...labels) {
  const before = await textOf(page, '.live-actions');
  await page.click(opener);
  for (const label of labels) await page.click(`.pop :text-is("${label}")`);
  await page.waitForFunction(
    `document.querySelector('.live-actions').textContent !== ${JSON.stringify(before)}`,
  );
}

describeLab('the sandbox and the downtime in Chromium', () => {
  test('the sandbox starts healthy, takes a setting in mid-run, and shows the parts that run prints', async () => {
    const page = await openPage();
    await page.click('#example');
    await page.click('#details');
    await page.waitForSelector('.assumes');
    expect(await page.locator('.marks text, .downtime').count()).toBe(0);
    await editRun(page, '[data-dial=down-after]', 'Change it in mid-run …', '2 s');
    await editRun(page, '[data-node=r1]', 'Crash');
    await page.click('.downtime button:has-text("wait for a reply")');
    expect(await textOf(page, '.unmet')).toContain(
      'wait for a reply from the master (down-after-milliseconds 2000)',
    );

    const file = join(temporaryFolder(), 'sandbox.yaml');
    writeFileSync(file, await download(page, 'Download scenario'));
    const printed = (await runCli(['run', file])).out.replace(/\s+/g, ' ').replace(', set at run time', '');
    for (const part of await page.locator('.downtime button').allTextContents())
      expect(printed).toContain(part.replace(/^\d+ /, '').replace(/\s+/g, ' '));
  });

  test('a client that is partitioned with the master loses writes', async () => {
    const page = await openPage();
    await page.click('#example');
    const client = await page.getAttribute('[data-client]', 'data-client');
    await editRun(page, '[data-node=r1]', 'Partition a group …', client, 'Cut off');
    await page.click('.lanes');
    expect(await page.getAttribute('[data-side]', 'data-side')).toBe(`r1 ${client}`);
    await editRun(page, '[data-node=r1]', 'Heal');
    await page.keyboard.press('End');
    expect(await page.getAttribute('.lanes', 'aria-description')).toMatch(/\d+ lost writes/);
    expect(await page.locator('[data-side]').count()).toBe(0);
  });

  test('Tab reaches the choices, and a step shows only what it uses', async () => {
    const page = await openPage();
    expect(await page.getAttribute('.sketch', 'data-moving')).toBe('false');
    await page.click('#course');
    await page.focus('#continue');
    while (!(await page.isVisible('#skip'))) await page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await textOf(page, '.chosen')).toContain('Wrong. You chose: The replicas');
    await page.click('#continue');
    expect(await textOf(page, '.ring-note')).toContain('ring fills');

    await showLesson(page, 1);
    expect(await page.locator('.lanes .label').allTextContents()).toEqual(['Master', 'Writes']);
    expect(await page.locator('.choice, .legend li').count()).toBe(0);
    await page.click('#skip');
    await pickMenuItem(page, '#menu', 'Explore the whole run');
    expect(await textOf(page, '.lanes')).toMatch(/Sentinel s3.*Cause/);
  });
});
