/** Names the services that send commands to the cluster, which no run simulates. */

import { posix } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { changedSettings } from '../../domain/deployment/config/configChanges.ts';
import { addNotChecked, scriptItem } from '../../domain/deployment/coverage.ts';
import type { Container } from '../../platforms/containers/container.ts';
import { listNames, unlessFileError } from '../../platforms/containers/containerFiles.ts';
import { copiedLayer } from '../../platforms/containers/images/imageLayer.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from './composeProject.ts';
import type { NodeOrigin } from './containerNodes.ts';
import { containerOf } from './containerSpec.ts';
import {
  administersRedis,
  ENDLESS_LOOP,
  keepsChangingRedis,
  mayChangeRedis,
  sleepsLong,
} from './jobCommands.ts';
import { referencedTexts } from './mayStartServer.ts';
import { readHealthCheck } from './parser/healthCheck.ts';
import { serviceArgs } from './serviceArgs.ts';
import { type ImageBuilds, imageOf } from './serviceImages.ts';
import type { ServiceInstance } from './serviceInstances.ts';

const CRON_FOLDERS = [
  '/etc/crontabs',
  '/var/spool/cron/crontabs',
  ...['d', 'hourly', 'daily', 'weekly'].map((name) => `/etc/cron.${name}`),
  ...['15min', 'hourly', 'daily', 'weekly'].map((name) => `/etc/periodic/${name}`),
];
const SENDS_COMMANDS = 'sends commands that may change Redis or Sentinel';
const REPEATS = new RegExp(String.raw`${ENDLESS_LOOP.source}|\bwatch\s`);

/** A loop that is no retry may go on for as long as the cluster runs. */
const CONDITIONAL_LOOP = /\bwhile\s+(?!!|read\b)/;

function runsOnce(text: string, { restart, environment }: ComposeService): boolean {
  return (
    ['no', 'on-failure'].includes(restart.name) &&
    !(REPEATS.test(text) || sleepsLong(text, environment) || keepsChangingRedis(text, CONDITIONAL_LOOP))
  );
}

/** The command, the cron tables, and the scripts that these mention. */
function scriptsOf(original: Container): string[] {
  const files = { ...original.files, image: copiedLayer(original.files.image, original.build) };
  const tables = CRON_FOLDERS.flatMap((folder) =>
    unlessFileError(() => listNames(files, folder), []).map((name) => posix.join(folder, name)),
  );
  const mounted = files.mounts.flatMap(({ target }) => (target.includes('cron') ? target : []));
  const { call } = original;
  return [
    ...referencedTexts({ ...original, files }, call, [
      call.words.join(' '),
      ...tables,
      ...mounted,
      original.installed,
    ]),
  ];
}

/** The first start follows a loop beside a server only briefly, and a run has it only after a restart. */
export function reportCommandingLoop(container: Container, at: Position, problems: Problems): void {
  if (scriptsOf(container).some((text) => keepsChangingRedis(text)))
    addNotChecked(problems, at, scriptItem('loop'), `a loop of the start script ${SENDS_COMMANDS}`);
}

/** A sidecar's script is simulated, but a run may end before it wakes up. */
export function reportRareSidecar(container: Container, at: Position, problems: Problems): void {
  const text = scriptsOf(container).join('\n');
  if (sleepsLong(text, container.call.environment) && mayChangeRedis(text))
    addNotChecked(problems, at, scriptItem('sidecar'), `after a long pause, a sidecar ${SENDS_COMMANDS}`);
}

const AOF_EDIT =
  /^[^#\n]*?\b(?:(?:rm|mv|truncate|unlink) [^\n;&|]*(?:appendonlydir"?|\/data\/\*)\/[\w*]|find [^\n;&]*(?:(?:aof|append)[^\n;&]*|-type f \W*(?:exec |xargs )?)(?:-delete|\brm\b)|cd \S*appendonlydir)/m;

/** To a simulated script, the folder of the AOF looks empty. */
export function reportAofEdit(container: Container, at: Position, problems: Problems): void {
  if (scriptsOf(container).some((text) => AOF_EDIT.test(text)))
    addNotChecked(
      problems,
      at,
      scriptItem('aof'),
      'a script may delete files of the AOF, and so the persisted data',
    );
}

interface ProjectWithSenders {
  readonly instances: readonly ServiceInstance[];
  readonly builds: ImageBuilds;
  readonly origins: ReadonlyMap<string, NodeOrigin>;
  /** The containers of the monitored servers and of the Sentinels. */
  readonly members: readonly ServiceInstance[];
  readonly failed: readonly string[];
  /** The containers whose settings the first start has applied. */
  readonly senders: readonly ServiceInstance[];
}

export function reportCommandingServices(
  { instances, builds, origins, members, failed, senders }: ProjectWithSenders,
  problems: Problems,
): void {
  const servers = [...origins.values()].map(({ instance }) => instance);
  const checked = members.find(({ service }) =>
    administersRedis(readHealthCheck(service.yaml).words?.join(' ') ?? ''),
  )?.service;
  if (checked !== undefined)
    addNotChecked(
      problems,
      child(checked.yaml, 'healthcheck')!.at,
      'healthcheck',
      `the health check of ${checked.name} ${SENDS_COMMANDS}`,
    );
  // The job itself may have taken a replica out of its group.
  const detached = [...origins.values()].flatMap(({ instance, server: { sent } }) =>
    sent && changedSettings(sent.before, sent.after).includes('replicaof') ? instance : [],
  );
  const others = instances.filter((each) => !servers.includes(each) && !failed.includes(each.service.name));
  for (const instance of uniqBy(others, ({ service }) => service.name)) {
    const { service } = instance;
    const image = imageOf(service, builds, []);
    const text = [
      ...(image === null
        ? [serviceArgs(service).join(' ')]
        : scriptsOf(containerOf(instance, instances, image))),
      ...service.environment.values(),
      readHealthCheck(service.yaml).words?.join(' '),
    ].join('\n');
    const words = new Set(text.split(/[^\w.-]+/));
    const isNamed = ({ names, addresses }: ServiceInstance) =>
      [...names, ...[...addresses.values()].map(({ address }) => address)].some((name) => words.has(name));
    const isForOtherRedis = servers.some(isNamed) && ![...members, ...detached].some(isNamed);
    if (isForOtherRedis || (senders.includes(instance) && runsOnce(text, service)) || !mayChangeRedis(text))
      continue;
    const at = (service.command ?? service.entrypoint ?? service).at;
    addNotChecked(problems, at, service.name, `the service ${service.name} ${SENDS_COMMANDS}`);
  }
}
