/** A master was away, or held for down, and nothing took its place. */
import { parseDelay, parseInstance } from '../../domain/document/payload.ts';
import type { RunEvent, RunFailover } from '../../domain/document/runDocument.ts';
import { list, moment, span } from '../../util/text/numbers.ts';
import { failoverAhead } from './ahead.ts';
import { actionStep, companySteps, odownStep, sdownStep } from './downSteps.ts';
import type { Episode } from './episodes.ts';
import { downAfterOf, type Evidence, eventsIn, failoverTimeoutOf, quorumOf } from './evidence.ts';
import { type Finding, inOrder, type Step, step } from './explanation.ts';
import { attemptSteps } from './failoverFinding.ts';
import { lastingOf } from './forGoodWords.ts';
import { obstacleOf } from './obstacle.ts';

/** An episode without a failover that succeeded; `attempts` are those that were made in it. */
export function noFailoverFinding(
  evidence: Evidence,
  episode: Episode,
  attempts: readonly RunFailover[],
): Finding {
  const { master, host, from, until, sdowns } = episode;
  const end = until ?? evidence.document.durationMs;
  const isHeldForDown = sdowns.some((sdown) => sdown.until === null);
  const ahead = until === null ? failoverAhead(evidence, master, isHeldForDown) : null;
  const obstacle = obstacleOf({ evidence, episode, attempts, ahead });
  const steps = [
    ...episode.actions.map((action) => actionStep(action, host)),
    ...companySteps(evidence, host, from, end),
    ...loadingSteps(evidence, episode),
    ...sdowns.map(({ began }) => sdownStep(evidence, began)),
    ...odownSteps(evidence, episode),
    ...attempts.flatMap((attempt) => attemptSteps(evidence, attempt)),
    ...heldBackSteps(evidence, episode, attempts),
    ...obstacle.steps,
  ];
  return {
    kind: 'no-failover',
    subject: master,
    title: `${titleOf(evidence, episode)}: ${obstacle.words}`,
    at: from,
    until,
    steps: inOrder(steps),
    ahead,
    toChange: obstacle.toChange,
    obstacle: obstacle.words,
    ...(obstacle.forGood ? { lasting: lastingOf(evidence.story, master, obstacle.forGood) } : {}),
    unknown: evidence.run === null ? unknownIn(evidence, episode, attempts) : [],
  };
}

function titleOf(evidence: Evidence, episode: Episode): string {
  const { master, host, from, troubleUntil: until, trouble, sdowns } = episode;
  const length = (until ?? evidence.document.durationMs) - from;
  const when = until === null ? `from ${moment(from)} on` : `from ${moment(from)} to ${moment(until)}`;
  const holders = [...new Set(sdowns.map(({ sentinel }) => sentinel))];
  const words = trouble === '' ? `was held for down by ${list(holders)}` : trouble;
  return `${master}: no failover in ${span(length)}, although ${host} ${words} ${when}`;
}

/** -LOADING is a valid answer to PING. */
function loadingSteps(evidence: Evidence, { host, from, until }: Episode): Step[] {
  const end = until ?? evidence.document.durationMs;
  return eventsIn(evidence, LOADS, from - 1, end)
    .filter(({ node }) => node === host)
    .map(({ t, event }) =>
      event === 'loaded'
        ? step(t, host, 'has loaded its data')
        : step(t, host, 'loads its data and answers -LOADING', {
            because: 'to a Sentinel that is a valid answer to PING: a loading master counts as alive',
            rule: 'S-PING-3',
          }),
    );
}

const LOADS = new Set(['loading', 'loaded']);

function odownSteps(evidence: Evidence, { master, host, from, until }: Episode): Step[] {
  return eventsIn(evidence, ODOWN, from, until ?? evidence.document.durationMs)
    .filter(({ message }) => {
      const about = parseInstance(message);
      return about.master === master && about.host === host;
    })
    .map((event) => odownStep(evidence, event));
}

const ODOWN = new Set(['+odown']);

/** ODOWN, but the last attempt or vote was too recent; one step for all that wait since the same attempt. */
function heldBackSteps(evidence: Evidence, episode: Episode, attempts: readonly RunFailover[]): Step[] {
  const { from, until, host } = episode;
  const groups = new Map<RunFailover | undefined, RunEvent[]>();
  for (const event of eventsIn(evidence, DELAYED, from, until ?? evidence.document.durationMs)) {
    const before = attempts.findLast(({ tryAt }) => tryAt <= event.t);
    // The abort of the own attempt has said so already.
    if (parseDelay(event.message) === null || before?.leader === event.node) continue;
    groups.set(before, [...(groups.get(before) ?? []), event]);
  }
  return [...groups.values()].map((events) => {
    const who = events.map(({ node, message }) => `by ${node} before ${moment(Number(message))}`);
    return step(events[0]!.t, null, `no attempt to replace ${host} ${list(who)}`, {
      because: '2 × failover-timeout have to pass after an attempt, or a vote for another',
      rule: 'S-START-2',
      numbers: { notBeforeMs: Math.min(...events.map(({ message }) => Number(message))) },
    });
  });
}

const DELAYED = new Set(['next-failover-delay']);

function unknownIn(evidence: Evidence, episode: Episode, attempts: readonly RunFailover[]): string[] {
  const { master, host, sdowns } = episode;
  const silent = evidence.story.cast.sentinels.filter(
    (name) => !sdowns.some(({ sentinel }) => sentinel === name),
  );
  const missing = [
    ...(downAfterOf(evidence, master) === null ? ['down-after-milliseconds'] : []),
    ...(failoverTimeoutOf(evidence, master) === null ? ['failover-timeout'] : []),
    ...(quorumOf(evidence, master) === null ? ['the quorum'] : []),
  ];
  const has = (outcome: RunFailover['outcome']) => attempts.some((attempt) => attempt.outcome === outcome);
  return [
    ...(silent.length > 0 ? [`the log does not show why ${list(silent)} did not hold ${host} for down`] : []),
    ...(has('no-good-replica') ? ['the log does not show which test each replica failed'] : []),
    ...(has('not-elected')
      ? ['the log does not show which votes reached a candidate, nor whom it could not reach']
      : []),
    ...(missing.length > 0 ? [`not in the document: ${list(missing)}`] : []),
  ];
}
