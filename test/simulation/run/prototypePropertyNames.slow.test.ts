/**
 * Checks that the property names of `Object.prototype`, such as `constructor`, work as names of nodes,
 * clients and masters.
 */
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { explanationText } from '../../../src/cli/explanation/explanationText.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { explainDocument, explainRun, whyNoFailover } from '../../../src/explain/explain.ts';
import { readRunDocument } from '../../../src/input/runResults/readRunDocument.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { reportText } from '../../commands/run/report/reportText.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const INHERITED = [
  ...['constructor', 'toString', 'valueOf', 'hasOwnProperty', 'isPrototypeOf', 'toLocaleString'],
  'propertyIsEnumerable',
];
/** Services and masters may have names that begin with an underscore. */
const WITH_UNDERSCORES = [...INHERITED, '__proto__', '__defineGetter__', '__lookupSetter__'];

const shuffledNames = (names: readonly string[]) =>
  fc.shuffledSubarray([...names], { minLength: 7, maxLength: 7 });

const sentinelLines = (masterName: string, host: string) => [
  'sentinel resolve-hostnames yes',
  `sentinel monitor ${masterName} ${host} 6379 1`,
  `sentinel down-after-milliseconds ${masterName} 1000`,
];

/**
 * Simulates a run, writes and rereads its result, and returns the run report and both explanations as one
 * text.
 */
function allOutputOf(prepared: PreparedRun): string {
  const { document, tests } = simulate(prepared, 1);
  const folder = writeFiles({ 'run.json': JSON.stringify(document) });
  const { run } = readRunDocument(join(folder, 'run.json'), null);
  const { deployment } = prepared.scenario;
  const explanation = explainRun(prepared, 1);
  const context = { deployment, tests, replay: '', speed: '', noFailover: whyNoFailover(explanation) };
  const paint = createPaint(false);
  return [
    reportText(document, context, { colour: false }),
    explanationText(explanation, paint),
    explanationText(explainDocument(run), paint),
  ].join('\n');
}

test('prototype property names work for the nodes, host groups, clients and masters of a scenario', () => {
  fc.assert(
    fc.property(shuffledNames(INHERITED), fc.constantFrom(...WITH_UNDERSCORES), (names, masterName) => {
      const [first, second, sentinel, hostGroup, app, fixed, unknown] = names as [string, ...string[]];
      const scenario = {
        topology: {
          redis: { [first]: [], [second!]: [`replicaof ${first} 6379`] },
          sentinels: { [sentinel!]: sentinelLines(masterName, first) },
          boxes: { [hostGroup!]: [first] },
        },
        clients: [
          { name: app, discover: 'sentinel', write: '50ms', reads: '50ms' },
          { name: fixed, at: second, connect: first, write: '50ms' },
        ],
        timeline: [
          { at: '1s', command: [first, unknown, 'x'] },
          { at: '1s', command: [first, 'CLIENT', 'KILL', 'TYPE', unknown] },
          { at: '1s', command: [sentinel, 'SENTINEL', unknown, masterName] },
          { at: '1s', command: [sentinel, 'SENTINEL', 'SET', masterName, unknown, '1'] },
          { at: '1s', command: [sentinel, 'SENTINEL', 'SIMULATE-FAILURE', unknown] },
          { at: '2s', isolate: hostGroup, for: '8s' },
          { at: '15s', kill: second },
        ],
        expect: [
          { failover: true },
          { refused: { kind: unknown, atMost: '0s', client: app } },
          { master: second },
        ],
        duration: '20s',
      };
      const folder = writeFiles({ 'scenario.yaml': JSON.stringify(scenario) });
      const text = allOutputOf(prepare(join(folder, 'scenario.yaml')));
      for (const name of [first, second, sentinel, app, fixed, masterName]) expect(text).toContain(name);
      expect(text).not.toMatch(/native code|undefined|NaN|\[object/);
    }),
    { numRuns: 10 },
  );
});

test('prototype property names work for the services, containers and masters of a compose file', () => {
  // Docker rejects container names that start with an underscore.
  const validNames = shuffledNames(WITH_UNDERSCORES).filter(([, , , container]) =>
    INHERITED.includes(container!),
  );
  fc.assert(
    fc.property(validNames, (names) => {
      const [first, second, sentinel, container, masterName, alias] = names as [string, ...string[]];
      const compose = `services:
  ${first}:
    image: redis
    container_name: ${container}
    networks: { default: { aliases: [${alias}] } }
  ${second}: { image: redis, command: redis-server --replicaof ${alias} 6379 }
  ${sentinel}:
    image: redis
    command: redis-sentinel /conf/sentinel.conf
    volumes: [./conf:/conf]
`;
      const lines = sentinelLines(masterName!, container!).join('\n');
      const folder = writeFiles({ 'docker-compose.yml': compose, 'conf/sentinel.conf': `${lines}\n` });
      const text = allOutputOf(prepare(folder));
      for (const name of [first, second, sentinel, masterName]) expect(text).toContain(name);
      expect(text).not.toMatch(/native code|undefined|NaN|\[object/);
    }),
    { numRuns: 8 },
  );
});
