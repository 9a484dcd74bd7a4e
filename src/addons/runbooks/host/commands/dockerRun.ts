/** Simulates `docker run`: one-off commands, and servers that the host was told of in advance. */

import { posix } from 'node:path';
import { imageFromName } from '../../../../platforms/containers/images/knownImages.ts';
import { OMITTED } from '../../../../util/text/shownWords.ts';
import type { HostMounts } from '../../console/dockerStorage.ts';
import { bareDefinitionOf } from '../containers/createContainers.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  errorResult,
  hasOption,
  optionOf,
  type ParsedOptions,
  parseOptions,
  successResult,
  valuesOf,
} from '../shell/hostCommand.ts';
import type { DockerSubcommand } from './dockerQueries.ts';
import { changesOf, runInContainer } from './exec.ts';
import { missingNetwork } from './missingObjects.ts';
import { shownCall } from './shownCall.ts';

export const EXEC_VALUE_OPTIONS = 'e env u user w workdir detach-keys env-file';

const RUN_VALUE_OPTIONS = `${EXEC_VALUE_OPTIONS} v volume name network net p publish entrypoint h hostname restart m memory l label mount ip link add-host cpus log-driver log-opt pull platform ulimit cap-add cap-drop sysctl network-alias volumes-from expose tmpfs pid dns security-opt shm-size health-cmd health-interval health-retries health-timeout`;

/** Reads `-v`. An anonymous volume is gone with a one-off container, and so needs no mount. */
export function mountOptionsOf(options: ParsedOptions, cwd: string): HostMounts {
  return new Map(
    valuesOf(options, 'v', 'volume').flatMap((text) => {
      const [from = '', to] = text.split(':');
      const source = /^[./~]/.test(from) ? posix.resolve(cwd, from) : from;
      return to === undefined || source === '' ? [] : [[posix.resolve('/', to), source] as const];
    }),
  );
}

function startsServer(image: string, [first]: readonly string[]): boolean {
  const isServerImage = /(?:^|\/)(?:redis|valkey)(?:-sentinel|-stack(?:-server)?)?(?:[:@]|$)/.test(image);
  return first === undefined
    ? isServerImage
    : /^(?:redis|valkey)-(?:server|sentinel)/.test(first) || (isServerImage && /\.conf$|^--/.test(first));
}

function noteForeignContainer(options: ParsedOptions, host: DockerHost, reason: string): void {
  const name = optionOf(options, 'name');
  if (name !== undefined) host.foreignNames.set(name, reason);
  for (const mapping of valuesOf(options, 'p', 'publish'))
    host.foreignNames.set(`port ${mapping.split(':').at(-2)}`, reason);
}

export const run: DockerSubcommand = async (call, host) => {
  const { args, stdin, cwd, isStdinTty } = call;
  const options = parseOptions(args, RUN_VALUE_OPTIONS);
  const [image = '', ...command] = options.rest;
  const tty = hasOption(options, 't', 'tty');
  const isDetached = hasOption(options, 'd', 'detach');
  if (tty && !isStdinTty && !isDetached) return errorResult('the input device is not a TTY');
  const entrypoint = optionOf(options, 'entrypoint');
  const fullCommand = entrypoint === undefined ? command : [entrypoint, ...command];
  const network = optionOf(options, 'network', 'net') ?? 'bridge';
  const isKnownNetwork =
    /^(?:host|bridge|none|container:.*)$/.test(network) || host.networkNames().includes(network);
  if (!isKnownNetwork) return missingNetwork(host, network, 'docker: ', 125);
  const isServer = startsServer(image, fullCommand);
  const key = JSON.stringify(args);
  const container = host.runtime.containers.find(
    ({ service }) => service.name === host.setting.runServices?.get(key),
  );
  if (container !== undefined) {
    if (!container.state.isRemoved)
      return errorResult(
        `docker: Error response from daemon: Conflict. The container name "/${container.name}" is already in use`,
        125,
      );
    host.runtime.start([container]);
    // Docker takes about a second to create a container.
    host.runtime.advance(1_000_000);
    return successResult(`${container.id}\n`);
  }
  const isToolImage = /redis|valkey|alpine|busybox|debian|ubuntu/.test(image) && fullCommand.length > 0;
  if (
    isServer ||
    !isToolImage ||
    isDetached ||
    hasOption(options, 'link') ||
    network.startsWith('container:')
  ) {
    if (isServer) host.serverRuns.push({ key, options, cwd, files: host.editedFiles.texts() });
    // After an unknown option, the word that is taken for the image may be its value.
    const isImage: boolean = shownCall(['docker', 'run', ...args]).includes(image);
    const reason = `sentinelsim does not simulate docker run ${isImage ? image : OMITTED}`;
    noteForeignContainer(options, host, reason);
    const isFault = /pumba|netshoot|chaos/.test(image);
    host.notFollowed(
      reason,
      isServer ? 'state' : isFault ? 'fault' : 'data',
      false,
      isImage ? image : undefined,
    );
    return successResult(isDetached ? '0123456789ab\n' : '');
  }
  const definition = bareDefinitionOf(image, image, imageFromName(image));
  const oneOff = host.runtime.createOneOff(definition, mountOptionsOf(options, cwd));
  const request = { call, words: fullCommand, input: stdin, tty, changes: changesOf(options, call) };
  return runInContainer(host, oneOff, { nodes: [], network }, request);
};
