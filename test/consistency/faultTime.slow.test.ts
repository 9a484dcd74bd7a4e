/** `FAULT_TIME_CASES=20` draws more cases for each platform and kind of persistence. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { prepareScenario } from '../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { isHealthy } from '../../src/simulation/run/clusterHealth.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';
import { FORMS } from '../mutations/forms.ts';
import { add, soundLayout } from '../mutations/layout.ts';

const PERSISTENCE = {
  none: ['appendonly no', 'save ""'],
  RDB: ['appendonly no'],
  AOF: ['save ""'],
  both: [],
};
const FAULTS = [
  [{ crash: '@master', for: '1s' }],
  [{ crash: '@master', for: '30s' }],
  [{ stop: '@master', for: '40s' }],
  [{ pause: '@master', for: '20s' }],
  [{ crash: '@replicas', for: '1s' }],
  [
    { crash: '@replicas', for: '1s' },
    { crash: '@master', for: '1s' },
  ],
  [
    { crash: '@replicas', for: '1s' },
    { crash: '@master', for: '2m' },
  ],
];
const RACE_SEEDS = 8;

const cases = fc.record({
  data: fc.constantFrom('10mb', '100mb', '500mb', '2gb', '8gb', '50gb'),
  load: fc.constantFrom(0, '20kb/s', '1mb/s'),
  fault: fc.constantFrom(...FAULTS),
  seed: fc.nat(1_000_000),
});

function outcomeOf(deployment, { data, load, fault }, at, seed) {
  const timeline = fault.map((action) => ({ at, ...action }));
  const clients = [{ name: 'app', write: '2s' }];
  const text = JSON.stringify({ deployment, data, load, valueSize: 1000, clients, timeline });
  const scenario = parseScenario(text, 'delay.yaml');
  const simulation = new Simulation(prepareScenario(scenario), seed);
  simulation.runTo(scenario.timeline[0].atUs - 1);
  expect(isHealthy(simulation.cluster), 'the cluster is stable without faults').toBe(true);
  simulation.runTo();
  const masters = simulation.document().final.filter(({ role }) => role === 'master');
  const survives = masters.some(({ keys }) => keys >= scenario.dataset.keys);
  return `data survives: ${survives}, recovers: ${isHealthy(simulation.cluster)}`;
}

const deployments = ['Compose', 'manifests'].flatMap((form) =>
  Object.keys(PERSISTENCE).map((kind) => [form, kind]),
);

test.each(deployments.map((each, index) => [...each, index]))(
  '%s with persistence %s: a fault has the same outcome ten minutes later',
  (form, persistence, index) => {
    const layout = soundLayout();
    add(layout.servers, ...PERSISTENCE[persistence]);
    const deployment = FORMS[form](layout);
    const property = fc.property(fc.noBias(cases), (drawn) => {
      const [early, late] = [new Set(), new Set()];
      const areEqual = () => early.size === late.size && [...early].every((each) => late.has(each));
      // Where a race decides, both times must have the same possible outcomes.
      for (let tries = 0; tries === 0 || (tries < RACE_SEEDS && !areEqual()); tries++) {
        early.add(outcomeOf(deployment, drawn, '0s', drawn.seed + tries));
        late.add(outcomeOf(deployment, drawn, '10m', drawn.seed + tries));
      }
      expect(early).toEqual(late);
    });
    const numRuns = Number(process.env.FAULT_TIME_CASES ?? 2);
    const examples = [[{ data: index % 3 === 0 ? '10mb' : '50gb', load: 0, fault: FAULTS[5], seed: index }]];
    fc.assert(property, {
      numRuns,
      examples,
      seed: fc.readConfigureGlobal().seed + index,
      endOnFailure: true,
    });
  },
  600_000,
);
