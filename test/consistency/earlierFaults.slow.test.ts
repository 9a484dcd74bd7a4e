/** `LAW_RUNS=200` draws more cases. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DISCOVERY_TIMEOUT_US } from '../../models/client/discovery.ts';
import { failoverTimeMs, promotionsOf } from '../../src/domain/metrics/runMetrics.ts';
import { defineCluster } from '../../src/library/defineCluster.ts';
import { FORMS } from '../mutations/forms.ts';
import { add, set, soundLayout } from '../mutations/layout.ts';
import { runCli } from '../support/cli.ts';

const [PING_MS, ASK_MS, INFO_MS, HELLO_MS, CRON_MS, TICK_MS] = [1000, 1000, 1000, 2000, 1000, 100];
const [WRITE_MS, CLIENT_TIMEOUT_MS, FAILOVER_TIMEOUT_MS] = [100, 1000, 5000];
/** After the earlier fault, its retransmissions, TILT mode and the delay before another failover. */
const LATER_SEC = 150;
const FAULT_SEC = 40;

/** Each has at most one failover, and ends. */
const EARLIER_FAULTS = [
  ...['crash', 'shutdown', 'pause', 'down', 'partition'].map((kind) => [kind, '@master', 20]),
  ['pause', '@master', 0.5],
  ['partition', '@master', 0.2],
  ['crash', 'redis-1', 5],
  ['partition', 'sentinel-1', 5],
];

const cases = fc.record({
  form: fc.constantFrom('config folder', 'Compose', 'manifests'),
  servers: fc.integer({ min: 3, max: 4 }),
  sentinels: fc.constantFrom(3, 5),
  downAfterMs: fc.constantFrom(2000, 5000, 8000),
  maxLagSec: fc.constantFrom(null, 3, 10),
  earlier: fc.constantFrom(...EARLIER_FAULTS),
  kind: fc.constantFrom('crash', 'shutdown', 'pause', 'down', 'partition', 'total-loss'),
  entryPoint: fc.constantFrom('--fault', 'defineCluster'),
  seed: fc.nat(1_000_000),
});

function deploymentOf({ form, servers, sentinels, downAfterMs, maxLagSec }) {
  const layout = soundLayout({ servers, sentinels, quorum: (sentinels + 1) / 2 });
  set(layout.sentinels, 'sentinel down-after-milliseconds main', String(downAfterMs));
  if (maxLagSec) add(layout.servers, 'min-replicas-to-write 1', `min-replicas-max-lag ${maxLagSec}`);
  return FORMS[form](layout);
}

function entryOf([kind, target, forSec, atSec = 0]) {
  const action =
    kind === 'total-loss' ? { network: { loss: '100%', between: [target, '@others'] } } : { [kind]: target };
  return { at: `${atSec}s`, ...action, for: `${1000 * forSec}ms` };
}

function optionOf(fault) {
  const [[kind, target], entry] = [fault, entryOf(fault)];
  return entry.network ? JSON.stringify(entry, null, 1) : `${kind} ${target} at ${entry.at} for ${entry.for}`;
}

const ENTRY_POINTS = {
  async '--fault'(path, faults, seed) {
    const options = faults.flatMap((fault) => ['--fault', optionOf(fault)]);
    return JSON.parse((await runCli(['run', path, ...options, '--seed', String(seed), '--json'])).out);
  },
  defineCluster(from, faults, seed) {
    const run = defineCluster({ from }).start({ seed });
    for (const fault of faults) run.inject(entryOf(fault));
    run.advance(`${(faults.at(-1)[3] ?? 0) + FAULT_SEC + 70}s`);
    return run.result();
  },
};

const lostBy = (run) => run.clients.map(({ lost }) => lost.count);

/** Of the fault at `atMs`. The lost writes are those of the worst client, without what `before` has lost. */
function costOf(run, atMs, before = null) {
  const [failover] = promotionsOf(run).filter(({ tryAt }) => tryAt > atMs);
  const gaps = run.clients[0].gaps.filter(([, until]) => until > atMs);
  return {
    failoverMs: failoverTimeMs(failover, run),
    downtimeMs: Math.max(0, ...gaps.map(([from, until]) => until - from)),
    lostWrites: Math.max(
      ...lostBy(run).map((count, index) => count - ((before && lostBy(before)[index]) ?? 0)),
    ),
    // The time that a split vote has added.
    retryMs: failover.tryAt - run.failovers.find(({ tryAt }) => tryAt > atMs).tryAt,
  };
}

/** How much the phases of the timers can move each figure. */
function tolerancesOf({ sentinels, kind, maxLagSec }, retryMs) {
  const failoverMs = PING_MS + ASK_MS + INFO_MS + 4 * TICK_MS + retryMs;
  const discoveryMs = CLIENT_TIMEOUT_MS + (sentinels * DISCOVERY_TIMEOUT_US) / 1000;
  // A replica reports its lag, and the master counts its good replicas, in whole seconds.
  const lagMs = 2 * CRON_MS;
  // After the repair: a new link, a hello, and the INFO after which a Sentinel demotes the old master.
  const demotionMs = 10 * INFO_MS + HELLO_MS + FAILOVER_TIMEOUT_MS;
  const isCutOff = kind === 'partition' || kind === 'total-loss';
  return {
    failoverMs,
    downtimeMs: failoverMs + HELLO_MS + discoveryMs + (maxLagSec ? lagMs : 0),
    lostWrites: (isCutOff ? (maxLagSec ? lagMs : demotionMs) : WRITE_MS) / WRITE_MS,
  };
}

async function checkLaw(drawn) {
  const { earlier, kind, entryPoint, seed } = drawn;
  const path = deploymentOf(drawn);
  const simulate = (...faults) => ENTRY_POINTS[entryPoint](path, faults, seed);
  const first = costOf(await simulate([kind, '@master', FAULT_SEC]), 0);
  const both = await simulate(earlier, [kind, '@master', FAULT_SEC, LATER_SEC]);
  const later = costOf(both, 1000 * LATER_SEC, await simulate(earlier));
  for (const [figure, tolerance] of Object.entries(
    tolerancesOf(drawn, Math.max(first.retryMs, later.retryMs)),
  )) {
    const text = `${figure}: ${first[figure]} at first, ${later[figure]} later`;
    expect(Math.abs(later[figure] - first[figure]), text).toBeLessThanOrEqual(tolerance);
  }
}

test('on servers that are configured alike, a fault costs about the same after an earlier one', async () => {
  const plain = {
    form: 'config folder',
    servers: 3,
    sentinels: 3,
    downAfterMs: 2000,
    maxLagSec: null,
    seed: 1,
  };
  const examples = [
    [{ ...plain, earlier: ['crash', '@master', 20], kind: 'partition', entryPoint: '--fault' }],
    [{ ...plain, earlier: ['pause', '@master', 0.5], kind: 'total-loss', entryPoint: 'defineCluster' }],
  ];
  const numRuns = examples.length + Number(process.env.LAW_RUNS ?? 4);
  await fc.assert(fc.asyncProperty(fc.noBias(cases), checkLaw), { numRuns, examples, endOnFailure: true });
}, 1_800_000);
