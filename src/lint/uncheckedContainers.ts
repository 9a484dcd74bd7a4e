/** Finds what is not checked in the Compose containers of nodes: their keys, their storage, and services that reach into them. */

import { posix } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { addNotChecked } from '../domain/deployment/coverage.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import type { ComposeService } from '../input/compose/composeProject.ts';
import { isWriteDenied } from '../input/compose/configPathChecks.ts';
import type { NodeOrigin } from '../input/compose/containerNodes.ts';
import { configPathOf } from '../input/compose/lifecycles.ts';
import { isTrue, textOf } from '../input/compose/parser/yamlNodes.ts';
import { dataPathOf } from '../input/compose/serverToNode.ts';
import { serviceArgs } from '../input/compose/serviceArgs.ts';
import { reportUncheckedKeys } from '../input/compose/uncheckedKeys.ts';
import type { Mount } from '../platforms/containers/containerFiles.ts';
import { mountOf } from '../platforms/containers/containerFiles.ts';
import { reportUncheckedVariables } from '../platforms/containers/images/variableCoverage.ts';
import { reportMountedDataFile } from '../platforms/containers/mountedDataFile.ts';
import type { Diagnostic, Position } from '../util/parsing/diagnostic.ts';
import type { Problems } from '../util/parsing/problems.ts';
import { child } from '../util/parsing/yamlTree.ts';
import { changesOwners } from './fileOwnership.ts';
import type { LintContext } from './lintContext.ts';
import { directivePosition, serversOf } from './lintContext.ts';

/** The users that own the data folder of an image. */
const OWNERS = {
  official: /^(?:root|0|redis|valkey|999|)(?::|$)/,
  bitnami: /^(?:root|0|1001|)(?::|$)|^\d+$|:(?:0|root)$/,
};

type StorageRisk = readonly [item: string, at: Position, why: string];

/** The simulation assumes that a server can write to its data folder. */
function dataFolderRiskOf(origin: NodeOrigin, draft: RedisDraft): StorageRisk | null {
  const folder = dataPathOf(origin, draft.node.config);
  const { server, image } = origin;
  const { service } = origin.instance;
  const { yaml } = service;
  const mount = mountOf(server.files, folder);
  if (mount?.readOnly) return ['mount.read_only', mount.at, 'is mounted read-only'];
  if (mount === undefined && isTrue(child(yaml, 'read_only')))
    return ['read_only', child(yaml, 'read_only')!.at, 'has no mount, and the container is read-only'];
  if (image.vendor === 'other' || (mount !== undefined && !mount.isRootOwned) || changesOwners(origin))
    return null;
  if (!OWNERS[image.vendor].test(service.user ?? '') && !/^\/(?:var\/)?tmp(?:\/|$)/.test(folder))
    return ['user', child(yaml, 'user')!.at, 'may belong to another user'];
  return mount === undefined && isWriteDenied(server, image, posix.join(folder, 'file'))
    ? ['dir', directivePosition(draft, 'dir'), 'belongs to root, but the server runs as another user']
    : null;
}

function reportStorage(origin: NodeOrigin, draft: RedisDraft | SentinelDraft, problems: Problems): void {
  const { node, places } = draft;
  const risk = node.kind === 'redis' ? dataFolderRiskOf(origin, { node, places }) : null;
  if (risk !== null) {
    const [item, at, why] = risk;
    addNotChecked(problems, at, item, `the data folder of ${node.name} ${why}`);
  }
  // Other rules cover the config file, except that they assume a writable root file system.
  const readOnly = child(origin.instance.service.yaml, 'read_only');
  const { files } = origin.server;
  const written = [
    ...files.written.keys(),
    ...(node.kind === 'sentinel' ? [configPathOf(origin) ?? ''] : []),
  ];
  const path = written.find((each) => mountOf(files, each) === undefined && !each.startsWith('/dev/'));
  if (isTrue(readOnly) && path !== undefined)
    addNotChecked(
      problems,
      readOnly!.at,
      'read_only',
      `${node.name} writes ${path}, but its container is read-only`,
    );
}

/** A container that restarts gets a new network namespace, and those that had joined it keep the old one. */
function reportJoinedNetwork(
  { instance: { service } }: NodeOrigin,
  nodes: readonly NodeOrigin[],
  problems: Problems,
): void {
  const owner = nodes.find(({ instance }) => joins(service, 'network_mode', instance.service))?.instance
    .service;
  if (owner !== undefined)
    addNotChecked(
      problems,
      child(service.yaml, 'network_mode')!.at,
      'network_mode',
      `network_mode of ${service.name}: after ${owner.name} restarts, it has no network until it is restarted too`,
    );
}

function joins({ yaml }: ComposeService, key: string, { name, containerName }: ComposeService): boolean {
  return [`service:${name}`, `container:${containerName}`].includes(textOf(child(yaml, key)));
}

/** Programs that only read from Docker's socket, or act on request. */
const OBSERVER_IMAGE =
  /traefik|proxy|cadvisor|promtail|alloy|prometheus|dozzle|portainer|datadog|beat|vector|telegraf|netdata|visualizer/;

/** How a service that is not simulated can act on a node, as a clause. Null if it only has the network. */
function accessOf(
  other: ComposeService,
  { instance: { service } }: NodeOrigin,
  dataMount: Mount | undefined,
): string | null {
  const { yaml, mounts, image } = other;
  if (mounts.some(({ source }) => source?.endsWith('docker.sock')) && !OBSERVER_IMAGE.test(image))
    return 'can stop containers through the Docker socket';
  if (joins(other, 'pid', service)) return `can signal the processes of ${service.name}`;
  if (
    joins(other, 'network_mode', service) &&
    (child(yaml, 'cap_add') !== undefined || isTrue(child(yaml, 'privileged')))
  )
    return `can change the network of ${service.name}`;
  const storeOf = (owner: ComposeService, { source, target }: Mount) => source ?? owner.volumes.get(target);
  const store = dataMount && storeOf(service, dataMount);
  const onlySetsOwners = /^(?:(?:\S*sh -c )?ch(?:own|mod) [^;&|]*(?:&& |$))+$/.test(
    serviceArgs(other).join(' '),
  );
  const isWriter =
    store !== undefined &&
    !onlySetsOwners &&
    mounts.some((each) => !each.readOnly && storeOf(other, each) === store);
  return isWriter ? `can change the data files of ${service.name}` : null;
}

const hasStackModules = ({ server, image }: NodeOrigin): boolean =>
  /redis-stack/.test(`${image.name} ${server.words[0]}`);

/** One note for each item. */
export function uncheckedContainersOf(context: LintContext): readonly Diagnostic[] {
  const { compose, draft, boxes, groups } = context;
  if (compose === null) return [];
  const { project, origins } = compose;
  const problems: Problems = [];
  const nodeServices = new Set([...origins.values()].map(({ instance }) => instance.service.name));
  const others = project.services.filter(
    ({ name }) => !nodeServices.has(name) && !compose.failed.includes(name),
  );
  for (const members of [...groups.map(serversOf), draft.sentinels]) {
    for (const member of members) {
      const { node } = member;
      const origin = origins.get(node.name);
      if (origin === undefined) continue;
      const peers = members.flatMap((each) => (each === member ? [] : (origins.get(each.node.name) ?? [])));
      reportUncheckedKeys({ project, origin, peers, hasDeclaredHosts: boxes.size > 0 }, problems);
      reportStorage(origin, member, problems);
      if (node.kind === 'redis')
        reportMountedDataFile(node, dataPathOf(origin, node.config), origin.server.files.mounts, problems);
      reportJoinedNetwork(origin, [...origins.values()], problems);
      const variables = child(origin.instance.service.yaml, 'environment');
      reportUncheckedVariables(
        origin.image,
        origin.container.call.environment,
        (name) => (child(variables, name) ?? node).at,
        problems,
      );
      const dataMount =
        node.kind === 'redis' ? mountOf(origin.server.files, dataPathOf(origin, node.config)) : undefined;
      for (const other of others) {
        const access = accessOf(other, origin, dataMount);
        if (access !== null)
          addNotChecked(problems, other.at, other.name, `the service ${other.name} ${access}`);
      }
      if (node.kind === 'redis' && !hasStackModules(origin) && peers.some(hasStackModules))
        addNotChecked(
          problems,
          node.at,
          'image',
          `the image of ${node.name} may lack modules that other servers have`,
        );
    }
  }
  return uniqBy(problems, ({ notChecked }) => notChecked);
}
