/**
 * Simulates every fault on the example deployment and evaluates several alert rule collections against the
 * scraped metrics.
 */
import { faultPlays } from '../../src/analysis/alerts/faultPlays.ts';
import { type Fault, faultsOf } from '../../src/analysis/alerts/faults.ts';
import { sortFiles } from '../../src/analysis/alerts/files.ts';
import { metricsOf } from '../../src/analysis/alerts/firings.ts';
import { usualInstallation } from '../../src/analysis/alerts/installation.ts';
import { playing, seenBy, type Watched } from '../../src/analysis/alerts/playing.ts';
import type { RuleBook } from '../../src/analysis/alerts/rules/rule.ts';
import { judge, type Verdicts } from '../../src/analysis/alerts/verdicts.ts';
import { prepare } from '../../src/input/load/prepare.ts';

export interface Collection {
  readonly name: string;
  readonly book: RuleBook;
  readonly verdicts: Verdicts;
}

/** The fault duration that `sentinelsim alerts` uses for rules with `for: 5m`. */
const FAULT_SEC = 480;

/**
 * Evaluates each collection on `runs` runs per fault. Each entry of `specs` has the form
 * `name=path/to/rules.yml`.
 */
export function judged(specs: readonly string[], runs: number): Collection[] {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = prepared.scenario;
  const installation = usualInstallation(deployment);
  const faults = faultsOf(deployment, FAULT_SEC * 1_000_000);
  const faultRuns = faultPlays(prepared, faults, installation, FAULT_SEC);
  const books = specs.map((each) => sortFiles([each.split('=')[1]!], []).book);
  const runTask = playing(
    { runs: faultRuns, installation, seed: 1 },
    metricsOf(books.flatMap(({ groups }) => groups)),
  );
  const observations = books.map(() => faults.map((): Watched[] => []));
  for (let task = 0; task < runs * faults.length; task++) {
    const scraped = runTask(task);
    for (const [index, { groups }] of books.entries()) {
      observations[index]![task % faults.length]!.push(seenBy(groups, scraped, installation.evaluateEveryMs));
    }
  }
  return specs.map((each, index) => {
    const book = books[index]!;
    const observationsByFault = faults.map((fault, faultIndex): [Fault, Watched[]] => [
      fault,
      observations[index]![faultIndex]!,
    ]);
    return { name: each.split('=')[0]!, book, verdicts: judge(observationsByFault, book) };
  });
}
