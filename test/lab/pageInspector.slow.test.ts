import { expect, test } from 'vitest';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { prepare } from '../../src/load/prepare.ts';
import { processOf } from '../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';
import { formatBytes, formatNumber } from '../../src/util/text/format.ts';
import { describeLab, open } from '../support/labBrowser.ts';
import { continueLesson, showLesson } from '../support/labPage.ts';
import { PHONE } from '../support/pageLayout.ts';

const prepared = prepare('examples/scenarios/master-kill.yaml');

/** Reads the popover's fields, and closes it. */
async function takeFields(page) {
  await page.waitForSelector('.fields');
  const rows = await page
    .locator('.fields div')
    .evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent)));
  await page.keyboard.press('Escape');
  return Object.fromEntries(rows);
}

describeLab('the state of nodes and the fields of messages in Chromium', () => {
  // These times lie between the samples of the trace: before, during and after the failover.
  // A Sentinel forgets whom it voted for when it switches to the new master.
  test.each([
    [-333, { r1: 'master', r3: 'replica of r1, link up' }, 'none', /^master, up$/],
    [5777, { r2: 'master', r3: 'replica of r1, link down' }, 'for s1 in epoch 1', /^master, SDOWN, ODOWN/],
    [12_345, { r2: 'master', r3: 'replica of r2, link up' }, 'cast in epoch 1', /^replica, .*disconnected/],
  ])('at %d ms, the state shown equals that of the run', async (at, roles, vote, viewOfR1) => {
    const simulation = new Simulation(prepared, 1);
    simulation.runTo(at * 1000);
    const stateOf = (name) => processOf(simulation.cluster, name).state;
    const page = await open(await encodeShareLink({ ...createLabInput(prepared, 1), at }));
    for (const [name, role] of Object.entries(roles)) {
      const { replId, replId2, secondOffset, offset, backlog, replicas } = stateOf(name);
      await page.click(`[data-node=${name}]`);
      const { Replicas, ...fields } = await takeFields(page);
      expect(fields).toEqual({
        Role: role,
        'Replication ID': `${replId.slice(0, 8)}…`,
        'Previous ID':
          secondOffset < 0 ? 'none' : `${replId2.slice(0, 8)}… until ${formatNumber(secondOffset)}`,
        Offset: formatNumber(offset),
        Backlog: `${formatBytes(backlog.histlen)} of 1 MB\nfrom offset ${formatNumber(backlog.firstOffset)}`,
      });
      expect(Replicas.match(/(?<=r\d: acknowledged )[\d,]+/g) ?? []).toEqual(
        replicas.map(({ ackOffset }) => formatNumber(ackOffset)),
      );
    }
    await page.press('[data-node=s1]', 'Enter');
    expect(await takeFields(page)).toMatchObject({
      Epoch: String(stateOf('s1').currentEpoch),
      Vote: vote,
      'Sees r1 as': expect.stringMatching(viewOfR1),
      'Sees r3 as': 'replica, up',
      'Sees s2 as': expect.stringMatching(/^Sentinel, up/),
    });
  });

  test('touch and the keyboard open a node, a dot and a vote', async () => {
    const page = await open('', { viewport: PHONE, hasTouch: true });
    await showLesson(page, 0);
    await page.tap('[data-node=app]');
    expect(await takeFields(page)).toMatchObject({ 'Connected to': 'r1' });
    await page.locator('.message').last().tap();
    expect(await takeFields(page)).toMatchObject({ Content: expect.stringMatching(/^SET /), Reply: 'OK' });
    while (!(await page.isVisible('.ask :text("one vote per epoch")')))
      expect(await continueLesson(page)).toBe(true);
    const vote = { Epoch: '1', Candidate: 's1', Reply: expect.stringContaining('vote: for s1 in epoch 1') };
    await page.tap('.message:has-text("my vote")');
    expect(await takeFields(page)).toMatchObject(vote);
    await page.press('#messages', 'Enter');
    await page.press('.pop button:has-text("my vote")', 'Enter');
    expect(await takeFields(page)).toMatchObject(vote);
    expect(await page.evaluate('document.activeElement.id')).toBe('messages');
  });
});
