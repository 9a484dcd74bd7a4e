/** Finds a defect behind the harm of one run, by replaying the run without each suspect. */

import { applicationCredentials } from '../../domain/deployment/credentials.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { failedServersOf, hasFailedStart } from '../../domain/metrics/failedServers.ts';
import { isNeverServed } from '../../domain/metrics/writeOutage.ts';
import { timelineEntryText } from '../../domain/runResult/actions/timelineEntryText.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { withDeployedLogin } from '../../simulation/run/trialClients.ts';
import { lineText, type Position } from '../../util/parsing/diagnostic.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList, joinSentences } from '../../util/text/format.ts';
import { effectsText, type FigureName } from '../explain/figures.ts';
import { notSimulated } from '../explain/fixText.ts';
import { assumedVersionPartsOf } from '../remedies/idealParts.ts';
import { candidatesOf } from '../repair/findCause.ts';
import { defectOfPart } from '../repair/remainingCause.ts';
import { withDeployment } from '../search/replayRun.ts';
import type { FixSearch } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import { mainConditionOf } from './harms.ts';
import type { Replay } from './replay.ts';
import { revisionOf } from './replayFileFix.ts';

/** A line of the files, a login of a client, or an avoidable action. */
export interface Defect {
  /** A clause with its line. Absent for an action of the timeline, which `condition` names. */
  readonly text?: string;
  readonly at?: Position;
  /** The instruction that undoes it. Empty if there is none. */
  readonly fix: string;
  /** A phrase such as "with unlimited disk space". Undefined if the replay applies the fix itself. */
  readonly condition?: string | undefined;
  /** What a replay without it has shown. Absent if a rule of `check` has found it. */
  readonly evidence?: string;
}

interface Suspect extends Defect {
  /** The run without it. */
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

const LOGIN_COMMAND = 'the command that changes a password or a user';

/** An action that could have been avoided, unlike a crash, with the advice against it. */
function mistakeOf(entry: TimelineEntry): readonly [name: string, fix: string] | undefined {
  const { verb } = entry;
  if (verb.do === 'disk') return ['the full disk', 'Free or enlarge the disk, and alert on its use'];
  if (verb.do === 'network') return [`the change of the ${timelineEntryText(entry)}`, ''];
  if (verb.do === 'command' && /^flush(all|db)$/i.test(verb.words[0]!))
    return [
      verb.words[0]!,
      'Restore a backup, since the replicas flush too, and deny FLUSHALL and FLUSHDB by ACL (not simulated)',
    ];
  const command = settingCommandOf(entry);
  if (command === 'logins')
    return [
      LOGIN_COMMAND,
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
function* actionSuspectsOf({ prepared }: Replay): Generator<Suspect> {
  const { scenario } = prepared;
  for (const [name, entries] of groupBy(scenario.timeline.filter(mistakeOf), (each) => mistakeOf(each)![0])) {
    const timeline = scenario.timeline.filter((each) => !entries.includes(each));
    const clients = scenario.clients.map((client) => withDeployedLogin(client, scenario));
    yield {
      fix: mistakeOf(entries[0]!)![1],
      condition: `without ${name}`,
      prepared: {
        ...prepared,
        scenario: { ...scenario, timeline, ...(name === LOGIN_COMMAND && { clients }) },
      },
    };
  }
}

export function* fileSuspectsOf({ prepared, document }: Replay, reload: Reload): Generator<Suspect> {
  // An ideal part can replace the script that fails, and would be blamed for it.
  if (failedServersOf(document).some((name) => hasFailedStart(document, name))) return;
  const revision = revisionOf(prepared, reload);
  if (revision === null) return;
  for (const part of candidatesOf(revision).flat()) {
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

export function* suspectsOf(run: Replay, figure: FigureName, reload: Reload): Generator<Suspect> {
  yield* clientLoginSuspectsOf(run);
  yield* actionSuspectsOf(run);
  if (figure === 'downtimeMs' && conditionNamed(mainConditionOf(run)).isOfClient) return;
  yield* fileSuspectsOf(run, reload);
}

/** The first suspect without which the harm goes away. */
export function replayedDefectOf(
  search: FixSearch,
  suspects: Iterable<Suspect>,
  aim: FigureName,
): Defect | undefined {
  for (const { prepared, ...defect } of suspects) {
    const effects = prepared && search.cure(prepared, aim);
    if (effects !== null) return { ...defect, evidence: effectsText(effects) };
  }
  return undefined;
}

export function defectText({ text, condition, evidence }: Defect): string {
  return joinSentences([text, condition && `Replayed ${condition}: ${evidence}`]);
}

/** Empty if it has none. */
export function defectFixText({ text, fix, condition, evidence }: Defect): string {
  if (fix === '' || text === undefined || evidence === undefined) return fix;
  return condition === undefined ? `${fix}. Replayed: ${evidence}` : notSimulated(fix);
}

export const versionSuspectsOf = (prepared: PreparedRun): Suspect[] =>
  assumedVersionPartsOf(prepared.scenario.deployment).map(({ cause, ideal, apply }) => ({
    text: cause,
    fix: '',
    condition: ideal?.condition,
    prepared: withDeployment(prepared, apply(prepared.scenario.deployment)),
  }));
