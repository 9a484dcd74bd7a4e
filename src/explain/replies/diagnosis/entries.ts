/** What the fields of an entry of `SENTINEL MASTER`, `REPLICAS` or `SENTINELS` mean. */
import {
  addressIn,
  type Fields,
  hasFlag,
  type LiveState,
  type MasterReport,
  numberIn,
} from '../../../domain/liveState/liveState.ts';
import { formatMs, formatNumber } from '../../../util/text/format.ts';

/** Sentinel sends PING every second and a hello message every two. */
export const RECENT_MS = 6000;
/** Sentinel asks a server for INFO at least every 10 s. */
const RECENT_INFO_MS = 15_000;
/** The two times of a valid reply differ by far less. */
const MIN_ERROR_PERIOD_MS = 500;
/** Sentinel skips a replica whose link was down for this many times `down-after-milliseconds`. */
const LINK_DOWN_FACTOR = 10;
const HOUR_MS = 3_600_000;

export const isDown = (entry: Fields) => hasFlag(entry, 's_down', 'o_down');
export const isUnreachable = (entry: Fields) => hasFlag(entry, 's_down', 'o_down', 'disconnected');

/** Only a valid reply renews `last-ok-ping-reply`, while any reply renews `last-ping-reply`. */
export function answersWithErrors(entry: Fields): boolean {
  const [valid, any] = [numberIn(entry, 'last-ok-ping-reply'), numberIn(entry, 'last-ping-reply')];
  return valid !== null && any !== null && any < RECENT_MS && valid - any > MIN_ERROR_PERIOD_MS;
}

export function isSilent(entry: Fields): boolean {
  return (
    isDown(entry) && 'last-ok-ping-reply' in entry && 'last-ping-reply' in entry && !answersWithErrors(entry)
  );
}

/** Whether INFO has succeeded since the last valid reply to PING, so that Sentinel can log in. */
export function answersOnlyInfo(entry: Fields): boolean {
  const ageMs = numberIn(entry, 'info-refresh') ?? Number.POSITIVE_INFINITY;
  return (
    answersWithErrors(entry) &&
    Boolean(entry.runid) &&
    ageMs < RECENT_INFO_MS &&
    ageMs < numberIn(entry, 'last-ok-ping-reply')!
  );
}

/** `last-hello-message` starts at 0 for an entry from the config file, which is not down before a while. */
export function sendsHello(entry: Fields): boolean {
  const helloMs = numberIn(entry, 'last-hello-message') ?? Number.POSITIVE_INFINITY;
  return helloMs < RECENT_MS && (numberIn(entry, 'last-ok-ping-reply') ?? 0) - helloMs > RECENT_MS / 2;
}

/** Both times start when Sentinel reads the entry from its file, so they stay equal until the peer is heard of. */
export function wasNeverHeard(entry: Fields): boolean {
  return Math.abs(Number(entry['last-hello-message']) - Number(entry['last-ok-ping-reply'])) <= 1;
}

/** Whether another Sentinel has the entry's address now. Sentinel then sets the old entry's port to 0. */
export function isReplaced(
  entry: Fields,
  { sentinels }: MasterReport,
  { takenAt, nodes }: LiveState,
): boolean {
  const address = addressIn(entry);
  if (
    entry.port === '0' ||
    sentinels!.some((other) => !isDown(other) && address !== null && addressIn(other) === address)
  )
    return true;
  const id =
    takenAt === null
      ? undefined
      : nodes.find(({ addresses }) => addresses.includes(address ?? ''))?.info.sentinel_id;
  return id !== undefined && id !== entry.runid;
}

/** Why Sentinel would not promote a replica. */
export function obstacleOf(
  entry: Fields,
  { master }: MasterReport,
): 'unreachable' | 'priority' | 'outdated' | null {
  if (isUnreachable(entry)) return 'unreachable';
  if (entry['slave-priority'] === '0') return 'priority';
  const downAfterMs = numberIn(master, 'down-after-milliseconds');
  const masterDownMs = hasFlag(master, 's_down') ? numberIn(master, 's-down-time') : 0;
  if (downAfterMs === null || masterDownMs === null) return null;
  return (numberIn(entry, 'master-link-down-time') ?? 0) > masterDownMs + LINK_DOWN_FACTOR * downAfterMs
    ? 'outdated'
    : null;
}

/** Whether a list has all entries that the master's entry counts in `countKey`. */
export function isComplete({ master, isCutOff }: MasterReport, list: readonly Fields[], countKey: string) {
  const count = numberIn(master, countKey);
  return count === null ? !isCutOff : count === list.length;
}

export const entryLabel = (entry: Fields) =>
  addressIn(entry) ?? entry.ip ?? entry.name ?? '(address cut off)';

/** Entries stay for months, which `formatMs` would give in minutes. */
export function formatAge(ms: number): string {
  if (ms < 2 * HOUR_MS) return formatMs(ms);
  return ms < 48 * HOUR_MS
    ? `${Math.floor(ms / HOUR_MS)} hours`
    : `${formatNumber(Math.floor(ms / HOUR_MS / 24))} days`;
}

/** The state of an entry that is down or disconnected, as a clause. */
export function linkText(entry: Fields): string {
  const [valid, any] = [numberIn(entry, 'last-ok-ping-reply'), numberIn(entry, 'last-ping-reply')];
  const flags = (entry.flags ?? '').split(',').filter((flag) => /_down$|^disconnected$/.test(flag));
  return [
    `${entryLabel(entry)} ${flags.length === 0 ? 'without a down flag' : `as ${flags.join(', ')}`}`,
    ...(valid === null ? [] : [`no valid reply to PING for ${formatAge(valid)}`]),
    ...(answersWithErrors(entry) ? [`but an error ${formatAge(any!)} ago`] : []),
  ].join(', ');
}
