/** Plays every fault on the example, and holds several collections of rules against what Prometheus saw. */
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

/** As the command gives rules with `for: 5m`. */
const FAULT_SEC = 480;

/** `written`: `name=path of a rule file` */
export function judged(written: readonly string[], runs: number): Collection[] {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = prepared.scenario;
  const installation = usualInstallation(deployment);
  const faults = faultsOf(deployment, FAULT_SEC * 1_000_000);
  const plays = faultPlays(prepared, faults, installation, FAULT_SEC);
  const books = written.map((each) => sortFiles([each.split('=')[1]!], []).book);
  const play = playing(
    { runs: plays, installation, seed: 1 },
    metricsOf(books.flatMap(({ groups }) => groups)),
  );
  const watched = books.map(() => faults.map((): Watched[] => []));
  for (let task = 0; task < runs * faults.length; task++) {
    const seen = play(task);
    for (const [place, { groups }] of books.entries()) {
      watched[place]![task % faults.length]!.push(seenBy(groups, seen, installation.evaluateEveryMs));
    }
  }
  return written.map((each, place) => {
    const book = books[place]!;
    const played = faults.map((fault, which): [Fault, Watched[]] => [fault, watched[place]![which]!]);
    return { name: each.split('=')[0]!, book, verdicts: judge(played, book) };
  });
}
