/** What the laws of this folder draw. `LAW_RUNS=40 FC_SEED=7` tries more and other cases. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { FORMS } from '../mutations/forms.ts';
import { add, set, soundLayout, targetsOf } from '../mutations/layout.ts';
import { DEFECTS, HARMLESS_CHANGES } from '../mutations/mutations.ts';
import { runCli } from '../support/cli.ts';

/**
 * Each case is a test of its own, so that a batch counts its failures. A case costs too much to be shrunk.
 * A law with `fc.pre` sets `drawsPerCase`, so that a case does not skip ahead to the draw of the next one.
 */
export function law(title, cases, numRuns, check, drawsPerCase = 1) {
  const numbers = [...Array(Number(process.env.LAW_RUNS ?? numRuns)).keys()];
  test.for(numbers)(`${title}, case %i`, (number) => {
    const { seed } = fc.readConfigureGlobal();
    const options = {
      seed,
      path: String(number * drawsPerCase),
      numRuns: 1,
      unbiased: true,
      endOnFailure: true,
    };
    return fc.assert(fc.asyncProperty(cases, check), options);
  });
}

/** A command that has accepted its input. */
export async function cli(args, cwd = '.') {
  const result = await runCli(args.map(String), { cwd });
  expect(result.status, `${args.join(' ')}\n${result.err}`).toBeLessThan(2);
  return result;
}

export const jsonOf = async (args, cwd?) => JSON.parse((await cli([...args, '--json'], cwd)).out);

const withApplication =
  (environment) =>
  ({ services }) => {
    const sentinels = Object.keys(services).filter((name) => name.startsWith('sentinel'));
    const REDIS_SENTINELS = sentinels.map((name) => `${name}:26379`).join();
    const wiring = environment.REDIS_URL ? environment : { REDIS_SENTINELS, ...environment };
    services[`web${Object.keys(services).length}`] = { build: '.', networks: ['main'], environment: wiring };
  };

const application = (environment) => ({
  row: 'applications',
  code: 'client-not-following',
  edit: withApplication(environment),
});

/** Defects that fail no check of `test`, each with the row of the table and the code that report it. */
export const WARNINGS = {
  'another master name in the application': application({ REDIS_MASTER_NAME: 'other' }),
  'an application without Sentinel': application({ REDIS_URL: 'redis://redis-0:6379' }),
  'ioredis with its defaults': {
    row: 'libraries',
    otherRow: 'testedLibraries',
    code: 'ioredis 6.2',
    edit: withApplication({}),
    files: { 'package.json': '{ "dependencies": { "ioredis": "6.2.0" } }' },
  },
  'no restart policy': {
    row: 'operations',
    code: 'survives-restarts',
    edit: ({ services }) => Object.values(services).map((each) => delete each.restart),
  },
  'an unknown module': {
    row: 'uncheckedInput',
    code: 'not-checked/loadmodule',
    plant: ({ server }) => add(server, 'loadmodule /data/own.so'),
  },
};

const CHANGES = { ...HARMLESS_CHANGES, ...DEFECTS, ...WARNINGS };

/** Returns the path. `change` is one name or several. A form that cannot express the change gives way to the next. */
export function writeDeployment({ change, form, turn, downAfterMs }, rename = (_layout) => {}) {
  const changes = [change].flat().map((name) => CHANGES[name]);
  const [{ size, refusals = {} }] = changes;
  const layout = soundLayout(size);
  set(layout.sentinels, 'sentinel down-after-milliseconds main', downAfterMs);
  for (const { plant } of changes) plant?.(targetsOf(layout, turn));
  rename(layout);
  if (!changes.some(({ edit }) => edit))
    return (!refusals[form] && FORMS[form](layout)) || FORMS.Compose(layout) || FORMS.manifests(layout);
  const folder = FORMS.Compose(layout);
  const compose = parse(readFileSync(join(folder, 'compose.yaml'), 'utf8'));
  for (const { edit } of changes) edit?.(compose);
  const files = Object.assign({}, ...changes.map((each) => each.files));
  const written = { ...files, Dockerfile: 'FROM node:22\nCOPY . .\n', 'compose.yaml': stringify(compose) };
  for (const [name, text] of Object.entries(written)) writeFileSync(join(folder, name), text);
  return folder;
}

const deploymentsWith = (changes) =>
  fc.record({
    change: fc.constantFrom(...changes),
    form: fc.constantFrom('Compose', 'config folder', 'topology'),
    turn: fc.nat(5),
    downAfterMs: fc.constantFrom(1000, 2000, 5000),
  });

export const soundDeployments = deploymentsWith(Object.keys(HARMLESS_CHANGES));
// The runs that explain a result simulate all of down-after, so a day takes too long.
export const defective = deploymentsWith(Object.keys(DEFECTS).filter((name) => !name.includes('of a day')));
export const deployments = fc.oneof(soundDeployments, defective, deploymentsWith(Object.keys(WARNINGS)));

export const seeds = fc.integer({ min: 1, max: 99_999 });

export const faults = fc
  .tuple(fc.constantFrom('crash', 'pause', 'partition', 'down', 'shutdown'), fc.integer({ min: 1, max: 30 }))
  .map(([kind, forSec]) => `${kind} @master for ${forSec}s`);

export const thresholds = fc.oneof(
  fc.integer({ min: 2, max: 20 }).map((sec) => `downtime within ${sec}s`),
  fc.integer({ min: 2, max: 10 }).map((sec) => `failover within ${sec}s`),
  fc.integer({ min: 5, max: 40 }).map((sec) => `in sync within ${sec}s`),
  fc.nat(500).map((count) => `lostWrites atMost ${count}`),
);
