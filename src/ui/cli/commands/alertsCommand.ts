/** The stage of `sentinelsim alerts`: plays a scenario, or every fault of a deployment, and tells which alerts fire. */
import { closeSync, writeSync } from 'node:fs';
import { metricsText } from '../../../analysis/alerts/exposition.ts';
import { faultPlays } from '../../../analysis/alerts/faultPlays.ts';
import { type Fault, faultsOf } from '../../../analysis/alerts/faults.ts';
import { sortFiles } from '../../../analysis/alerts/files.ts';
import { type Installation, usualInstallation } from '../../../analysis/alerts/installation.ts';
import { AFTERMATH_MS, monitored } from '../../../analysis/alerts/monitoring.ts';
import { type Played, type Plays, type Watched, watching } from '../../../analysis/alerts/playing.ts';
import { installationOf } from '../../../analysis/alerts/prometheus/targets.ts';
import type { RuleBook } from '../../../analysis/alerts/rules/rule.ts';
import { tallied } from '../../../analysis/alerts/tally.ts';
import { isAlerted, judge } from '../../../analysis/alerts/verdicts.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { prepare } from '../../../input/load/prepare.ts';
import { suggestion } from '../../../util/parsing/nearest.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { createPaint, type Paint } from '../../../util/text/paint.ts';
import { faultsText } from '../../report/alerts/faultsText.ts';
import { alertNames, scenarioText } from '../../report/alerts/scenarioText.ts';
import type { AlertsRequest } from '../arguments/alertsArguments.ts';
import { openFile } from '../outFiles.ts';
import { playSeeds } from '../playSeeds.ts';
import { type Output, printComplaint, printDiagnostics, printText } from '../printing.ts';
import { UsageError } from '../usageError.ts';
import { EXIT_FAILED, EXIT_HELD, EXIT_INTERRUPTED } from './runCommand.ts';

/** Nobody mends a fault for so long; rules that wait longer get more. */
const FAULT_SEC = 180;

/** At each run of a scenario. */
const LOOKS = 4;

function targetAmong(others: readonly string[]): string {
  if (others.length === 1) return others[0]!;
  const found = others.length === 0 ? 'there is none' : `there are ${others.length}: ${others.join(', ')}`;
  throw new UsageError(
    `error: one deployment or scenario is needed beside the rules, and ${found}\nSee sentinelsim alerts --help.`,
  );
}

/** Long enough for the most patient rule. */
function faultSec({ groups }: RuleBook): number {
  const waits = groups.flatMap(({ rules }) => rules.map(({ forMs }) => forMs));
  return FAULT_SEC + Math.ceil(Math.max(0, ...waits) / 1000);
}

function faultsFor(request: AlertsRequest, prepared: PreparedRun, forSec: number): Fault[] {
  const faults = faultsOf(prepared.scenario.deployment, forSec * 1_000_000);
  const { except = [] } = request;
  const names = faults.filter(({ isHarmless }) => !isHarmless).map(({ name }) => name);
  const stranger = except.find((name) => !names.includes(name));
  if (stranger !== undefined) {
    const hint = suggestion(stranger, names);
    throw new UsageError(
      `error: --except ${stranger}: the faults are ${names.join(', ')}${hint === '' ? '' : `; ${hint}`}`,
    );
  }
  return faults.filter(({ name }) => !except.includes(name));
}

/** A scenario is one run, and a deployment has one for each fault. */
function playsFor(
  prepared: PreparedRun,
  faults: readonly Fault[],
  installation: Installation,
  forSec: number,
): Played[] {
  if (prepared.isDeployment) return faultPlays(prepared, faults, installation, forSec);
  return [{ prepared: monitored(prepared, installation, AFTERMATH_MS), application: 0, isHealthy: false }];
}

function writeMetrics(path: string, { runs, installation, seed }: Plays, faults: readonly Fault[]): void {
  const file = openFile('--metrics', path)!;
  for (const piece of metricsText(runs, faults, installation, seed)) writeSync(file, piece);
  closeSync(file);
}

/** What is printed, and the exit status. */
type Answer = readonly [text: string, status: number];

function scenarioAnswer(
  { json, runs }: AlertsRequest,
  { installation }: Plays,
  book: RuleBook,
  watched: readonly Watched[],
  paint: Paint,
): Answer {
  const alerts = tallied(watched.flatMap(({ fired, again }) => [fired, ...again]));
  const silent = alertNames(book).filter((name) => alerts.every(({ alert }) => alert !== name));
  const { unjudged } = book;
  const text = json
    ? JSON.stringify({ alerts, silent, unjudged })
    : scenarioText(alerts, book, installation, runs, paint);
  return [text, EXIT_HELD];
}

function faultsAnswer(
  { json }: AlertsRequest,
  { installation }: Plays,
  book: RuleBook,
  watched: readonly Watched[],
  faults: readonly Fault[],
  paint: Paint,
): Answer {
  const runsOf = (place: number) => watched.filter((_, task) => task % faults.length === place);
  const verdicts = judge(
    faults.map((fault, place) => [fault, runsOf(place)]),
    book,
  );
  const { useful, ...rest } = verdicts;
  const text = json
    ? JSON.stringify({ ...rest, useful: Object.fromEntries(useful), unjudged: book.unjudged })
    : faultsText(verdicts, book, installation, paint);
  return [text, verdicts.faults.every((each) => isAlerted(each, verdicts)) ? EXIT_HELD : EXIT_FAILED];
}

/** Carries the request out and gives the exit status. */
export async function alertsCommand(
  request: AlertsRequest,
  worker: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  const { runs, seed, metrics } = request;
  const warnings: Problems = [];
  const { book, config, others } = sortFiles(request.files, warnings);
  const prepared = prepare(targetAmong(others), request);
  const { isDeployment, scenario } = prepared;
  const installation =
    config === null ? usualInstallation(scenario.deployment) : installationOf(config, prepared, warnings);
  printDiagnostics(output, warnings);
  if (alertNames(book).length === 0) {
    throw new UsageError('error: there is no alert that can be judged: name a rule file of Prometheus');
  }
  const forSec = faultSec(book);
  const faults = isDeployment ? faultsFor(request, prepared, forSec) : [];
  const plays: Plays = {
    runs: playsFor(prepared, faults, installation, forSec),
    ...{ installation, groups: book.groups, seed, looks: isDeployment ? 1 : LOOKS },
  };
  if (metrics !== undefined) writeMetrics(metrics, plays, faults);
  const tasks = { seed: 0, runs: runs * plays.runs.length };
  const work = { name: 'alerts', data: plays, perform: watching };
  const watched: Watched[] = [];
  for await (const run of playSeeds(work, tasks, worker, output, interrupted)) watched.push(run);
  if (interrupted.aborted) {
    printComplaint(output, `interrupted after ${watched.length} of ${tasks.runs} runs`);
    return EXIT_INTERRUPTED;
  }
  const paint = createPaint(output.colour);
  const [text, status] = isDeployment
    ? faultsAnswer(request, plays, book, watched, faults, paint)
    : scenarioAnswer(request, plays, book, watched, paint);
  printText(output, text);
  return status;
}
