/** Finds a probe that keeps stopping a server before it has loaded its data. No rule can tell that from the files. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { PROBE_NAMES } from '../../domain/runResult/podEvents.ts';
import type { RunEvent } from '../../domain/runResult/runDocument.ts';
import type { PermanentProblem } from '../../explain/explanation.ts';

export function interruptedLoadOf(
  events: readonly RunEvent[],
  deployment: Deployment,
): PermanentProblem | null {
  for (const { name } of deployment.kubernetes === undefined ? [] : deployment.redis) {
    const own = events.filter(({ node }) => node === name);
    const kinds = own.map(({ event }) => event);
    const loadIndex = kinds.indexOf('loading', kinds.lastIndexOf('loaded') + 1);
    const failure = loadIndex < 0 ? undefined : own[kinds.indexOf('probe-failed', loadIndex)];
    if (failure === undefined) continue;
    const definition = deployment.containerSetup?.containers.find(({ nodes }) => nodes.includes(name));
    const { startupProbe, livenessProbe } =
      podOfNode(deployment, name)?.pod.containers.find(({ container }) => container === definition?.name) ??
      {};
    // A startup probe that only opens the port passes during the load, and the liveness probe then fails.
    const probe = failure.message.includes(PROBE_NAMES.startupProbe) ? startupProbe : livenessProbe;
    if (probe === undefined) continue;
    return {
      why: `a probe fails while ${name} loads its data, so the kubelet stops it before it has finished`,
      at: probe.at,
      fix: 'Use a startupProbe that waits for PONG and outlasts the load, or let the probes accept LOADING.',
    };
  }
  return null;
}
