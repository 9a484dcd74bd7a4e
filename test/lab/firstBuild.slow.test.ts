import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { ensureLabIsBuilt } from '../../src/lab/report/labFiles.ts';
import { InterruptedError } from '../../src/util/environmentError.ts';
import { writeFiles } from '../support/inputFiles.ts';

function build(script, { hasTools = true, interrupted = undefined } = {}) {
  const checkout = writeFiles({ 'scripts/build/lab.ts': script });
  if (hasTools) symlinkSync(resolve('node_modules'), `${checkout}/node_modules`);
  const printed = [];
  const output = { err: { write: (text) => printed.push(text) }, colour: false };
  const building = ensureLabIsBuilt(pathToFileURL(`${checkout}/dist/lab/`), output, interrupted);
  expect(printed).toHaveLength(1);
  return building;
}

test('without the build tools, the error names the missing one', async () => {
  await expect(build('', { hasTools: false })).rejects.toMatchObject({
    name: 'EnvironmentError',
    message: expect.stringContaining("'tsx'"),
  });
});

test('Ctrl-C ends the build, whichever process gets it first', async () => {
  const endless = 'setInterval(() => {}, 1000);';
  await expect(build(endless, { interrupted: AbortSignal.timeout(1) })).rejects.toThrow(InterruptedError);
  await expect(build(`${endless} process.kill(process.pid, 'SIGINT');`)).rejects.toThrow(InterruptedError);
});

test('the install of the slow tests’ libraries is repeated until it has succeeded', () => {
  const sources =
    'models properties src scripts package.json package-lock.json tsconfig.json examples docs/reference/protocol-rules.md node_modules/tsx';
  const cwd = writeFiles({
    ...Object.fromEntries(sources.split(' ').map((name) => [name, '{}'])),
    'bin/npm':
      '#!/bin/sh\necho $1 >> calls; mkdir -p node_modules/sentinelsim-slow-libraries; exit $STATUS\n',
  });
  chmodSync(`${cwd}/bin/npm`, 0o755);
  for (const STATUS of ['130', '0', '0'])
    spawnSync(process.execPath, [resolve('scripts/build/prepare.js'), '--slow-tests'], {
      cwd,
      env: { STATUS, PATH: `${cwd}/bin:${process.env.PATH}` },
    });
  expect(readFileSync(`${cwd}/calls`, 'utf8').match(/install/g)).toHaveLength(2);
});
