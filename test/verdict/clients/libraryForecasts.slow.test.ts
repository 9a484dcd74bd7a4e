/** Tests the per-library failover forecasts that `sentinelsim run` prints. */
import { describe, expect, it } from 'vitest';
import { clientLibrarySection } from '../../../src/cli/runScreen/clientLibraryTable.ts';
import { sectionLines } from '../../../src/cli/runScreen/screenLayout.ts';
import { parseApplication, selectApplications } from '../../../src/experiment/runner/applications.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { type Forecast, forecastsOf } from '../../../src/verdict/clients/libraryForecasts.ts';

function forecastsFor(path: string, ...applicationSpecs: readonly string[]) {
  const prepared = prepare(path);
  const applications = selectApplications(
    applicationSpecs.map((text) => parseApplication(text, { used: [] })),
    { ...prepared.scenario.deployment, libraries: [] },
  );
  return forecastsOf(prepared, simulate(prepared, 1), applications);
}

describe('examples/redis-ha', () => {
  const all = forecastsFor('examples/redis-ha')!;
  const forecastOf = (library: string) => all.forecasts.find(({ name }) => name.startsWith(`${library} `))!;

  it('ioredis with default options stays connected to a paused master and to one whose machine is down', () => {
    const { hang, gone } = forecastOf('ioredis').outcomes;
    expect(hang.waitMs).toBeGreaterThan(40_000);
    expect(gone.end).toBe('forsaken');
  });

  it('host down takes the first Sentinel too, which node-redis notices through TCP keepalive', () => {
    const { gone } = forecastOf('node-redis').outcomes;
    expect(gone.end).toBe('writes');
    expect(gone.waitMs).toBeGreaterThan(30_000);
  });

  it('the recommended options give the predicted wait when they are applied', () => {
    const { fix } = forecastOf('ioredis');
    const [fixed] = forecastsFor('examples/redis-ha', `ioredis { ${fix!.text} }`)!.forecasts;
    const waits = Object.values(fixed!.outcomes).map(({ waitMs }) => waitMs);
    expect(Math.max(...waits)).toBe(fix!.waitMs);
    expect(fixed!.fix).toBeNull();
  });

  it('a library has the same outcomes alone as together with other libraries', () => {
    const [alone] = forecastsFor('examples/redis-ha', 'node-redis')!.forecasts;
    expect(alone!.outcomes).toEqual(forecastOf('node-redis').outcomes);
  });

  it('recommends a fix for a library that rarely needs one, and keeps the text within 100 columns', () => {
    const asked = 'redisson { connectTimeout: 30000, timeout: 3000, scanInterval: 1000, retryAttempts: 4 }';
    // The master has a host of its own, so the outcome does not depend on which Sentinel go-redis subscribes to.
    const { scenario, ...rest } = prepare('examples/redis-ha');
    const deployment = { ...scenario.deployment, boxes: new Map([['own', ['redis-master']]]) };
    const prepared = { ...rest, scenario: { ...scenario, deployment } };
    const applications = [asked, 'go-redis { DialTimeout: 30s, ReadTimeout: 2s }'].map((text) =>
      parseApplication(text, { used: [] }),
    );
    const result = forecastsOf(prepared, simulate(prepared, 1), applications)!;
    const { fix } = result.forecasts.find(({ library }) => library.like.startsWith('go-redis@'))!;
    expect(fix!.text).toBe('DialTimeout: time.Second');
    const lines = sectionLines(clientLibrarySection(result, createPaint(false), true));
    expect(lines).toContain(asked.replace('redisson', 'redisson 4.7'));
    expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  });

  it('sorts the forecasts by longest wait, descending', () => {
    const worst = ({ outcomes }: Forecast) =>
      Math.max(...Object.values(outcomes).map(({ end, waitMs }) => (end === 'forsaken' ? Infinity : waitMs)));
    const waits = all.forecasts.map(worst);
    expect(waits).toEqual([...waits].sort((a, b) => (a === b ? 0 : b - a)));
  });
});

it('with all nodes on the host network, no failover follows when the machine goes down', () => {
  const all = forecastsFor('test/deployments/network-of-the-host')!;
  for (const { outcomes } of all.forecasts) expect(outcomes.gone.end).toBe('masterless');
  expect(sectionLines(clientLibrarySection(all, createPaint(false), true)).join('\n')).toContain(
    'no failover',
  );
});

it('gives no forecast for one Sentinel with quorum 2, where no failover happens', () => {
  expect(forecastsFor('test/deployments/one-sentinel')).toBeNull();
});

it('an application pinned to one server is not labelled with the Sentinel behaviour of its library', () => {
  const { deployment } = prepare('examples/redis-ha').scenario;
  const libraries = [{ library: 'redis-py', service: 'app' }];
  const at = { file: 'compose.yaml', line: 1, column: 1 };
  const pinned = [{ service: 'app', node: 'r1', address: 'r1', at }];
  const names = (more: object) =>
    selectApplications([], { ...deployment, libraries, ...more }).map(({ name }) => name);
  expect(names({ pinned: [] })).toContain('redis-py 8.2 (app)');
  expect(names({ pinned })).toContain('redis-py 8.2');
});
