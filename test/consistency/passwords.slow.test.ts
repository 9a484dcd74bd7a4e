/** With passwords under generated names and in generated syntax, no output has one, and a saved run replays like its original. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioText } from '../../src/lab/filesBundle.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { composeProject } from '../platforms/runtime/clusters.ts';
import { runCli } from '../support/cli.ts';
import { unpacked } from '../support/everyFormat.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { shareOf } from '../support/share.ts';

/** In these templates `¤` is the name, `§` the password, `¶` a line break, and `£` a dollar sign. */
const SCRIPTS = `¤=§¶export ¤
export A=1 ¤="§"; [ "£¤" = '§' ] || exit 1
readonly ¤='§'; echo "app:£¤" > f
: "£{¤:=§}"; [ -n "£¤" ] || exit 1
: £{¤=§}; [ -n "£¤" ] || exit 1
A="£{¤:-§}"; [ "£A" = § ] || exit 1
¤=£{UNSET-§}; [ -n "£¤" ] || exit 1
f() { local ¤=§; echo £¤; }; f > f
¤=§; case £¤ in "") exit 1;; esac
¤=£(echo §); echo "£¤" | tr -d ' ' > f
env ¤=§ true
echo "¤=§" > f; . ./f; [ -n "£¤" ] || exit 1
cat > f <<E¶¤: §¶E
echo '{"¤": "§"}' > f
read ¤ <<E¶§¶E
for ¤ in §; do echo £¤ > f; done
eval "¤=§"; [ -n "£¤" ] || exit 1
¤=§; echo "gave up: £¤"; exit 1
¤="§
¤='§
¤=(§
¤= §
¤ = §
: £{¤:=§
if true; then ¤=§; fi §
exec redis-server --replicaof r1 6379¶¤="§`.split('\n');

const START = '\nexec redis-server --replicaof r1 6379\n';
const scenario = (timeline) => ({ 's.yaml': `deployment: .\nduration: 10s\ntimeline: [${timeline}]` });
const RESTART = scenario('{ at: 1s, kill: r3 }, { at: 2s, start: r3 }');
const project = (service, files = {}) =>
  composeProject({ r3: { image: 'redis:7.0', ...service } }, { ...RESTART, ...files });
const eventsIn = (folder) => simulate(prepare(join(folder, 's.yaml')), 1).document.events;
/** A download refers to the files as from the working directory. */
const eventsOfSaved = (text) =>
  simulate({ scenario: parseScenario(text, 's.yaml'), isDeployment: false }, 1).document.events;
const PLACES = {
  script: (text) => project({ command: 'sh /in/a.sh' }, { 'in/a.sh': text + START }),
  command: (text) => project({ command: ['bash', '-c', (text + START).replaceAll('$', '$$$$')] }),
  configMap: (text) =>
    writeFiles({
      'redis.yaml': readFileSync('examples/kubernetes/redis.yaml', 'utf8').replace(
        'server.sh: |\n',
        (line) => `${line}${text.replace(/^/gm, '    ')}\n`,
      ),
      ...scenario('{ at: 1s, kill: "@master" }'),
    }),
  variable: (text, name) =>
    project({ environment: [text], command: ['sh', '-c', `[ -n "$$${name}" ] || exit 1${START}`] }),
  dotEnv: (text, name) => project({ command: ['sh', '-c', `echo "$${name}" > f${START}`] }, { '.env': text }),
  compose: (text) =>
    project({}, { 'compose.override.yaml': `services:\n  r3:\n${text.replace(/^/gm, '    ')}\n` }),
  conf: (text) => project({ command: 'redis-server /in/r.conf --replicaof r1 6379' }, { 'in/r.conf': text }),
  sentinel: (text) => project({}, { 's1/s.conf': `sentinel monitor main 10.0.0.1 6379 2\n${text}` }),
  acl: (text) => project({ command: 'redis-server --aclfile /in/u.acl' }, { 'in/u.acl': text }),
  dockerfile: (text) => project({ build: '.' }, { Dockerfile: `FROM redis:7.0\n${text}\n` }),
  helm: (text) => writeFiles({ ...scenario(''), 'values.yaml': `sentinel:\n  enabled: true\n${text}\n` }),
  haproxy: (text) =>
    composeProject(
      { proxy: { image: 'haproxy:2.6', volumes: ['./h.cfg:/usr/local/etc/haproxy/haproxy.cfg'] } },
      { ...RESTART, 'h.cfg': `listen redis\nbind :6379\nserver r1 r1:6379 check\n${text}\n` },
    ),
  scenario: (text) => project({}, { 's.yaml': `deployment: .\n${text}\n` }),
  toml: (text) => project({}, { 'pyproject.toml': text }),
  json: (text) => writeFiles({ 'run.json': text }),
};
const FORMS = Object.entries({
  script: SCRIPTS,
  command: SCRIPTS,
  configMap: SCRIPTS,
  variable: ['¤=§'],
  dotEnv: ['¤=§', '¤="§', "export ¤='§", '¤ §', '¤=£{§ ', '¤="a" § !'],
  compose: [
    ...['"§', '*§', '|§', '!a!§ a', '"\\U§"', '§: a', '£{§', '[§'].map(
      (value) => `environment:¶  ¤: ${value}`,
    ),
    ...['environment:¶  ¤ §', '¤ §: a', 'command: sh -c "A=§'],
  ],
  conf: ['¤ §', '¤=§', '¤ "§', 'requirepass¶§', 'port 6379 requirepass §', 'user app on §'],
  sentinel: ['sentinel ¤ main §', 'sentinel auth-pass main "§', '¤=§'],
  acl: ['user app on §', 'app on >§'],
  dockerfile: ['ENV A=1¶¤=§', 'RUN ¤="§'],
  helm: ['auth:¶  ¤: *§', 'auth:¶  ¤: "§', 'auth:¶  ¤ §'],
  haproxy: ['¤=§', 'tcp-check send "AUTH §', 'tcp-check send AUTH §'],
  scenario: ['clients: [{ ¤ § }]', 'clients: [¤ §]'],
  toml: ['¤ = "§'],
  json: ['{"¤": §}', '{"¤" "§"}'],
}).flatMap(([place, forms]) => forms.map((form) => ({ place, form })));

const joined = (...parts) =>
  fc.tuple(...parts.map((part) => fc.constantFrom(...part.split(' ')))).map((words) => words.join(''));
const names = joined(
  ' DB_ USE_ my SMTP HAS_OLD_',
  'PASSWORD PASSWD SECRET Password secret',
  ' _APP_USER _FILE _HOST _NAME 2 ForAdmin S _URL _MODE_2 HASH',
);
const passwords = joined('walnut Walnut WALNUT', ' - _ . + @ 7', 'quince Quince2026x 2026 quince=');
const LEAK = /.{0,80}(?:walnut|quince).{0,20}/gi;
const drawn = fc.sample(fc.record({ name: names, password: passwords }), {
  seed: Number(process.env.FC_SEED ?? 1),
  numRuns: FORMS.length,
});
const cases = FORMS.map(({ place, form }, index) => {
  const { name, password } = drawn[index];
  return [place, form.replaceAll('¤', name).replaceAll('§', password).replaceAll('£', '$'), name];
});

test.each(shareOf(cases, 12))('%s with %s', async (place, text, name) => {
  const cwd = PLACES[place](text.replaceAll('¶', '\n'), name);
  const args = place === 'json' ? ['explain', 'run.json'] : ['run', 's.yaml', '--json', '--verbose'];
  const { status, out, err } = await runCli(args, { cwd });
  expect((out + err).match(LEAK)?.[0]).toBeUndefined();
  if (status === 2) {
    expect(err).toMatch(/:\d+:\d+: /);
    if (place === 'scenario') return;
    const checked = await runCli(['check', '.', '--verbose'], { cwd });
    expect((checked.out + checked.err).match(LEAK)?.[0]).toBeUndefined();
    return;
  }
  const saved = scenarioText(prepare(join(cwd, 's.yaml')), 1);
  expect(saved.match(LEAK)?.[0]).toBeUndefined();
  expect(eventsOfSaved(saved)).toEqual(eventsIn(cwd));
});

test.each(shareOf(['walnut', 'WALNUT', 'walnut-quince'], 12))(
  'no page or saved rollout has %s',
  async (word) => {
    const version = (password) =>
      project(
        { command: ['sh', '-c', `A_SECRET_USER=quince; echo "$DB_PASSWORD $$A_SECRET_USER" > f${START}`] },
        { '.env': `COMPOSE_PROJECT_NAME=shop\nDB_PASSWORD=${password}` },
      );
    const cwd = version(word);
    for (const args of [
      ['test', '.', '--baseline', version('Walnuts'), '--runs', '1', '--workers', '1', '--out', 'found'],
      ['lab', 's.yaml', '--export', 'found/lab.html'],
    ]) {
      const { out, err } = await runCli(args, { cwd });
      expect((out + err).match(LEAK)?.[0]).toBeUndefined();
    }
    const names = readdirSync(join(cwd, 'found'));
    expect(names.join()).toMatch(/rollout\.yaml/);
    for (const name of names) {
      const text = readFileSync(join(cwd, 'found', name), 'utf8');
      expect([text, ...unpacked(text)].join().match(/walnut|quince/i)?.[0], name).toBeUndefined();
    }
  },
);

test.each([
  ['/tmp/walnut', 'echo "$DB_PASSWORD" > /tmp/walnut; sed "/$DB_PASSWORD/d" /tmp/walnut || exit 1'],
  ['/in/walnut/a.txt', 'echo "$DB_PASSWORD" > f; cat /in/walnut/a.txt || exit 1'],
  ['/opt/walnut', 'echo "$DB_PASSWORD" > f; [ -d /opt/walnut ] || true'],
])('a password of .env is not saved although %s has the same word', (path, script) => {
  const files = { '.env': 'DB_PASSWORD=walnut', ...(path.startsWith('/in') && { [path.slice(1)]: 'a' }) };
  const cwd = project({ command: ['sh', '-c', script + START] }, files);
  const saved = scenarioText(prepare(join(cwd, 's.yaml')), 1);
  expect(saved.match(LEAK)).toBeNull();
  expect(eventsOfSaved(saved)).toEqual(eventsIn(cwd));
});

test.each(['ab$walnut', 'ab$WALNUT9', '$walnut9X'])(
  'the note on an unset variable does not name the rest of %s',
  async (password) => {
    const cwd = project({
      command: 'redis-server --replicaof r1 6379',
      environment: [`DB_PASSWORD=${password}`],
    });
    const { out, err } = await runCli(['run', 's.yaml', '--verbose'], { cwd });
    expect(out + err).toContain('a $ in this value');
    expect((out + err).match(LEAK)).toBeNull();
  },
);

test('a password of .env with punctuation is not saved in a command', () => {
  const command = ['sh', '-c', `echo 'app:$DB_PASSWORD' > f${START}`];
  const cwd = project({ command }, { '.env': "DB_PASSWORD='walnut&(quince)'" });
  expect(scenarioText(prepare(join(cwd, 's.yaml')), 1).match(LEAK)).toBeNull();
});

test('a command that fails is reported without the password that Compose has put into it', async () => {
  const command = ['sh', '-c', `echo "no $DB_PASSWORD"; exit 1${START}`];
  const cwd = project({ command }, { '.env': 'DB_PASSWORD=walnut' });
  for (const args of [
    ['run', 's.yaml'],
    ['check', '.', '--verbose'],
  ]) {
    const { out, err } = await runCli(args, { cwd });
    expect(out + err).toContain('exits with status 1');
    expect((out + err).match(LEAK)).toBeNull();
  }
});
