/**
 * Renders docs/clients.md. Every figure in it comes from simulations, recordings or the scenario definitions.
 */
import { formatLibraryOptions } from '../../src/domain/clients/formatOptions.ts';
import { formatExactMs, formatList, formatRoughTime, formatTimeRange } from '../../src/util/text/format.ts';
import { optionPathsOf, snippetOf } from './codeSnippets.ts';
import type { Configuration } from './configurations.ts';
import { CLUSTER, FAULT_NAMES, FAULTS, type Fault, type FaultName } from './faults.ts';
import { type FaultResult, type FaultResults, type Outcome, SEEDS } from './measure.ts';
import { type Recommendation, recommendOptions } from './recommendations.ts';
import { recordedOutcome } from './recordedOutcomes.ts';

/** The server setting whose effect the page shows in a separate table. */
export const MIN_REPLICAS_SETTING = 'min-replicas-to-write 1';
export const MIN_REPLICAS_FAULTS = ['hang', 'planned'] as const satisfies readonly FaultName[];
export type MinReplicasResults = Readonly<Record<(typeof MIN_REPLICAS_FAULTS)[number], FaultResult>>;

const MASTER_FAILURES = FAULT_NAMES.filter((name) => FAULTS[name].isMasterFailure);

/** A client counts as stuck on the dead master if its outage exceeds the failover time by this factor. */
const STUCK_FACTOR = 3;

const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;

function tableOf(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [row(head), row(head.map(() => '---')), ...rows.map(row)].join('\n');
}

const nameOf = ({ library, version }: Configuration) => `${library} ${version}`;
export const linkOf = (configuration: Configuration) =>
  `[${nameOf(configuration)}](#${configuration.library})`;

/** Gaps shorter than this are shown as "none". */
const MIN_GAP_MS = 300;
const MINUTES_FROM_MS = 120_000;

function waitText(waitMs: number): string {
  if (waitMs < MIN_GAP_MS) return 'none';
  return waitMs < MINUTES_FROM_MS ? formatRoughTime(waitMs) : `${Math.round(waitMs / 60_000)} min`;
}

export const outcomeText = ({ waitMs, lost }: Outcome) =>
  lost === 0 ? waitText(waitMs) : `${waitText(waitMs)}, ${lost} lost`;

function longestWaitMs(results: FaultResults, { client }: Configuration): number {
  return Math.max(...MASTER_FAILURES.map((fault) => results[fault].outcomes.get(client)!.waitMs));
}

// --- Summary: libraries that stay on a dead master --------------------------------------------------------------

const isStuck = (results: FaultResults, fault: FaultName, { waitMs }: Outcome) =>
  FAULTS[fault].isMasterFailure && waitMs > STUCK_FACTOR * results[fault].switchMs!;

const code = (text: string) => `\`${text}\``;

function recommendationTable(results: FaultResults, recommendations: readonly Recommendation[]): string {
  const head = [
    'after the death of a master',
    'the longest wait as it comes',
    'what mends it',
    'the longest wait then',
  ];
  const rows = recommendations.map(({ defaults, recommended }) => [
    linkOf(defaults),
    waitText(longestWaitMs(results, defaults)),
    recommended === null ? noRecommendationText(results, defaults) : optionsSummary(recommended),
    waitText(longestWaitMs(results, recommended ?? defaults)),
  ]);
  return tableOf(head, rows);
}

const optionsSummary = ({ library, options }: Configuration) =>
  formatLibraryOptions(library, options).map(code).join(', ');

function isStuckInAnyFault(results: FaultResults, { client }: Configuration): boolean {
  return MASTER_FAILURES.some((fault) => isStuck(results, fault, results[fault].outcomes.get(client)!));
}

const noRecommendationText = (results: FaultResults, plain: Configuration) =>
  isStuckInAnyFault(results, plain) ? 'Nothing that was tried.' : 'Nothing has to be set.';

function introduction(results: FaultResults, recommendations: readonly Recommendation[]): string {
  const switches = MASTER_FAILURES.map((fault) => results[fault].switchMs!);
  const stuck = recommendations
    .filter(({ defaults }) => isStuckInAnyFault(results, defaults))
    .map(({ defaults }) => ({ name: defaults.library, waitMs: longestWaitMs(results, defaults) }));
  const names = formatList(stuck.filter(({ waitMs }) => waitMs >= MINUTES_FROM_MS).map(({ name }) => name));
  const others = stuck
    .filter(({ waitMs }) => waitMs < MINUTES_FROM_MS)
    .map(({ name, waitMs }) => `, **${name}** for ${waitText(waitMs)}`);
  return `When a master dies, Sentinel names another one after ${formatTimeRange(Math.min(...switches), Math.max(...switches))}. Your application
follows when its client library notices, and that may take much longer: without further options **${names}** can stay with a dead
master for minutes${others.join('')}. These options mend it; what they cost stands below.`;
}

// --- The table of libraries and faults --------------------------------------------------------------------------

function rowsOf(results: FaultResults, { defaults, recommended }: Recommendation): string[][] {
  const simulated = (configuration: Configuration) =>
    FAULT_NAMES.map((fault) => {
      const outcome = results[fault].outcomes.get(configuration.client)!;
      const text = outcomeText(outcome);
      return isStuck(results, fault, outcome) ? `**${text}**` : text;
    });
  const recorded = (configuration: Configuration) => {
    const outcomes = FAULT_NAMES.map((fault) => recordedOutcome(fault, configuration));
    const cells = outcomes.map((outcome) => (outcome === null ? '' : `*${outcomeText(outcome)}*`));
    return cells.some((cell) => cell !== '') ? [['*recorded*', ...cells]] : [];
  };
  return [
    [linkOf(defaults), ...simulated(defaults)],
    ...recorded(defaults),
    ...(recommended === null
      ? []
      : [['with the options below', ...simulated(recommended)], ...recorded(recommended)]),
  ];
}

function faultTable(results: FaultResults, recommendations: readonly Recommendation[]): string {
  const head = ['', ...FAULT_NAMES.map((fault) => FAULTS[fault].title)];
  return tableOf(
    head,
    recommendations.flatMap((each) => rowsOf(results, each)),
  );
}

// --- The section for one library --------------------------------------------------------------------------------

function librarySection(results: FaultResults, { defaults, recommended }: Recommendation): string {
  const { library } = defaults;
  const title = `### ${library}`;
  if (recommended === null) return `${title}\n\n${noRecommendationText(results, defaults)}`;
  const snippet = snippetOf(library);
  const costs = optionPathsOf(recommended.options).flatMap((path) => {
    const cost = snippet.costs[path];
    return cost === undefined ? [] : [`- ${cost}`];
  });
  const block = `\`\`\`${snippet.language}\n${snippet.code(recommended.options)}\n\`\`\``;
  return [title, snippet.caution ?? '', block, costs.join('\n')].filter((part) => part !== '').join('\n\n');
}

// --- The effect of min-replicas-to-write ------------------------------------------------------------------------

function minReplicasTable(
  results: FaultResults,
  minReplicasResults: MinReplicasResults,
  recommendations: readonly Recommendation[],
): string {
  const head = MIN_REPLICAS_FAULTS.flatMap((fault) => [
    FAULTS[fault].title as string,
    `with ${code(MIN_REPLICAS_SETTING)}`,
  ]);
  const rows = recommendations.map(({ defaults }) => [
    nameOf(defaults),
    ...MIN_REPLICAS_FAULTS.flatMap((fault) =>
      [results, minReplicasResults].map((each) => outcomeText(each[fault].outcomes.get(defaults.client)!)),
    ),
  ]);
  return tableOf(['as it comes', ...head], rows);
}

// --- The page ---------------------------------------------------------------------------------------------------

export function pageText(results: FaultResults, minReplicasResults: MinReplicasResults): string {
  const recommendations = recommendOptions(results);
  const faults = FAULT_NAMES.map((name) => {
    const { title, description, writeMs }: Fault = FAULTS[name];
    const pace =
      writeMs === undefined
        ? ''
        : ` This run is long, and applications write every ${formatExactMs(writeMs)}.`;
    return `- **${title}**: ${description}${pace}`;
  });
  const { downAfterSec, failoverTimeoutSec, writeMs } = CLUSTER;
  return `# Your client library decides how long an outage is

${introduction(results, recommendations)}

${recommendationTable(results, recommendations)}

## Libraries and faults

The longest time without an acknowledged write, and the acknowledged writes that are lost. **Bold**: the library stays with a dead master. *Recorded*:
the same with the real library and a real Redis.

${faultTable(results, recommendations)}

## What to set

${recommendations.map((each) => librarySection(results, each)).join('\n\n')}

## What only the servers can do

A master that was replaced takes writes until it hears of it: after it has hung, and after every \`SENTINEL FAILOVER\`. Applications that still have a
connection to it lose what they write there. With ${code(MIN_REPLICAS_SETTING)} in the \`redis.conf\` of every server it refuses most of these writes: the
application waits longer, but it knows.

${minReplicasTable(results, minReplicasResults, recommendations)}

## How this was measured

One master, two replicas and three Sentinels, each on a machine of its own; quorum 2, \`down-after-milliseconds\` ${formatExactMs(downAfterSec * 1000)},
\`failover-timeout\` ${formatExactMs(failoverTimeoutSec * 1000)}. Every application writes a key of its own every ${formatExactMs(writeMs)}, the next one when the last is answered or has failed. All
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
