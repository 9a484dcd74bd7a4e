/** Resolves names inside the simulation, and keeps the names of its nodes from the real DNS. */
import dns from 'node:dns';
import { processWide } from '../../../../util/processWide.ts';
import { outsideOf, type SimulatedContext, simulatedContext } from '../runtime/context.ts';
import { isThisMachine } from '../runtime/nodeAddresses.ts';
import { real } from '../runtime/realTimers.ts';
import { outsideAccessError, realWorkError } from '../runtime/simulationError.ts';
import { lookupError } from '../runtime/socketErrors.ts';
import { type AnyFunction, intercept } from './patch.ts';

const QUERY_METHOD = /^(resolve|reverse|lookupService)/;

const realLookups = processWide('real lookups', () => ({ areAllowed: false }));

/** A connection to another port of a node's host needs the real address of that host. */
export function withRealLookups<Result>(connect: () => Result): Result {
  realLookups.areAllowed = true;
  try {
    return connect();
  } finally {
    realLookups.areAllowed = false;
  }
}

function lookUp({ run, host }: SimulatedContext, hostname: string, options?: { all?: boolean }) {
  const { address, lookupUs } = host.resolve(hostname);
  const found = { address: address!, family: address?.includes(':') ? 6 : 4 };
  // Without the loop, so that a module can await `listen` while it loads.
  if (address !== null && isThisMachine(hostname)) return Promise.resolve(options?.all ? [found] : found);
  return new Promise<dns.LookupAddress | dns.LookupAddress[]>((resolve, reject) =>
    run.loop.after(lookupUs, () => {
      if (address === null) reject(lookupError(hostname, !run.world.state.names.has(hostname)));
      else resolve(options?.all ? [found] : found);
    }),
  );
}

function patchQuery(owner: object, name: string, simulated: AnyFunction): void {
  intercept(owner, name, (original, self, args) => {
    const context = simulatedContext();
    if (context !== undefined) return simulated(context, ...args);
    const [hostname, callback] = [String(args[0]), args.at(-1)];
    const run = outsideOf();
    if (realLookups.areAllowed || !run?.addresses.hasHostname(hostname))
      return Reflect.apply(original, self, args);
    const error = outsideAccessError(hostname, run);
    return typeof callback === 'function' ? real.nextTick(callback, error) : Promise.reject(error);
  });
}

export function patchDns(): void {
  patchQuery(dns.promises, 'lookup', lookUp);
  patchQuery(dns, 'lookup', (context, hostname, ...rest) => {
    const callback = rest.pop();
    lookUp(context, hostname, rest[0]).then(
      (found) => (Array.isArray(found) ? callback(null, found) : callback(null, found.address, found.family)),
      callback,
    );
  });
  for (const owner of [dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype]) {
    for (const name of Object.getOwnPropertyNames(owner).filter((key) => QUERY_METHOD.test(key))) {
      patchQuery(owner, name, () => {
        throw realWorkError(`a real DNS query (${name})`);
      });
    }
  }
}
