/**
 * Converts run results (simulated, recorded, or written by older recorders) into the form that is compared.
 */
import * as z from 'zod';
import { type RefusalsOfKind, refusalsByKind } from '../../domain/runResult/refusals.ts';
import { eventsWithStartUp } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { runDocumentSchema } from '../../input/runResults/explainableRun.ts';
import type { ClientObservations, ObservedRefusals, RunObservations } from './observedRun.ts';

/** Schema of the parts of a run result that are compared; all other fields are ignored. */
export const comparedDocumentSchema = runDocumentSchema
  .pick({ startUp: true, events: true, clients: true, final: true })
  .extend({ durationMs: z.number() });

export type ComparedDocument = z.infer<typeof comparedDocumentSchema>;
type ComparedClient = ComparedDocument['clients'][number];
type ComparedView = ComparedDocument['final'][number];

/**
 * Maps each node to its label in a comparison. Nodes that have the same configuration and appear in neither
 * the timeline nor the clients share a label such as `r2/r3`; any other node keeps its name.
 */
function interchangeableNodes({ deployment, timeline, clients }: Scenario): Map<string, string> {
  const referencesJson = JSON.stringify([timeline, clients]);
  const groups = new Map<string, string[]>();
  for (const { name, config } of [...deployment.redis, ...deployment.sentinels]) {
    const key = referencesJson.includes(`"${name}"`) ? name : JSON.stringify(config);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [name]);
    else group.push(name);
  }
  return new Map([...groups.values()].flatMap((names) => names.map((name) => [name, names.join('/')])));
}

/**
 * Normalises the run results of one scenario for comparison. Times are rounded down to whole milliseconds, as
 * in logs.
 */
export class RunNormalizer {
  readonly #clientNames: readonly string[];
  readonly #nodeLabels: ReadonlyMap<string, string>;
  readonly #hasNoActions: boolean;

  constructor(scenario: Scenario) {
    this.#clientNames = scenario.clients.map(({ name }) => name);
    this.#nodeLabels = interchangeableNodes(scenario);
    this.#hasNoActions = scenario.timeline.length === 0;
  }

  /**
   * Drops events after the end of the run, because recorders keep reading logs for a moment. An unnamed
   * client takes the name of the scenario's client at the same index.
   */
  normalize({ startUp, events, clients, final, durationMs }: ComparedDocument): RunObservations {
    return {
      events: (this.#hasNoActions ? eventsWithStartUp({ startUp, events }) : events)
        .filter(({ t }) => t <= durationMs)
        .map(({ t, node, event, message }) => ({ t: Math.floor(t), node, event, message })),
      clients: clients.map((client, index) =>
        normalizeClient(client, client.name ?? this.#clientNames[index] ?? `client${index}`, durationMs),
      ),
      finalFacts: finalFacts(final, this.#nodeLabels),
    };
  }
}

/** Keeps only the gaps between two acknowledged writes, because not every recorder lists the others. */
function normalizeClient(client: ComparedClient, name: string, durationMs: number): ClientObservations {
  return {
    name,
    gaps: client.gaps
      .filter(([, to]) => to < durationMs && to !== client.firstAckAt)
      .map(([from, to]) => [Math.floor(from), Math.floor(to)]),
    refusals: new Map([...refusalsByKind(client)].map(([kind, refusals]) => [kind, toWholeMs(refusals)])),
    lost: client.lost?.count ?? null,
  };
}

function toWholeMs({ count, at }: RefusalsOfKind): ObservedRefusals {
  const [first, last] = at ?? [Number.NaN, Number.NaN];
  return { count, first: Math.floor(first), last: Math.floor(last) };
}

function finalFacts(final: readonly ComparedView[], nodeLabels: ReadonlyMap<string, string>): string[] {
  const labelOf = (name: string) => nodeLabels.get(name) ?? name;
  const views = final.map((view) => ({ view, node: view.node ?? view.name ?? '' }));
  return views.flatMap(({ view, node }) => {
    const hasSeveralViews = views.filter((other) => other.node === node).length > 1;
    const subject = hasSeveralViews ? `${labelOf(node)} ${view.name ?? ''}` : labelOf(node);
    return factsOf(view, labelOf).map((fact) => `${subject} ${fact}`);
  });
}

function factsOf(view: ComparedView, labelOf: (name: string) => string): string[] {
  if (view.down !== undefined && view.down !== false) return ['down'];
  const master = view.master ?? view.masterHost;
  const facts: Record<string, string | number | null | undefined> = {
    role: view.role === 'slave' ? 'replica' : view.role,
    master: master == null ? null : labelOf(master),
    link: view.link,
    configEpoch: view.configEpoch,
    flags: typeof view.flags === 'string' ? view.flags : view.flags?.join(','),
    replicas: view.replicas ?? view.slaves,
    sentinels: view.sentinels ?? view.others,
  };
  return Object.entries(facts).flatMap(([field, value]) => (value == null ? [] : [`${field} ${value}`]));
}
