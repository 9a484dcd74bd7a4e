import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DEFAULT_PRESET, PRESETS } from '../../../src/experiment/faults/yearlyRates.ts';
import { embedScenario, runResultJson } from '../../../src/lab/embeddedScenario.ts';
import { loadDocumentInput } from '../../../src/lab/runResultInput.ts';
import { sharedInput } from '../../../src/lab/sharedInput.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { explore, runJob, studyOf } from '../../../src/study.ts';
import { formatDiagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { stringifyWithMaps } from '../../../src/util/text/jsonWithMaps.ts';
import { call } from '../../cli/everyOutput.ts';
import { composeProject } from '../../platforms/runtime/clusters.ts';
import { unpacked } from '../../support/everyFormat.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';
import { plantedCompose, plantedManifests, planter } from './plantedValues.ts';
import { storedFormsOf } from './storedForms.ts';

const SEED = Number(process.env.FC_SEED ?? 1);

const figuresOf = ({ events, failovers, clients }) =>
  JSON.stringify([events.map(({ t, node, event }) => [t, node, event]), failovers, clients]);
const replayOf = (prepared) => figuresOf(simulate(prepared, 1).document);
const fileWith = (name, text) => join(writeFiles({ [name]: text }), name);

describe.each([
  [
    'Compose',
    plantedCompose,
    'docker compose exec redis-0',
    'cat app.env motto.txt in/unread; docker compose config; docker compose logs',
  ],
  ['manifests', plantedManifests, 'kubectl exec redis-0 --', 'cat redis.yaml; kubectl logs redis-0'],
])('values planted in %s', (_, filesOf, exec, print) => {
  const { plant, leaksIn } = planter(SEED);

  test('are not stored, and the stored run is the same', () => {
    const prepared = prepare(writeFiles(filesOf(plant)));
    const { document } = simulate(prepared, 1);
    expect(document.failovers.length).toBeGreaterThan(0);
    expect(leaksIn(stringifyWithMaps(prepared)).length).toBeGreaterThan(15);
    const { text, replayed } = storedFormsOf(prepared);
    expect(leaksIn(text + JSON.stringify(document))).toEqual([]);
    expect(replayOf(replayed())).toBe(figuresOf(document));
  });

  test.each(['0.2.0', '9.9.9'])('are removed when a run result of %s that has them is shared', (version) => {
    const prepared = prepare(writeFiles(filesOf(plant)));
    const document = { ...simulate(prepared, 1).document, source: `sentinelsim ${version}` };
    const file = fileWith('run.json', runResultJson(document, embedScenario(prepared, true)));
    expect(leaksIn(stringifyWithMaps(sharedInput(loadDocumentInput(file, null))))).toEqual([]);
  });

  test("reach a user's executor only on request", async () => {
    const controller = new AbortController();
    const received = [];
    async function* play(jobs) {
      received.push(...jobs);
      controller.abort();
      yield runJob(jobs[0]);
    }
    const study = studyOf(writeFiles(filesOf(plant)), {
      vary: { 'down-after-milliseconds': ['1s'] },
      faults: PRESETS[DEFAULT_PRESET].filter(({ name }) => name === 'crash'),
      runs: 1,
    });
    const options = { player: { play, close: async () => {} }, stop: controller.signal };
    await expect(explore(study, options).next()).rejects.toThrow(/--with-secrets.*--shard/s);
    expect(received).toEqual([]);
    await explore(study, { ...options, withSecrets: true }).next();
    expect(received[0].cluster).toContain('server.sh');
  });

  test('are in nothing that the commands print or write', async () => {
    const commands = `${exec} env\n${exec} cat /in/notes /in/site.pem\n${print}\n`;
    const target = writeFiles({
      ...filesOf(plant),
      'RUNBOOK.md': `# Runbook\n\n\`\`\`sh\n${commands}\`\`\`\n`,
    });
    const cwd = writeFiles({});
    const printed = [];
    for (const args of [
      ['run', target, '--json', '--out', 'run.json'],
      ['check', target, '--verbose', '--save', 'saved'],
      ['lab', target, '--export', 'lab.html'],
      ['test', target, '--runs', '1', '--workers', '1', '--verbose', '--junit', 'junit.xml'],
      ['rehearse', join(target, 'RUNBOOK.md'), target, '--verbose', '--html', 'runbook.html'],
      ['shell', target],
    ]) {
      const { status, out, err } = await call(cwd, args, `${commands}save session.yaml\n`);
      expect.soft(status, err).toBeLessThan(2);
      // A terminal answers what its user asks.
      if (args[0] !== 'shell') expect.soft(leaksIn(out + err), args[0]).toEqual([]);
      printed.push(out);
    }
    const [json] = printed;
    for (const file of readdirSync(cwd, { recursive: true }).map((name) => join(cwd, name))) {
      const text = statSync(file).isFile() ? readFileSync(file, 'utf8') : '';
      expect.soft(leaksIn([text, ...unpacked(text)].join()), file).toEqual([]);
    }
    const replay = ({ prepared, seed }) => simulate(prepared, seed).document.events;
    const { prepared } = loadDocumentInput(join(cwd, 'run.json'), null, { replay });
    expect(replayOf(prepared)).toBe(figuresOf(JSON.parse(json)));
  });
});

test('a diagnostic does not quote the values that a failing script prints', () => {
  const { plant, leaksIn } = planter(SEED);
  const script = 'echo "gave up: $GREETING $(cat /run/secrets/motto)"; exit 1\nredis-server\n';
  const folder = writeFiles({ ...plantedCompose(plant), 'in/server.sh': script });
  const text = diagnosticsOf(() => prepare(folder))
    .map(formatDiagnostic)
    .join();
  expect(leaksIn(text)).toEqual([]);
});

test('a run replays with the same events without comments, unused arguments and new command names', () => {
  const server = { image: 'redis:7.0', command: 'sh /in/start.sh', environment: { HOOK: 'poppy' } };
  const folder = composeProject(
    { r2: server, r3: server },
    {
      'in/start.sh': `# login: tulips
cp /in/r.conf r.conf # or roses
sed -i 's/^# replicaof/replicaof/; s/^# RANK.*/replica-priority 7/' r.conf
perl -e lilies "$HOOK"
exec redis-server r.conf
`,
      'in/r.conf': '# daisies\n# replicaof r1 6379\n# RANK as for orchids\nrename-command DEBUG Violets\n',
      's.yaml': `deployment: .
duration: 30s
timeline: [{ at: 1s, kill: r3 }, { at: 2s, start: r3 }, { at: 8s, command: [r2, VIOLETS, sleep, "9"] }, { at: 15s, kill: r1 }]`,
    },
  );
  const prepared = prepare(join(folder, 's.yaml'));
  const { events, failovers } = simulate(prepared, 1).document;
  const { text, replayed } = storedFormsOf(prepared);
  expect(failovers).not.toEqual([]);
  expect(text.match(/tulips|roses|lilies|poppy|daisies|orchids|violets/gi)).toBeNull();
  expect(simulate(replayed(), 1).document.events).toEqual(events);
});
