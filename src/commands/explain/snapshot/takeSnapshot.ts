/** Takes a snapshot for `snapshot`, and for the commands that get a URL as their target. */
import { createHash } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import type { Request } from '../../../cli/parseArguments.ts';
import { type Output, printToStderr } from '../../../cli/printing.ts';
import { UsageError } from '../../../cli/usageError.ts';
import { slug } from '../../../input/scenarioWriter/counterexampleFile.ts';
import { askCluster } from '../../../input/snapshot/askCluster.ts';
import {
  type ClusterUrl,
  isClusterUrl,
  loginsFrom,
  parseClusterUrl,
  type TlsOptions,
} from '../../../input/snapshot/connectionOptions.ts';
import {
  assertSnapshotDestination,
  type SnapshotFolder,
  snapshotFolderOf,
  writeSnapshotFolder,
} from '../../../input/snapshot/snapshotFolder.ts';
import { requireText } from '../../../util/parsing/readFiles.ts';
import { COMMANDS_WITH_URL, URL_OPTION_NAMES, type UrlOptions } from './arguments.ts';

const DEFAULT_TIMEOUT_MS = 5000;

/** The error does not quote the text, which may have a password in any place. */
function parseUrl(text: string): ClusterUrl {
  const url = parseClusterUrl(text);
  if (url !== null) return url;
  throw new UsageError(
    'error: invalid URL\nExpected one Sentinel, as in redis://host:26379, redis://[::1]:26379 or rediss://user:password@host:26379.',
  );
}

function tlsOptionsOf({ isTls }: ClusterUrl, { cacert, cert, key, sni }: UrlOptions): TlsOptions | null {
  if (!isTls && (cacert ?? cert ?? key ?? sni) !== undefined)
    throw new UsageError('error: --cacert, --cert, --key and --sni need a rediss:// URL');
  if ((cert === undefined) !== (key === undefined))
    throw new UsageError('error: --cert and --key go together');
  if (!isTls) return null;
  const read = (file: string) => {
    const text = requireText(file, 'a PEM file');
    if (!text.includes('-----BEGIN')) throw new UsageError(`error: ${file} is not a PEM file`);
    return text;
  };
  const tls = {
    ...(cacert !== undefined && { ca: read(cacert) }),
    ...(cert !== undefined && key !== undefined && { cert: read(cert), key: read(key) }),
    ...(sni !== undefined && { servername: sni }),
  };
  try {
    createSecureContext(tls);
  } catch (error) {
    throw new UsageError(`error: cannot use --cert and --key: ${(error as Error).message}`);
  }
  return tls;
}

export async function takeSnapshot(text: string, options: UrlOptions): Promise<SnapshotFolder> {
  const url = parseUrl(text);
  const state = await askCluster({
    start: { host: url.host, port: url.port },
    logins: loginsFrom(url, process.env),
    tls: tlsOptionsOf(url, options),
    addressMap: options.map ?? new Map(),
    timeoutMs: options.timeout ?? DEFAULT_TIMEOUT_MS,
  });
  return snapshotFolderOf(state);
}

/** The folder in which the command saves scenarios. They refer to the snapshot, so it goes there too. */
function scenarioFolderOf(request: Request): { readonly path: string; readonly option: string } | null {
  if (request.command === 'test' || request.command === 'explore')
    return { path: request.out, option: '--out' };
  return request.command === 'check' && request.save !== undefined
    ? { path: request.save, option: '--save' }
    : null;
}

async function saveSnapshot(url: string, request: Request, output: Output): Promise<string> {
  const taken = await takeSnapshot(url, request as UrlOptions);
  const { host, port } = parseUrl(url);
  const parent = scenarioFolderOf(request);
  // A later snapshot with other settings must not change what a saved scenario replays.
  const digest = createHash('sha256')
    .update(JSON.stringify([[...taken.texts], taken.snapshot.files]))
    .digest('hex');
  const name = `snapshot-${slug(`${host}-${port}`)}`;
  const folder =
    parent === null
      ? join(mkdtempSync(join(tmpdir(), 'sentinelsim-')), name)
      : join(parent.path, `${name}-${digest.slice(0, 6)}`);
  const option = parent?.option ?? 'the snapshot';
  assertSnapshotDestination(folder, option, true);
  writeSnapshotFolder(folder, taken, option);
  printToStderr(output, `Saved the snapshot in ${folder}`);
  return folder;
}

/** The request with a snapshot folder in the place of each URL. Nothing after this sees a URL or its password. */
export async function withSnapshots(request: Request, output: Output): Promise<Request> {
  if (!COMMANDS_WITH_URL.includes(request.command))
    throw new UsageError(
      `error: ${request.command} takes no URL\nFix: Save the cluster with sentinelsim snapshot URL --out FOLDER, and pass the folder.`,
    );
  if (request.command === 'check' && (request.fix || request.watch))
    throw new UsageError('error: --fix and --watch need files, not a URL');
  const resolve = (target: string) => (isClusterUrl(target) ? saveSnapshot(target, request, output) : target);
  const rest = Object.fromEntries(
    Object.entries(request).filter(([key]) => !(URL_OPTION_NAMES as readonly string[]).includes(key)),
  ) as Request;
  if (rest.command === 'explore') return { ...rest, targets: await Promise.all(rest.targets.map(resolve)) };
  return 'target' in rest && rest.target !== undefined
    ? { ...rest, target: await resolve(rest.target) }
    : rest;
}
