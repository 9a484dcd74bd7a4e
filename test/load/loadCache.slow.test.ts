import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { defineCluster, loadDeployment } from '../../src/index.ts';
import { readOrError } from '../../src/util/parsing/diagnostic.ts';
import { EXAMPLE_DEPLOYMENTS } from '../../src/util/parsing/examples.ts';
import { unprovenFindingsOf } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { CHART } from '../input/helm/chart.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { HELM, hasProgram } from '../support/programs.ts';
import { shareOf } from '../support/share.ts';

afterEach(() => vi.unstubAllEnvs());

function copyOf(source, files = {}) {
  // A load lists the parent folder, and other tests change that of the temporary folders.
  const folder = join(writeFiles({}), 'project');
  cpSync(source, folder, { recursive: true });
  cpSync(writeFiles(files), folder, { recursive: true });
  return folder;
}

/** Keeps the size and the times of the file. */
function edit(file, from, to) {
  const { size, atime, mtime } = statSync(file);
  writeFileSync(file, readFileSync(file, 'latin1').replace(from, to), 'latin1');
  utimesSync(file, atime, mtime);
  expect(statSync(file).size).toBe(size);
}

const deploymentOf = (from, options = {}) => defineCluster({ from, ...options }).prepared.scenario.deployment;
const downAfterOf = (from) => deploymentOf(from).sentinels[0].config.masters[0].downAfterMs;
const textOf = (file) => readFileSync(file, 'utf8');

const RECOMMENDED = 'examples/recommended';
const START = 'redis/start-sentinel.sh';
/** The start script sets down-after to this expression. */
const startWith = (expression) => ({
  [START]: textOf(join(RECOMMENDED, START)).replace(
    '  mv ',
    () =>
      `  echo "sentinel down-after-milliseconds mymaster ${expression}" >> /data/sentinel.conf.new\n  mv `,
  ),
});
const composeWith = (value) => ({
  ...startWith('$DOWN'),
  'compose.yaml': textOf(join(RECOMMENDED, 'compose.yaml')).replace(
    '  environment:\n',
    () => `  environment:\n    DOWN: ${value}\n`,
  ),
});

describe('the next call sees', () => {
  test.each([
    ['a config file', 'examples/basic', {}, '', 'sentinel-1.conf'],
    ['a Compose file', RECOMMENDED, composeWith(5000), 'compose.yaml', 'compose.yaml'],
    [
      'a variable in .env',
      RECOMMENDED,
      { ...composeWith('$DOWN'), '.env': 'REDIS_PASSWORD=Zq81mmx\nDOWN=5000\n' },
      '',
      '.env',
    ],
    ['a mounted file', RECOMMENDED, {}, '', 'redis/sentinel.conf'],
    ['a start script', RECOMMENDED, startWith(5000), '', START],
    [
      'a file that only a script reads',
      RECOMMENDED,
      { ...startWith('$(cat /etc/redis/d*n)'), 'redis/down': '5000' },
      '',
      'redis/down',
    ],
    ['a manifest', 'examples/kubernetes', {}, 'redis.yaml', 'redis.yaml'],
    ['a variable of Ansible', 'examples/ansible', {}, 'site.yml', 'group_vars/redis.yml'],
    [
      'the deployment of a scenario',
      'examples/basic',
      { 'a/s.yaml': 'deployment: ..\n' },
      'a/s.yaml',
      'sentinel-1.conf',
    ],
  ])('an edit of %s', (_, source, files, target, file) => {
    const folder = copyOf(source, files);
    expect(downAfterOf(join(folder, target))).toBe(5000);
    edit(join(folder, file), '5000', '4321');
    expect(downAfterOf(join(folder, target))).toBe(4321);
  });

  test("an edit of an application's code, which only a lint rule reads", () => {
    const folder = copyOf(RECOMMENDED, {
      'compose.yaml': textOf(join(RECOMMENDED, 'compose.yaml')).replace(
        /^services:\n/m,
        '$&  app: { build: app }\n',
      ),
      'app/Dockerfile': 'FROM python:3.12\nCOPY . .\n',
      'app/requirements.txt': 'redis\n',
      'app/app.py': "cache = Redis(host='cache-1')\n",
    });
    const rulesOf = () => unprovenFindingsOf(loadLintContext(folder, {})).map(({ rule }) => rule.id);
    expect(rulesOf()).not.toContain('client-not-following');
    edit(join(folder, 'app/app.py'), 'cache-1', 'redis-1');
    expect(rulesOf()).toContain('client-not-following');
  });

  test('a new file, and its removal', () => {
    const folder = copyOf('examples/basic');
    const added = join(folder, 'sentinel-4.conf');
    expect(deploymentOf(folder).sentinels).toHaveLength(3);
    writeFileSync(added, textOf(join(folder, 'sentinel-3.conf')).replace(/^bind .*/m, 'bind 10.9.9.9'));
    expect(deploymentOf(folder).sentinels).toHaveLength(4);
    rmSync(added);
    expect(deploymentOf(folder).sentinels).toHaveLength(3);
  });

  test('a link with another target', () => {
    const folder = copyOf(RECOMMENDED, {
      ...startWith('$(cat /etc/redis/down)'),
      'redis/a': '5000',
      'redis/b': '4321',
    });
    const link = join(folder, 'redis/down');
    symlinkSync('a', link);
    expect(downAfterOf(folder)).toBe(5000);
    rmSync(link);
    symlinkSync('b', link);
    expect(downAfterOf(folder)).toBe(4321);
  });

  test('another mode', () => {
    const line = 'sentinel notification-script mymaster /etc/redis/notify.sh\n';
    const conf = textOf(join(RECOMMENDED, 'redis/sentinel.conf')) + line;
    const folder = copyOf(RECOMMENDED, { 'redis/sentinel.conf': conf, 'redis/notify.sh': '#!/bin/sh\n' });

    chmodSync(join(folder, 'redis/notify.sh'), 0o755);
    expect(downAfterOf(folder)).toBe(5000);
    chmodSync(join(folder, 'redis/notify.sh'), 0o644);
    expect(() => deploymentOf(folder)).toThrow('non executable');
  });

  test('another HOME', () => {
    const compose = textOf(join(RECOMMENDED, 'compose.yaml')).replaceAll('./redis:', '~/redis:');
    const folder = copyOf(RECOMMENDED, { 'compose.yaml': compose });
    const homes = [copyOf(RECOMMENDED), copyOf(RECOMMENDED, startWith(4321))];
    const values = homes.map((home) => {
      vi.stubEnv('HOME', home);
      return downAfterOf(folder);
    });
    expect(values).toEqual([5000, 4321]);
  });

  test('another working folder', () => {
    const [cwd, folders] = [process.cwd(), [copyOf(RECOMMENDED), copyOf(RECOMMENDED, startWith(4321))]];
    onTestFinished(() => process.chdir(cwd));
    const values = folders.map((folder) => {
      process.chdir(folder);
      return downAfterOf('.');
    });
    expect(values).toEqual([5000, 4321]);
  });

  test('another version of the servers', () => {
    const serverOf = (server) => deploymentOf('examples/basic', { server }).redis[0].server;
    expect(serverOf('redis:7.2')).not.toEqual(serverOf('valkey:8.0'));
  });
});

describe.skipIf(!hasProgram('helm', '', 'version'))('a chart', () => {
  test('is rendered once for any settings, and again after an edit', () => {
    const bin = writeFiles({ helm: `#!/bin/sh\necho >>"$0.calls"\nexec ${HELM} "$@"\n` });
    chmodSync(join(bin, 'helm'), 0o755);
    vi.stubEnv('PATH', bin + delimiter + process.env.PATH);
    const chart = join(writeFiles(CHART), 'chart');
    expect(downAfterOf(chart)).toBe(4700);
    const calls = textOf(join(bin, 'helm.calls'));
    for (const downAfter of [2000, 3000])
      expect(defineCluster({ from: chart, downAfter }).knownFailures).toBeDefined();
    expect(textOf(join(bin, 'helm.calls'))).toBe(calls);
    edit(join(chart, 'values.yaml'), '4700', '4321');
    expect(downAfterOf(chart)).toBe(4321);
    edit(join(chart, 'templates/pods.yaml'), '.Values.downAfter', '2345'.padEnd(17));
    expect(downAfterOf(chart)).toBe(2345);
  });
});

const PROJECTS = [
  ...Object.keys(EXAMPLE_DEPLOYMENTS).map((name) => `examples/${name}`),
  ...readdirSync('test/deployments', { withFileTypes: true }).flatMap((each) =>
    each.isDirectory() ? `test/deployments/${each.name}` : [],
  ),
];

test.each(shareOf(PROJECTS, 24))(
  'after an edit of any file, %s loads as if nothing had been kept',
  (source) => {
    const folder = copyOf(source);
    const load = () => readOrError(() => loadDeployment(folder));
    const files = readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
    load();
    for (const file of files.filter((each) => statSync(each).isFile())) {
      edit(file, /(?<=[1-9])00\b|6379|yes/, (text) => ({ '00': '10', 6379: '6380', yes: 'no ' })[text]);
      const next = load();
      // Nothing has been kept for this PATH.
      vi.stubEnv('PATH', process.env.PATH + delimiter);
      expect(next, file).toEqual(load());
    }
  },
);

const RUN = `(from) => {
  const run = defineCluster({ from, downAfter: 3000 }).start({ seed: 5 });
  run.inject({ crash: '@master' });
  run.advance('30s');
  return JSON.stringify([run.result(), run.toScenario()]);
}`;

test.each(Object.keys(EXAMPLE_DEPLOYMENTS))(
  'from kept files, example:%s runs as in a fresh process',
  async (name) => {
    const library = JSON.stringify(resolve('dist/src/index.js'));
    const outputOf = (before) =>
      execFileSync(
        process.execPath,
        [
          '--no-warnings',
          '--input-type=module',
          '-e',
          `import { defineCluster } from ${library}; const from = 'example:${name}'; ${before}; console.log((${RUN})(from));`,
        ],
        { encoding: 'utf8' },
      );
    const others = `defineCluster({ from, quorum: 1, settings: { appendonly: 'no' } }).start(); defineCluster({ from: 'example:redis-ha' })`;
    const fresh = outputOf('');
    expect(fresh).toContain('sentinelsim/run/1');
    expect(outputOf(others)).toBe(fresh);
  },
);

test('the files are read once for any settings', () => {
  const folder = copyOf(RECOMMENDED);
  const { compose } = loadLintContext(folder, {});
  expect(loadLintContext(folder, { change: [{ name: 'quorum', value: '3' }] }).compose).toBe(compose);
});

test('only the last 16 loads are kept', () => {
  const [first, ...others] = Array.from({ length: 17 }, () => copyOf('examples/basic'));
  const { draft } = loadLintContext(first, {});
  expect(loadLintContext(first, {}).draft).toBe(draft);
  for (const folder of others) loadLintContext(folder, {});
  expect(loadLintContext(first, {}).draft).not.toBe(draft);
});

test.each([undefined, 'examples/basic'])(
  'a program that modifies a cluster from %s changes no later one',
  (from) => {
    deploymentOf(from).sentinels[0].config.masters[0].downAfterMs = 1;
    expect(downAfterOf(from)).toBe(5000);
  },
);

test('a load from kept files still warns of a flag without effect', async () => {
  const args = ['check', copyOf('examples/basic'), '--profile', 'a'];
  const [first, second] = [await runCli(args), await runCli(args)];
  expect(first.err).toContain('--profile has no effect');
  expect(second).toEqual(first);
});
