/** The runs behind the figures of `sentinelsim check`, as scenarios: what `run` plays, `explain` explains and `lab` shows. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { Finding } from '../../input/lint/find.ts';
import { counterexampleText } from '../../input/load/counterexampleFile.ts';
import { quoted } from '../../util/text/shellCommand.ts';
import { withoutSecrets } from '../lab/withoutSecrets.ts';

/** Writes each run once, under the name of the first rule that it is about; gives the commands that play them again. */
export function saveRuns(findings: readonly Finding[], folder: string): readonly string[] {
  mkdirSync(folder, { recursive: true });
  const seen = new Set<Scenario>();
  const names = new Map<string, number>();
  return findings.flatMap(({ rule, played }) => {
    if (played === undefined || seen.has(played.scenario)) return [];
    seen.add(played.scenario);
    const number = (names.get(rule.id) ?? 0) + 1;
    names.set(rule.id, number);
    const name = number === 1 ? rule.id : `${rule.id}-${number}`;
    const file = join(folder, `${name}.yaml`);
    const again = `sentinelsim run ${quoted(file)} --seed ${played.seed}`;
    const texts = { name, about: played.text, expect: [], head: [again] };
    writeFileSync(
      file,
      counterexampleText(withoutSecrets(played.scenario), { kind: 'arbitrary' }, folder, texts),
    );
    return [again];
  });
}
