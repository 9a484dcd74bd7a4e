/** What applications see of a deployment's failovers, as `sentinelsim run` tells it. */
import { describe, expect, it } from 'vitest';
import { type Forecast, forecastsOf } from '../../../src/analysis/clients/forecast.ts';
import { applicationsOf, readApplication } from '../../../src/experiment/runner/applications.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { applicationsText } from '../../../src/ui/report/run/applications.ts';
import { createPaint } from '../../../src/util/text/paint.ts';

function told(path: string, ...asked: readonly string[]) {
  const prepared = prepare(path);
  const applications = applicationsOf(asked.map(readApplication), prepared.scenario.deployment);
  return forecastsOf(prepared, simulate(prepared, 1), applications);
}

describe('examples/redis-ha', () => {
  const all = told('examples/redis-ha')!;
  const of = (library: string) => all.forecasts.find(({ name }) => name === library)!;

  it('an ioredis without options stays with a master that hangs, and with one whose machine is gone', () => {
    const { hang, gone } = of('ioredis').outcomes;
    expect(hang.waitMs).toBeGreaterThan(40_000);
    expect(gone.end).toBe('forsaken');
  });

  it('what it says to set is what helps, when it is set', () => {
    const { mend } = of('ioredis');
    const [mended] = told('examples/redis-ha', `ioredis { ${mend!.text} }`)!.forecasts;
    const waits = Object.values(mended!.outcomes).map(({ waitMs }) => waitMs);
    expect(Math.max(...waits)).toBe(mend!.waitMs);
    expect(mended!.mend).toBeNull();
  });

  it('a library sees the same alone and beside the others', () => {
    const [alone] = told('examples/redis-ha', 'node-redis')!.forecasts;
    expect(alone!.outcomes).toEqual(of('node-redis').outcomes);
  });

  it('a library that seldom needs it is told what helps, too, within 100 columns', () => {
    const asked = 'redisson { connectTimeout: 30000, timeout: 3000, scanInterval: 1000, retryAttempts: 4 }';
    const seen = told('examples/redis-ha', asked, 'go-redis { DialTimeout: 30s, ReadTimeout: 2s }')!;
    const { mend } = seen.forecasts.find(({ library }) => library.like === 'go-redis')!;
    expect(mend!.text).toBe('DialTimeout: time.Second');
    const lines = applicationsText(seen, createPaint(false));
    expect(lines).toContain(asked);
    expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  });

  it('the worst come first', () => {
    const worst = ({ outcomes }: Forecast) =>
      Math.max(...Object.values(outcomes).map(({ end, waitMs }) => (end === 'forsaken' ? Infinity : waitMs)));
    const waits = all.forecasts.map(worst);
    expect(waits).toEqual([...waits].sort((a, b) => (a === b ? 0 : b - a)));
  });
});

it('all nodes on the host’s own network: an application there is gone with the machine', () => {
  const all = told('test/deployments/network-of-the-host')!;
  for (const { outcomes } of all.forecasts) expect(outcomes.gone.end).toBe('gone');
  expect(applicationsText(all, createPaint(false)).join('\n')).toContain('gone with it');
});

it('one Sentinel with quorum 2: nobody takes over, and no library can help', () => {
  expect(told('test/deployments/one-sentinel')).toBeNull();
});

it('an application that stays with one server is not promised what its library does with Sentinels', () => {
  const { deployment } = prepare('examples/redis-ha').scenario;
  const libraries = [{ library: 'redis-py', service: 'app' }];
  const at = { file: 'compose.yaml', line: 1, column: 1 };
  const pinned = [{ service: 'app', node: 'r1', address: 'r1', at }];
  const names = (more: object) =>
    applicationsOf([], { ...deployment, libraries, ...more }).map(({ name }) => name);
  expect(names({ pinned: [] })).toContain('redis-py (app)');
  expect(names({ pinned })).toContain('redis-py');
});
