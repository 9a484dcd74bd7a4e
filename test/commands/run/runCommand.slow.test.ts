import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { replayCommand } from '../../../src/commands/run/command.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { outcomeOf } from './runCommandOutcome.ts';

const folder = temporaryFolder();
const source = readFileSync('examples/scenarios/master-kill.yaml', 'utf8');

function writeMasterKillScenario(name: string, expectation: string): string {
  const path = join(folder, `${name}.yaml`);
  writeFileSync(path, `${source.slice(0, source.indexOf('\nexpect:'))}\nexpect:\n  - ${expectation}\n`);
  return path;
}

const passing = writeMasterKillScenario('holds', '{ failover: { within: 20s } }');
const failing = writeMasterKillScenario('fails', '{ failover: { within: 2s } }');

describe('sentinelsim run, 1 master, 2 replicas, 3 sentinels: the master is killed', () => {
  it('exits 0 if all expectations pass and 1 if one fails', async () => {
    expect((await outcomeOf(passing)).status).toBe(0);
    const failed = await outcomeOf(`${failing} --seed 5 --verbose`);
    expect(failed.status).toBe(1);
    expect(failed.out).toContain(`sentinelsim run ${failing} --seed 5`);
    expect(failed.out).toMatch(/ s simulated in .* × real time/);
    expect(failed.err).toBe('');
  });

  it('prints only failures with --quiet', async () => {
    expect((await outcomeOf(`${passing} --quiet`)).out).toBe('');
    const failed = await outcomeOf(`${failing} --quiet`);
    expect(failed.out).toBe(`✗ failover within 2s\nsentinelsim run ${failing} --seed 1\n`);
  });

  it('prints exactly one JSON document with --json', async () => {
    const one = await outcomeOf(`${passing} --json --seed 5`);
    expect(JSON.parse(one.out)).toMatchObject({ schema: 'sentinelsim/run/1', seed: 5 });
    const many = JSON.parse((await outcomeOf(`${passing} --json --seed 5 --runs 3`)).out);
    expect(many.schema).toBe('sentinelsim/runs/1');
    expect(many.runs.map((run: { seed: number }) => run.seed)).toEqual([5, 6, 7]);
  });

  it('summarises many runs and lists the failing seeds', async () => {
    const { out, status } = await outcomeOf(`${failing} --runs 3`);
    expect(status).toBe(1);
    expect(out).toMatch(/^FAIL {2}3 of 3 runs of \S+ failed\./);
    expect(out).toContain('seeds 1 to 3');
    expect(out).toMatch(/downtime( +\d+\.\d+ s){4}/);
    expect(out).toContain('failover within 2s: failed in 3 of 3 runs (seed 1, 2, 3)');
    expect(out).toContain(`sentinelsim run ${failing} --seed 1`);
  });

  it('writes one document per line to --out', async () => {
    const out = join(folder, 'runs.jsonl');
    await outcomeOf(`${passing} --runs 3 --out ${out}`);
    const lines = readFileSync(out, 'utf8').trimEnd().split('\n');
    expect(lines.map((line) => JSON.parse(line).seed)).toEqual([1, 2, 3]);
    await expect(outcomeOf(`${passing} --out ${join(folder, 'gone', 'x')}`)).rejects.toThrow(
      /cannot write --out/,
    );
  });

  it('keeps the finished runs when interrupted', async () => {
    const controller = new AbortController();
    let writes = 0;
    const { out, err, status } = await outcomeOf(`${passing} --runs 9 --json`, controller.signal, () => {
      // The first write is the JSON header; each later one is a run.
      if (++writes === 3) controller.abort();
    });
    expect(JSON.parse(out).runs).toHaveLength(2);
    expect(err).toBe('interrupted after 2 of 9 runs\n');
    expect(status).toBe(130);
  });
});

it('replayCommand quotes its arguments for a shell', () => {
  expect(replayCommand({ target: "it's here.yaml" }, 3)).toBe(
    "sentinelsim run 'it'\\''s here.yaml' --seed 3",
  );
  const hosts = new Map([['a', '10.0.0.1']]);
  expect(replayCommand({ target: 'conf', hosts }, 3)).toBe(
    'sentinelsim run conf --hosts a=10.0.0.1 --seed 3',
  );
});
