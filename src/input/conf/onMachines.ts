/** Nodes whose machines have to be found out → a deployment: on which of them each runs, and who reaches whom. */
import { isLoopback } from '../../../models/network/address.ts';
import type { ConfLine } from '../../domain/deployment/confFile.ts';
import { FLAT, type Wiring } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Hosts } from '../../domain/deployment/loadOptions.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { type ConfMachine, type ConfNode, type Mention, placeNodes } from './confHosts.ts';

/** A node, and the folder that it shares with what runs beside it. */
export interface Found {
  readonly draft: RedisDraft | SentinelDraft;
  readonly folder: string;
  /** Addresses of servers that somebody else names. */
  readonly mentions?: readonly Mention[];
}

type Node = (RedisDraft | SentinelDraft) & { readonly place: ConfNode };

/** The first address that others can reach. */
function boundTo(line: ConfLine | undefined): string | null {
  const addresses = line?.words.slice(1).map(({ text }) => text.replace(/^-/, '')) ?? [];
  return addresses.find((address) => !isLoopback(address) && !/^(0\.0\.0\.0|::|\*|)$/.test(address)) ?? null;
}

function mention(
  { host, port }: { readonly host: string; readonly port: number },
  isMaster: boolean,
  place: ConfLine,
): Mention {
  const word = place.words.find(({ text }) => text === host) ?? place.words[0]!;
  return { host, port, isMaster, at: { ...place.at, column: word.column }, line: place.text };
}

function withPlace({ draft, folder, mentions: others = [] }: Found): Node {
  const { node, places } = draft;
  const { name, at } = node;
  const bound = boundTo(places.get('bind'));
  if (node.kind === 'redis') {
    const { port, replicaof, replicaAnnounceIp } = node.config;
    const own = replicaof === null ? [] : [mention(replicaof, true, places.get('replicaof')!)];
    const role = replicaof === null ? 'master' : 'replica';
    const address = replicaAnnounceIp || bound;
    const mentions = [...own, ...others];
    return { node, places, place: { name, folder, file: at.file, port, role, address, mentions } };
  }
  const { port, announceIp, masters } = node.config;
  const own = masters.flatMap((master) => {
    const line = places.get(master.name)!;
    return [mention(master, true, line), ...master.knownReplicas.map((each) => mention(each, false, line))];
  });
  const address = announceIp || bound;
  const mentions = [...own, ...others];
  return { node, places, place: { name, folder, file: at.file, port, role: 'sentinel', address, mentions } };
}

/** Sentinels that have met noted where the others are. */
function withNotedAddress(each: Node, all: readonly Node[]): Node {
  const { node, place } = each;
  if (node.kind !== 'sentinel' || node.config.myId === '' || place.address !== null) return each;
  const noted = all.flatMap((other) =>
    other.node.kind === 'sentinel'
      ? other.node.config.masters.flatMap((master) => master.knownSentinels)
      : [],
  );
  const own = noted.find(({ runId }) => runId === node.config.myId);
  return own === undefined ? each : { ...each, place: { ...place, address: own.host } };
}

/** A machine with several nodes is called after their folder, or its address. */
function sharedBy(machines: readonly ConfMachine[]): Wiring['shared'] {
  return new Map(
    machines
      .filter(({ nodes }) => nodes.length > 1)
      .map(({ host, nodes }) => {
        const [{ folder }] = nodes as [ConfNode];
        const isFolder = nodes.every((node) => node.folder === folder);
        return [isFolder ? folder : (host ?? 'machine'), nodes.map(({ name }) => name)] as const;
      }),
  );
}

/** `root`: the folder that all of them were found in. */
export function draftOf(
  root: string,
  found: readonly Found[],
  hosts: Hosts,
  problems: Problems,
): DeploymentDraft {
  const read = found.map(withPlace);
  const nodes = read.map((node) => withNotedAddress(node, read));
  const { machines, aliases } = placeNodes(
    nodes.map(({ place }) => place),
    hosts,
    root,
    problems,
  );
  const placed = machines.flatMap(({ host, nodes }) =>
    host === null ? [] : [[nodes[0]!.name, host] as const],
  );
  const isAddress = (host: string) => /^[\d.]+$/.test(host);
  return {
    file: root,
    redis: nodes.filter((node): node is RedisDraft & Node => node.node.kind === 'redis'),
    sentinels: nodes.filter((node): node is SentinelDraft & Node => node.node.kind === 'sentinel'),
    aliases: new Map([
      ...aliases,
      ...placed.filter(([, host]) => !isAddress(host)).map(([name, host]) => [host, name] as const),
    ]),
    addresses: new Map(placed.filter(([, host]) => isAddress(host))),
    wiring: { ...FLAT, shared: sharedBy(machines) },
    problems,
  };
}
