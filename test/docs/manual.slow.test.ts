/**
 * Follows pages of the manual as a reader would, in a project with the installed package. `UPDATE_GOLDEN=1`
 * updates the output that they show.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { expectGoldenFile } from '../support/golden.ts';
import { installedProject, runInProcess, tuneVitest, USER_ENV } from '../support/installedPackage.ts';

const CODE_BLOCK = /(?:Save\sthis\sas\s`([^`]+)`:\n\n)?^```(\w+)\n(.*?)^```$/gms;

function run(command, project, expectedStatus = 0) {
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', command], {
    cwd: project,
    encoding: 'utf8',
    // npx must not download a missing program, and annotations would change the output.
    env: { ...USER_ENV, npm_config_yes: 'false', GITHUB_ACTIONS: '' },
  });
  expect(status, `${command}\n${stdout}${stderr}`).toBe(expectedStatus);
  return stdout.trimEnd();
}

const withStatedStatuses = (script) => script.replace(/# exits with 1$/gm, () => '&& exit 9 || [ $? = 1 ]');

/** Returns a console block with the current output. A block that ends with "…" shows only the first lines. */
async function currentSession(block, project) {
  const [, command, shown] = block.match(/^\$ (npx sentinelsim [^\n]+)\n(.*)\n$/s);
  const printed = await runInProcess(command, project, /^(FAIL|WARN)/.test(shown) ? 1 : 0);
  // The text around the block depends on the verdict, so an update must not change it.
  expect(printed.split(' ')[0], printed).toBe(shown.split(' ')[0]);
  if (shown.endsWith('\n…') && printed.startsWith(shown.slice(0, -1))) return block;
  const excerpt = printed.split('\n\n', shown.split('\n\n').length).join('\n\n');
  return `$ ${command}\n${shown.endsWith('\n…') ? `${excerpt}\n…` : printed}\n`;
}

test.each(['README.md', 'docs/getting-started.md', 'docs/applications.md', 'docs/properties.md'])(
  'the commands and files of %s work as shown',
  async (page) => {
    const project = await installedProject();
    const text = readFileSync(page, 'utf8');
    expect(text).toMatch(/^```(sh|console)$/m);
    tuneVitest(project);
    let current = text;
    for (const [, file, language, code] of text.matchAll(CODE_BLOCK)) {
      if (file !== undefined) writeFileSync(join(project, file), code);
      if (language === 'sh' && /^npx sentinelsim check [\w -]+\n$/.test(code))
        await runInProcess(code, project);
      // The npm commands build and install the package, which .ci/run and installedProject have done.
      else if (language === 'sh') run(withStatedStatuses(code.replace(/^npm .*/gm, '')), project);
      if (language === 'console') current = current.split(code).join(await currentSession(code, project));
    }
    expectGoldenFile(pathToFileURL(page), current);
  },
);

const MISTAKES = [
  'defineCluster({ quorom: 2 })',
  'run.inject({ crash: 42 })',
  "run.inject({ paws: '@master' })",
  "run.inject({ crash: 'redis-1', pause: 'redis-2' })",
  "run.on('+swich-master', () => {})",
  "run.on('+new-epoch', ({ candidate }) => candidate)",
  "run.advance('30 ticks')",
];

test('the TypeScript of the manual compiles in strict mode, and mistakes do not', async () => {
  const project = await installedProject();
  const pages = ['README.md', 'docs/getting-started.md', 'docs/properties.md'].map((page) =>
    readFileSync(page, 'utf8'),
  );
  const programs = [
    ...[...pages.join('').matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code),
    readFileSync('examples/ci/failover.test.ts', 'utf8'),
    ...JSON.parse(readFileSync('package.json', 'utf8'))
      .files.filter((file) => file.endsWith('.test.ts'))
      .map((file) => readFileSync(file, 'utf8')),
    ["import { defineCluster } from 'sentinelsim'; const run = defineCluster().start();", ...MISTAKES].join(
      '\n// @ts-expect-error\n',
    ),
  ];
  // After `npm init`, a .ts file is CommonJS, and gets other declarations of fast-check than the package.
  for (const [index, code] of programs.entries())
    for (const extension of ['ts', 'mts']) writeFileSync(join(project, `typed-${index}.${extension}`), code);
  const tsc = resolve('node_modules/typescript/bin/tsc');
  run(`node "${tsc}" --strict --noEmit --skipLibCheck --module nodenext --types node typed-*`, project);
});

const snippets = [...readFileSync('docs/reference/api.md', 'utf8').matchAll(/```js\n(.*?)```/gs)];

test.each([
  [0, /^redis-[23] 1$/],
  [1, /^redis-replica-[12] [56]\d\d\d/],
  [2, /^[A-Z].*\.$/m],
  [3, /^redis-replica-[12]$/m],
])('snippet %i of docs/reference/api.md runs as written', async (index, output) => {
  const project = await installedProject();
  writeFileSync(join(project, 'snippet.mjs'), snippets[index][1]);
  expect(run('node snippet.mjs', project)).toMatch(output);
});
