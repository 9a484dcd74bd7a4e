/** A compose project → the nodes of a deployment: its containers are started, and the servers that run in them are read. */

import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import { variableFor } from '../docker/bitnami/directives.ts';
import { isReadBy } from '../docker/bitnami.ts';
import type { Container, Start, StartedServer } from '../docker/container.ts';
import type { Image } from '../docker/image.ts';
import { readServerCall } from '../docker/serverCall.ts';
import type { Surroundings } from '../docker/serverFiles.ts';
import { startContainers } from '../docker/start.ts';
import { reportBoundElsewhere } from './boundElsewhere.ts';
import { containerOf } from './containers.ts';
import { noteOnEachMachine } from './eachMachine.ts';
import type { SaidCommands } from './extension.ts';
import { redisWithHosts, sentinelWithHosts, warnOfDesktopNames, warnOfHiddenNames } from './extraHosts.ts';
import { noteBuild, noteMissingFiles, reportFailure, withCauses } from './failures.ts';
import { stacksOf } from './handBuilt.ts';
import { hostsInUse } from './hostsInUse.ts';
import { type Builds, buildsOf, imageOf, reportUnknownImages } from './images.ts';
import { mayServe } from './mayServe.ts';
import { withMeantAddresses } from './meantAddresses.ts';
import { isMeantAsServer } from './meantServers.ts';
import { warnOfNewerImages } from './newerImages.ts';
import { nodeOf, type Unnamed } from './nodes.ts';
import { reportNoProgram } from './noProgram.ts';
import { type GivenOrder, withOrders } from './orders.ts';
import { otherMachines } from './otherMachines.ts';
import { type Place, placeContainers } from './placing.ts';
import type { ComposeProject, ComposeService } from './project.ts';
import { noteScale } from './scales.ts';
import { reportTold, type Told } from './strangers.ts';
import { withProgramTaken } from './takenForFile.ts';
import { reportUnpublishable } from './takenPorts.ts';
import { type Placed, wiringOf } from './wiring.ts';

/** How a node came to be. */
export interface Origin {
  readonly place: Place;
  readonly image: Image;
  readonly server: StartedServer;
  /** What it writes into its configuration file counts after a restart; undefined: nobody tried. */
  readonly keepsFile: boolean | undefined;
  /** Variables of its container that change nothing. */
  readonly idle: readonly string[];
}

/** The nodes that were found, in file order. */
export interface ComposeNodes extends DeploymentDraft {
  readonly origins: ReadonlyMap<string, Origin>;
  /** Services that are meant to have a server, and end before it starts, or of whose configuration nothing can be read. */
  readonly failed: readonly string[];
}

interface Candidate {
  readonly place: Place;
  readonly image: Image;
  readonly container: Container;
}

/** The service with what its owner says that it runs. */
function withSaid(service: ComposeService, said: SaidCommands): ComposeService {
  const words = said.get(service.name);
  return words == null ? service : { ...service, entrypoint: { ...words, words: [] }, command: words };
}

/** Words of which the name of a setting of Redis or Sentinel has at least one. */
const SETTING =
  /REDIS|VALKEY|SENTINEL|MASTER|PRIMARY|SLAVE|REPLICA|QUORUM|DOWN_?AFTER|FAILOVER|PASSW|MAX_?MEMORY|AOF|APPENDONLY/i;

/** redis-cli reads one variable in health checks, and scripts of images some that are not followed here. */
function withTrials(container: Container, { service }: Place, image: Image): Container {
  const tried = [...service.environment.keys()].filter(
    (name) => SETTING.test(name) && name !== 'REDISCLI_AUTH' && !isReadBy(image, name),
  );
  return { ...container, tried };
}

/** A container in which a server may start; null: it is somebody else's business, or `problems` say what it lacks. */
function candidateOf(
  place: Place,
  places: readonly Place[],
  builds: Builds,
  { isSaid, isThorough }: { readonly isSaid: boolean; readonly isThorough: boolean },
  unclear: ComposeService[],
  problems: Problems,
): Candidate | null {
  const { service } = place;
  const own: Problems = [];
  const image = imageOf(service, builds, own);
  if (image === null) {
    if (isMeantAsServer(service)) problems.push(...own);
    return null;
  }
  const container = containerOf(place, places, image);
  if (reportNoProgram(service, image, container.call.words, problems)) return null;
  if (image.flavour === 'other' && /^(?:-.*)?$/.test(container.call.words[0] ?? '')) {
    unclear.push(service);
    return null;
  }
  if (!isSaid && !mayServe(container, service, image)) return null;
  if (hasErrors(own) && image.server === null && !isMeantAsServer(service)) {
    noteBuild(own, problems);
    return null;
  }
  problems.push(...own);
  if (hasErrors(own)) return null;
  return { place, image, container: isThorough ? withTrials(container, place, image) : container };
}

/** The scripts of bitnami's images write the configuration by variables. */
function variablesIn({ yaml }: ComposeService, { flavour, server }: Image): Surroundings['variableAt'] {
  if (flavour !== 'bitnami' || server === null) return () => undefined;
  const written = new Map(entriesOf(child(yaml, 'environment')));
  return (line) => written.get(variableFor(line, server.product) ?? '')?.keyAt;
}

/** Of a server whose file is not there its command alone tells too little. */
function isFileRead(
  { words }: StartedServer,
  { flavour }: Image,
  { at }: ComposeService,
  places: RedisDraft['places'],
): boolean {
  const { configPath } = readServerCall(words, at);
  return (
    configPath === null ||
    flavour === 'bitnami' ||
    [...places.values()].some((line) => line.at.file !== at.file)
  );
}

function nodesOf(
  { place, image }: Candidate,
  start: Start,
  { file, folder }: ComposeProject,
  problems: Problems,
): readonly (Unnamed & { readonly origin: Origin; readonly isRead: boolean })[] {
  const { service } = place;
  const commandAt = (service.command ?? service.entrypoint)?.at ?? service.at;
  const found: Diagnostic[] = [];
  const around = { file, folder, commandAt, variableAt: variablesIn(service, image) };
  const nodes = start.servers.map((server, index) => {
    const own: Diagnostic[] = [];
    const node = nodeOf({ service, image, server, around }, own);
    found.push(...withProgramTaken(own, server, service));
    const { keepsFile = [], idle = [] } = start.lessons ?? {};
    const places = node?.named('').places ?? new Map();
    const isRead =
      node !== null && (!hasErrors(found) || (places.size > 0 && isFileRead(server, image, service, places)));
    // Who asks for the master at each start needs no note of it.
    const keeps = start.findsMaster === true || keepsFile[index];
    return node && { ...node, isRead, origin: { place, image, server, keepsFile: keeps, idle } };
  });
  if (start.servers.length > 0) problems.push(...service.problems, ...withCauses(found, service));
  return nodes.filter((node) => node !== null);
}

/** Several servers of one container are told apart by their ports. */
function nameOf(place: Place, { port }: Unnamed, nodes: readonly Unnamed[]): string {
  return nodes.length === 1 ? place.name : `${place.name}-${port}`;
}

interface Found {
  readonly redis: RedisDraft[];
  readonly sentinels: SentinelDraft[];
  readonly origins: Map<string, Origin>;
  readonly failed: string[];
  readonly unread: string[];
  readonly placed: Placed[];
  /** What scripts told servers of other containers. */
  readonly orders: GivenOrder[];
  readonly told: Told[];
}

/** A job that tells others what to do ends when that is done. */
function isJob({ failure, orders = [] }: Start): boolean {
  return failure?.why === 'ended' && failure.status === 0 && orders.length > 0;
}

function collect(
  candidate: Candidate,
  start: Start,
  project: ComposeProject,
  found: Found,
  problems: Problems,
): void {
  const { place, image } = candidate;
  found.orders.push(...(start.orders ?? []).map((order) => ({ ...order, from: place })));
  if (start.failure !== null && !isJob(start)) {
    if (reportFailure(place, image, start.failure, problems)) found.failed.push(place.service.name);
  }
  const own: Problems = [];
  const nodes = nodesOf(candidate, start, project, own);
  if (nodes.length > 0) {
    reportUnpublishable(place.service, project, own);
    noteOnEachMachine(place.service, own);
    noteScale(place.service, own);
  }
  const { extraHosts } = place.service;
  for (const node of nodes) {
    const name = nameOf(place, node, nodes);
    if (!node.isRead) {
      found.failed.push(place.service.name);
      found.unread.push(name);
    }
    found.placed.push({ node: name, port: node.port, place, announced: node.announced });
    found.origins.set(name, node.origin);
    reportBoundElsewhere(node.named(name), place, project, own);
    if (node.kind === 'redis') {
      const draft = redisWithHosts(node.named(name), extraHosts);
      const told = start.findsMaster ? { told: 'by-sentinels' as const } : {};
      found.redis.push({ ...draft, node: { ...draft.node, ...told } });
    } else found.sentinels.push(sentinelWithHosts(node.named(name), extraHosts));
  }
  const names = nodes.map((node) => nameOf(place, node, nodes));
  found.told.push({ service: place.service, nodes: names, problems: own });
}

export function readNodes(
  project: ComposeProject,
  said: SaidCommands,
  problems: Problems,
  isThorough: boolean,
): ComposeNodes {
  const services = project.services
    .filter(({ name }) => said.get(name) !== null)
    .map((service) => withSaid(service, said));
  const isForSwarm = services.some(({ yaml }) => child(yaml, 'deploy') !== undefined);
  const places = placeContainers({ ...project, services }, isForSwarm ? stacksOf(project.folder) : []);
  const builds = buildsOf(project);
  const stuck: string[] = [];
  const unclear: ComposeService[] = [];
  const candidates = places.flatMap((place) => {
    const own: Problems = [];
    const isSaid = said.has(place.service.name);
    const candidate = candidateOf(place, places, builds, { isSaid, isThorough }, unclear, own);
    problems.push(...own);
    if (candidate === null && hasErrors(own)) stuck.push(place.service.name);
    return candidate ?? [];
  });
  for (const { place } of candidates) warnOfHiddenNames(place.service, places, problems);
  noteMissingFiles(
    services.filter((service) => !candidates.some(({ place }) => place.service === service)),
    problems,
  );
  const starts = startContainers(candidates.map(({ container }) => container));
  const found: Found = {
    redis: [],
    sentinels: [],
    origins: new Map(),
    failed: stuck,
    unread: [],
    placed: [],
    orders: [],
    told: [],
  };
  for (const [index, candidate] of candidates.entries()) {
    collect(candidate, starts[index]!, project, found, problems);
  }
  const { sentinels, origins, placed } = found;
  warnOfNewerImages(origins, problems);
  warnOfDesktopNames(sentinels, problems);
  const redis = withOrders(found.redis, placed, found.orders);
  const isComplete = redis.length > 0 && sentinels.length > 0;
  found.failed.push(...reportUnknownImages([...new Set(unclear)], isComplete, problems));
  const hosts = hostsInUse(redis, sentinels, true);
  const meant = withMeantAddresses(project, placed, places, { redis, sentinels }, hosts, problems);
  const read = [...origins.values()].flatMap(({ server }) => [...server.files.read]);
  const elsewhere = otherMachines(redis, sentinels, meant);
  const needed = [...hostsInUse(redis, sentinels, false)];
  const here = new Set(needed.filter((host) => !elsewhere.has(host)));
  const wired = wiringOf(project, meant, here, [...project.files, ...read], problems);
  const draft = { file: project.file, problems, redis, sentinels, unread: found.unread, ...wired };
  const aside = reportTold(draft, found.told, problems);
  return {
    ...draft,
    redis: redis.filter(({ node }) => !aside.some(({ nodes }) => nodes.includes(node.name))),
    // Rules compare addresses with those that the files name.
    origins: new Map(meant.map(({ node, place }) => [node, { ...origins.get(node)!, place }])),
    failed: found.failed.filter((name) => !aside.some(({ service }) => service.name === name)),
  };
}
