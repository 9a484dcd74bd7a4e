/** What the services of a project are told: how Docker treats them, and which nodes applications are given. */
import { REDIS_PORT } from '../../../models/network/ports.ts';
import type { PinnedApplication } from '../../domain/deployment/deployment.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import { isTool } from '../compose/meantServers.ts';
import type { ComposeService } from '../compose/project.ts';
import { besideServers } from '../compose/usedLibraries.ts';
import { imageNamed } from '../docker/knownImages.ts';
import { hostInCode, passesOver } from './code.ts';
import { settingsOf } from './configurations.ts';
import { type Compose, type LintContext, nameOf, serversOf } from './site.ts';

/** Whether Docker starts its containers again after a crash. */
export function restarts({ restart }: ComposeService): boolean {
  return restart.name !== 'no';
}

export function restartAt({ yaml, at }: ComposeService): Position {
  return (child(yaml, 'restart') ?? child(child(yaml, 'deploy'), 'restart_policy'))?.at ?? at;
}

/** A text that an application is given, and where. */
interface Given {
  readonly name: string;
  readonly text: string;
  readonly at: Position;
  /** Said on its command line, which goes before variables. */
  readonly isCommand: boolean;
}

function givenTo(service: ComposeService): readonly Given[] {
  const written = new Map(
    entriesOf(child(service.yaml, 'environment')).map(([name, { keyAt }]) => [name, keyAt]),
  );
  const inFile = child(service.yaml, 'env_file')?.at ?? service.at;
  const words = [service.entrypoint, service.command].filter((each) => each !== null);
  return [
    ...[...service.environment].map(([name, text]) => ({
      name,
      text,
      at: written.get(name) ?? inFile,
      isCommand: false,
    })),
    ...words.map(({ words: all, at }) => ({ name: '', text: all.join(' '), at, isCommand: true })),
  ];
}

/** Nodes that an application is given by address. */
export interface Told {
  readonly service: ComposeService;
  readonly nodes: readonly string[];
  /** As written: `redis-1:6379`. */
  readonly address: string;
  readonly host: string;
  /** Null: it is left to the application. */
  readonly port: number | null;
  readonly at: Position;
  readonly isCommand: boolean;
}

/** A bare word is a host only where the variable says so: `CACHE_DRIVER=redis` is none. */
const HOST_NAME = /HOST|ADDR|UR[LI]|SERVER|NODE|ENDPOINT|BROKER|DSN|SENTINEL/i;
const NO_HOST = /NAME$|GROUP|_SET$|PASS|PORT$|USER$/i;

/** What only waits until somebody answers there is no client: `wait-for-it redis:6379 -- app`. */
const WAITS = /\bwait[-_]?(?:for|4)|\bdockerize\b|\bnc\b|\bping\b/;

/** `redis://:pw@a:6379/0,b` → a:6379, b. */
function addressesIn({
  name,
  text,
}: Given): readonly { readonly host: string; readonly port: number | null }[] {
  const mayBeBare = HOST_NAME.test(name) && !NO_HOST.test(name);
  const found = text.matchAll(/(\w+:\/\/(?:[^\s/@,]*@)?)?([A-Za-z0-9][\w.-]*)(?::(\d{2,5})\b)?/g);
  return [...found]
    .filter(
      ([, scheme, , port]) =>
        mayBeBare ||
        (port !== undefined && !WAITS.test(text)) ||
        /^(?:redis|valkey|sentinel)/.test(scheme ?? ''),
    )
    .map(([, , host, port]) => ({ host: host!, port: port === undefined ? null : Number(port) }));
}

/** The nodes that answer to a name or an address within the project. */
function nodesAt(
  { origins }: Compose,
  { draft }: LintContext,
  host: string,
  port: number | null,
): readonly string[] {
  const published = draft.wiring.published.get(`${host}:${port ?? REDIS_PORT}`);
  if (published !== undefined) return [published];
  const there = [...origins].filter(
    ([, { place }]) =>
      place.names.includes(host) || [...place.addresses.values()].some(({ address }) => address === host),
  );
  const places = new Set(there.map(([, { place }]) => place));
  if (places.size === there.length) return there.map(([name]) => name);
  const nodes = [...draft.redis, ...draft.sentinels].map(({ node }) => node);
  return there
    .map(([name]) => name)
    .filter((name) => nodes.find((node) => node.name === name)?.config.port === (port ?? REDIS_PORT));
}

/** Exporters, browsers for data, and tools of Redis' own ask whomever they like. */
function isApplication({ image }: ComposeService): boolean {
  return !isTool(image) && imageNamed(image).server === null;
}

/** What each application of the project is told of nodes. */
export function toldTo(site: LintContext): readonly Told[] {
  const { compose } = site;
  if (compose === null) return [];
  const services = besideServers(compose.project.services, compose.origins).filter(
    (service) => !compose.failed.includes(service.name) && isApplication(service),
  );
  const sentinels = new Set(site.draft.sentinels.map(nameOf));
  return services.flatMap((service) => {
    const toldBy = (given: Given): readonly Told[] =>
      addressesIn(given).flatMap(({ host, port }) => {
        const nodes = nodesAt(compose, site, host, port);
        const address = port === null ? host : `${host}:${port}`;
        return nodes.length === 0
          ? []
          : [{ service, nodes, address, host, port, at: given.at, isCommand: given.isCommand }];
      });
    const told = givenTo(service).flatMap((given) => {
      const found = toldBy(given);
      return found.length > 0 && !given.isCommand && passesOver(service, given.name) ? [] : found;
    });
    if (told.length === 0) {
      const coded = sentinels.size === 0 ? null : hostInCode(service);
      return coded === null ? [] : toldBy({ name: 'HOST', text: coded.host, at: coded.at, isCommand: false });
    }
    // Nothing may read the variables: who finds Sentinels in a file asks those. A server in one may be there for other ends.
    const more = settingsOf(service).flatMap((setting) => toldBy({ ...setting, isCommand: false }));
    return [...told, ...more.filter(({ nodes }) => nodes.every((name) => sentinels.has(name)))];
  });
}

/** Servers that Sentinels watch. */
export function watchedServers({ groups }: LintContext): ReadonlySet<string> {
  return new Set(
    groups
      .filter(({ watchers }) => watchers.length > 0)
      .flatMap(serversOf)
      .map(nameOf),
  );
}

/** `REDIS_SENTINEL_ENABLED=false`: it is given Sentinels, and asks none. */
function asksNoSentinel({ environment }: ComposeService): boolean {
  return [...environment].some(
    ([name, value]) =>
      /SENTINEL/i.test(name) &&
      /ENABLE|_USE|^USE|MODE|ACTIVE/i.test(name) &&
      /^(?:false|0|no|off)$/i.test(value),
  );
}

/** Those whose only server is a master at first. */
export function pinnedApplications(site: LintContext): readonly PinnedApplication[] {
  const masters = new Set(site.groups.map(({ master }) => nameOf(master)));
  return pinnedIn(site).flatMap(({ service, nodes, address, at }) => {
    const node = nodes.find((name) => masters.has(name));
    return node === undefined ? [] : [{ service: service.name, node, address, at }];
  });
}

/** Applications that are given the address of a watched server, and ask no Sentinel; one entry each. */
export function pinnedIn(site: LintContext): readonly Told[] {
  const told = toldTo(site);
  const servers = watchedServers(site);
  return [...new Set(told.map(({ service }) => service))].flatMap((service) => {
    const own = told.filter((each) => each.service === service);
    const asks =
      own.some(({ nodes }) => nodes.some((name) => !servers.has(name))) && !asksNoSentinel(service);
    // Who is given several at once looks for the master among them, as proxies do.
    const isOneOfSeveral = ({ at }: Told) =>
      new Set(own.filter((each) => each.at === at).flatMap(({ nodes }) => nodes)).size > 1;
    const fixed = own.find(
      (each) =>
        each.nodes.some((name) => servers.has(name)) && (each.isCommand || !asks) && !isOneOfSeveral(each),
    );
    return fixed === undefined ? [] : [fixed];
  });
}
