/** Reads the probes and lifecycle hooks of a container. */
import type { Handler, Hook, PodContainer, Probe } from '../../domain/deployment/platforms/kubernetes.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { expandVariables } from './environment.ts';
import { countAt, field, listAt, type ManifestField, scalarsAt, textAt } from './fields.ts';
import { portNumber } from './services.ts';

const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;
const HOOKS = ['postStart', 'preStop'] as const;

function handlerOf(
  node: ManifestField,
  container: YamlNode,
  expand: (word: string) => string,
  problems: Problems,
): Handler {
  const command = scalarsAt(node, 'exec', 'command').map(({ text }) => expand(text));
  if (command.length > 0) return { kind: 'exec', command };
  const port = portNumber(textAt(node, 'tcpSocket', 'port') ?? '', [container]);
  if (port !== undefined) return { kind: 'tcp', port };
  const sleep = field(node, 'sleep');
  return sleep === undefined
    ? { kind: 'unsimulated' }
    : { kind: 'sleep', durationMs: 1000 * countAt(sleep, 'seconds', 0, problems) };
}

function probeOf(node: YamlNode, container: YamlNode, problems: Problems): Omit<Probe, 'at'> {
  // The kubelet expands only the variables with a literal value in a probe, and none in a hook.
  const literals = new Map(
    listAt(container, 'env').map((entry) => [textAt(entry, 'name') ?? '', textAt(entry, 'value') ?? '']),
  );
  // Kubernetes replaces 0 by the default.
  const count = (key: string, fallback: number) => countAt(node, key, fallback, problems) || fallback;
  const graceSec = count('terminationGracePeriodSeconds', 0);
  return {
    handler: handlerOf(node, container, (word) => expandVariables(word, literals), problems),
    initialDelayMs: 1000 * count('initialDelaySeconds', 0),
    periodMs: 1000 * count('periodSeconds', 10),
    timeoutMs: 1000 * count('timeoutSeconds', 1),
    failureThreshold: count('failureThreshold', 3),
    successThreshold: count('successThreshold', 1),
    ...(graceSec > 0 && { terminationGraceMs: 1000 * graceSec }),
  };
}

export function readProbesAndHooks(container: YamlNode, problems: Problems): Omit<PodContainer, 'container'> {
  const present = (parent: ManifestField, keys: readonly string[]) =>
    entriesOf(parent).filter(([key, { value }]) => keys.includes(key) && entriesOf(value).length > 0);
  return Object.fromEntries([
    ...present(container, PROBES).map(([key, { keyAt, value }]): [string, Probe] => [
      key,
      { ...probeOf(value, container, problems), at: keyAt },
    ]),
    ...present(field(container, 'lifecycle'), HOOKS).map(([key, { keyAt, value }]): [string, Hook] => [
      key,
      { handler: handlerOf(value, container, (word) => word, problems), at: keyAt },
    ]),
  ]);
}
