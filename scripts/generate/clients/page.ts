/**
 * Renders docs/reference/clients.md. Every figure in it comes from simulations, recordings or the scenario definitions.
 */

import { groupBy } from 'es-toolkit';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { libraryLabel } from '../../../src/domain/clients/libraryChoice.ts';
import { adviceFor } from '../../../src/domain/clients/optionFixes.ts';
import { PROFILES } from '../../../src/domain/clients/profiles.ts';
import {
  asLowerBound,
  formatExactMs,
  formatList,
  formatRoughTime,
  formatTimeRange,
} from '../../../src/util/text/format.ts';
import { type Configuration, SUBJECTS, type Subject } from './configurations.ts';
import { CLUSTER, FAULT_NAMES, FAULTS, type Fault, type FaultName } from './faults.ts';
import { librarySections } from './librarySections.ts';
import { type FaultResult, type FaultResults, type Outcome, SEEDS } from './measure.ts';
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
  return [row(head), `${'|---'.repeat(head.length)}|`, ...rows.map(row)].join('\n');
}

export const linkOf = ({ section, defaults }: Subject) => `[${libraryLabel(defaults.library)}](#${section})`;

/** Gaps shorter than this are shown as "none". */
const MIN_GAP_MS = 300;
const MINUTES_FROM_MS = 120_000;

function waitText(waitMs: number): string {
  if (waitMs < MIN_GAP_MS) return 'none';
  return waitMs < MINUTES_FROM_MS ? formatRoughTime(waitMs) : `${Math.round(waitMs / 60_000)} min`;
}

/** Where runs differ by more than this, as when a race decides, a median would hide one of the outcomes. */
const WIDE_SPREAD = { factor: 1.5, ms: 5000 };

export function outcomeText({
  waitMs,
  lost,
  isOpen,
  rangeMs: [minMs, maxMs] = [waitMs, waitMs],
}: Outcome): string {
  const isWide = maxMs > WIDE_SPREAD.factor * minMs && maxMs - minMs > WIDE_SPREAD.ms;
  const wait = isWide
    ? `${waitText(minMs)} to ${asLowerBound(waitText(maxMs), isOpen)}`
    : asLowerBound(waitText(waitMs), isOpen);
  return lost === 0 ? wait : `${wait}, ${lost} lost`;
}

function longestWaitMs(results: FaultResults, { client }: Configuration): number {
  return Math.max(...MASTER_FAILURES.map((fault) => results[fault].outcomes.get(client)!.waitMs));
}

// --- Summary: libraries that stay on a dead master --------------------------------------------------------------

const isStuck = (results: FaultResults, fault: FaultName, { waitMs }: Outcome) =>
  FAULTS[fault].isMasterFailure && waitMs > STUCK_FACTOR * results[fault].switchMs!;

const code = (text: string) => `\`${text}\``;

function introduction(results: FaultResults): string {
  const switches = MASTER_FAILURES.map((fault) => results[fault].switchMs!);
  const stuck = SUBJECTS.filter(({ defaults }) => longestWaitMs(results, defaults) >= MINUTES_FROM_MS);
  const names = formatList([...new Set(stuck.map(({ section }) => section))]);
  return `Sentinel reports a new master ${formatTimeRange(Math.min(...switches), Math.max(...switches))} after a failure, but writes resume only when the client library notices.
With default options, **${names}** can wait for minutes. \`sentinelsim run DEPLOYMENT --client NAME\` measures your own deployment.`;
}

// --- The table of libraries and faults --------------------------------------------------------------------------

/** The simulated row of a configuration, and below it that of the real library if there is one. */
function rowsOf(results: FaultResults, name: string, configuration: Configuration): string[][] {
  const simulated = FAULT_NAMES.map((fault) => {
    const outcome = results[fault].outcomes.get(configuration.client)!;
    return isStuck(results, fault, outcome) ? `**${outcomeText(outcome)}**` : outcomeText(outcome);
  });
  const real = FAULT_NAMES.map((fault) => {
    const outcome = recordedOutcome(fault, configuration);
    return outcome === null ? '' : `*${outcomeText(outcome)}*`;
  });
  const { library } = configuration;
  const isTrusted = library.framework === undefined || adviceFor(library).evidence === 'recorded';
  const isRecorded = isTrusted && real.some((cell) => cell !== '');
  return [[name, ...simulated], ...(isRecorded ? [['*real*', ...real]] : [])];
}

function faultTable(results: FaultResults): string {
  return tableOf(
    ['client', ...FAULT_NAMES.map((fault) => FAULTS[fault].title)],
    SUBJECTS.flatMap((subject) => [
      ...rowsOf(results, linkOf(subject), subject.defaults),
      ...(subject.tuned === null ? [] : rowsOf(results, 'tuned', subject.tuned)),
    ]),
  );
}

// --- The effect of min-replicas-to-write ------------------------------------------------------------------------

/** One row for the libraries with the same outcomes. The figures without the setting are in the main table. */
function minReplicasTable(results: MinReplicasResults): string {
  const cellsOf = ({ defaults }: Subject) =>
    MIN_REPLICAS_FAULTS.map((fault) => outcomeText(results[fault].outcomes.get(defaults.client)!));
  const rows = Object.values(groupBy(SUBJECTS, (subject) => cellsOf(subject).join())).map((subjects) => [
    subjects.map(({ defaults }) => libraryLabel(defaults.library)).join(', '),
    ...cellsOf(subjects[0]!),
  ]);
  return tableOf(['client', ...MIN_REPLICAS_FAULTS.map((fault) => FAULTS[fault].title)], rows);
}

// --- The page ---------------------------------------------------------------------------------------------------

/** The libraries whose bare name does not mean the current release. */
function olderBareNames(): string {
  const models = Object.keys(PROFILES).map((name) => findLibrary(name)!);
  return formatList(
    models
      .filter(({ version, versions }) => version !== versions.at(-1))
      .map(({ library, version }) => `${library} ${version}`),
  );
}

export function pageText(results: FaultResults, minReplicasResults: MinReplicasResults): string {
  const faults = FAULT_NAMES.map((name) => {
    const { title, description, writeMs }: Fault = FAULTS[name];
    const pace = writeMs === undefined ? '' : ` Clients write every ${formatExactMs(writeMs)}.`;
    return `- **${title}**: ${description}${pace}`;
  });
  const { downAfterSec, failoverTimeoutSec, writeMs } = CLUSTER;
  return `# Client libraries

${introduction(results)}

## Write downtime and lost writes

A **bold** outage is over three times as long as the failover. The row "tuned" has the recommended options. A *real* row has the medians of the real library with the same options, recorded against
real Redis. Where it is missing, the model was read from the library's source.

${faultTable(results)}

## Recommended options

A command that times out may still have executed, and a resent one may execute twice. Blocking commands (\`BLPOP\`, \`XREAD BLOCK\`) must block
for less than the client's timeout, or use [a separate client](#blocking-clients-and-subscribers).

${librarySections().join('\n\n')}

## Passing options

In \`--client\`, write the library's options after its name, as YAML or JSON. In a scenario, the same mapping is the client's \`options\`.

\`\`\`sh
npx sentinelsim run example:basic --client "ioredis { socketTimeout: 2000 }"
npx sentinelsim run example:basic --client "redis-py { sentinel: { socket_timeout: 1, sentinel_kwargs: { socket_timeout: 1, retry: 'Retry(NoBackoff(), 0)' } } }"
\`\`\`

redis-py takes its options in several calls, so they are nested under the name of the call:

| key | holds the arguments of |
|---|---|
| \`sentinel\` | \`Sentinel()\`. They apply to the connections to the servers. |
| \`sentinel_kwargs\`, inside \`sentinel\` | the connections to the Sentinels. Without it, these get the \`socket_*\` arguments of \`Sentinel()\`. |
| \`master_for\`, \`slave_for\` | these two calls. They override those of \`Sentinel()\`. |

In \`--change\` and \`--vary\`, join nested names with dots: \`--change client=redis-py --change sentinel.socket_timeout=1\`.

## Versions and passwords

| where the library is named | version |
|---|---|
| \`redis-py@7.4\` | that one, or else the nearest modelled one, and the report says so |
| detected in a service's build folder, or \`--client redis-py\` | that of the project's lock file, else the newest modelled one that its manifest allows, else the current release |
| \`redis-py\` in a scenario or study file | fixed, so that files keep their meaning: ${olderBareNames()}; for the others, still the current release |

Detection reads the files of npm, Yarn, pnpm, pip, Poetry, uv, PDM, Pipenv, Go, Maven, Gradle, NuGet and Bundler. The name of a framework, such as
\`--client celery\` or \`spring-boot@3.4\`, selects its library, its default options and its form of advice.

A client sends the passwords in its library's own options (\`sentinelPassword\`, \`sentinel_kwargs\`), or else those of the scenario keys \`password\` and
\`sentinelPassword\`. If it is given none, it has those of its \`deployment\`, and the Assumes row says so. With an inline \`topology\` it has none.

After \`WRONGPASS\` a client gives up the connection, even if the user \`default\` needs no password. Only StackExchange.Redis carries on as that user.

## Limiting lost writes

After a pause or \`SENTINEL FAILOVER\`, the old master accepts writes until it is demoted, and they are lost. ${code(MIN_REPLICAS_SETTING)} on every
server refuses most of them. The trade-off is more write downtime. With it and default client options:

${minReplicasTable(minReplicasResults)}

## Method

One master, two replicas and three Sentinels on separate hosts; quorum 2, \`down-after-milliseconds\` ${downAfterSec * 1000}, \`failover-timeout\` ${failoverTimeoutSec * 1000}.
Each client writes every ${formatExactMs(writeMs)}, one request at a time. Figures are medians of ${SEEDS} seeds, or ranges where they differ widely. Half of the seeds load the client's CPU by up to 60 %, and the others by 84 to 94 %,
which causes node-redis's downtime in a planned failover. Real lost writes are scaled to this write rate.

${faults.join('\n')}
`;
}
