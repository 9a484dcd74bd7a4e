/** What the real server has and the model lacks. A client may swallow the error, so observers get an event too. */
import type { Reply } from '../commands.ts';
import type { Host } from '../process.ts';

/** Follows `ERR`. A Lua script passes on only the text of an error, so readers of its reply search for this. */
export const NOT_SIMULATED_MARKER = 'sentinelsim does not simulate';

/** @param name Such as `GEOADD` or `SET IFEQ`; never a key or a value. */
export function notSimulated(name: string): Reply {
  return { kind: 'error', text: `ERR ${NOT_SIMULATED_MARKER} ${name}`, unsimulated: name };
}

/** The name in a reply of {@link notSimulated}; null for any other reply. */
export function unsimulatedIn(reply: Reply): string | null {
  return reply.kind === 'error' ? (reply.unsimulated ?? null) : null;
}

export function reportUnsimulated(host: Host, name: string): void {
  host.announce('not-simulated', name);
}

/** Passes on the reply to one command, on its way to a client, a transaction or a script. */
export function reported(host: Host, reply: Reply): Reply {
  const name = unsimulatedIn(reply);
  if (name !== null) reportUnsimulated(host, name);
  return reply;
}
