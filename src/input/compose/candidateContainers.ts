/** Prepares the containers of a Compose project that may start a Redis server or Sentinel. */

import type { Container } from '../../platforms/containers/container.ts';
import { isBitnamiVariable } from '../../platforms/containers/images/bitnami/bitnamiImage.ts';
import type { Image } from '../../platforms/containers/images/image.ts';
import { addError, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { scriptCommand } from '../../util/text/shellCommand.ts';
import type { ComposeService } from './composeProject.ts';
import { containerOf } from './containerSpec.ts';
import { mayWriteFor, mayWriteTo } from './imageContents.ts';
import { maySendSettings, mayStartServer } from './mayStartServer.ts';
import { looksLikeSentinel, looksLikeServer } from './serverHeuristics.ts';
import { serviceArgs } from './serviceArgs.ts';
import { type ImageBuilds, imageOf } from './serviceImages.ts';
import type { ServiceInstance } from './serviceInstances.ts';
import { runSetupJobs } from './setupJobs.ts';
import { warnOfBuildError } from './startupFailures.ts';

export interface ContainerCandidate {
  readonly instance: ServiceInstance;
  readonly image: Image;
  readonly container: Container;
  /** Set for a job that starts no server, and may change the settings of others. */
  readonly onlyConfigures?: true;
}

/** Matches environment variable names that look like Redis or Sentinel settings. */
const SETTING_NAME =
  /REDIS|VALKEY|SENTINEL|MASTER|PRIMARY|SLAVE|REPLICA|QUORUM|DOWN_?AFTER|FAILOVER|PASSW|MAX_?MEMORY|AOF|APPENDONLY/i;

/**
 * Selects the environment variables to test for an effect, which is done by emulating the container's startup
 * again. Skips variables whose effect that test could miss: `REDISCLI_AUTH`, which redis-cli reads in health
 * checks, and those of Bitnami's scripts, which are only partly emulated.
 */
function withVariableTrials(container: Container, { service }: ServiceInstance, image: Image): Container {
  const tried = [...service.environment.keys()].filter(
    (name) => SETTING_NAME.test(name) && name !== 'REDISCLI_AUTH' && !isBitnamiVariable(image, name),
  );
  return { ...container, trialVariables: tried };
}

/**
 * Tests the restart of a Sentinel whose folder another container's script may write. That shows whether it
 * keeps the file that it finds there, and so the other's id.
 */
function withRestartTrial(
  container: Container,
  own: ServiceInstance,
  instances: readonly ServiceInstance[],
): Container {
  const { service } = own;
  const sharesFolder = service.mounts.some(
    (mount) =>
      !mount.readOnly &&
      instances.some((other) => other !== own && mayWriteTo(other.service, service, mount)) &&
      (mount.source === null || pathKind(mount.source) !== 'file'),
  );
  return sharesFolder && looksLikeSentinel(service) ? { ...container, trialVariables: [] } : container;
}

/**
 * Matches names that look like a server binary. The official image has no such programs except
 * `KNOWN_PROGRAM`.
 */
const SERVER_LIKE_PROGRAM = /^(?:(?:redis|valkey)[\w-]*|[\w-]+-(?:server|sentinel))$/i;
const KNOWN_PROGRAM =
  /^(?:redis|valkey)-(?:server|sentinel|cli|benchmark|check-aof|check-rdb)$|^redis-stack(?:-server)?$/;

/** Reports a server binary that the image lacks, and returns true if so. `args` is the entry point followed by the command. */
function reportMissingProgram(
  { name, image: imageName, command, entrypoint, at }: ComposeService,
  { vendor, server, steps }: Image,
  args: readonly string[],
  problems: Problems,
): boolean {
  if (vendor !== 'official' || steps.length > 0) return false;
  const commandArgs = args[0] === 'docker-entrypoint.sh' ? args.slice(1) : args;
  const [program = ''] = commandArgs;
  if (!SERVER_LIKE_PROGRAM.test(program) || KNOWN_PROGRAM.test(program)) return false;
  const suggested = `${server?.product ?? 'redis'}-${/sentin/i.test(program) ? 'sentinel' : 'server'}`;
  const text = `${name} does not start: the image ${imageName} has no program ${program}`;
  addError(problems, (command ?? entrypoint)?.at ?? at, text, {
    expected: 'a program that the image contains',
    hint: `use ${suggested}`,
  });
  return true;
}

/**
 * Prepares a container that may start a server. Null if it is unrelated to Redis, has errors (added to
 * `problems`) or has an unknown image (added to `unknownImageServices`).
 */
export function candidateOf(
  instance: ServiceInstance,
  instances: readonly ServiceInstance[],
  builds: ImageBuilds,
  { hasOverride, collectsAllErrors }: { readonly hasOverride: boolean; readonly collectsAllErrors: boolean },
  unknownImageServices: ComposeService[],
  problems: Problems,
): ContainerCandidate | null {
  const { service } = instance;
  const imageProblems: Problems = [];
  const image = imageOf(service, builds, imageProblems);
  if (image === null) {
    if (looksLikeServer(service)) problems.push(...imageProblems);
    return null;
  }
  const container = containerOf(instance, instances, image);
  if (reportMissingProgram(service, image, container.call.words, problems)) return null;
  if (image.vendor === 'other' && /^(?:-.*)?$/.test(container.call.words[0] ?? '')) {
    unknownImageServices.push(service);
    return null;
  }
  if (!hasOverride && !mayStartServer(container, service, image)) {
    if (hasErrors(imageProblems) || !maySendSettings(container)) return null;
    // Only a shell runs redis-cli.
    const call = { ...container.call, words: ['sh', '-c', scriptCommand(container.call.words)] };
    return { instance, image, container: { ...container, call }, onlyConfigures: true };
  }
  if (hasErrors(imageProblems) && image.server === null && !looksLikeServer(service)) {
    warnOfBuildError(imageProblems, problems);
    return null;
  }
  problems.push(...imageProblems);
  if (hasErrors(imageProblems)) return null;
  return {
    instance,
    image,
    container: collectsAllErrors
      ? withVariableTrials(container, instance, image)
      : withRestartTrial(container, instance, instances),
  };
}

/** Runs the services that only write the files of servers, and returns the other candidates. */
export function withoutSetupJobs(
  candidates: readonly ContainerCandidate[],
  instances: readonly ServiceInstance[],
  builds: ImageBuilds,
): readonly ContainerCandidate[] {
  const findJobs = (service: ComposeService) =>
    instances.flatMap((instance) => {
      const other = instance.service;
      const mayBeJob =
        other.ports.length === 0 &&
        !serviceArgs(other).some((word) => /(?:redis|valkey)-(?:server|sentinel)/.test(word));
      const image =
        mayBeJob && service.mounts.some((mount) => mayWriteFor(other, service, mount))
          ? imageOf(other, builds, [])
          : null;
      return image === null ? [] : [{ service: other, container: containerOf(instance, instances, image) }];
    });
  const jobs = runSetupJobs(
    candidates.map(({ instance, container }) => ({ service: instance.service, container })),
    findJobs,
  );
  return candidates.filter(({ instance }) => !jobs.has(instance.service.name));
}
