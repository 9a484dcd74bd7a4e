/** Describes the events of Kubernetes pods in a run result. */
import type { PodEventName } from '../../../models/events.ts';
import type { RunEvent } from './runDocument.ts';

/** The message of an event about one container is `container: detail`. */
function ofContainer(text: (container: string, detail: string) => string): (message: string) => string {
  return (message) => {
    const colon = message.indexOf(': ');
    return text(message.slice(0, colon), message.slice(colon + 2));
  };
}

/** The names in the message of `eviction-blocked`. */
export const budgetsIn = (message: string): string[] => message.split(', ');

function blockedEvictionText(message: string): string {
  if (budgetsIn(message).length === 1) return `the disruption budget ${message} blocks the eviction`;
  return `the eviction is refused: several disruption budgets select the pod (${message})`;
}

const TEXTS: Readonly<Record<PodEventName, (message: string) => string>> = {
  'pod-terminating': (reason) => `the pod begins to terminate (${reason})`,
  'pod-evicted': (host) => `the pod is evicted from ${host}`,
  'eviction-blocked': blockedEvictionText,
  'pod-removed': (address) => `the pod is gone${address === '' ? '' : `; nothing answers at ${address}`}`,
  'pod-waiting': (reason) => `the pod waits: ${reason}`,
  'pod-created': () => 'the controller creates a new pod',
  'pod-started': (address) => `the pod starts with the new address ${address}`,
  'pod-ready': () => 'the pod is ready',
  'pod-unready': (reason) => `the pod is not ready: ${reason}`,
  'probe-failed': ofContainer((name, result) => `the kubelet stops container ${name}: its ${result}`),
  'hook-failed': ofContainer((name, result) => `the hook of container ${name} fails: ${result}`),
  'container-killed': (name) => `the container ${name} gets SIGKILL after the grace period`,
  'container-back-off': ofContainer((name, reason) => `the container ${name} is in back-off: ${reason}`),
  'container-restarted': ofContainer((name, reason) => `the container ${name} restarts because ${reason}`),
};

/** Returns a clause such as `the pod is ready`. The event must be a pod event. */
export function podEventText({ event, message }: Pick<RunEvent, 'event' | 'message'>): string {
  return TEXTS[event as PodEventName](message);
}

/** As in the payload of `probe-failed`. */
export const PROBE_NAMES = { startupProbe: 'startup probe', livenessProbe: 'liveness probe' } as const;
