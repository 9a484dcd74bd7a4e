/** Serves the lab on the loopback interface until interrupted. */

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { type Output, printText } from '../../cli/printing.ts';
import { commitOutputs } from '../../util/files/outputFiles.ts';
import { hasLocalHostHeader, listenOnLoopback } from '../../util/loopback.ts';
import { inputScriptsOf, type ScriptOverrides } from '../inputScripts.ts';
import type { PageInput } from '../labInput.ts';
import { ensureLabIsBuilt, readLabFile } from './labFiles.ts';

const HOST = '127.0.0.1';
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  txt: 'text/plain; charset=utf-8',
};
/** Allowed request paths. Nothing but the lab's own files is served from disk. */
const ALLOWED_PATH = /^(?:(?:lessons|runs)\/)?[a-z0-9-]+\.(html|js|txt)$/;
/** A browser keeps a student's progress for each port separately. */
const USUAL_PORT = 8637;

/** `labFolder` holds the built lab. Without inputs, it opens on the start page. */
export async function serveLab(
  inputs: readonly PageInput[],
  port: number | undefined,
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  if (interrupted.aborted) return;
  await ensureLabIsBuilt(labFolder, output, interrupted);
  const scripts = inputScriptsOf(inputs);
  const server = createServer((request, response) => respond(request, response, labFolder, scripts));
  const boundPort = await (port === undefined
    ? listenOnLoopback(server, USUAL_PORT).catch(() => listenOnLoopback(server, 0))
    : listenOnLoopback(server, port));
  const stopped = untilInterrupted(interrupted);
  printText(output, `http://${HOST}:${boundPort}/   Press Ctrl-C to stop.`);
  await stopped;
  server.closeAllConnections();
  server.close();
}

/** Implements `--lab`: serves the runs of a report, if it has any, on a free port. */
export async function openInLab(
  inputs: readonly PageInput[],
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  commitOutputs();
  if (inputs.length > 0) await serveLab(inputs, 0, labFolder, output, interrupted);
}

/** A command that does not handle Ctrl-C while it simulates still ends with its own status from here on. */
function untilInterrupted(interrupted: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (interrupted.aborted) resolve();
    interrupted.addEventListener('abort', () => resolve(), { once: true });
    process.once('SIGINT', () => resolve());
  });
}

function respond(
  request: IncomingMessage,
  response: ServerResponse,
  labFolder: URL,
  scripts: ScriptOverrides,
): void {
  const isLocal = hasLocalHostHeader(request);
  const path = (request.url ?? '/').replace(/^\/+|\?.*/g, '') || 'index.html';
  const [, extension] = ALLOWED_PATH.exec(path) ?? [];
  const body =
    !isLocal || extension === undefined ? null : (scripts.get(path) ?? readIfPresent(labFolder, path));
  if (body === null) {
    response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found.\n');
    return;
  }
  response
    .writeHead(200, { 'content-type': CONTENT_TYPES[extension!], 'cache-control': 'no-store' })
    .end(body);
}

function readIfPresent(labFolder: URL, path: string): string | null {
  try {
    return readLabFile(labFolder, path);
  } catch {
    return null;
  }
}
