/** What the shell cannot simulate reaches the user, however the script hides failures. */
import { expect, test } from 'vitest';
import { runSimulated } from '../../../scripts/verify/shell/runShells.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { runWithoutFix } from '../../support/stages.ts';
import { composeProject, manifests } from '../runtime/clusters.ts';

const HIDDEN = 'x=`echo 1 | sort -h 2>/dev/null | cat` || true';
const REASON = 'it uses sort with the option -h, which is not simulated';
const SERVER = 'redis-server --replicaof r1 6379';

test.each([
  HIDDEN,
  ': $(sort -h)',
  'sort -h & wait',
  "trap 'sort -h' EXIT",
  "sh -c 'sort -h' 2>&-",
  'xargs sort -h',
  'cat <(sort -h)',
])('%s is refused', async (script) => {
  expect(await runSimulated(script, 'bash')).toBe(REASON);
});

test('no tool ignores an unknown option', async () => {
  for (const name of 'awk chown cp cut date env find getent grep hostname id ls nc nice read sed sh sudo tar tini timeout tr uname xargs'.split(
    ' ',
  ))
    expect(await runSimulated(`${name} --odd`, 'ash')).toContain(`${name} with the option …`);
});

test('a service does not load if its wrapper has an option that is not implemented', () => {
  const load = (wrapper) =>
    loadDeployment(composeProject({ r3: { image: 'redis:7.0', command: `${wrapper} ${SERVER}` } }));
  expect(() => load('dumb-init --rewrite 15:0')).toThrow('dumb-init with the option --rewrite');
  expect(load('env -u HOME nice -5 setpriv --reuid redis tini -g --').redis).toHaveLength(3);
});

test('a runbook does not pass', async () => {
  const project = composeProject(
    {},
    { 'steps.sh': `docker compose exec r1 sh -c '${HIDDEN}; redis-cli ping'\n` },
  );
  const { out } = await runWithoutFix(['rehearse', 'steps.sh', '--json'], {
    cwd: project.replace(/[^/]*\.yaml$/, ''),
  });
  expect(JSON.parse(out).verdict).toBe('INCONCLUSIVE');
  expect(out).toContain(REASON);
});

test('a build step gets a warning', () => {
  const project = composeProject(
    { r3: { build: '.', command: SERVER } },
    { Dockerfile: `FROM redis:7.0\nRUN ${HIDDEN}; echo $x > /x\n` },
  );
  expect(
    loadDeployment(project)
      .notes.map(({ message }) => message)
      .join(),
  ).toContain(`in its build, ${REASON}`);
});

test('a probe turns PASS into WARN', async () => {
  const project = manifests({
    redis: { livenessProbe: { exec: { command: ['sh', '-c', `${HIDDEN}; [ "$x" ]`] } } },
  });
  const { out } = await runWithoutFix(['test', project, '--runs', '1', '--json']);
  expect(JSON.parse(out)).toMatchObject({
    verdict: 'WARN',
    knownFailures: expect.arrayContaining([
      expect.objectContaining({ text: expect.stringContaining(REASON) }),
    ]),
  });
});
