/** Checks the TLS directives that a start needs, and reports the certificates that cannot be assumed valid. */

import { dirname, join, posix } from 'node:path';
import { isTlsPort, listensOn, tlsOf } from '../../models/tls.ts';
import { nodesOnSameMachine } from '../domain/deployment/addressResolution.ts';
import { addNotChecked } from '../domain/deployment/coverage.ts';
import type { DeploymentDraft, NodeDraft } from '../domain/deployment/deploymentDraft.ts';
import { type BlockedStart, withBlockedStarts } from '../domain/deployment/validation/blockedStarts.ts';
import type { NodeOrigin } from '../input/compose/containerNodes.ts';
import { directivePosition } from '../lint/lintContext.ts';
import { entryOf, mountOf, readFile, unlessFileError } from '../platforms/containers/containerFiles.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { expiryDayOf } from './certificateExpiry.ts';
import { withCertificateNames } from './certificateNames.ts';

const CA_DIRECTIVES = ['tls-ca-cert-file', 'tls-ca-cert-dir'];
const FILE_DIRECTIVES = ['tls-cert-file', 'tls-key-file', ...CA_DIRECTIVES];

const argumentOf = ({ places }: NodeDraft, directive: string): string =>
  places.get(directive)?.words[1]?.text ?? '';
const isOn = (draft: NodeDraft, directive: string): boolean => /^yes$/i.test(argumentOf(draft, directive));

/** Whether `port` and `tls-port` are the same. */
export function hasPortClash(draft: NodeDraft): boolean {
  return isTlsPort(draft.node.config, draft.node.config.port) && argumentOf(draft, 'port') !== '0';
}

function blockedStartOf(draft: NodeDraft, neighbours: readonly NodeDraft[]): BlockedStart | [] {
  const { name: node, config } = draft.node;
  const at = directivePosition(draft, 'tls-port', 'tls-replication', 'tls-cluster');
  const needsCa =
    isOn(draft, 'tls-replication') ||
    isOn(draft, 'tls-cluster') ||
    !/^no$/i.test(argumentOf(draft, 'tls-auth-clients'));
  const [missing] =
    [['tls-cert-file'], ['tls-key-file'], ...(needsCa ? [CA_DIRECTIVES] : [])].find((names) =>
      names.every((name) => argumentOf(draft, name) === ''),
    ) ?? [];
  if (missing !== undefined)
    return { node, at, reason: `it uses TLS and has no ${missing}`, hint: `add ${missing}` };
  if (hasPortClash(draft))
    return { node, at, reason: `its port and its tls-port are both ${config.port}`, hint: 'add port 0' };
  const owner = neighbours.find((other) => listensOn(other.node.config, tlsOf(config)?.port ?? 0));
  if (owner === undefined) return [];
  return { node, at, reason: `${owner.node.name} also listens on its tls-port`, hint: 'use another port' };
}

/** A file's text or, if that is unknown, its path. Null if nothing puts the file into the container. */
function identityOf(
  each: NodeDraft,
  directive: string,
  { containerSetup }: DeploymentDraft,
  origins: ReadonlyMap<string, NodeOrigin> | undefined,
): string | null {
  const { name } = each.node;
  const origin = origins?.get(name);
  const container = containerSetup?.containers.find(({ nodes }) => nodes.includes(name));
  const folder = origin?.server.folder ?? container?.workingFolder ?? '/';
  const pathOf = (file: string) => posix.resolve(folder, argumentOf(each, 'dir'), argumentOf(each, file));
  const path = pathOf(directive);
  if (origin !== undefined) {
    // The files that a container has read are stored with a run, and these must not be.
    const files = { ...origin.server.files, read: new Set<string>() };
    const entry = entryOf(files, path);
    if (entry?.kind === 'file')
      return directive !== 'tls-key-file'
        ? unlessFileError(() => readFile(files, path).text.trim(), path)
        : path;
    const mount = mountOf(files, path);
    if (mount === undefined)
      return entry === null && origin.image.vendor !== 'other' && origin.image.steps.length === 0
        ? null
        : path;
    // Certificates are often generated, or kept out of the repository. Then all of them are absent.
    const hasOthers = ['tls-cert-file', 'tls-key-file'].some(
      (other) => entryOf(files, pathOf(other))?.kind === 'file',
    );
    return entry === null && hasOthers ? null : path;
  }
  if (container === undefined) return path;
  const mount = container.mounts.findLast(({ target }) => `${path}/`.startsWith(`${target}/`));
  if (mount === undefined) return container.firstStart?.written[path]?.text ?? null;
  const { files, kind } = containerSetup!.volumes.find((volume) => volume.name === mount.volume)!;
  const inside = posix.join(mount.subPath, posix.relative(mount.target, path));
  const isComplete = kind === 'config' && directive !== 'tls-ca-cert-dir' && Object.keys(files).length > 0;
  return files[inside]?.text.trim() ?? (isComplete ? null : inside);
}

/** A folder of config files names paths of its hosts, so a certificate counts if it lies beside the config or in a subfolder of that name. */
function textBeside(configFile: string, path: string): string {
  const parts = path.split('/').filter((part) => part !== '' && part !== '..');
  const opened = parts.map((_, index) => readText(join(dirname(configFile), ...parts.slice(index))));
  return opened.find((each) => 'text' in each)?.text ?? '';
}

/** Any other text if the file is unknown. */
function certificateText(
  each: NodeDraft,
  directive: string,
  draft: DeploymentDraft,
  origins: ReadonlyMap<string, NodeOrigin> | undefined,
): string {
  if ((origins ?? draft.containerSetup) !== undefined)
    return identityOf(each, directive, draft, origins) ?? '';
  return textBeside(directivePosition(each, directive).file, argumentOf(each, directive));
}

function reportExpiry(
  nodes: readonly NodeDraft[],
  draft: DeploymentDraft,
  origins: ReadonlyMap<string, NodeOrigin> | undefined,
): void {
  for (const each of nodes)
    for (const directive of ['tls-cert-file', 'tls-client-cert-file', 'tls-ca-cert-file']) {
      const [path, at] = [argumentOf(each, directive), directivePosition(each, directive)];
      if (path === '') continue;
      const day = expiryDayOf(
        certificateText(each, directive, draft, origins),
        CA_DIRECTIVES.includes(directive),
      );
      if (day === null) continue;
      addNotChecked(
        draft.problems,
        at,
        'expired-certificate',
        `the certificate ${path} of ${each.node.name} expired on ${day}, so TLS connections fail`,
      );
      return;
    }
}

function reportCertificates(
  nodes: readonly NodeDraft[],
  draft: DeploymentDraft,
  origins: ReadonlyMap<string, NodeOrigin> | undefined,
): void {
  const files = nodes.flatMap((each) =>
    FILE_DIRECTIVES.filter((directive) => argumentOf(each, directive) !== '').map((directive) => ({
      directive,
      node: each.node.name,
      at: directivePosition(each, directive),
      identity: identityOf(each, directive, draft, origins),
    })),
  );
  reportExpiry(nodes, draft, origins);
  const absent = files.find(({ identity }) => identity === null);
  if (absent !== undefined)
    addNotChecked(
      draft.problems,
      absent.at,
      absent.directive,
      `the ${absent.directive} of ${absent.node} was not found in its container, and Redis does not start without it`,
    );
  const authorities = files.filter(
    ({ directive, identity }) => CA_DIRECTIVES.includes(directive) && identity !== null,
  );
  const trustedByFirst = authorities.filter(({ node }) => node === authorities[0]!.node);
  const other = authorities.find(({ identity }) =>
    trustedByFirst.every((each) => each.identity !== identity),
  );
  if (other !== undefined)
    addNotChecked(
      draft.problems,
      other.at,
      other.directive,
      `${other.node} and ${authorities[0]!.node} differ in ${other.directive}, so they may reject each other's TLS certificates`,
    );
}

/** An inline topology has no files, and needs no certificates. */
export function withTlsFilesChecked(
  draft: DeploymentDraft,
  origins: ReadonlyMap<string, NodeOrigin> | undefined,
): DeploymentDraft {
  const all = [...draft.redis, ...draft.sentinels];
  const nodes = all.filter((each) => tlsOf(each.node.config) !== undefined || isOn(each, 'tls-cluster'));
  if (draft.chart === undefined) reportCertificates(nodes, draft, origins);
  const earlierNeighboursOf = (each: NodeDraft) =>
    all
      .slice(0, all.indexOf(each))
      .filter(({ node }) => nodesOnSameMachine(each.node.name, draft.wiring).includes(node.name));
  return withBlockedStarts(
    withCertificateNames(draft, (each) => certificateText(each, 'tls-cert-file', draft, origins)),
    nodes.flatMap((each) => blockedStartOf(each, earlierNeighboursOf(each))),
  );
}
