/** A master's address or name that no node has in the simulation may be right under other choices than ours. */

import { isIP } from 'node:net';
import { leadsBack } from '../../models/network/address.ts';
import { ADDRESS_ITEM } from '../domain/deployment/coverage.ts';
import { findNodeName } from '../domain/deployment/deploymentDraft.ts';
import { mayBeAssigned } from '../input/compose/bindAddressCheck.ts';
import { PRIVATE_ADDRESS } from '../input/compose/remoteAddresses.ts';
import { addNote } from '../util/parsing/problems.ts';
import { readText } from '../util/parsing/readFiles.ts';
import type { SourcedDeployment } from './deploymentSource.ts';

/** The name of a container begins with that of its project, for which we take the folder's unless the files state one. */
function projectBehind(host: string, { draft, compose }: SourcedDeployment): string | null {
  if (compose === undefined) return null;
  const { name, files } = compose.project;
  const statesName = (file: string): boolean => {
    const opened = readText(file);
    return 'text' in opened && /^(?:name *:|COMPOSE_PROJECT_NAME=)/m.test(opened.text);
  };
  const fits = draft.redis.some(({ node }) => {
    const service = compose.nodes.origins.get(node.name)?.instance.service;
    return service?.containerName === null && host.endsWith(`-${service.name}-1`);
  });
  if (!fits || files.some(statesName)) return null;
  return `the project is named ${name}, after its folder. State its name with name: in the Compose file`;
}

/** What we chose and how to state it. Null if no other choice gives a server this address. */
function choiceBehind(host: string, { draft, compose, containers }: SourcedDeployment): string | null {
  if (compose === undefined) {
    const clusterIp = [...draft.aliases.keys()].find(
      (each) => isIP(each) && draft.wiring.invented?.has(each),
    );
    if (!containers || clusterIp === undefined || !PRIVATE_ADDRESS.test(host)) return null;
    return `a Service was given ${clusterIp}. State the real addresses with clusterIP`;
  }
  const { networks, services } = compose.project;
  const last = Number(host.split('.')[3]);
  const isAmongFirst = last > 1 && last <= services.reduce((sum, { count }) => sum + count, 1);
  for (const { node } of draft.redis)
    for (const [name, { address, isFixed }] of compose.nodes.origins.get(node.name)?.instance.addresses ??
      []) {
      const { subnet, isExternal, isOverlay } = networks.get(name)!;
      const fits = isExternal || isOverlay ? PRIVATE_ADDRESS.test(host) : mayBeAssigned(host) && isAmongFirst;
      if (!isFixed && subnet === null && fits)
        return `${node.name} was given ${address}. State the real addresses with subnet and ipv4_address`;
    }
  return null;
}

export function reportPossibleAddress(source: SourcedDeployment): void {
  const { draft } = source;
  const references = [
    ...draft.sentinels.flatMap(({ node, places }) =>
      node.config.masters.map((to) => ({ node, to, line: places.get(to.name) })),
    ),
    ...draft.redis.flatMap(({ node, places }) =>
      node.config.replicaof === null
        ? []
        : { node, to: node.config.replicaof, line: places.get('replicaof') },
    ),
  ].filter(({ node, to }) =>
    isIP(to.host) === 4 ? !leadsBack(to.host) : findNodeName(draft, to, node.name) === null,
  );
  const [first] = references;
  // Under no choice does the master have two addresses.
  if (first === undefined || references.some(({ to }) => to.host !== first.to.host)) return;
  const { node, to, line } = first;
  if (findNodeName(draft, to, node.name) !== null) return;
  const choice = isIP(to.host) === 4 ? choiceBehind(to.host, source) : projectBehind(to.host, source);
  if (choice === null) return;
  const message = `the files do not say where the master is, and it may be at ${to.host}. In the simulation, ${choice}`;
  addNote(draft.problems, line?.at ?? node.at, message, { notChecked: ADDRESS_ITEM, code: 'unknown-roles' });
}
