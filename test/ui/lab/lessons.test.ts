import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { loadLesson } from '../../../src/ui/lab/lesson.ts';
import { PARAMETERS, type ParameterName, parameterChoices } from '../../../src/ui/lab/parameters.ts';
import { applyChanges } from '../../../src/ui/lab/scenarioChanges.ts';
import { withoutSecrets } from '../../../src/ui/lab/withoutSecrets.ts';
import { parseWithMaps, stringifyWithMaps } from '../../../src/util/text/jsonWithMaps.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const FOLDER = 'examples/lessons';
const lessons = readdirSync(FOLDER).filter((name) => name.endsWith('.md'));

test('there are at least twelve lessons', () => {
  expect(lessons.length).toBeGreaterThanOrEqual(12);
});

test.each(lessons)(
  '%s asks one question with one correct answer, and its scenario passes its expectations',
  (name) => {
    const { title, prediction, prepared, seed } = loadLesson(`${FOLDER}/${name}`, prepare);
    expect(title).toMatch(/\?$/);
    expect(prediction!.choices.filter(({ isTrue }) => isTrue)).toHaveLength(1);
    expect(prediction!.answer).not.toBe('');
    const { expectations } = simulate(prepared, seed).document;
    expect(expectations.filter(({ held }) => !held)).toEqual([]);
  },
);

test('an unknown parameter in a lesson is reported with its position and the valid names', () => {
  const file = join(temporaryFolder(), 'mine.md');
  writeFileSync(file, '---\nscenario: x.yaml\n---\n# Why?\n\nIt waits {down-aftr}.\n');
  expect(() => loadLesson(file, prepare)).toThrow(
    /mine\.md:6:1: error: there is no such value[\s\S]+down-after/,
  );
});

test('a run is unchanged after serialization for a share link', () => {
  const prepared = prepare('examples/redis-ha');
  const restored = parseWithMaps<typeof prepared>(stringifyWithMaps(prepared));
  expect(simulate(restored, 4).document).toEqual(simulate(prepared, 4).document);
});

test('withoutSecrets removes passwords and leaves the run unchanged', () => {
  const file = join(temporaryFolder(), 'closed.yaml');
  writeFileSync(
    file,
    `topology:
  redis:
    r1: [requirepass hunter2, masterauth hunter2]
    r2: [replicaof r1 6379, requirepass hunter2, masterauth hunter2]
  sentinels:
    s1: ["sentinel resolve-hostnames yes", "sentinel monitor m r1 6379 1", "sentinel auth-pass m hunter2"]
duration: 20s
clients: [{ name: app, discover: sentinel, write: 100ms, password: hunter2 }]
timeline: [{ at: 0s, kill: r1 }]
`,
  );
  const prepared = prepare(file);
  const redacted = withoutSecrets(prepared);
  expect(stringifyWithMaps(prepared)).toContain('hunter2');
  expect(stringifyWithMaps(redacted)).not.toContain('hunter2');
  expect(simulate(redacted, 1).document).toEqual(simulate(prepared, 1).document);
});

test('withoutSecrets also removes the passwords in ACL rules', () => {
  const prepared = prepare('test/deployments/users');
  const redacted = withoutSecrets(prepared);
  expect(stringifyWithMaps(prepared)).toContain('>secret"');
  expect(stringifyWithMaps(redacted)).not.toMatch(/[">]secret"/);
  expect(simulate(redacted, 1).document).toEqual(simulate(prepared, 1).document);
});

test.each(Object.keys(PARAMETERS) as ParameterName[])(
  'parameter %s reads back the value that was set',
  (parameter) => {
    const prepared = prepare('examples/scenarios/master-kill.yaml');
    for (const value of parameterChoices(parameter, prepared.scenario)) {
      const { scenario } = applyChanges(prepared, [{ kind: 'value', dial: parameter, value }]);
      expect(PARAMETERS[parameter].read(scenario)).toBe(value);
    }
  },
);
