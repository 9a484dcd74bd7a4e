/** The package as users get it: from `npm pack`, and from a git URL. */

import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import {
  installedProject,
  npmInstall,
  runInProcess,
  tuneVitest,
  USER_ENV,
} from '../support/installedPackage.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const TSC = resolve('node_modules/typescript/bin/tsc');

const PROGRAM = `
import { prepare, simulate } from 'sentinelsim';
import { EVENTS } from 'sentinelsim/models';
import { catalogue } from 'sentinelsim/properties';
import { studyOf } from 'sentinelsim/study';
import { withCluster } from 'sentinelsim/testing';

const path = 'node_modules/sentinelsim/examples/redis-ha';
const { document } = simulate(prepare(path), 1);
await withCluster({ seed: 1 }, async ({ masterName }) => {
  console.log(document.failovers.length, catalogue.length > 0, '+sdown' in EVENTS, typeof studyOf, masterName);
});
// @ts-expect-error: this would compile if the types had become \`any\`
document.noSuchKey;
`;

const COMMON_JS_PROGRAM = `
import { type TestCluster, withCluster } from 'sentinelsim/testing';
export const run = () => withCluster({ seed: 1 }, async (cluster: TestCluster) => cluster.sleep('1s'));
`;

function run(cwd, command, expectedStatus = 0, PATH = USER_ENV.PATH) {
  const { status, stdout, stderr } = spawnSync(command, {
    cwd,
    shell: true,
    encoding: 'utf8',
    env: { ...USER_ENV, PATH },
  });
  expect(status, stdout + stderr).toBe(expectedStatus);
  return stdout + stderr;
}

/** `.ci/run` runs this tier on a newer Node than users may have. */
const runOnOldestNode = (cwd, command) => run(cwd, command, 0, process.env.OLDEST_NODE_PATH);

// npm packs the last commit, so this covers the files of `npm pack` too, in a project without the optional peers.
describe('installed from a git URL', () => {
  const project = temporaryFolder();
  beforeAll(() => {
    const commit = run('.', 'git rev-parse HEAD').trim();
    npmInstall(project, `git+${pathToFileURL(resolve('.'))}#${commit}`, '@types/node@20');
  });

  test('the command runs the example, and has the protocol rules', () => {
    const sentinelsim = (args) => runOnOldestNode(project, `npx --no-install sentinelsim ${args}`);
    expect(sentinelsim('run example:redis-ha --fail-on error')).toContain('Failover in');
    expect(sentinelsim('explain --glossary S-SDOWN-2')).toContain('S-SDOWN-2');
  });

  test('the command exports the lab, with the shell of the package', () => {
    runOnOldestNode(project, 'npx --no-install sentinelsim lab example:kubernetes --export lab.html');
    expect(
      readFileSync(join(project, 'lab.html'), 'utf8').includes('globalThis.sentinelsimJustBash = function'),
    ).toBe(true);
  });

  test('the package has at most 22.5 MB', () => {
    const folder = join(project, 'node_modules/sentinelsim');
    const files = readdirSync(folder, { recursive: true })
      .map((name) => statSync(join(folder, name)))
      .filter((each) => each.isFile());
    expect(files.reduce((sum, { size }) => sum + size, 0)).toBeLessThan(22.5e6);
  });

  test('a strict TypeScript program compiles against every entry point, and runs', () => {
    writeFileSync(join(project, 'program.mts'), PROGRAM);
    writeFileSync(join(project, 'program.cts'), COMMON_JS_PROGRAM);
    run(
      project,
      `node "${TSC}" --strict --module nodenext --types node --lib es2023 --skipDefaultLibCheck program.mts program.cts`,
    );
    expect(runOnOldestNode(project, 'node program.mjs')).toBe('1 true true function mymaster\n');
  });

  test('a stack trace names the source file and line', () => {
    writeFileSync(join(project, 'fail.mjs'), "import { simulate } from 'sentinelsim'; simulate({}, 1);");
    const trace = run(project, 'node --enable-source-maps fail.mjs', 1);
    const [, file, line] = /at simulate\d* \(.*sentinelsim\/(src\/\S+\.ts):(\d+)/.exec(trace);
    expect(readFileSync(file, 'utf8').split('\n')[line - 1]).toContain("readRunArguments('simulate'");
  });
});

test('the package, an exported lab and a report with the lab have the third-party notices', {
  tags: 'long',
}, async () => {
  const project = await installedProject();
  const example = 'node_modules/sentinelsim/examples/redis-ha';
  run(project, `npx --no-install sentinelsim lab ${example} --export lab.html`);
  run(
    project,
    `npx --no-install sentinelsim explore ${example} --vary quorum=2 --runs 1 ${onlyFaultsArgs('crash').join(' ')} --html report.html --fail-on error`,
  );
  for (const file of ['node_modules/sentinelsim/dist/THIRD-PARTY-NOTICES.txt', 'lab.html', 'report.html']) {
    const text = readFileSync(join(project, file), 'utf8');
    for (const name of ['just-bash', 're2js', 'preact', 'yaml', 'zod']) {
      const licence = readFileSync(`node_modules/${name}/LICENSE`, 'utf8').trim();
      expect(text.includes(licence), `${name} in ${file}`).toBe(true);
    }
  }
});

test('the workflow of examples/ci passes, and the replay of a counterexample fails', {
  tags: 'long',
}, async () => {
  const project = await installedProject();
  cpSync('examples/ci', project, { recursive: true });
  tuneVitest(project);
  const { jobs } = parse(readFileSync(join(project, '.github/workflows/failover.yml'), 'utf8'));
  const { scripts } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
  for (const step of Object.values(jobs).flatMap(({ steps }) => steps)) {
    if (step.run === undefined || step.run === 'npm install') continue;
    const command = step.run
      .replace(/^npm run (\w+) --/, (_, name) => scripts[name])
      .replace(/\$\{\{ github\.run_id \}\}|\$GITHUB_RUN_NUMBER/, '15838347532');
    await (command.includes('sentinelsim ') ? runInProcess(command, project) : run(project, command));
  }
  expect(readFileSync(join(project, 'several.xml'), 'utf8')).toContain('<testcase');
  expect(readFileSync(join(project, 'failover.xml'), 'utf8')).toContain('<testcase');
  const out = await runInProcess(
    'sentinelsim test . --property no-lost-write --faults failover --runs 20',
    project,
    1,
  );
  run(project, `npx --no-install ${/^Replay +(.*)/m.exec(out)[1]}`, 1);
});
