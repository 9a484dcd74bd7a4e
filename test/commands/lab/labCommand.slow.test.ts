import { mkdirSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { Output } from '../../../src/cli/printing.ts';
import { labCommand } from '../../../src/commands/lab/command.ts';
import { createLabInput } from '../../../src/lab/createLabInput.ts';
import { serveLab } from '../../../src/lab/report/serveLab.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseArguments } from '../../../src/main.ts';
import { commandHost } from '../../support/commandHost.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

function createLabFolder(): URL {
  const folder = join(temporaryFolder(), 'lab');
  mkdirSync(folder);
  writeFileSync(join(folder, 'index.html'), 'the page');
  writeFileSync(join(folder, '..', 'secret.js'), 'not for a page');
  return pathToFileURL(`${folder}/`);
}

function httpGet(address: string, host?: string): Promise<{ status: number | undefined; text: string }> {
  return new Promise((resolve, reject) => {
    const headers = host === undefined ? {} : { host };
    get(address, { headers }, (response) => {
      let text = '';
      response.on('data', (chunk) => {
        text += String(chunk);
      });
      response.on('end', () => resolve({ status: response.statusCode, text }));
    }).on('error', reject);
  });
}

type Serve = (output: Output, interrupted: AbortSignal) => Promise<unknown>;

/** Starts a server, and returns the URL that it prints and a function that stops it. */
async function startServer(serve: Serve): Promise<{ address: string; end(): Promise<unknown> }> {
  const controller = new AbortController();
  let onPrint = (_text: string) => {};
  const printed = new Promise<string>((resolve) => {
    onPrint = resolve;
  });
  const status = serve(commandHost({ onOut: onPrint }).output, controller.signal);
  const [address] = /^http:\/\/127\.0\.0\.1:\d+\//.exec(await printed)!;
  const end = () => {
    controller.abort();
    return status;
  };
  return { address, end };
}

test('lab serves the page and the deployment to localhost only, until interrupted', async () => {
  const request = { command: 'lab', target: 'examples/redis-ha', seed: 3, at: 5100, port: 0 } as const;
  const { address, end } = await startServer((output, interrupted) =>
    labCommand(request, { labFolder: createLabFolder(), output, interrupted }),
  );
  expect(await httpGet(address)).toEqual({ status: 200, text: 'the page' });
  const { text } = await httpGet(`${address}start.js`);
  expect(text).toContain('redis-replica-1');
  expect(text).toContain('\\"at\\":5100');
  expect((await httpGet(`${address}..%2fsecret.js`)).status).toBe(404);
  expect((await httpGet(`${address}start.js`, 'example.org')).status).toBe(404);
  expect(await end()).toBe(0);
});

test('several runs replace the lessons in the list of the page', async () => {
  const inputs = ['master-kill', 'partition'].map((name) =>
    createLabInput(prepare(`examples/scenarios/${name}.yaml`), 1),
  );
  const { address, end } = await startServer((...rest) => serveLab(inputs, 0, createLabFolder(), ...rest));
  expect((await httpGet(`${address}lessons.js`)).text).toMatch(/"partition","file":"runs\/2\.js"\}\], "Run"/);
  expect((await httpGet(`${address}runs/2.js`)).text).toContain('partition');
  await end();
});

test.each([
  ['run x.yaml --lab --trace messages', '--lab cannot be combined with --trace'],
  ['explain x.yaml --lab --json', '--lab cannot be combined with --json'],
  ['lab x.yaml --at soon', 'Expected a time'],
  ['lab --export docker-compose.yml', 'ends in .html'],
  ['lab --export lab.html --port 8000', 'cannot be used with'],
])('rejects %s', (line, message) => {
  expect(() => parseArguments(line.split(' '))).toThrow(message);
});

test('a counterexample opens with its seed at the violation, unless another seed is given', () => {
  const file = join(temporaryFolder(), 'found.yaml');
  writeFileSync(file, 'deployment: example:basic\nseed: 7\nviolationAt: 5100ms\n');
  expect(createLabInput(prepare(file))).toMatchObject({ seed: 7, at: 5100 });
  expect(createLabInput(prepare(file), 1).at).toBeNull();
});
