/** Checks the table in docs/reference/clients.md. `UPDATE_GOLDEN=1` regenerates it. */

import { readFileSync, writeFileSync } from 'node:fs';
import { compareVersions } from 'compare-versions';
import { expect, test } from 'vitest';
import { findLibrary, LIBRARIES } from '../../models/client/libraries/index.ts';
import type { RunClient } from '../../src/domain/runResult/runDocument.ts';
import { formatRoughTime } from '../../src/util/text/format.ts';
import { simulateTimeline } from '../support/simulateTimeline.ts';

const PAGE = 'docs/reference/clients.md';
const DURATION_S = 90;

const FAULTS: Readonly<Record<string, readonly object[]>> = {
  'master crashes': [{ at: '0s', kill: 'r1' }],
  'master paused 40 s': [{ at: '0s', pause: 'r1', for: '40s' }],
  'master loses power': [{ at: '0s', 'power-off': 'r1' }],
};

const TASKS = { BLPOP: { blpop: 'jobs' }, SUBSCRIBE: { listen: 'news' } };

/** The current release of each library, and the Lettuce of Spring Boot 4.0, which has no keepalive. */
const RELEASES = Object.entries(LIBRARIES).flatMap(([library, { versions }]) => [
  ...(library === 'lettuce' ? ['lettuce@6.8'] : []),
  `${library}@${Object.keys(versions).toSorted(compareVersions).at(-1)}`,
]);

const BLOCKING_CLIENTS = Object.entries(TASKS).flatMap(([command, task]) =>
  RELEASES.filter((like) => findLibrary(like)!.commands?.some((each) => each === command) ?? true).map(
    (like) => ({ name: `${command}-${like.replace(/[@.]/g, '-')}`, like, ...task }),
  ),
);

/**
 * Gaps less than a second apart count as one outage, because a paused master sends once more when it resumes.
 */
function outageText({ received }: RunClient): string {
  const [first, ...others] = received!.gaps.filter(([, until]) => until > 0);
  let [from, until] = first!;
  for (const gap of others) if (gap[0] - until < 1000) until = gap[1];
  return until >= DURATION_S * 1000 ? `**over ${DURATION_S} s**` : formatRoughTime(until - from);
}

function tableText(): string {
  const senders = [
    { name: 'producer', discover: 'sentinel', rpush: 'jobs', write: '20ms' },
    { name: 'speaker', discover: 'sentinel', publish: 'news', write: '100ms' },
  ];
  const columns = Object.values(FAULTS).map((timeline) => {
    const { clients } = simulateTimeline({
      clients: [...senders, ...BLOCKING_CLIENTS],
      timeline,
      durationS: DURATION_S,
    });
    return new Map(clients.slice(senders.length).map((client) => [client.name, outageText(client)]));
  });
  const rows = BLOCKING_CLIENTS.map(({ name, like }) => [
    `${like.replace('@', ' ')} ${name.split('-')[0]}`,
    ...columns.map((column) => column.get(name)!),
  ]);
  const headers = ['client', ...Object.keys(FAULTS)];
  return [headers, headers.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

test('the table in docs/reference/clients.md matches the outages that BLPOP and SUBSCRIBE clients see in a failover', () => {
  const page = readFileSync(PAGE, 'utf8');
  const [before, rest] = page.split('<!-- waits -->\n') as [string, string];
  const [, after] = rest.split('<!-- /waits -->') as [string, string];
  const regenerated = `${before}<!-- waits -->\n${tableText()}\n<!-- /waits -->${after}`;
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(PAGE, regenerated);
  else expect(page).toBe(regenerated);
});
