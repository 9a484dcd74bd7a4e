/** The HTTP interface of a served cluster: `POST /inject` and `GET /status`. */
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { lookUp } from '../../../../models/lookUp.ts';
import { LIMITS } from '../../../util/limits.ts';
import { hasLocalHostHeader } from '../../../util/loopback.ts';
import { decodeText } from '../../../util/parsing/decodeText.ts';
import { type Diagnostic, isInputError } from '../../../util/parsing/diagnostic.ts';

export interface Controlled {
  /** @throws InputError if the value is not a timeline entry. */
  inject(entry: unknown): object;
  status(): object;
}

interface ControlResponse {
  readonly status: number;
  readonly body: object;
}

const METHODS: Readonly<Record<string, string>> = { '/inject': 'POST', '/status': 'GET' };
/** Any other body is the text of a fault. */
const JSON_START = /^\s*[{["]/;
const EXAMPLE = '{"kill": "@master"}';

const refuse = (status: number, error: string): ControlResponse => ({ status, body: { error } });

/** A browser names the page in `Origin` when it posts, and reports other requests of a page in `Sec-Fetch-Site`. */
function isFromWebPage(request: IncomingMessage): boolean {
  const { origin, host, 'sec-fetch-site': site = 'none' } = request.headers;
  return (
    !hasLocalHostHeader(request) || (origin !== undefined && origin !== `http://${host}`) || site !== 'none'
  );
}

/** Null if the body is too large. The rest is still read, so that the client gets to see the answer. */
async function readBody(request: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request) {
    bytes += chunk.length;
    if (bytes <= LIMITS.injectedEntryBytes) chunks.push(chunk);
  }
  return bytes > LIMITS.injectedEntryBytes ? null : decodeText(Buffer.concat(chunks));
}

/** A position would refer to a text that the client has never seen. */
function causeText({ message, expected, hint }: Diagnostic): string {
  const parts = [message, expected && `Expected: ${expected}`, hint && `Fix: ${hint}`];
  return parts
    .filter((part) => part !== '')
    .map((part) => (/[.?]$/.test(part) ? part : `${part}.`))
    .join(' ');
}

function inject(cluster: Controlled, body: string): ControlResponse {
  let entry: unknown = body.trim();
  try {
    if (JSON_START.test(body)) entry = JSON.parse(body);
  } catch {
    return refuse(400, `The body is not JSON. Send one timeline entry, such as ${EXAMPLE}.`);
  }
  if (entry === '' || Array.isArray(entry))
    return refuse(400, `The body is not a JSON object. Send one timeline entry, such as ${EXAMPLE}.`);
  try {
    return { status: 200, body: cluster.inject(entry) };
  } catch (error) {
    // `JSON.parse` accepts deeper nesting than `JSON.stringify` can write.
    if (error instanceof RangeError && /call stack/.test(error.message))
      return refuse(400, 'The body is nested too deeply.');
    if (!isInputError(error)) throw error;
    const problems = error.diagnostics.filter(({ severity }) => severity === 'error');
    return refuse(400, problems.map(causeText).join('\n'));
  }
}

async function answer(cluster: Controlled, request: IncomingMessage, path: string): Promise<ControlResponse> {
  if (isFromWebPage(request)) {
    return refuse(
      403,
      'Requests from web pages are refused. Use 127.0.0.1 or localhost, and send no Origin header.',
    );
  }
  const method = lookUp(METHODS, path);
  if (method === undefined) return refuse(404, 'Not found. There are POST /inject and GET /status.');
  if (request.method !== method) return refuse(405, `Use ${method} for ${path}.`);
  if (path === '/status') return { status: 200, body: cluster.status() };
  const body = await readBody(request).catch(() => '');
  if (body === null) return refuse(413, `The body is larger than ${LIMITS.injectedEntryBytes} bytes.`);
  return inject(cluster, body);
}

export function createControlServer(cluster: Controlled): Server {
  return createServer(async (request, response) => {
    const [path = ''] = (request.url ?? '').split('?');
    const { status, body } = await answer(cluster, request, path);
    const allow = status === 405 ? { allow: METHODS[path]! } : {};
    response.writeHead(status, { 'content-type': 'application/json', ...allow });
    response.end(`${JSON.stringify(body)}\n`);
  });
}
