/** Names that every JavaScript object inherits are names like any others. */
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { explainDocument, explainRun, whyNoFailover } from '../../../src/analysis/explain/explain.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { readRunDocument } from '../../../src/input/recordings/readRunDocument.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { explanationText } from '../../../src/ui/report/explain/text.ts';
import { reportText } from '../../../src/ui/report/run/account.ts';
import { createPaint } from '../../../src/util/text/paint.ts';
import { writeFiles } from '../../support/workspace.ts';

const INHERITED = [
  ...['constructor', 'toString', 'valueOf', 'hasOwnProperty', 'isPrototypeOf', 'toLocaleString'],
  'propertyIsEnumerable',
];
/** Services and masters may have names that begin with an underscore. */
const WITH_UNDERSCORES = [...INHERITED, '__proto__', '__defineGetter__', '__lookupSetter__'];

const inSomeOrder = (names: readonly string[]) =>
  fc.shuffledSubarray([...names], { minLength: 7, maxLength: 7 });

const sentinelLines = (masterName: string, host: string) => [
  'sentinel resolve-hostnames yes',
  `sentinel monitor ${masterName} ${host} 6379 1`,
  `sentinel down-after-milliseconds ${masterName} 1000`,
];

/** Runs, writes the document, reads it again, explains both and tells the account; gives all texts. */
function wholeWay(prepared: PreparedRun): string {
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

test('nodes, boxes, clients and masters of a scenario, from its file to the account', () => {
  fc.assert(
    fc.property(inSomeOrder(INHERITED), fc.constantFrom(...WITH_UNDERSCORES), (names, masterName) => {
      const [first, second, sentinel, box, app, fixed, unknown] = names as [string, ...string[]];
      const scenario = {
        topology: {
          redis: { [first]: [], [second!]: [`replicaof ${first} 6379`] },
          sentinels: { [sentinel!]: sentinelLines(masterName, first) },
          boxes: { [box!]: [first] },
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
          { at: '2s', isolate: box, for: '8s' },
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
      const text = wholeWay(prepare(join(folder, 'scenario.yaml')));
      for (const name of [first, second, sentinel, app, fixed, masterName]) expect(text).toContain(name);
      expect(text).not.toMatch(/native code|undefined|NaN|\[object/);
    }),
    { numRuns: 10 },
  );
});

test('services, container names and masters of a compose file, from its files to the account', () => {
  // Docker takes no container name with an underscore in front.
  const named = inSomeOrder(WITH_UNDERSCORES).filter(([, , , container]) => INHERITED.includes(container!));
  fc.assert(
    fc.property(named, (names) => {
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
      const text = wholeWay(prepare(folder));
      for (const name of [first, second, sentinel, masterName]) expect(text).toContain(name);
      expect(text).not.toMatch(/native code|undefined|NaN|\[object/);
    }),
    { numRuns: 8 },
  );
});
