import { isNumeric } from '../../../models/network/address.ts';
import { savedAddressesOutdated } from '../../domain/causes/sentinelCauses.ts';
import { machineOf } from '../../domain/deployment/addressResolution.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addressPoolsOf } from '../../domain/deployment/placement.ts';
import { configPersistenceOf } from '../configPersistence.ts';
import { deploymentOf, type LintContext, nameOf, type ReplicationGroup, serversOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { addressNotFixed } from './addressNotFixed.ts';

function findInGroup(context: LintContext, group: ReplicationGroup): SimulatedHit[] {
  const { addresses, aliases, wiring } = context.draft;
  const dynamic = addressPoolsOf(deploymentOf(context)).flat(2);
  const keeper = group.monitors.find(({ sentinel }) => configPersistenceOf(context, sentinel).loss === null);
  const monitor = keeper ?? group.monitors[0];
  // The Sentinels tell a replica its new master by the address that they know.
  const replica = serversOf(group).find(
    (each) => each.node.told === undefined && configPersistenceOf(context, each).loss === null,
  );
  if (monitor === undefined || (keeper ?? replica) === undefined) return [];
  const isDynamicIp = ({ node: { name } }: RedisDraft, host: string): boolean => {
    if (!dynamic.includes(name)) return false;
    if (host === '' || isNumeric(host)) return host === '' || host === addresses.get(name);
    const isOwnName = host === machineOf(name, wiring) || aliases.has(host);
    return isOwnName && !monitor.sentinel.node.config.announceHostnames;
  };
  const isMasterSaved = keeper !== undefined && isDynamicIp(group.master, monitor.master.host);
  const replicas = group.replicas.filter((each) => isDynamicIp(each, each.node.config.replicaAnnounceIp));
  if (!isMasterSaved && replicas.length === 0) return [];
  const saver = keeper === undefined ? 'After a failover, Redis' : 'Sentinel';
  const server = nameOf(isMasterSaved ? group.master : replicas[0]!);
  return [
    {
      at: monitor.at,
      message: `${saver} saves the dynamic IP address of ${server} in its config file.`,
      detail: `After docker compose restart, that address can belong to another container.`,
      fault: {
        outage: 'project-restart',
        group,
        ...(!isMasterSaved && { nextMasterCandidates: replicas.map(nameOf) }),
      },
    },
  ];
}

export const savedAddresses: SimulatedRule = {
  id: 'saved-addresses',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'A node saves dynamic Docker IPs in a config file that outlives them.',
  costs: 'A restart of the project can leave two masters, or none that the Sentinels reach.',
  cause: savedAddressesOutdated,
  repairs: ['fixed-addresses'],
  source: 'rewriteConfigSentinelOption; address management of Docker',
  find: (context) =>
    // An address that the user has written down is the same defect, with the same fix.
    context.compose === null || addressNotFixed.find(context).some(({ fault }) => fault !== null)
      ? []
      : context.groups.flatMap((group) => findInGroup(context, group)).slice(0, 1),
};
