/** Finds a defect behind the harm of one run, by replaying the run without each suspect. */

import { applicationCredentials } from '../../domain/deployment/credentials.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { failedServersOf, hasFailedStart } from '../../domain/metrics/failedServers.ts';
import { isNeverServed } from '../../domain/metrics/writeOutage.ts';
import { timelineEntryText } from '../../domain/runResult/actions/timelineEntryText.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { lineText, type Position } from '../../util/parsing/diagnostic.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import { effectsText, type FigureName } from '../explain/figures.ts';
import { candidatesOf } from '../repair/findCause.ts';
import { assumedVersionPartsOf, clientPartsOf } from '../repair/idealParts.ts';
import { defectOfPart } from '../repair/remainingCause.ts';
import { withDeployment } from '../search/replayRun.ts';
import type { FixSearch } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import type { Replay } from './replay.ts';
import { revisionOf } from './replayFileFix.ts';

interface Suspect {
  readonly at?: Position;
  /** Absent for an action of the timeline, where the run itself shows the reason. */
  readonly text?: string;
  readonly fix: string;
  /** A phrase such as "with unlimited disk space". Undefined if the replay applies the fix itself. */
  readonly condition: string | undefined;
  readonly prepared: PreparedRun | null;
}

/** A command that changes a setting, without its values, which can be secrets. Empty for any other action. */
function settingCommandOf({ verb }: TimelineEntry): string {
  const words = verb.do === 'command' ? verb.words : [];
  const command = /^(?:(?:sentinel )?config set|sentinel set \S+|acl (?:set|del)user)/i.exec(
    words.join(' '),
  )?.[0];
  if (command === undefined) return '';
  const names = words.slice(command.split(' ').length).filter((_, index) => index % 2 === 0);
  if (/^acl/i.test(command) || names.some((name) => /(?:pass|auth|user)$/i.test(name))) return 'logins';
  // It takes two values, so a later word may be a secret.
  const end = names.findIndex((name) => /^rename-command$/i.test(name)) + 1 || undefined;
  return `${command} ${formatList(names.slice(0, end))}`;
}

/** An action that could have been avoided, unlike a crash, with the advice against it. */
function mistakeOf(entry: TimelineEntry): readonly [name: string, fix: string] | undefined {
  const { verb } = entry;
  if (verb.do === 'disk') return ['the full disk', 'Free or enlarge the disk, and alert on its use'];
  if (verb.do === 'network') return [`the change of the ${timelineEntryText(entry)}`, ''];
  if (verb.do === 'command' && /^flush(all|db)$/i.test(verb.words[0]!))
    return [
      verb.words[0]!,
      'Restore a backup, since the replicas flush too, and deny FLUSHALL and FLUSHDB by ACL',
    ];
  const command = settingCommandOf(entry);
  if (command === 'logins')
    return [
      'the command that changes a password or a user',
      'Undo it, or change the login everywhere: requirepass and masterauth on each server, auth-pass on each Sentinel, and in the clients',
    ];
  return command === '' ? undefined : [command, 'Undo that command'];
}

/** Ideal logins cure a client's wrong password too, and would blame the files for it. */
function* clientLoginSuspectsOf({ prepared, document }: Replay): Generator<Suspect> {
  const { scenario } = prepared;
  const names: string[] = [];
  const clients = scenario.clients.map((client) => {
    if (!document.clients.some((each) => each.name === client.name && isNeverServed(each))) return client;
    const master = nodeIn(scenario.deployment, firstMaster(scenario.deployment, client.master));
    const login = master ? applicationCredentials(master.config) : client;
    if (login.password !== client.password || login.user !== client.user) names.push(client.name);
    return { ...client, ...login };
  });
  if (names.length > 0)
    yield {
      text: `the servers refuse the login of ${formatList(names)}`,
      fix: `Give ${formatList(names)} the servers' user and password`,
      condition: undefined,
      prepared: { ...prepared, scenario: { ...scenario, clients } },
    };
}

/** The ideal parts concern the files, so they miss a setting that the timeline changes. */
export function* suspectsOf(original: Replay, reload: Reload, withLibrary = true): Generator<Suspect> {
  yield* clientLoginSuspectsOf(original);
  const { prepared } = original;
  const { scenario } = prepared;
  for (const [name, entries] of groupBy(scenario.timeline.filter(mistakeOf), (each) => mistakeOf(each)![0])) {
    const timeline = scenario.timeline.filter((each) => !entries.includes(each));
    yield {
      fix: mistakeOf(entries[0]!)![1],
      condition: `without ${name}`,
      prepared: { ...prepared, scenario: { ...scenario, timeline } },
    };
  }
  // An ideal part can replace the script that fails, and would be blamed for it.
  const { document } = original;
  if (failedServersOf(document).some((name) => hasFailedStart(document, name))) return;
  const revision = revisionOf(prepared, reload);
  if (revision === null) return;
  // The last set has the generic client. The options of a library are tried as fixes.
  const libraryParts = withLibrary ? clientPartsOf(scenario).slice(-1) : [];
  for (const part of [...libraryParts, ...candidatesOf(revision)].flat()) {
    const { cause, at, fix } = defectOfPart(part, revision);
    yield {
      at,
      text: at.file === '' ? cause : `${cause} (${lineText(at)})`,
      fix: fix.replace(/\.$/, ''),
      condition: part.ideal?.condition,
      prepared: revision.withRemedies([part]).prepared(),
    };
  }
}

export interface RunCause {
  readonly text: string;
  /** Its own advice, which no option applies. */
  readonly fix?: string | undefined;
}

export function replayedCause(
  search: FixSearch,
  suspects: Iterable<Suspect>,
  aim: FigureName,
  reason = 'the timeline causes it',
): RunCause | undefined {
  for (const { text = reason, fix, condition, prepared } of suspects) {
    const effects = prepared && search.cure(prepared, aim);
    if (effects === null) continue;
    if (condition === undefined) return { text, fix: `${fix}. Replayed: ${effectsText(effects)}` };
    return {
      text: `${text}. Replayed ${condition}: ${effectsText(effects)}`,
      ...(fix && { fix: `${fix} (not simulated)` }),
    };
  }
  return undefined;
}

export const versionSuspectsOf = (prepared: PreparedRun): Suspect[] =>
  assumedVersionPartsOf(prepared.scenario.deployment).map(({ cause, ideal, apply }) => ({
    text: cause,
    fix: '',
    condition: ideal?.condition,
    prepared: withDeployment(prepared, apply(prepared.scenario.deployment)),
  }));
