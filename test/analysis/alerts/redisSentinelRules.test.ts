/** The project's own rule file: it tells of every loss that `survive` plays within a minute, and is silent while all is well. */
import { expect, it } from 'vitest';
import { faultPlays } from '../../../src/analysis/alerts/faultPlays.ts';
import { type Fault, faultsOf, HEALTHY } from '../../../src/analysis/alerts/faults.ts';
import { sortFiles } from '../../../src/analysis/alerts/files.ts';
import { usualInstallation } from '../../../src/analysis/alerts/installation.ts';
import { type Watched, watching } from '../../../src/analysis/alerts/playing.ts';
import { blowOf, groundsOf, lossesOf } from '../../../src/analysis/survive/losses.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

const { book } = sortFiles(['examples/alerts/redis-sentinel.yml'], []);
const WITHIN_SEC = 60;
/** Each loss meets another seed. */
const SEED = Number(process.env.FC_SEED ?? 1);

function played(faults: readonly Fault[], forSec: number): Watched[] {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = groundsOf(prepared.scenario.deployment)[0]!;
  const placed = { ...prepared, scenario: { ...prepared.scenario, deployment } };
  const installation = usualInstallation(deployment);
  return faultPlays(placed, faults, installation, forSec).map((run, place) => {
    const data = { runs: [run], installation, groups: book.groups, seed: SEED + place, looks: 1 };
    return watching(data)(0);
  });
}

it('every loss of one and of two raises an alert within a minute', { timeout: 120_000 }, () => {
  const ground = groundsOf(prepare('examples/redis-ha').scenario.deployment)[0]!;
  const faults = lossesOf(ground).map((loss): Fault => {
    const { begin } = blowOf(loss, ground.deployment);
    const name = `${loss.parts.map((part) => part.name).join(' + ')} (${loss.form})`;
    return { name, kind: name, text: name, group: 0, timeline: begin.map((verb) => ({ atUs: 0, verb })) };
  });
  expect(faults.length).toBeGreaterThan(100);
  const late = played(faults, WITHIN_SEC).flatMap(({ fired }, place) => {
    const firstMs = Math.min(...fired.map((each) => each.firstMs));
    return firstMs <= WITHIN_SEC * 1000 ? [] : faults[place]!.name;
  });
  expect(late).toEqual([]);
});

it('nothing fires in a healthy week, and in a planned failover', () => {
  const planned = faultsOf(prepare('examples/redis-ha').scenario.deployment, 0).find(
    ({ name }) => name === 'planned',
  )!;
  const runs = played([HEALTHY, ...new Array<Fault>(10).fill(planned)], 300);
  expect(runs.flatMap(({ fired, late }) => [...fired, ...late])).toEqual([]);
});
