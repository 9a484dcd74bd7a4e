/** Serves the lab's page to this machine, until it is told to end. */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { LabInput } from '../lab/exhibit.ts';
import { type Scripts, scriptsOf } from '../lab/exhibitScripts.ts';
import { type Output, printText } from './printing.ts';
import { UsageError } from './usageError.ts';

const HOST = '127.0.0.1';
const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
};
/** A name of the page's own files: nothing else of the disk is served. */
const FILE = /^(?:(?:lessons|runs)\/)?[a-z0-9-]+\.(html|js)$/;

/** `pages` is the folder of the built page; without an exhibit it shows the example and the lessons. */
export async function serveLab(
  exhibits: readonly LabInput[],
  port: number,
  pages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  if (interrupted.aborted) return;
  const scripts = scriptsOf(exhibits);
  const server = createServer((asked, answer) => respond(asked, answer, pages, scripts));
  const own = await listen(server, port);
  printText(output, `http://${HOST}:${own}/   Ctrl-C ends it`);
  await new Promise<void>((resolve) => {
    interrupted.addEventListener('abort', () => resolve(), { once: true });
  });
  server.closeAllConnections();
  server.close();
}

function listen(server: Server, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(
        error.code === 'EADDRINUSE'
          ? new UsageError(`error: port ${port} is taken; leave out --port`)
          : error,
      );
    });
    server.listen(port, HOST, () => resolve((server.address() as AddressInfo).port));
  });
}

function respond(asked: IncomingMessage, answer: ServerResponse, pages: URL, scripts: Scripts): void {
  // Another site whose name leads here must not read the cluster.
  const isLocal = /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(asked.headers.host ?? '');
  const path = new URL(asked.url ?? '/', 'http://localhost').pathname.slice(1) || 'index.html';
  const [, ending] = FILE.exec(path) ?? [];
  const body = !isLocal || ending === undefined ? null : (scripts.get(path) ?? read(pages, path));
  if (body === null) {
    answer.writeHead(404, { 'content-type': 'text/plain' }).end('There is no such page.\n');
    return;
  }
  answer.writeHead(200, { 'content-type': TYPES[ending!], 'cache-control': 'no-store' }).end(body);
}

function read(pages: URL, path: string): Buffer | null {
  try {
    return readFileSync(new URL(path, pages));
  } catch {
    return null;
  }
}
