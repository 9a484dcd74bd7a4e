/** The text of docs/clients.md. Every figure in it comes from runs, recordings or the scenarios that were played. */
import { writtenOptions } from '../../src/domain/clients/writing.ts';
import { between, list, roughly, setting } from '../../src/util/text/numbers.ts';
import { type Chosen, choose } from './choice.ts';
import type { Configuration } from './configurations.ts';
import { CLUSTER, FAULT_NAMES, FAULTS, type Fault, type FaultName } from './faults.ts';
import { type Measured, type Outcome, SEEDS, type Table } from './measure.ts';
import { recordedOutcome } from './recorded.ts';
import { pathsOf, writingOf } from './writing.ts';

/** What `min-replicas-to-write` changes, on servers that have it. */
export const GUARD = 'min-replicas-to-write 1';
export const GUARDED = ['hang', 'planned'] as const satisfies readonly FaultName[];
export type Guarded = Readonly<Record<(typeof GUARDED)[number], Measured>>;

const DEATHS = FAULT_NAMES.filter((name) => FAULTS[name].isDeath);

/** A client that waits for so many times as long as Sentinel needed has stayed with the dead master. */
const STAYS = 3;

const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;

function tableOf(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [row(head), row(head.map(() => '---')), ...rows.map(row)].join('\n');
}

const nameOf = ({ library, version }: Configuration) => `${library} ${version}`;
export const linkOf = (configuration: Configuration) =>
  `[${nameOf(configuration)}](#${configuration.library})`;

/** Gaps of up to 0.3 s are not told apart from none. */
const SHORTEST_GAP_MS = 300;
const MINUTES_FROM_MS = 120_000;

function waitText(waitMs: number): string {
  if (waitMs < SHORTEST_GAP_MS) return 'none';
  return waitMs < MINUTES_FROM_MS ? roughly(waitMs) : `${Math.round(waitMs / 60_000)} min`;
}

export const outcomeText = ({ waitMs, lost }: Outcome) =>
  lost === 0 ? waitText(waitMs) : `${waitText(waitMs)}, ${lost} lost`;

function longestWaitMs(table: Table, { client }: Configuration): number {
  return Math.max(...DEATHS.map((fault) => table[fault].outcomes.get(client)!.waitMs));
}

// --- Who stays with a dead master -------------------------------------------------------------------------------

const stays = (table: Table, fault: FaultName, { waitMs }: Outcome) =>
  FAULTS[fault].isDeath && waitMs > STAYS * table[fault].switchMs!;

const code = (text: string) => `\`${text}\``;

function mends(table: Table, chosen: readonly Chosen[]): string {
  const head = [
    'after the death of a master',
    'the longest wait as it comes',
    'what mends it',
    'the longest wait then',
  ];
  const rows = chosen.map(({ plain, mended }) => [
    linkOf(plain),
    waitText(longestWaitMs(table, plain)),
    mended === null ? unmended(table, plain) : briefly(mended),
    waitText(longestWaitMs(table, mended ?? plain)),
  ]);
  return tableOf(head, rows);
}

const briefly = ({ library, options }: Configuration) =>
  writtenOptions(library, options).map(code).join(', ');

function staysSomewhere(table: Table, { client }: Configuration): boolean {
  return DEATHS.some((fault) => stays(table, fault, table[fault].outcomes.get(client)!));
}

const unmended = (table: Table, plain: Configuration) =>
  staysSomewhere(table, plain) ? 'Nothing that was tried.' : 'Nothing has to be set.';

function opening(table: Table, chosen: readonly Chosen[]): string {
  const switches = DEATHS.map((fault) => table[fault].switchMs!);
  const staying = chosen
    .filter(({ plain }) => staysSomewhere(table, plain))
    .map(({ plain }) => ({ name: plain.library, waitMs: longestWaitMs(table, plain) }));
  const names = list(staying.filter(({ waitMs }) => waitMs >= MINUTES_FROM_MS).map(({ name }) => name));
  const others = staying
    .filter(({ waitMs }) => waitMs < MINUTES_FROM_MS)
    .map(({ name, waitMs }) => `, **${name}** for ${waitText(waitMs)}`);
  return `When a master dies, Sentinel names another one after ${between(Math.min(...switches), Math.max(...switches))}. Your application
follows when its client library notices, and that may take much longer: without further options **${names}** can stay with a dead
master for minutes${others.join('')}. These options mend it; what they cost stands below.`;
}

// --- The table --------------------------------------------------------------------------------------------------

function rowsOf(table: Table, { plain, mended }: Chosen): string[][] {
  const simulated = (configuration: Configuration) =>
    FAULT_NAMES.map((fault) => {
      const outcome = table[fault].outcomes.get(configuration.client)!;
      const text = outcomeText(outcome);
      return stays(table, fault, outcome) ? `**${text}**` : text;
    });
  const recorded = (configuration: Configuration) => {
    const outcomes = FAULT_NAMES.map((fault) => recordedOutcome(fault, configuration));
    const cells = outcomes.map((outcome) => (outcome === null ? '' : `*${outcomeText(outcome)}*`));
    return cells.some((cell) => cell !== '') ? [['*recorded*', ...cells]] : [];
  };
  return [
    [linkOf(plain), ...simulated(plain)],
    ...recorded(plain),
    ...(mended === null ? [] : [['with the options below', ...simulated(mended)], ...recorded(mended)]),
  ];
}

function faultTable(table: Table, chosen: readonly Chosen[]): string {
  const head = ['', ...FAULT_NAMES.map((fault) => FAULTS[fault].title)];
  return tableOf(
    head,
    chosen.flatMap((each) => rowsOf(table, each)),
  );
}

// --- One library ------------------------------------------------------------------------------------------------

function section(table: Table, { plain, mended }: Chosen): string {
  const { library } = plain;
  const title = `### ${library}`;
  if (mended === null) return `${title}\n\n${unmended(table, plain)}`;
  const writing = writingOf(library);
  const costs = pathsOf(mended.options).flatMap((path) => {
    const cost = writing.costs[path];
    return cost === undefined ? [] : [`- ${cost}`];
  });
  const block = `\`\`\`${writing.language}\n${writing.code(mended.options)}\n\`\`\``;
  return [title, writing.caution ?? '', block, costs.join('\n')].filter((part) => part !== '').join('\n\n');
}

// --- Servers ----------------------------------------------------------------------------------------------------

function guardTable(table: Table, guarded: Guarded, chosen: readonly Chosen[]): string {
  const head = GUARDED.flatMap((fault) => [FAULTS[fault].title as string, `with ${code(GUARD)}`]);
  const rows = chosen.map(({ plain }) => [
    nameOf(plain),
    ...GUARDED.flatMap((fault) =>
      [table, guarded].map((each) => outcomeText(each[fault].outcomes.get(plain.client)!)),
    ),
  ]);
  return tableOf(['as it comes', ...head], rows);
}

// --- The page ---------------------------------------------------------------------------------------------------

export function pageText(table: Table, guarded: Guarded): string {
  const chosen = choose(table);
  const faults = FAULT_NAMES.map((name) => {
    const { title, meaning, writeMs }: Fault = FAULTS[name];
    const pace =
      writeMs === undefined ? '' : ` This run is long, and applications write every ${setting(writeMs)}.`;
    return `- **${title}**: ${meaning}${pace}`;
  });
  const { downAfterSec, failoverTimeoutSec, writeMs } = CLUSTER;
  return `# Your client library decides how long an outage is

${opening(table, chosen)}

${mends(table, chosen)}

## Libraries and faults

The longest time without an acknowledged write, and the acknowledged writes that are lost. **Bold**: the library stays with a dead master. *Recorded*:
the same with the real library and a real Redis.

${faultTable(table, chosen)}

## What to set

${chosen.map((each) => section(table, each)).join('\n\n')}

## What only the servers can do

A master that was replaced takes writes until it hears of it: after it has hung, and after every \`SENTINEL FAILOVER\`. Applications that still have a
connection to it lose what they write there. With ${code(GUARD)} in the \`redis.conf\` of every server it refuses most of these writes: the
application waits longer, but it knows.

${guardTable(table, guarded, chosen)}

## How this was measured

One master, two replicas and three Sentinels, each on a machine of its own; quorum 2, \`down-after-milliseconds\` ${setting(downAfterSec * 1000)},
\`failover-timeout\` ${setting(failoverTimeoutSec * 1000)}. Every application writes a key of its own every ${setting(writeMs)}, the next one when the last is answered or has failed. All
of them are played side by side by the simulator, each fault with ${SEEDS} seeds; the table has the medians. In half of the seeds an application's machine is very busy
(\`busy\`, [waiting.md](waiting.md)): node-redis then has a gap in a planned failover, and on a quiet one mostly none.

${faults.join('\n')}

Your own cluster, library and options: put the client into a scenario file and play it with \`sentinelsim run\`.

\`\`\`yaml
clients:
  - { name: app, like: ioredis, options: { connectTimeout: 1000 }, write: 20ms }
\`\`\`

\`npx tsx scripts/clients.ts\` writes this page anew.
`;
}
