/** What is not checked because of the versions of the nodes. It reads the nodes, so it also covers `--vary server`. */

import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { addNotChecked } from '../coverage.ts';
import type { Deployment, DeploymentNode, UnnamedPeer } from '../deployment.ts';
import { formatVersion } from './serverVersion.ts';
import { isNewerThanKnown, newestKnownOf, seriesOf, serverHas } from './versions.ts';

export function reportUnnamedPeer(problems: Problems, node: DeploymentNode, peer: UnnamedPeer): void {
  const { at, name, wanted, isRead } = peer;
  const need = `on ${formatVersion(seriesOf(node.server!))}, ${node.name} connects to ${name} only if its certificate names ${wanted}`;
  const remedy = peer.isAddress ? '; sentinel tls-verify-hostnames no turns that off' : '';
  if (isRead)
    addNotChecked(problems, at, 'certificate-lacks-name', `${need}, which was not found in it${remedy}`);
  else addNotChecked(problems, at, 'certificate-names', `${need}, and the certificate was not read${remedy}`);
}

export function uncheckedVersionsOf({
  redis,
  sentinels,
}: Pick<Deployment, 'redis' | 'sentinels'>): readonly Diagnostic[] {
  const problems: Problems = [];
  const newer = [...redis, ...sentinels].find(
    ({ server }) => server !== undefined && isNewerThanKnown(server),
  );
  if (newer?.server !== undefined) {
    const [asked, newest] = [newer.server, newestKnownOf(newer.server)].map(formatVersion);
    addNotChecked(
      problems,
      newer.at,
      'newer-version',
      `${asked} is simulated as ${newest}, the newest known version`,
    );
  }
  const checking = sentinels.filter(
    ({ server, unnamedPeer }) => unnamedPeer && serverHas(server, 'checksCertificateNames'),
  );
  const first = checking.find(({ unnamedPeer }) => unnamedPeer!.isRead) ?? checking[0];
  if (first !== undefined) reportUnnamedPeer(problems, first, first.unnamedPeer!);
  return problems;
}
