/** Lists the suspects that are not in the files: avoidable actions of the timeline. */

import { timelineEntryText } from '../../domain/runResult/actions/timelineEntryText.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { shownCommand } from '../../domain/shown/shownCommand.ts';
import { withDeployedLogin } from '../../simulation/run/trialClients.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList, formatRoughTime } from '../../util/text/format.ts';
import { toMs } from '../../util/time.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Defect } from './defect.ts';

export interface TimelineSuspect {
  readonly defect: Defect;
  /** The run without the defect. */
  readonly prepared: PreparedRun;
}

/**
 * Names a command that changes a setting, without its values, which can be secrets. Returns `logins` if it
 * changes a user or a password, and an empty string for any other action.
 */
function settingCommandOf({ verb }: TimelineEntry): string {
  if (verb.do === 'login') return 'logins';
  const words = verb.do === 'command' ? shownCommand(verb.words) : [];
  const command = /^(?:(?:sentinel )?config set|sentinel set \S+|acl (?:setuser|deluser|load))/i.exec(
    words.join(' '),
  )?.[0];
  if (command === undefined) return '';
  const changesOnlyRights = words
    .slice(3)
    .every((rule) => /^[-+~%&]|^(?:reset(?:keys|channels)|nocommands)$/i.test(rule));
  if (/setuser/i.test(command) && changesOnlyRights) return command;
  const names = words.slice(command.split(' ').length).filter((_, index) => index % 2 === 0);
  if (/^acl/i.test(command) || names.some((name) => /(?:pass|auth|user)$/i.test(name))) return 'logins';
  // `rename-command` takes two values, so the words after it no longer alternate.
  const end = names.findIndex((name) => /^rename-command$/i.test(name)) + 1 || undefined;
  return `${command} ${formatList(names.slice(0, end))}`;
}

const LOGIN_COMMAND = 'the command that changes a password or a user';

/**
 * The name and fix of an action that could have been avoided, unlike a crash. Without a fix, the advice is to
 * leave the action out.
 */
function avoidableActionOf(entry: TimelineEntry): { name: string; fix?: string } | undefined {
  const { verb } = entry;
  if (verb.do === 'disk')
    return { name: 'the full disk', fix: 'Free or enlarge the disk, and alert on its use' };
  if (verb.do === 'network')
    return { name: `the change of the ${timelineEntryText(entry)}`, fix: 'Repair the network' };
  if (verb.do === 'command' && /^flush(all|db)$/i.test(verb.words[0]!))
    return {
      name: verb.words[0]!,
      fix: 'Restore a backup, since the replicas flush too, and deny FLUSHALL and FLUSHDB by ACL',
    };
  const command = settingCommandOf(entry);
  if (command === 'logins')
    return {
      name: LOGIN_COMMAND,
      fix: 'Keep the old login, or change it in this order: let every node accept both, give the new one to each node and client that uses it, save that, and remove the old one (example:password-rotation)',
    };
  return command === '' ? undefined : { name: command };
}

/** Limits the sets that are tried for one kind of action. Each set costs a replay. */
const MAX_ACTION_TIMES = 4;

/**
 * Sets of avoidable actions to leave out, for each kind of action: those of one time, the latest first; then
 * those of the first two times, three times and so on, since a later action may be the repair; then all.
 */
function* avoidableActionSetsOf(timeline: readonly TimelineEntry[]): Generator<TimelineEntry[]> {
  const byName = groupBy(timeline.filter(avoidableActionOf), (each) => avoidableActionOf(each)!.name);
  for (const entries of byName.values()) {
    const byTime = [...groupBy(entries, ({ atUs }) => atUs).values()];
    if (byTime.length > 1) yield* byTime.toReversed().slice(0, MAX_ACTION_TIMES);
    for (let count = 2; count < Math.min(byTime.length, MAX_ACTION_TIMES); count++)
      yield byTime.slice(0, count).flat();
    yield entries;
  }
}

/**
 * The avoidable actions as suspects. Ideal parts change only the files, so they miss a setting that the
 * timeline changes.
 */
function* actionSuspectsOf({ prepared }: ReplayedRun): Generator<TimelineSuspect> {
  const { scenario } = prepared;
  for (const entries of avoidableActionSetsOf(scenario.timeline)) {
    const { name, fix } = avoidableActionOf(entries[0]!)!;
    const atMs = toMs(entries[0]!.atUs);
    const times = formatList([...new Set(entries.map(({ atUs }) => formatRoughTime(toMs(atUs))))]);
    const edit = `Leave out ${name} at ${times}`;
    const timeline = scenario.timeline.filter((each) => !entries.includes(each));
    const clients = scenario.clients.map((client) => withDeployedLogin(client, scenario));
    yield {
      defect: {
        cause: `it begins at ${formatRoughTime(atMs)}, with ${name}`,
        atMs,
        ...(fix === undefined ? { fix: edit, edit } : { fix, condition: `without ${name}` }),
      },
      prepared: {
        ...prepared,
        scenario: { ...scenario, timeline, ...(name === LOGIN_COMMAND && { clients }) },
      },
    };
  }
}

export const timelineSuspectsOf = (run: ReplayedRun): TimelineSuspect[] => [...actionSuspectsOf(run)];
