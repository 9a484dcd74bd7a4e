/** Says in words what a logged event shows, and nothing that it does not. */
import {
  parseDelay,
  parseInstance,
  parseQuorum,
  parseSwitch,
  parseVote,
} from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { type Importance, type Step, step } from '../../../../explain/explanation.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatMs, pluralize } from '../../../../util/text/format.ts';
import { isKnownCoordinated, type LogView, writerOf } from './logView.ts';

type EventWording = readonly [what: string, importance: Importance, rule?: string];

/** Sentinel logs a replica without a host if it could not resolve the host when it added the replica. */
const UNRESOLVED_HOST = '(unresolved)';

function instanceOf(each: RunEvent): string {
  return `${{ master: '', slave: 'replica ', sentinel: 'Sentinel ', '': '' }[parseInstance(each.message).type]}${hostOf(each)}`;
}

export const hostOf = ({ message }: RunEvent) => parseInstance(message).host || UNRESOLVED_HOST;
const ofMaster = ({ message }: RunEvent): Importance =>
  parseInstance(message).type === 'master' ? 'high' : 'medium';

const WORDINGS: Readonly<Record<string, (event: RunEvent, view: LogView) => EventWording>> = {
  '+monitor': (each) => [`starts monitoring ${hostOf(each)}`, 'medium'],
  '-monitor': (each) => [`stops monitoring ${hostOf(each)}`, 'high'],
  '+reset-master': () => ['forgets the replicas and Sentinels (SENTINEL RESET)', 'high', 'S-SWITCH-6'],
  '+sdown': (each) => [`marks ${instanceOf(each)} as down (SDOWN)`, ofMaster(each), 'S-SDOWN-5'],
  '-sdown': (each) => [`no longer marks ${instanceOf(each)} as down`, ofMaster(each), 'S-SDOWN-7'],
  '+odown': ({ message }) => {
    const quorum = parseQuorum(message);
    const counts =
      quorum === null ? '' : ` with ${pluralize(quorum.agree, 'Sentinel')}, ${quorum.needed} required`;
    return [`reaches the quorum (ODOWN)${counts}`, 'medium', 'S-ODOWN-1'];
  },
  '-odown': () => ['no longer has the quorum', 'low'],
  '+tilt': () => ['enters TILT mode', 'high', 'S-TILT-1'],
  '-tilt': () => ['leaves TILT mode', 'medium', 'S-TILT-3'],
  '+reboot': (each) => [`sees that ${instanceOf(each)} has restarted`, 'high'],
  'resolve-failed': ({ message }) => [`cannot resolve ${message}`, 'medium'],
  'user-failover': () => ['receives SENTINEL FAILOVER', 'high', 'S-FORCE-1'],
  '+try-failover': () => ['starts a failover', 'medium', 'S-START-3'],
  '+vote-for-leader': ({ message, node }) => {
    const { candidate, epoch } = parseVote(message);
    return [`votes for ${candidate === node ? 'itself' : candidate} in epoch ${epoch}`, 'medium', 'S-VOTE-2'];
  },
  'vote-received': ({ message }) => [`learns that ${message.replace(/ (\d+)$/, ' in epoch $1')}`, 'low'],
  'next-failover-delay': ({ message, t }) => {
    const waitMs = (parseDelay(message) ?? t) - t;
    const wait = waitMs < 1000 ? '' : ` by about ${formatMs(Math.round(waitMs / 1000) * 1000)}`;
    return [`postpones its next attempt${wait}`, 'medium', 'S-START-2'];
  },
  '+elected-leader': () => ['becomes the leader', 'medium', 'S-FSM-2'],
  '+selected-slave': (each) => [`selects ${hostOf(each)} for promotion`, 'medium', 'S-SELECT-3'],
  '+failover-state-wait-promotion': (each, view) => {
    const attempt = view.run.failovers.findLast(
      ({ leader, tryAt }) => leader === each.node && tryAt <= each.t,
    );
    return attempt !== undefined &&
      isKnownCoordinated(view, attempt) &&
      attempt.to === hostOf(each) &&
      each.t <= (attempt.promotedAt ?? attempt.tryAt)
      ? [`tells ${attempt.from} to pause writes and hand over to ${attempt.to}`, 'medium']
      : [`requests the promotion of ${hostOf(each)}`, 'low', 'S-FSM-5'];
  },
  '+promoted-slave': (each) => [`confirms that ${hostOf(each)} is a master`, 'high', 'S-SWITCH-1'],
  '+slave-reconf-sent': (each) => [`points ${hostOf(each)} to the new master`, 'low', 'S-RECONF-3'],
  '+slave-reconf-done': (each) => [
    `confirms that ${hostOf(each)} replicates from the new master`,
    'low',
    'S-ROLE-7',
  ],
  '-slave-reconf-sent-timeout': (each) => [`stops waiting for ${hostOf(each)} to replicate`, 'medium'],
  '+failover-end-for-timeout': () => ['ends the failover at failover-timeout', 'high'],
  '-failover-abort-not-elected': () => ['aborts its attempt without being elected', 'high', 'S-FSM-3'],
  '-failover-abort-no-good-slave': () => ['aborts its attempt, as no replica is eligible', 'high', 'S-FSM-4'],
  '-failover-abort-slave-timeout': () => [
    'aborts its attempt, as the promotion timed out',
    'high',
    'S-FSM-6',
  ],
  '-failover-abort-master-timeout': () => [
    'aborts its attempt, as the handover timed out',
    'high',
    'S-COORD-5',
  ],
  '+config-update-from': ({ message }) => [
    `receives a newer configuration from ${message.split(' ')[1]}`,
    'medium',
    'S-HELLO-10',
  ],
  '+switch-master': ({ message }) => {
    const { from, to } = parseSwitch(message);
    return [`switches from ${from} to ${to} (+switch-master)`, 'high'];
  },
  '+convert-to-slave': (each) => [
    `tells ${hostOf(each)}, which reports as a master, to become a replica`,
    'medium',
    'S-ROLE-5',
  ],
  '+fix-slave-config': (each) => [
    `tells ${hostOf(each)} to replicate from ${parseInstance(each.message).masterHost}`,
    'medium',
  ],
  ready: () => ['has started and accepts connections', 'medium'],
  'shutdown-requested': () => ['begins to shut down', 'high'],
  exited: () => ['exits', 'medium'],
  'simulated-crash': () => ['crashes on request (SENTINEL SIMULATE-FAILURE)', 'high'],
  'handover-requested': () => ['receives the FAILOVER command', 'high'],
  'handover-aborted': () => ['aborts the FAILOVER command', 'high'],
  'role-changed': ({ message }) => [
    message === 'master' ? 'becomes a master' : `becomes a ${message.replace(' ', ' of ')}`,
    'high',
  ],
  'replica-connecting': ({ message }) => [`connects to its master ${message}`, 'medium'],
  'replica-reconnecting': ({ message }) => [`connects to its master ${message}`, 'medium'],
  'replica-link-lost': () => ['loses the link to its master', 'high'],
  'master-lost-replica': () => ['loses the link to a replica', 'medium'],
  'master-timeout': () => ['gets no data from its master within repl-timeout', 'high'],
  'replica-timeout': () => ['disconnects a replica after repl-timeout', 'high'],
  'partial-resync': () => ['resumes replication with a partial resync', 'medium'],
  'full-resync-started': () => ['starts a full resync', 'medium'],
  'full-resync-done': () => ['completes a full resync, which replaces its data', 'high'],
};

/** Null for an event that is not worth a step. */
export function eventStep(view: LogView, each: RunEvent): Step | null {
  if (!Object.hasOwn(WORDINGS, each.event)) return null;
  const [what, importance, rule = null] = WORDINGS[each.event]!(each, view);
  return step(each.t, writerOf(view, each.node), what, { importance, rule, event: each.event });
}

/** A log with gaps may have had more. */
export function timesText({ extents }: LogView, node: string, count: number): string {
  return `${extents.get(node)?.gaps.length ? 'at least ' : ''}${pluralize(count, 'time')}`;
}

/** Up to this many repetitions of an event get a step each. */
const MAX_REPEATS = 2;
const ELECTION_EVENTS = /vote|next-failover-delay/;

/** A step for each event. Of an event that repeats, the first says how often, and the last follows. */
export function eventSteps(view: LogView, events: readonly RunEvent[]): Step[] {
  const groups = groupBy(events, ({ node, event, message }) =>
    [node, event, ELECTION_EVENTS.test(event) ? message.replace(/-?[\d.]+$/, '') : message].join(' '),
  );
  const counts = new Map<RunEvent, number>();
  for (const group of groups.values()) {
    const isFolded = group.length > MAX_REPEATS;
    for (const each of isFolded ? [group[0]!, group.at(-1)!] : group)
      counts.set(each, isFolded && each === group[0] ? group.length : 1);
  }
  return events.flatMap((each) => {
    const times = counts.get(each);
    const shown = times === undefined ? null : eventStep(view, each);
    if (shown === null) return [];
    return times === 1
      ? shown
      : {
          ...shown,
          what: `${shown.what}, first of ${timesText(view, each.node, times!)}`,
          numbers: { times: times! },
        };
  });
}
