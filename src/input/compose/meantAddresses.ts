/** Addresses that Docker picks differ from machine to machine. Where configurations name some, they are taken as they are meant. */
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { type Address, type Place, subnetsOf } from './placing.ts';
import type { ComposeProject } from './project.ts';
import type { Placed } from './wiring.ts';

/** Of the subnets that Docker picks first: `172.19.0` of 172.19.0.2. */
const PICKED = /^(172\.(?:1[89]|2\d|3[01])\.0)\.\d+$/;

/** Of those that it picks when all of these are taken: `192.168.80` of 192.168.80.2. */
const PICKED_LATER = /^(192\.168\.(?:16|32|48|64|80|96|112|128|144|160|176|192|208|224|240))\.(\d+)$/;

/** Machines have such addresses, too, but seldom three of them the lowest numbers. */
function pickedLater(hosts: ReadonlySet<string>, containers: number): readonly string[] {
  const matches = [...hosts].flatMap((host) => {
    const match = PICKED_LATER.exec(host);
    return match === null ? [] : [{ prefix: match[1]!, number: Number(match[2]) }];
  });
  const areLowest = matches.every(({ number }) => number > 1 && number <= containers + 1);
  return matches.length >= 3 && areLowest ? matches.map(({ prefix }) => prefix) : [];
}

function prefixOf(address: string): string {
  return address.replace(/\.\d+(?:\/\d+)?$/, '');
}

type Change = (address: Address) => Address;

function withAddresses(placed: readonly Placed[], change: Change): readonly Placed[] {
  const changed = new Map<Place, Place>();
  return placed.map((each) => {
    const place = changed.get(each.place) ?? {
      ...each.place,
      addresses: new Map([...each.place.addresses].map(([network, address]) => [network, change(address)])),
    };
    changed.set(each.place, place);
    return { ...each, place };
  });
}

/** The one network of the project may have another subnet than on a machine without other networks. */
function onMeantSubnet(
  project: ComposeProject,
  placed: readonly Placed[],
  hosts: ReadonlySet<string>,
  problems: Problems,
): Change {
  const asPlaced: Change = (each) => each;
  const [network, ...others] = [...project.networks.values()].filter(({ isHost }) => !isHost);
  if (network === undefined || network.subnet !== null || others.length > 0) return asPlaced;
  const usual = subnetsOf(project).get(network.name)!;
  const own = prefixOf(usual);
  const containers = project.services.reduce((sum, { count }) => sum + count, 0);
  const first = [...hosts].flatMap((host) => PICKED.exec(host)?.[1] ?? []);
  const named = new Set([...first, ...pickedLater(hosts, containers)]);
  const [meant] = named;
  if (meant === undefined || named.size > 1 || meant === own) return asPlaced;
  const onMeant: Change = (each) => ({ ...each, address: each.address.replace(own, meant) });
  // Docker gives fixed addresses only on a network whose subnet somebody chose.
  const isChosen = placed.some(({ place }) => place.addresses.get(network.name)?.isFixed === true);
  if (network.isExternal && isChosen) return onMeant;
  const subnet = `${meant}.0/${first.length > 0 ? 16 : 20}`;
  addWarning(
    problems,
    placed[0]!.place.service.at,
    `the addresses are right only where Docker gives the network ${network.name} the subnet ${subnet}, as is assumed here: on a machine without other networks it is ${usual}, and they lead to nobody`,
    {
      hint: network.isExternal
        ? `docker network create --subnet ${subnet} ${project.networkNames.get(network.name)}`
        : `networks: { ${network.name}: { ipam: { config: [{ subnet: ${subnet} }] } } }`,
      rule: 'address-not-fixed',
    },
  );
  return onMeant;
}

/** Of containers that start side by side, the master is taken to have the address at which Sentinels look for it. */
function withMeantMaster(
  placed: readonly Placed[],
  given: readonly Address[],
  redis: readonly RedisDraft[],
  sentinels: readonly SentinelDraft[],
): readonly Placed[] {
  const masters = redis.filter(({ node }) => node.config.replicaof === null).map(({ node }) => node.name);
  const addressOf = (place: Place | undefined) => [...(place?.addresses.values() ?? [])][0];
  const master = addressOf(placed.find(({ node }) => node === masters[0])?.place);
  const watched = new Set(sentinels.flatMap(({ node }) => node.config.masters.map(({ host }) => host)));
  const meant = [...placed.map(({ place }) => addressOf(place)), ...given].find(
    (each) => each !== undefined && watched.has(each.address),
  );
  const announced = new Set(redis.map(({ node }) => node.config.replicaAnnounceIp));
  const isFree = (each: Address | undefined) =>
    each !== undefined && !each.isCertain && !announced.has(each.address);
  if (masters.length !== 1 || !isFree(master) || !isFree(meant) || master === meant) return placed;
  return withAddresses(placed, (each) => {
    if (each.address === master!.address) return meant!;
    return each.address === meant!.address ? master! : each;
  });
}

/** `places`: all containers, also those without a node. */
export function withMeantAddresses(
  project: ComposeProject,
  placed: readonly Placed[],
  places: readonly Place[],
  { redis, sentinels }: { redis: readonly RedisDraft[]; sentinels: readonly SentinelDraft[] },
  hosts: ReadonlySet<string>,
  problems: Problems,
): readonly Placed[] {
  const change = onMeantSubnet(project, placed, hosts, problems);
  const given = places.flatMap(({ addresses }) => [...addresses.values()].slice(0, 1)).map(change);
  return withMeantMaster(withAddresses(placed, change), given, redis, sentinels);
}
