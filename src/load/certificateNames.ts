/** Compares the names in the certificates with those that Sentinels and replicas expect. */

import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { attempt } from 'es-toolkit';
import { tlsOf } from '../../models/tls.ts';
import type { UnnamedPeer } from '../domain/deployment/deployment.ts';
import {
  type DeploymentDraft,
  findNodeName,
  type NodeDraft,
  type SentinelDraft,
} from '../domain/deployment/deploymentDraft.ts';
import { reportUnnamedPeer } from '../domain/deployment/versions/uncheckedVersions.ts';
import { directivePosition } from '../lint/lintContext.ts';

/** The text of a node's `tls-cert-file`. Any other text if that is unknown. */
type CertificateText = (node: NodeDraft) => string;

const EXPECTED_NAME = 'tls-expected-peer-name';

/** A certificate must have one of `hosts`. */
interface ExpectedName extends Pick<UnnamedPeer, 'wanted' | 'isAddress'> {
  readonly hosts: readonly string[];
}

function hasName(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) !== 0) return certificate.checkIP(host) !== undefined;
  return /^[\w.-]+$/.test(host) && certificate.checkHost(host, { partialWildcards: false }) !== undefined;
}

/** Without `announce-hostnames`, a Sentinel saves and passes on the IP of a hostname, and later dials that. */
function addressesOf(
  { node }: NodeDraft,
  { node: sentinel }: SentinelDraft,
  draft: DeploymentDraft,
): ExpectedName[] {
  const announced = (node.kind === 'redis' ? node.config.replicaAnnounceIp : node.config.announceIp) ?? '';
  const monitored = sentinel.config.masters.filter(
    (each) => findNodeName(draft, each, sentinel.name) === node.name,
  );
  const stated = [...monitored.map(({ host }) => host), announced]
    .filter((host) => host !== '')
    .map((host) => ({ hosts: [host], wanted: 'the address by which it is known', isAddress: true }));
  const keepsNames = draft.sentinels.every((each) => each.node.config.announceHostnames);
  if (isIP(announced) !== 0 || (announced !== '' && keepsNames)) return stated;
  return [
    ...stated,
    { hosts: [draft.addresses.get(node.name) ?? ''], wanted: 'its IP address', isAddress: true },
  ];
}

function expectationsOf(verifier: NodeDraft, peer: NodeDraft, draft: DeploymentDraft): ExpectedName[] {
  const { node, places } = verifier;
  const hosts = places.get(EXPECTED_NAME)?.words[1]?.text.match(/\S+/g) ?? [];
  if (hosts.length > 0) return [{ hosts, wanted: `the ${EXPECTED_NAME}`, isAddress: false }];
  const isOff = /^no$/i.test(places.get('tls-verify-hostnames')?.words.at(-1)?.text ?? '');
  return node.kind === 'redis' || isOff ? [] : addressesOf(peer, { node, places }, draft);
}

/** A certificate that lacks a name comes before one that was not read. */
function unnamedPeerOf(
  verifier: NodeDraft,
  draft: DeploymentDraft,
  textOf: CertificateText,
): UnnamedPeer | undefined {
  if (!tlsOf(verifier.node.config)?.replication) return undefined;
  const peers = [...draft.redis, ...(verifier.node.kind === 'sentinel' ? draft.sentinels : [])];
  const at = directivePosition(verifier, EXPECTED_NAME, 'tls-replication');
  const unnamed = peers
    .filter((peer) => peer !== verifier)
    .flatMap((peer) =>
      expectationsOf(verifier, peer, draft).flatMap(({ hosts, ...expected }) => {
        const [, certificate] = attempt(() => new X509Certificate(textOf(peer)));
        if (certificate !== null && hosts.some((host) => hasName(certificate, host))) return [];
        return { ...expected, name: peer.node.name, isRead: certificate !== null, at };
      }),
    );
  return unnamed.find(({ isRead }) => isRead) ?? unnamed[0];
}

/** What a Sentinel checks depends on its version, which may still change, so its node keeps the result. */
export function withCertificateNames(draft: DeploymentDraft, textOf: CertificateText): DeploymentDraft {
  for (const server of draft.redis) {
    const peer = unnamedPeerOf(server, draft, textOf);
    if (peer === undefined) continue;
    reportUnnamedPeer(draft.problems, server.node, peer);
    break;
  }
  const sentinels = draft.sentinels.map((each) => {
    const unnamedPeer = unnamedPeerOf(each, draft, textOf);
    return unnamedPeer === undefined ? each : { ...each, node: { ...each.node, unnamedPeer } };
  });
  return { ...draft, sentinels };
}
