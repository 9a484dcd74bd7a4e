/** A simulated run as the truth about its logs, and excerpts of those logs as people paste them. */
import fc from 'fast-check';
import { unixUs } from '../../../../../models/calendar.ts';
import { nodeLogOf } from '../../../../../src/addons/runbooks/console/nodeLog.ts';
import { eventsWithStartUp } from '../../../../../src/domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../../../../src/domain/scenario/preparedRun.ts';
import { Simulation } from '../../../../../src/simulation/run/simulation.ts';

export type FullRun = ReturnType<typeof simulateWithLogs>;

export function simulateWithLogs(
  prepared: PreparedRun,
  seed: number,
  observe?: (simulation: Simulation) => void,
) {
  const simulation = new Simulation(prepared, seed, { literalTicks: false, keepsLogs: true });
  observe?.(simulation);
  simulation.runTo();
  const document = simulation.document();
  const { world, nameByAddress } = simulation.cluster;
  const { redis, sentinels } = prepared.scenario.deployment;
  const zeroMs = unixUs(simulation.zeroUs + world.state.machines[0]!.clockOffsetUs) / 1000;
  const logs = [...redis, ...sentinels].map(({ name }, index) => {
    let t = Number.NEGATIVE_INFINITY;
    const lines = nodeLogOf(simulation, name).map((text) => {
      const stamp = /^\d+:. (\d+ \w+ \d+ \S+)/.exec(text)?.[1];
      if (stamp !== undefined) t = Date.parse(`${stamp} UTC`) - zeroMs;
      return { t, text };
    });
    return { node: name, alias: `node-${index}`, lines };
  });
  const ids = logs.flatMap(({ node, lines }) =>
    lines
      .flatMap(({ text }) => /Sentinel ID is (\w+)/.exec(text)?.slice(1) ?? [])
      .map((id) => ({ id, node })),
  );
  /** The node behind a name in an explanation. */
  const nodeOf = (name: string): string => {
    const host = name.replace(/:\d+$|^\(unresolved\)$/, '');
    const start = /^(?:sentinel-)?([0-9a-f]{8,40})$/.exec(name)?.[1];
    return (
      logs.find(({ alias }) => alias === name)?.node ??
      ids.find(({ id }) => start !== undefined && id.startsWith(start))?.node ??
      nameByAddress.get(host) ??
      host
    );
  };
  return { events: eventsWithStartUp(document), zeroMs, logs, nodeOf };
}

const share = fc.integer({ min: 0, max: 1000 }).map((value) => value / 1000);

/** Which nodes and which time an excerpt keeps, and how it is pasted. */
export const excerptPlans = fc.record({
  nodes: fc.uniqueArray(fc.nat(20), { minLength: 1, maxLength: 8 }),
  /** As shares of all lines. With `hasOwnWindows`, they differ between nodes. */
  window: fc.oneof(
    fc.constant([0, 1]),
    fc.tuple(share, fc.constant(1)),
    fc.tuple(fc.constant(0), share),
    fc.tuple(share, share),
    fc.tuple(share, share),
  ),
  hasOwnWindows: fc.boolean(),
  /** Lines in the middle of each log are replaced with `...`. */
  gap: fc.option(fc.tuple(share, fc.integer({ min: 1, max: 12 })), { freq: 2 }),
  form: fc.constantFrom('files', 'files', 'compose', 'newest first', 'markdown'),
});

export type ExcerptPlan = typeof excerptPlans extends fc.Arbitrary<infer Plan> ? Plan : never;

/** The files of an excerpt. Their names say nothing about the nodes. */
export function excerptOf({ logs }: FullRun, plan: ExcerptPlan): Record<string, string> {
  const times = logs.flatMap(({ lines }) => lines.map(({ t }) => t)).sort((a, b) => a - b);
  const timeAt = (part: number) => times[Math.round(Math.min(1, part) * (times.length - 1))]!;
  const [from, to] = plan.window.toSorted((a, b) => a - b) as [number, number];
  const kept = [...new Set(plan.nodes.map((index) => logs[index % logs.length]!))].flatMap((log, index) => {
    const shift = plan.hasOwnWindows ? index * 0.07 : 0;
    const lines = log.lines.filter(({ t }) => t >= timeAt(from + shift) && t <= timeAt(to + shift));
    const gapAt = Math.floor((plan.gap?.[0] ?? 0) * lines.length);
    if (plan.gap !== null && gapAt > 0)
      lines.splice(gapAt, plan.gap[1], { t: lines[gapAt - 1]!.t, text: '...' });
    return lines.some(({ text }) => /^\d+:[XMS] /.test(text)) ? [{ alias: log.alias, lines }] : [];
  });
  const textOf = (lines: readonly { text: string }[]) => lines.map(({ text }) => text).join('\n');
  if (kept.length === 0) return {};
  if (plan.form === 'markdown')
    return {
      'issue.md': kept
        .map(({ alias, lines }) => `Log of ${alias}:\n\`\`\`\n${textOf(lines)}\n\`\`\`\n`)
        .join('\n'),
    };
  if (plan.form === 'compose') {
    const all = kept.flatMap(({ alias, lines }) =>
      lines.map(({ t, text }) => ({ t, text: `${alias}  | ${text}` })),
    );
    return { 'all.log': textOf(all.sort((a, b) => a.t - b.t)) };
  }
  const inOrder = (lines: { text: string }[]) => (plan.form === 'files' ? lines : lines.toReversed());
  return Object.fromEntries(kept.map(({ alias, lines }) => [`${alias}.log`, textOf(inOrder(lines))]));
}
