/** The rows of `sentinelsim test` that set quorum, election, min-replicas-to-write, failover time and replication against the configuration. */

import { majority } from '../../../../models/sentinel/quorum.ts';
import type { SearchSummary } from '../../../analysis/search/search.ts';
import type { SplitVote } from '../../../analysis/search/splitVote.ts';
import { splitVoteCountText, splitVoteDowntimeText } from '../../../analysis/search/splitVote.ts';
import { SUBJECT_PROPERTIES } from '../../../analysis/search/subjectFigures.ts';
import { durationCell } from '../../../cli/measuredValues.ts';
import { plannedDowntimeText } from '../../../cli/operationText.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { knownViolationOf } from '../../../domain/deployment/versions/versions.ts';
import { fullResyncText, lostLoadText, resyncCountText } from '../../../domain/metrics/resyncs.ts';
import type { OperationResults } from '../../../experiment/runner/operationRuns.ts';
import type { OutageCause } from '../../../simulation/run/builtInChecks.ts';
import { configuredMastersOf, masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import { formatBytes, formatExactMs, formatList, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrapKeepingUnits } from '../../../util/text/wrap.ts';

type Observation = readonly [mark: '✓' | '!' | '✗' | '·', text: string];

interface Subject {
  readonly label: string;
  /** The configured value of each node. */
  settings(deployment: Deployment): string[];
  /** What went wrong in the runs in which this subject stopped writes. */
  readonly failure: string;
  observe(search: SearchSummary, deployment: Deployment): Observation;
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
      setting: count > 0 && lagSec > 0 ? `${count}, ${lagSec} s` : null,
    }));
}

function observeMinReplicas(
  { figures: { refusalMs, unrefusedMs } }: SearchSummary,
  deployment: Deployment,
): Observation {
  const servers = minReplicasSettings(deployment);
  const unset = servers.flatMap(({ name, setting }) => (setting === null ? name : []));
  if (unset.length === servers.length)
    return ['!', 'a partitioned master keeps accepting writes, which are lost'];
  const refusal = refusalMs && `a partitioned master refuses writes within ${durationCell(refusalMs[1])}`;
  if (unset.length > 0)
    return ['!', `${refusal === null ? '' : `${refusal}; `}not set on ${formatList(unset)}`];
  if (unrefusedMs !== null && unrefusedMs[1] > (refusalMs?.[1] ?? 0))
    return ['!', `a partitioned master can still accept writes after ${formatExactMs(unrefusedMs[1])}`];
  return refusal === null ? ['·', 'no run partitioned a master for long enough'] : ['✓', refusal];
}

function observeElections({ figures: { elections, splitVotes }, exercised }: SearchSummary): Observation {
  if (elections === 0) return ['·', 'no leader was elected'];
  const counts = `${pluralize(elections, 'election')}; ${pluralize(splitVotes, 'split vote')}`;
  return exercised.includes('one-leader-an-epoch')
    ? ['✓', `one leader per epoch in ${counts}`]
    : ['·', `${counts}; leaders per epoch not checked`];
}

function observeFailoverTime({ figures: { detectionMs, promotionMs } }: SearchSummary): Observation {
  if (promotionMs === null) return ['·', 'no failover followed a single fault'];
  const detection =
    detectionMs === null ? '' : `detection ${[...new Set(detectionMs.map(durationCell))].join(' to ')}, `;
  return ['✓', `${detection.replace(' s to ', ' to ')}promotion within ${durationCell(promotionMs[1])}`];
}

const SUBJECTS: Readonly<Record<OutageCause, Subject>> = {
  quorum: {
    label: 'Quorum',
    settings: (deployment) =>
      monitoredMasters(deployment).map(({ quorum, voters }) => `${quorum} of ${voters}`),
    failure: 'not reached after the master failed',
    observe: ({ figures: { runsWithOdown } }) =>
      runsWithOdown === 0
        ? ['·', 'no run had an ODOWN']
        : ['✓', `reached whenever the master stayed down (${pluralize(runsWithOdown, 'run')})`],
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

function observationOf(cause: OutageCause, search: SearchSummary, deployment: Deployment): Observation {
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

type Row = readonly [label: string, setting: string, mark: Observation[0] | ' ', ...texts: string[]];

function splitVoteRow(splitVote: SplitVote): Row {
  const { failoverTimeoutMs, breaks, interval, latencyUs, jitterUs } = splitVote;
  const percents = interval.map((share) => Number((100 * share).toPrecision(2)));
  const jitter = jitterUs === 0 ? '' : ` and ${jitterUs / 1000} ms jitter`;
  return [
    'Split vote',
    formatExactMs(failoverTimeoutMs),
    breaks.length > 0 ? '!' : ' ',
    `${splitVoteDowntimeText(splitVote)}: a retry waits 2 × failover-timeout`,
    `${splitVoteCountText(splitVote)} at ${latencyUs / 1000} ms latency${jitter} (95 % CI ${percents.join(' to ')} %)`,
  ];
}

function replicationRow({ figures, findings }: SearchSummary, { redis }: Deployment): Row {
  const { partialResyncs, fullResyncs, mainFullResync, lostLoad } = figures;
  const head = [
    'Replication',
    settingText(redis.map(({ config }) => formatBytes(config.replBacklogSizeBytes))),
  ] as const;
  const recovery = findings.find(({ check }) => check.name === 'comes-back');
  const isStuck = recovery?.verdict === 'falsified';
  const end = isStuck
    ? '; some runs do not end in sync'
    : recovery?.worst
      ? `; in sync within ${durationCell(recovery.worst.value)}`
      : '';
  const lost = lostLoad?.bytes ? [`lost load: up to ${lostLoadText(lostLoad)}`] : [];
  if (partialResyncs + fullResyncs === 0)
    return [...head, isStuck ? '✗' : '·', `no run had a resync${end}`, ...lost];
  const isAvoidable = mainFullResync !== undefined && /limit|backlog|timeout/.test(mainFullResync.cause);
  const reason = mainFullResync === undefined ? [] : [`full for ${fullResyncText(mainFullResync)}`];
  return [
    ...head,
    isStuck ? '✗' : isAvoidable ? '!' : '✓',
    resyncCountText(partialResyncs, fullResyncs) + end,
    ...(isAvoidable || lostLoad !== null ? reason : []),
    ...lost,
  ];
}

function operationsRow({ results }: OperationResults): Row {
  const head = [
    'Restarts',
    pluralize(
      results.reduce((sum, { runs }) => sum + runs, 0),
      'run',
    ),
  ] as const;
  const namesOf = (some: typeof results) => [...new Set(some.map(({ operation }) => operation))].join(', ');
  const failed = results.filter(({ failure }) => failure !== null);
  const untried = results.filter(({ runs }) => runs === 0);
  if (failed.length > 0) return [...head, '✗', `not survived: ${namesOf(failed)}`];
  return untried.length > 0
    ? [...head, '·', `not checked: ${namesOf(untried)}`]
    : [...head, '✓', `all at once or rolling; ${plannedDowntimeText(results)}`];
}

const LABEL_WIDTH = 23;

export function subjectLines(
  search: SearchSummary,
  deployment: Deployment,
  splitVote: SplitVote | null,
  paint: Paint,
  operations?: OperationResults | null,
): string[] {
  const colours = { '✓': paint.green, '!': paint.yellow, '✗': paint.red, '·': paint.dim, ' ': String };
  const rows = Object.entries(SUBJECTS).map(
    ([cause, { label, settings }]): Row => [
      label,
      settingText(settings(deployment)),
      ...observationOf(cause as OutageCause, search, deployment),
    ],
  );
  rows.push(replicationRow(search, deployment));
  if (operations) rows.push(operationsRow(operations));
  if (splitVote !== null) rows.push(splitVoteRow(splitVote));
  const settingWidth = Math.max(...rows.map(([, setting]) => setting.length)) + 3;
  const indent = 2 + LABEL_WIDTH + settingWidth;
  return rows.flatMap(([label, setting, mark, ...texts]) => {
    const head = `${colours[mark](mark)} ${label.padEnd(LABEL_WIDTH)}${setting.padEnd(settingWidth)}`;
    return texts
      .flatMap((text) => wrapKeepingUnits(text, PAGE_WIDTH - indent))
      .map((line, row) => (row === 0 ? head : ' '.repeat(indent)) + line);
  });
}
