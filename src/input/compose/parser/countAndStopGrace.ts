/** Reads the container count and the stop grace period of a service. */

import { DEFAULT_STOP_GRACE_MS } from '../../../domain/deployment/deployment.ts';
import { LIMITS } from '../../../util/limits.ts';
import { parseGoDurationMs } from '../../../util/parsing/goDuration.ts';
import { addError } from '../../../util/parsing/problems.ts';
import { child, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import type { ServiceContext } from './serviceContext.ts';
import { estimateSwarmSize, isPinnedToMachine } from './swarm.ts';
import { textOf } from './yamlNodes.ts';

export function readStopGraceMs(service: YamlMapping, { problems }: ServiceContext): number {
  const node = child(service, 'stop_grace_period');
  if (node === undefined) return DEFAULT_STOP_GRACE_MS;
  const text = textOf(node);
  const duration = parseGoDurationMs(text);
  if (duration !== null) return duration;
  addError(problems, node.at, 'stop_grace_period is not a duration', {
    found: text,
    expected: 'a duration with a unit, such as 20s or 1m30s',
    hint: /^\d+$/.test(text) ? `write ${text}s` : '',
  });
  return DEFAULT_STOP_GRACE_MS;
}

/**
 * The `deploy.mode` node if the service runs once per swarm machine. Undefined if a container name, a machine
 * constraint or an explicit count fixes the number.
 */
export function findGlobalMode(service: YamlMapping): YamlNode | undefined {
  const mode = child(child(service, 'deploy'), 'mode');
  const isGlobal = textOf(mode) === 'global' && child(service, 'container_name') === undefined;
  return isGlobal && !isPinnedToMachine(service) && findExplicitCount(service) === undefined
    ? mode
    : undefined;
}

export function findExplicitCount(service: YamlMapping): YamlNode | undefined {
  return child(service, 'scale') ?? child(child(service, 'deploy'), 'replicas');
}

/** The number of containers, from `scale`, `deploy.replicas` or `deploy.mode`. */
export function readContainerCount(service: YamlMapping, { model, problems }: ServiceContext): number {
  const node = findExplicitCount(service);
  if (node === undefined) return findGlobalMode(service) === undefined ? 1 : estimateSwarmSize(model);
  const count = Number(textOf(node) || Number.NaN);
  const name = child(service, 'container_name');
  if (!Number.isInteger(count) || count < 0 || count > LIMITS.containers) {
    const expected = `a number of containers from 0 to ${LIMITS.containers}`;
    addError(problems, node.at, 'invalid number of containers', {
      code: count > LIMITS.containers ? 'no-deployment' : undefined,
      found: textOf(node),
      expected,
    });
    return 1;
  }
  if (count > 1 && name !== undefined) {
    addError(problems, name.at, `${count} containers cannot share one container_name`, {
      found: textOf(name),
      hint: 'remove container_name',
    });
  }
  return count;
}
