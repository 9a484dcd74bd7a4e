/**
 * Normalizes run results from simulations, recordings and imported logs into the one format that `explain`
 * reads.
 */

import * as z from 'zod';
import { INEFFECTIVE_REASONS } from '../../domain/runResult/actions/ineffectiveActions.ts';
import { failoversOf } from '../../domain/runResult/failovers.ts';
import { refusalFields, refusalsByKind, spanSchema } from '../../domain/runResult/refusals.ts';
import type {
  FinalView,
  LostWrites,
  RunAction,
  RunClient,
  RunDocument,
} from '../../domain/runResult/runDocument.ts';
import { shownAction, shownEvent } from '../../domain/runResult/shownRecords.ts';

/**
 * The Sentinel settings of a run recorded from real Redis. A field is null if the recording does not state
 * it.
 */
export interface RecordedSettings {
  readonly quorum: number | null;
  readonly downAfterMs: number | null;
  readonly failoverTimeoutMs: number | null;
}

export type ExplainableRun = Omit<RunDocument, 'seed'> & {
  readonly seed: number | null;
  readonly settings: RecordedSettings;
  /** The description of what was run, in the format of the program that wrote the file. */
  readonly played?: unknown;
  /** Why the run was stored as FAIL or INCONCLUSIVE, as sentences. Absent if it was not. */
  readonly failures?: readonly string[];
};

const argSchema = z.union([z.string(), z.number()]);

const eventSchema = z.object({
  t: z.number(),
  node: z.string(),
  event: z.string(),
  level: z.string().default(''),
  message: z.string().default(''),
});

const actionSchema = z.object({
  pods: z.array(z.string()).optional(),
  t: z.number(),
  do: z.string(),
  args: z.array(z.union([argSchema, z.array(z.string())])).default([]),
  reply: z.unknown().optional(),
  remainingMs: z.number().optional(),
});

const lostSchema = z.object({
  count: z.number(),
  first: z.number().nullish(),
  last: z.number().nullish(),
  firstT: z.number().nullish(),
  lastT: z.number().nullish(),
  reasons: z.record(z.string(), z.number()).default({}),
});

const clientSchema = z.object({
  name: z.string().optional(),
  acked: z.number().default(0),
  gaps: z.array(spanSchema).default([]),
  hasOpenOutage: z.boolean().optional(),
  measuresLossOnly: z.boolean().optional(),
  initialMaster: z.string().optional(),
  firstAckAt: z.number().optional(),
  ...refusalFields,
  lost: lostSchema.nullish(),
});

const finalSchema = z.object({
  node: z.string().optional(),
  name: z.string().optional(),
  /** True, or the reason why the node did not answer. */
  down: z.union([z.boolean(), z.string()]).optional(),
  role: z.string().optional(),
  master: z.string().nullish(),
  masterHost: z.string().nullish(),
  link: z.string().nullish(),
  offset: z.coerce.number().optional(),
  keys: z.coerce.number().optional(),
  configEpoch: z.coerce.number().optional(),
  flags: z.union([z.string(), z.array(z.string())]).optional(),
  replicas: z.coerce.number().optional(),
  sentinels: z.coerce.number().optional(),
  slaves: z.coerce.number().optional(),
  others: z.coerce.number().optional(),
});

const topologySchema = z.object({
  quorum: z.number().optional(),
  downAfter: z.number().optional(),
  failoverTimeout: z.number().optional(),
});

const importedLogsSchema = z.object({
  zeroLocalMs: z.number().min(-1e14).max(1e14),
  nodes: z.array(
    z.object({
      name: z.string(),
      kind: z.enum(['sentinel', 'server']),
      addresses: z.array(z.string()),
      ids: z.array(z.string()),
      assumption: z.string(),
      log: z
        .object({
          file: z.string(),
          fromT: z.number(),
          toT: z.number(),
          gaps: z.array(z.tuple([z.number(), z.number()])),
          version: z.string(),
          isMixed: z.boolean(),
        })
        .nullable(),
    }),
  ),
  lines: z.array(
    z.object({
      t: z.number(),
      node: z.string(),
      role: z.enum(['X', 'M', 'S', 'C', '?']),
      text: z.string(),
      isStamped: z.boolean(),
      file: z.string(),
      line: z.number(),
      count: z.number(),
      lastT: z.number(),
      isUnknownWarning: z.literal(true).optional(),
    }),
  ),
  notUnderstood: z.number(),
  assumptions: z.array(z.string()),
});

const loadSchema = z.object({
  master: z.string(),
  bytesPerSecond: z.number(),
  acceptedBytes: z.number(),
  refusedBytes: z.number(),
  lostBytes: z.number().nullable(),
  lostSeconds: z.number().nullable(),
});

const ineffectiveActionSchema = z.object({
  t: z.number(),
  action: z.enum(['drain', 'restore', 'failover']),
  reason: z.enum(INEFFECTIVE_REASONS),
  node: z.string(),
  by: z.array(z.string()).exactOptional(),
});

/** A lenient schema for run results of any origin. Only `schema` and `events` are required. */
export const runDocumentSchema = z.object({
  schema: z.literal('sentinelsim/run/1'),
  scenario: z.string().default(''),
  about: z.string().default(''),
  seed: z.number().nullish(),
  source: z.string().default(''),
  durationMs: z.number().optional(),
  startUp: z.array(eventSchema).default([]),
  events: z.array(eventSchema),
  actions: z.array(actionSchema).default([]),
  failovers: z.array(z.object({ lastOkAt: z.record(z.string(), z.number()).optional() })).catch([]),
  clients: z.array(clientSchema).default([]),
  load: z.array(loadSchema).optional(),
  unmeasuredSplitBrain: z
    .array(z.object({ node: z.string(), from: z.number(), until: z.number() }))
    .optional(),
  ineffectiveActions: z.array(ineffectiveActionSchema).optional(),
  final: z.array(finalSchema).default([]),
  expectations: z.array(z.object({ expect: z.string(), held: z.boolean(), observed: z.string() })).catch([]),
  knownFailures: z.array(z.object({ text: z.string() })).catch([]),
  verdict: z.unknown().optional(),
  topology: topologySchema.optional(),
  played: z.unknown().optional(),
  logs: importedLogsSchema.optional(),
});

type RawRun = z.infer<typeof runDocumentSchema>;

function failuresOf({ expectations, knownFailures, verdict }: RawRun): string[] {
  if (verdict === 'INCONCLUSIVE' && knownFailures.length > 0) return knownFailures.map(({ text }) => text);
  const unmet = expectations.filter(({ held }) => !held);
  if (unmet.length > 0)
    return unmet.map(({ expect, observed }) => `"${expect}" is not met (got: ${observed}).`);
  if (verdict !== 'FAIL') return [];
  return knownFailures.length > 0
    ? knownFailures.map(({ text }) => text)
    : ['The built-in failover test failed.'];
}

/** Normalizes the field names of the different recorders and recomputes the failovers from the events. */
export function explainableRun(raw: RawRun): ExplainableRun {
  const events = raw.events.map(shownEvent).sort((a, b) => a.t - b.t);
  const final = raw.final.flatMap(finalOf);
  const sentinels = final.flatMap((view) => ('configEpoch' in view ? [view.node] : []));
  const actions = raw.actions
    .filter((action) => action.do !== 'end')
    .map(actionOf)
    .map(shownAction);
  const { topology } = raw;
  const failures = failuresOf(raw);
  return {
    schema: 'sentinelsim/run/1',
    scenario: raw.scenario,
    about: raw.about,
    // Only a simulation has a seed; ignore a seed from any other source.
    seed: raw.source.startsWith('sentinelsim') ? (raw.seed ?? null) : null,
    source: raw.source,
    durationMs: raw.durationMs ?? Math.max(0, ...events.map(({ t }) => t)),
    startUp: raw.startUp.map(shownEvent),
    events,
    actions,
    failovers: failoversOf(events, sentinels, actions).map((failover, index) => {
      const lastOkAt = raw.failovers[index]?.lastOkAt;
      return lastOkAt ? { ...failover, lastOkAt } : failover;
    }),
    clients: raw.clients.map(clientOf),
    ...(raw.load && { load: raw.load }),
    ...(raw.unmeasuredSplitBrain && { unmeasuredSplitBrain: raw.unmeasuredSplitBrain }),
    ...(raw.ineffectiveActions && { ineffectiveActions: raw.ineffectiveActions }),
    final,
    expectations: [],
    unmodelled: [],
    settings: {
      quorum: topology?.quorum ?? null,
      downAfterMs: topology?.downAfter ?? null,
      failoverTimeoutMs: topology?.failoverTimeout ?? null,
    },
    ...(failures.length > 0 && { failures }),
    ...(raw.played === undefined ? {} : { played: raw.played }),
    ...(raw.logs === undefined ? {} : { logs: raw.logs }),
  };
}

function actionOf(action: RawRun['actions'][number]): RunAction {
  const actionName = action.do === 'cmd' ? 'command' : action.do;
  const isSigterm = actionName === 'kill' && action.args[1] === 'SIGTERM';
  return {
    t: action.t,
    do: isSigterm ? 'stop' : actionName,
    args: isSigterm ? action.args.slice(0, 1) : action.args,
    ...(typeof action.reply === 'string' ? { reply: action.reply } : {}),
    ...(action.pods === undefined ? {} : { pods: action.pods }),
    ...(action.remainingMs === undefined ? {} : { remainingMs: action.remainingMs }),
  };
}

function clientOf(client: RawRun['clients'][number], index: number): RunClient {
  const refusals = [...refusalsByKind(client)];
  return {
    name: client.name ?? `client${index}`,
    acked: client.acked,
    refused: Object.fromEntries(refusals.map(([kind, { count }]) => [kind, count])),
    refusedAt: Object.fromEntries(refusals.flatMap(([kind, { at }]) => (at === null ? [] : [[kind, at]]))),
    gaps: client.gaps,
    ...(client.hasOpenOutage && { hasOpenOutage: true }),
    ...(client.measuresLossOnly && { measuresLossOnly: true }),
    ...(client.initialMaster !== undefined && { initialMaster: client.initialMaster }),
    lost: client.lost == null ? null : lostOf(client.lost),
  };
}

function lostOf(lost: z.infer<typeof lostSchema>): LostWrites {
  return {
    count: lost.count,
    first: lost.first ?? lost.firstT ?? null,
    last: lost.last ?? lost.lastT ?? null,
    reasons: lost.reasons,
  };
}

function finalOf(view: RawRun['final'][number]): FinalView[] {
  const node = view.node ?? view.name ?? '';
  const replicas = view.replicas ?? view.slaves ?? 0;
  const master = view.master ?? view.masterHost ?? null;
  const { flags = '', link, role, configEpoch, offset = 0, keys = 0 } = view;
  if (view.down !== undefined && view.down !== false) return [{ node, down: true }];
  if (configEpoch !== undefined) {
    return [
      {
        node,
        name: view.node === undefined ? '' : (view.name ?? ''),
        master,
        configEpoch,
        flags: typeof flags === 'string' ? flags.split(',') : flags,
        replicas,
        sentinels: view.sentinels ?? view.others ?? 0,
      },
    ];
  }
  if (role === undefined) return [];
  return [
    {
      node,
      role: role === 'master' ? 'master' : 'replica',
      master,
      link: link === 'up' || link === 'down' ? link : null,
      offset,
      keys,
      replicas,
    },
  ];
}
