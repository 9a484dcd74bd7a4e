/** Lets simulated code listen, on ports that only its own simulation reaches. */
import { Server } from 'node:net';
import { simulatedContext } from '../runtime/context.ts';
import { intercept } from './patch.ts';

interface WithHandle {
  _handle: { isLeftOver?(): boolean } | null;
}

export function patchServers(): void {
  // A server need not be closed at the end of a run, and the next run may start it again.
  intercept(Server.prototype, 'listen', (original, self, args) => {
    if ((self as WithHandle)._handle?.isLeftOver?.()) (self as WithHandle)._handle = null;
    return Reflect.apply(original, self, args);
  });
  // `listen` calls this with the checked arguments. It opens a handle only if the server has none.
  intercept(Server.prototype, '_listen2', (original, self, args) => {
    const context = simulatedContext();
    const [address, port, , , fd] = args as [string | null, number, unknown, unknown, number | undefined];
    if (context !== undefined && fd === undefined) {
      const place = port === -1 ? String(address) : port;
      (self as WithHandle)._handle ??= context.run.servers.createHandle(
        self as Server,
        context,
        address,
        place,
      );
    }
    return Reflect.apply(original, self, args);
  });
}
