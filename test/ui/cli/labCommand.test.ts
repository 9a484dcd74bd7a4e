import { mkdirSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { prepare } from '../../../src/input/load/prepare.ts';
import { readArguments } from '../../../src/ui/cli/arguments/arguments.ts';
import { labCommand } from '../../../src/ui/cli/commands/labCommand.ts';
import type { Output } from '../../../src/ui/cli/printing.ts';
import { serveLab } from '../../../src/ui/cli/serveLab.ts';
import { ownExhibit } from '../../../src/ui/lab/ownExhibit.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

function pages(): URL {
  const folder = join(temporaryFolder(), 'lab');
  mkdirSync(folder);
  writeFileSync(join(folder, 'index.html'), 'the page');
  writeFileSync(join(folder, '..', 'secret.js'), 'not for a page');
  return pathToFileURL(`${folder}/`);
}

function fetched(address: string, host?: string): Promise<{ status: number | undefined; text: string }> {
  return new Promise((resolve, reject) => {
    const headers = host === undefined ? {} : { host };
    get(address, { headers }, (answer) => {
      let text = '';
      answer.on('data', (piece) => {
        text += String(piece);
      });
      answer.on('end', () => resolve({ status: answer.statusCode, text }));
    }).on('error', reject);
  });
}

type Serving = (output: Output, interrupted: AbortSignal) => Promise<unknown>;

/** Gives the address that is printed, and what ends it. */
async function served(serve: Serving): Promise<{ address: string; end(): Promise<unknown> }> {
  const controller = new AbortController();
  let told = (_text: string) => {};
  const printed = new Promise<string>((resolve) => {
    told = resolve;
  });
  const write = (text: string) => {
    told(text);
    return true;
  };
  const stream = { write, once: () => {} };
  const silent = { write: () => true, once: () => {} };
  const status = serve({ out: stream, err: silent, colour: false }, controller.signal);
  const [address] = /^http:\/\/127\.0\.0\.1:\d+\//.exec(await printed)!;
  const end = () => {
    controller.abort();
    return status;
  };
  return { address, end };
}

test('lab serves the page and the cluster to this machine alone, until it is interrupted', async () => {
  const request = { command: 'lab', target: 'examples/redis-ha', seed: 3, at: 5100, port: 0 } as const;
  const { address, end } = await served((...rest) => labCommand(request, pages(), ...rest));
  expect(await fetched(address)).toEqual({ status: 200, text: 'the page' });
  const { text } = await fetched(`${address}start.js`);
  expect(text).toContain('redis-replica-1');
  expect(text).toContain('\\"at\\":5100');
  expect((await fetched(`${address}..%2fsecret.js`)).status).toBe(404);
  expect((await fetched(`${address}start.js`, 'example.org')).status).toBe(404);
  expect(await end()).toBe(0);
});

test('several runs are the list of the page, in place of the lessons', async () => {
  const exhibits = ['master-kill', 'partition'].map((name) =>
    ownExhibit(prepare(`examples/scenarios/${name}.yaml`), 1),
  );
  const { address, end } = await served((...rest) => serveLab(exhibits, 0, pages(), ...rest));
  expect((await fetched(`${address}lessons.js`)).text).toMatch(/"partition","file":"runs\/2\.js"\}\], "Run"/);
  expect((await fetched(`${address}runs/2.js`)).text).toContain('partition');
  await end();
});

test.each([
  ['run x.yaml --lab --trace messages', '--lab shows runs that are told of'],
  ['explain x.yaml --lab --json', '--lab is for people'],
  ['lab x.yaml --at soon', 'Expected a moment'],
])('%s is refused', (line, message) => {
  expect(() => readArguments(line.split(' '))).toThrow(message);
});
