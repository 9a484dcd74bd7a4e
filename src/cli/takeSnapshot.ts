/** Takes a snapshot for `snapshot`, and for the commands that get a URL as their target. */

import { createHash } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import { slug } from '../input/scenarioWriter/counterexampleFile.ts';
import { askCluster } from '../input/snapshot/askCluster.ts';
import {
  type ClusterUrl,
  isClusterUrl,
  loginsFrom,
  parseClusterUrl,
  type TlsOptions,
} from '../input/snapshot/connectionOptions.ts';
import {
  assertSnapshotDestination,
  type SnapshotFolder,
  snapshotFolderOf,
  writeSnapshotFolder,
} from '../input/snapshot/snapshotFolder.ts';
import { requireText } from '../util/parsing/readFiles.ts';
import type { Command, CommandRequest } from './command.ts';
import { URL_OPTION_NAMES, type UrlOptions } from './options/urlOptions.ts';
import { type Output, printToStderr } from './printing.ts';
import { UsageError } from './usageError.ts';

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
    throw new UsageError(
      `error: cannot use --cert and --key: ${(error as NodeJS.ErrnoException).code}\nFix: Give a certificate and its own key, without a passphrase.`,
    );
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

/** The name of the folder for a snapshot, unless the user gives one. */
export function snapshotNameOf(url: string): string {
  const { host, port } = parseUrl(url);
  return `snapshot-${slug(`${host}-${port}`)}`;
}

async function saveSnapshot(
  url: string,
  command: Command,
  request: CommandRequest,
  output: Output,
): Promise<string> {
  const taken = await takeSnapshot(url, request as UrlOptions);
  const parent = command.scenarioFolder?.(request) ?? null;
  // A later snapshot with other settings must not change what a saved scenario replays.
  const digest = createHash('sha256')
    .update(JSON.stringify([[...taken.texts], taken.snapshot.files]))
    .digest('hex');
  const name = snapshotNameOf(url);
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
export async function withSnapshots(
  command: Command,
  request: CommandRequest,
  output: Output,
): Promise<CommandRequest> {
  if (!command.takesUrl)
    throw new UsageError(
      `error: ${command.name} takes no URL\nFix: Save the cluster with sentinelsim snapshot URL, and pass the folder.`,
    );
  const flags = command.flagsNeedingFiles?.(request);
  if (flags) throw new UsageError(`error: ${flags} need files, not a URL`);
  const resolve = (target: string) =>
    isClusterUrl(target) ? saveSnapshot(target, command, request, output) : target;
  const rest = Object.fromEntries(
    Object.entries(request).filter(([key]) => !(URL_OPTION_NAMES as readonly string[]).includes(key)),
  ) as CommandRequest;
  if (rest.targets !== undefined) return { ...rest, targets: await Promise.all(rest.targets.map(resolve)) };
  return rest.target === undefined ? rest : { ...rest, target: await resolve(rest.target) };
}
