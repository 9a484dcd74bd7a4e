/** Explains what happened to the servers and their data: a lost data set, OOM kills, two masters and full resyncs. */

import { lostDatasetText } from '../domain/metrics/lostDataset.ts';
import {
  FULL_RESYNC_REASONS,
  fullResyncReasonOf,
  mainFullResyncOf,
  resyncLoopOf,
} from '../domain/metrics/resyncs.ts';
import { eventsWithStartUp, type FullResync, type RunEvent } from '../domain/runResult/runDocument.ts';
import { placeSuffix } from '../domain/verdict/notChecked.ts';
import { OUTCOME_TEXTS } from '../domain/verdict/outcomes.ts';
import { hasExtraMaster, healthProblemsOf } from '../simulation/run/clusterHealth.ts';
import { describeHealthProblem } from '../simulation/run/finalState.ts';
import { groupBy } from '../util/sorted.ts';
import { capitalize, formatBytes, pluralize } from '../util/text/format.ts';
import { eventsOf, findRedisNode } from './eventContext.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, type Step, step, withImportance } from './explanation.ts';
import { notSimulated } from './fixText.ts';
import { outputLimitFix } from './outputLimitFix.ts';

const DEFAULTS = { until: null, ahead: null, toChange: [], unknown: [] };

const resyncStep = ({ t, replica, cause }: FullResync): Step =>
  step(t, replica, 'needs a full resync', { because: FULL_RESYNC_REASONS[cause], importance: 'high' });

/** Whether the server ran on without syncing, so that the data on its disk became that of the cluster. */
function isStartWithOwnData({ t, node, event }: RunEvent, events: readonly RunEvent[]): boolean {
  if (event !== 'ready' || t < 0) return false;
  const next = events.find(
    (each) =>
      each.node === node &&
      each.t > t &&
      ['role-changed', 'full-resync-done', 'partial-resync'].includes(each.event),
  );
  return next === undefined || next.message === 'master';
}

function lostDatasetFindings({ document, context, datasetKeys }: RunEvidence): Finding[] {
  const { deployment } = context;
  const loss = lostDatasetText(document, deployment, datasetKeys);
  const master = document.final.find((view) => 'role' in view && view.role === 'master')?.node;
  if (loss === null || master === undefined) return [];
  const finding = {
    ...DEFAULTS,
    kind: 'lost-dataset',
    outcome: 'data-lost',
    subject: master,
    title: `${capitalize(OUTCOME_TEXTS['data-lost'])}: ${loss}`,
  } as const;
  const flush = document.actions.find(
    (action) => action.do === 'command' && /^flush(all|db)$/i.test(String(action.args[1])),
  );
  if (flush !== undefined)
    return [
      {
        ...finding,
        at: flush.t,
        steps: [step(flush.t, String(flush.args[0]), `runs ${flush.args[1]}`, { importance: 'high' })],
      },
    ];
  const start = document.events.find(
    (each) => each.node === master && isStartWithOwnData(each, document.events),
  );
  if (start === undefined)
    return [
      {
        ...finding,
        at: 0,
        steps: [],
        unknown: ['the last master did not restart: an earlier one lost the keys, or they were evicted'],
      },
    ];
  const config = findRedisNode(context, master)?.config;
  const because =
    config?.appendonly === false && config.save.length === 0
      ? 'it has no persistence'
      : 'its disk has only older data';
  const copies = eventsOf(context, 'full-resync-done').filter(({ t }) => t > start.t);
  const steps = [
    step(start.t, master, 'restarts without its data', { because, rule: 'R-LOSS-6' }),
    ...copies.map(({ t, node }) =>
      step(t, node, `replaces its copy with that of ${master} in a full resync`, { rule: 'R-LOSS-7' }),
    ),
  ];
  return [{ ...finding, at: start.t, steps: withImportance('high', steps) }];
}

function oomKillFindings({ document, context }: RunEvidence): Finding[] {
  const all = eventsWithStartUp(document).filter(({ event }) => event === 'oom-killed');
  return [...groupBy(all, ({ node }) => node)].map(([node, kills]) => {
    const limit = findRedisNode(context, node)?.memoryLimit;
    const limitText =
      limit === undefined
        ? ''
        : ` at its memory limit of ${formatBytes(limit.bytes)}${placeSuffix(limit.at)}`;
    const resync = document.fullResyncs?.findLast(({ t }) => t <= kills[0]!.t);
    const isSyncing =
      resync !== undefined &&
      !eventsOf(context, 'full-resync-done').some(
        (each) => each.node === resync.replica && each.t > resync.t && each.t < kills[0]!.t,
      );
    const steps = kills.map(({ t, message }) =>
      step(t, node, 'is killed by the kernel', {
        because: `its data, buffers and forked child need ${formatBytes(Number.parseInt(message, 10))}`,
        importance: 'high',
      }),
    );
    return {
      ...DEFAULTS,
      kind: 'oom-kill',
      subject: node,
      title: `${node} was OOM-killed${kills.length > 1 ? ` ${kills.length} times` : ''}${limitText}`,
      at: kills[0]!.t,
      steps: [...(isSyncing ? [resyncStep(resync)] : []), ...steps],
      toChange: [
        notSimulated('raise the memory limit, so that it also holds a fork and the replication buffers'),
      ],
    };
  });
}

function extraMasterFindings({ document, context: { deployment } }: RunEvidence): Finding[] {
  if (deployment === undefined || !hasExtraMaster(document, deployment)) return [];
  const problem = healthProblemsOf(document, deployment).find(({ code }) => code === 'master-count')!;
  const at = document.failovers.findLast(({ promotedAt }) => promotedAt !== null)?.promotedAt ?? 0;
  return [
    {
      ...DEFAULTS,
      kind: 'replication',
      outcome: 'two-masters',
      subject: problem.nodes[0]!,
      title: `At the end, ${describeHealthProblem(problem)}`,
      at,
      steps: [],
    },
  ];
}

const REPEATING_CAUSES: readonly FullResync['cause'][] = [
  'hard-limit',
  'soft-limit',
  'outside-backlog',
  'timeout',
];

function resyncFindings({ document, context, run }: RunEvidence): Finding[] {
  const lastActionMs = document.actions.at(-1)?.t ?? 0;
  return [...groupBy(document.fullResyncs ?? [], ({ replica }) => replica)].map(([replica, resyncs]) => {
    const main = mainFullResyncOf(resyncs)!;
    const { cause } = main;
    const done = eventsOf(context, 'full-resync-done').find(
      ({ node, t }) => node === replica && t >= resyncs.at(-1)!.t,
    );
    const isLoop = resyncLoopOf({ events: document.events, fullResyncs: resyncs }, lastActionMs).length > 0;
    // The master's reason for the first resync does not say why they repeat.
    const hasDiskError = eventsOf(context, 'disk-error').some(({ node }) => node === replica);
    const loopReason = hasDiskError ? 'it cannot write to its disk' : 'none lasts';
    const reason =
      isLoop && !REPEATING_CAUSES.includes(cause)
        ? loopReason
        : fullResyncReasonOf(main, document, context.deployment);
    const count = pluralize(resyncs.length, 'full resync');
    return {
      ...DEFAULTS,
      kind: 'replication',
      ...(isLoop && { outcome: 'never-in-sync' as const }),
      subject: replica,
      title: `${replica} ${isLoop ? `is in a resync loop (${count})` : `needed ${count}`}: ${reason}`,
      at: resyncs[0]!.t,
      until: isLoop ? null : (done?.t ?? null),
      // The title says all about a single one.
      steps: withImportance(resyncs.length > 1 ? 'high' : 'low', resyncs.map(resyncStep)),
      toChange: [(isLoop && cause.endsWith('-limit') && outputLimitFix(run, replica)) || []].flat(),
    };
  });
}

/** The resyncs after a lost data set are its consequence, and are among its steps. */
export function serverFindingsOf(evidence: RunEvidence): Finding[] {
  const lost = lostDatasetFindings(evidence);
  const resyncs = resyncFindings(evidence).filter(
    ({ at, outcome }) => outcome !== undefined || !lost.some((each) => each.at <= at),
  );
  return [...lost, ...oomKillFindings(evidence), ...extraMasterFindings(evidence), ...resyncs];
}
