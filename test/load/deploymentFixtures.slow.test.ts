/**
 * Checks each fixture in test/deployments, one per way of writing a deployment, against its `expected.yaml`.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Deployment } from '../../src/domain/deployment/deployment.ts';
import { explainRun, whyNoFailover } from '../../src/explain/explain.ts';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { prepare } from '../../src/load/prepare.ts';
import { configuredMastersOf } from '../../src/simulation/run/masterGroups.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';
import { lintContextOf } from '../../src/verdict/check/loadLintContext.ts';
import { reportText } from '../commands/run/report/reportText.ts';
import { diagnosticsOf } from '../support/inputFiles.ts';

const FOLDER = 'test/deployments';

/** The contents of `expected.yaml`. */
interface Expected {
  /** The subfolder with the compose file. Defaults to the fixture's folder. */
  readonly folder?: string;
  readonly master: string;
  readonly replicas: readonly string[];
  readonly sentinels: readonly string[];
  readonly quorum?: number;
  readonly downAfterMs?: number;
  readonly password?: string;
  /** Whether killing the master leads to a failover. Defaults to true. */
  readonly failsOver?: boolean;
  /** The role of each listed server right after its container restarts. */
  readonly startedAgain?: Readonly<Record<string, 'master' | 'replica'>>;
  /** Text expected in the verdict, the first paragraph of the run report. */
  readonly says?: string;
  /** True if the verdict ends with that text, so that no caution follows. */
  readonly saysNoMore?: true;
  /** Text expected in the notes and warnings from loading. */
  readonly told?: string;
  /** Text expected in the error, for a deployment that does not start. */
  readonly error?: string;
}

function factsOf({ redis, sentinels }: Deployment, expected: Expected): Partial<Expected> {
  const [master] = sentinels[0]!.config.masters;
  const facts = {
    quorum: master!.quorum,
    downAfterMs: master!.downAfterMs,
    password: redis[0]!.config.requirepass,
  };
  return Object.fromEntries(Object.entries(facts).filter(([name]) => name in expected));
}

describe.each(readdirSync(FOLDER))('%s', (name) => {
  const expected: Expected = parse(readFileSync(join(FOLDER, name, 'expected.yaml'), 'utf8'));
  const folder = join(FOLDER, name, expected.folder ?? '');

  if (expected.error !== undefined) {
    test('fails to load with the expected error', () => {
      const text = JSON.stringify(diagnosticsOf(() => loadDeployment(folder)));
      expect(text).toMatch(expected.error!);
    });
    return;
  }

  test('has the expected nodes and settings', () => {
    const deployment = loadDeployment(folder);
    const {
      folder: _,
      failsOver,
      startedAgain: _1,
      says,
      saysNoMore,
      told = '',
      master,
      replicas,
      sentinels,
      ...facts
    } = expected;
    expect(deployment.redis.map((node) => node.name)).toEqual(expect.arrayContaining([master, ...replicas]));
    expect(configuredMastersOf(deployment).filter((node) => [master, ...replicas].includes(node))).toEqual([
      master,
    ]);
    expect(deployment.sentinels.map((node) => node.name)).toEqual(sentinels);
    expect(factsOf(deployment, expected)).toEqual(facts);
    expect(JSON.stringify(deployment.notes)).toContain(told);
  });

  test('killing the master leads to a failover exactly if expected', () => {
    const prepared = prepare(folder);
    const { document, tests } = simulate(prepared, 1);
    const killed = document.actions.find((action) => action.do === 'kill');
    expect(killed?.args[0]).toBe(expected.master);
    expect(document.failovers.some(({ to }) => to !== null)).toBe(expected.failsOver ?? true);
    if (expected.says === undefined) return;
    const noFailover = whyNoFailover(explainRun(prepared, 1, lintContextOf));
    const { deployment } = prepared.scenario;
    const context = { deployment, tests, noFailover, replay: '', speed: '' };
    const [paragraph = ''] = reportText(document, context, { colour: false }).split('\n\n  Write downtime');
    const verdict = paragraph
      .replace(/\s+/g, ' ')
      .replace(/ Only \d+ faults? \w+ tried\..*? each node\./, '');
    expect(verdict).toContain(expected.says);
    if (expected.saysNoMore) expect(verdict.slice(-expected.says.length)).toBe(expected.says);
  });

  test.each(Object.entries(expected.startedAgain ?? {}))('%s restarts as a %s', (node, role) => {
    const { scenario } = prepare(folder);
    const simulation = new Simulation(
      { scenario: { ...scenario, timeline: [] }, isDeployment: false, path: '' },
      1,
    );
    simulation.runTo(0);
    for (const action of ['kill', 'start'] as const) {
      simulation.do({ do: action, target: [node] });
      // Long enough for a start script that sleeps for a second.
      simulation.runTo(simulation.nowUs + 2_000_000);
    }
    expect(simulation.look(node)).toMatchObject([{ node, role }]);
  });
});
