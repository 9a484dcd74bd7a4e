/** The rows of `sentinelsim test` that set quorum, election, min-replicas-to-write, failover time and replication against the configuration. */

import { majority } from '../../../../models/sentinel/quorum.ts';
import { plannedDowntimeText } from '../../../cli/operationText.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { knownViolationOf } from '../../../domain/deployment/versions/versions.ts';
import { fullResyncText, lostLoadText, resyncCountText } from '../../../domain/metrics/resyncs.ts';
import { operationText, platformOf } from '../../../domain/scenario/operations.ts';
import { unknownDirectivesOf } from '../../../domain/verdict/notChecked.ts';
import type { OperationResults } from '../../../experiment/runner/operationRuns.ts';
import type { OutageCause } from '../../../simulation/run/builtInChecks.ts';
import { configuredMastersOf, masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import {
  formatBytes,
  formatExactMs,
  formatList,
  formatNumber,
  formatTimeRange,
  pluralize,
} from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrapKeepingUnits } from '../../../util/text/wrap.ts';
import { durationCell } from '../../../verdict/measuredValues.ts';
import type { SearchSummary } from '../../../verdict/search/search.ts';
import { type SplitVote, splitVoteCountText, splitVoteTimeText } from '../../../verdict/search/splitVote.ts';
import { SUBJECT_PROPERTIES } from '../../../verdict/search/subjectFigures.ts';

/** `brief` replaces the text without `--verbose`. */
type MarkedText = readonly [mark: '✓' | '!' | '✗' | '·', text: string, brief?: string];

interface ReportSubject {
  readonly label: string;
  /** The configured value of each node. */
  settings(deployment: Deployment): string[];
  /** What went wrong in the runs in which this subject stopped writes. */
  readonly failure: string;
  observe(search: SearchSummary, deployment: Deployment): MarkedText;
}

function monitoredMasters(deployment: Deployment) {
  const groups = masterGroupsOf(deployment);
  return deployment.sentinels
    .flatMap(({ config }) => config.masters)
    .map((master) => ({
      ...master,
      voters: groups.find(({ name }) => name === master.name)!.sentinels.length,
    }));
}

/** The setting of each server that can be the master. Null where it is off. */
function minReplicasSettings(deployment: Deployment) {
  return deployment.redis
    .filter(
      ({ name, config }) => config.replicaPriority > 0 || configuredMastersOf(deployment).includes(name),
    )
    .map(({ name, config: { minReplicasToWrite: count, minReplicasMaxLagSec: lagSec } }) => ({
      name,
      setting: count > 0 && lagSec > 0 ? `${count} (lag ${lagSec} s)` : null,
    }));
}

function observeMinReplicas(
  { figures: { refusalMs, unrefusedMs } }: SearchSummary,
  deployment: Deployment,
): MarkedText {
  if (unknownDirectivesOf(deployment).includes('min-replicas-to-write'))
    return ['·', 'its value is not known'];
  const servers = minReplicasSettings(deployment);
  const unset = servers.flatMap(({ name, setting }) => (setting === null ? name : []));
  if (unset.length === servers.length)
    return [
      '!',
      'a partitioned master keeps accepting writes, which are lost',
      'it is not set, so a partitioned master accepts writes that are later lost',
    ];
  const refusal = refusalMs && `a partitioned master refuses writes (slowest: ${durationCell(refusalMs[1])})`;
  if (unset.length > 0)
    return ['!', `${refusal === null ? '' : `${refusal}; `}not set on ${formatList(unset)}`];
  if (unrefusedMs !== null && unrefusedMs[1] > (refusalMs?.[1] ?? 0))
    return ['!', `a partitioned master can still accept writes after ${formatExactMs(unrefusedMs[1])}`];
  return refusal === null ? ['·', 'no run partitioned a master for long enough'] : ['✓', refusal];
}

const quorumSettings = (deployment: Deployment): string[] =>
  monitoredMasters(deployment).map(({ quorum, voters }) => `${quorum} of ${voters}`);

function observeQuorum({ figures: { runsWithOdown } }: SearchSummary, deployment: Deployment): MarkedText {
  if (runsWithOdown === 0) return ['·', 'in no run did a quorum mark the master as down'];
  const [first, ...others] = new Set(quorumSettings(deployment));
  return [
    '✓',
    `reached whenever the master stayed down (${pluralize(runsWithOdown, 'run')})`,
    `${others.length === 0 ? first : 'enough'} Sentinels agreed whenever the master stayed down`,
  ];
}

function observeElections({ figures: { elections, splitVotes }, exercised }: SearchSummary): MarkedText {
  if (elections === 0) return ['·', 'no leader was elected'];
  const counts = `${pluralize(elections, 'election')}; ${pluralize(splitVotes, 'split vote')}`;
  return exercised.includes('one-leader-an-epoch')
    ? ['✓', `one leader per epoch in ${counts}`, 'one leader each time']
    : ['·', `${counts}; leaders per epoch not checked`];
}

function rangeText([fromMs, toMs]: readonly [number, number]): string {
  const [from, to] = [durationCell(fromMs), durationCell(toMs)];
  if (from === to) return to;
  return fromMs >= 100 && toMs < 60_000 ? formatTimeRange(fromMs, toMs) : `${from} to ${to}`;
}

function observeFailoverTime({ figures: { detectionMs, promotionMs } }: SearchSummary): MarkedText {
  if (promotionMs === null) return ['·', 'no failover followed a single fault'];
  const detection = detectionMs === null ? '' : `detection ${rangeText(detectionMs)}, `;
  const promotion = `slowest promotion took ${durationCell(promotionMs[1])}`;
  return ['✓', detection + promotion, promotion];
}

const SUBJECTS: Readonly<Record<OutageCause, ReportSubject>> = {
  quorum: {
    label: 'Quorum',
    settings: quorumSettings,
    failure: 'not reached after the master failed',
    observe: observeQuorum,
  },
  election: {
    label: 'Leader election',
    settings: (deployment) =>
      monitoredMasters(deployment).map(({ quorum, voters }) =>
        pluralize(Math.max(quorum, majority(voters)), 'vote'),
      ),
    failure: 'no Sentinel gets enough votes',
    observe: observeElections,
  },
  'min-replicas': {
    label: 'min-replicas-to-write',
    settings: (deployment) => minReplicasSettings(deployment).flatMap(({ setting }) => setting ?? []),
    failure: 'too few replicas remain, and writes are refused',
    observe: observeMinReplicas,
  },
  promotion: {
    label: 'Failover time',
    settings: (deployment) =>
      monitoredMasters(deployment).map(({ downAfterMs }) => formatExactMs(downAfterMs)),
    failure: 'the leader promotes no replica',
    observe: observeFailoverTime,
  },
};

function observationOf(cause: OutageCause, search: SearchSummary, deployment: Deployment): MarkedText {
  const outages = search.figures.outages[cause];
  if (outages !== undefined) return ['✗', `${SUBJECTS[cause].failure}, in ${pluralize(outages, 'run')}`];
  const names: readonly string[] = SUBJECT_PROPERTIES[cause];
  const [known] = names.flatMap((name) => knownViolationOf(name, deployment) ?? []);
  if (known !== undefined) return ['!', known];
  const violated = search.findings.find(
    ({ check, verdict }) => verdict === 'falsified' && names.includes(check.name),
  );
  return violated === undefined
    ? SUBJECTS[cause].observe(search, deployment)
    : ['✗', violated.tally.first!.violation];
}

function settingText(settings: readonly string[]): string {
  const values = [...new Set(settings)];
  return values.length > 2 ? 'varies' : values.join(' / ') || 'not set';
}

/** A line of the report, with further lines below it. Only `--verbose` shows the setting. */
export interface ReportRow {
  readonly mark: MarkedText[0] | ' ';
  readonly label: string;
  readonly setting?: string;
  readonly texts: readonly string[];
}

interface SubjectFacts {
  readonly search: SearchSummary;
  readonly deployment: Deployment;
  readonly splitVote: SplitVote | null;
  readonly operations: OperationResults | null;
}

const findingNamed = ({ findings }: SearchSummary, name: string) =>
  findings.find(({ check }) => check.name === name);

function splitVoteRow(splitVote: SplitVote): ReportRow {
  const { failoverTimeoutMs, breaks, interval, latencyUs, jitterUs } = splitVote;
  const percents = interval.map((share) => Number((100 * share).toPrecision(2)));
  const jitter = jitterUs === 0 ? '' : ` and ${jitterUs / 1000} ms jitter`;
  return {
    mark: breaks.length > 0 ? '!' : ' ',
    label: 'Split vote',
    setting: formatExactMs(failoverTimeoutMs),
    texts: [
      `${splitVoteTimeText(splitVote)} of write downtime: a retry waits 2 × failover-timeout`,
      `${splitVoteCountText(splitVote)} at ${latencyUs / 1000} ms latency${jitter} (95 % CI ${percents.join(' to ')} %)`,
    ],
  };
}

function replicationRow({ search, deployment }: SubjectFacts, isBrief: boolean): ReportRow {
  const { partialResyncs, fullResyncs, mainFullResync, lostLoad, badEnds = [] } = search.figures;
  const recovery = findingNamed(search, 'comes-back');
  const isStuck = recovery?.verdict === 'falsified';
  const endsUnsynced =
    isStuck || badEnds.some(({ outcome }) => ['never-in-sync', 'two-masters'].includes(outcome));
  const hasResynced = partialResyncs + fullResyncs > 0;
  const isAvoidable = mainFullResync !== undefined && /limit|backlog|timeout/.test(mainFullResync.cause);
  const count = hasResynced ? resyncCountText(partialResyncs, fullResyncs) : 'no run had a resync';
  const syncTime = recovery?.worst && `slowest recovery took ${durationCell(recovery.worst.value)}`;
  const end = endsUnsynced ? 'some runs do not end in sync' : syncTime;
  const showsReason = mainFullResync !== undefined && (isAvoidable || (!isBrief && lostLoad !== null));
  return {
    mark: isStuck ? '✗' : endsUnsynced || isAvoidable ? '!' : hasResynced ? '✓' : '·',
    label: 'Replication',
    setting: settingText(deployment.redis.map(({ config }) => formatBytes(config.replBacklogSizeBytes))),
    texts: [
      isBrief && syncTime && !endsUnsynced ? syncTime : count + (end ? `; ${end}` : ''),
      ...(showsReason ? [`a full resync of ${fullResyncText(mainFullResync)}`] : []),
      ...(lostLoad?.bytes ? [`lost load in the worst run: ${lostLoadText(lostLoad)}`] : []),
    ],
  };
}

function operationsRow({ results }: OperationResults, deployment: Deployment): ReportRow {
  const total = results.reduce((sum, { runs }) => sum + runs, 0);
  const head = { label: 'Restarts', setting: pluralize(total, 'run') };
  const namesOf = (some: typeof results) =>
    formatList([...new Set(some.map(({ operation }) => operationText(operation, platformOf(deployment))))]);
  const failed = results.filter(({ failure }) => failure !== null);
  const untried = results.filter(({ runs }) => runs === 0);
  if (failed.length > 0) return { ...head, mark: '✗', texts: [`not survived: ${namesOf(failed)}`] };
  return untried.length > 0
    ? { ...head, mark: '·', texts: [`not checked: ${namesOf(untried)}`] }
    : { ...head, mark: '✓', texts: [`${plannedDowntimeText(results)} of a full or rolling restart`] };
}

function subjectRow(cause: OutageCause, { search, deployment }: SubjectFacts, isBrief: boolean): ReportRow {
  const { label, settings } = SUBJECTS[cause];
  const [mark, text, brief = text] = observationOf(cause, search, deployment);
  return isBrief
    ? { mark, label, texts: [brief] }
    : { mark, label, setting: settingText(settings(deployment)), texts: [text] };
}

const CAUSES = Object.keys(SUBJECTS) as OutageCause[];

export function detailedSubjectRows(facts: SubjectFacts): ReportRow[] {
  return [
    ...CAUSES.map((cause) => subjectRow(cause, facts, false)),
    replicationRow(facts, false),
    ...(facts.operations ? [operationsRow(facts.operations, facts.deployment)] : []),
    ...(facts.splitVote ? [splitVoteRow(facts.splitVote)] : []),
  ];
}

function withSplitVote(election: ReportRow, splitVote: SplitVote): ReportRow {
  const cost = `a split vote would stop writes for ${splitVoteTimeText(splitVote)}`;
  const frequency = `${formatNumber(splitVote.splitVotes)} of ${pluralize(splitVote.elections, 'separate election')} split`;
  const risk = [`${cost}, over your threshold`, frequency];
  if (splitVote.breaks.length === 0)
    return election.mark === '✓'
      ? { ...election, texts: [`${election.texts[0]}; ${cost}`, frequency] }
      : election;
  return election.mark === '✓'
    ? { ...election, mark: '!', texts: risk }
    : { ...election, texts: [...election.texts, ...risk] };
}

/** Restarts get a row only if they fail, or stop writes for longer than any fault. */
export function briefSubjectRows(facts: SubjectFacts): ReportRow[] {
  const { search, splitVote, operations } = facts;
  const hasFailed = search.findings.some(({ verdict }) => verdict === 'falsified');
  const worstMs = findingNamed(search, 'takes-over')?.worst?.value ?? 0;
  const showsRestarts = operations?.results.some(
    ({ runs, failure, downtimeMs }) => runs === 0 || failure !== null || downtimeMs > worstMs,
  );
  const rows = [
    ...CAUSES.map((cause) => {
      const row = subjectRow(cause, facts, true);
      return cause === 'election' && splitVote && !hasFailed ? withSplitVote(row, splitVote) : row;
    }),
    // The failed check of the recovery has its own row.
    ...[replicationRow(facts, true)].filter(({ mark }) => mark !== '✗'),
    ...(operations && showsRestarts ? [operationsRow(operations, facts.deployment)] : []),
  ];
  return rows.map(({ setting: _, ...row }) => row);
}

const LABEL_WIDTH = 23;

/** The lines of each row. */
export function formatRows(rows: readonly ReportRow[], paint: Paint): string[][] {
  const colours = { '✓': paint.green, '!': paint.yellow, '✗': paint.red, '·': paint.dim, ' ': String };
  const settingWidth = Math.max(0, ...rows.map(({ setting }) => (setting ? setting.length + 3 : 0)));
  const indent = 2 + LABEL_WIDTH + settingWidth;
  return rows.map(({ mark, label, setting = '', texts }) => {
    const head = `${colours[mark](mark)} ${label.padEnd(LABEL_WIDTH)}${setting.padEnd(settingWidth)}`;
    return texts
      .flatMap((text) => wrapKeepingUnits(text, PAGE_WIDTH - indent))
      .map((line, row) => (row === 0 ? head : ' '.repeat(indent)) + line);
  });
}
