/** TLS is not simulated. A socket that asks for it is a plain one with the fields of a `TLSSocket`. */
import type { Socket } from 'node:net';
import { processWide } from '../../../../util/processWide.ts';
import { runOutside, type SimulatedContext } from './context.ts';

const warning = processWide('TLS warning', () => ({ isGiven: false }));

export function pretendEncrypted(socket: Socket, { run }: SimulatedContext): void {
  Object.assign(socket, {
    encrypted: true,
    authorized: true,
    alpnProtocol: false,
    getPeerCertificate: () => ({}),
    getProtocol: () => null,
    getSession: () => undefined,
    isSessionReused: () => false,
  });
  if (warning.isGiven) return;
  warning.isGiven = true;
  runOutside(run, () =>
    process.emitWarning(
      'TLS options are accepted, but nothing is encrypted. Certificates, and whether the server expects TLS, are not checked.',
      'SimulationWarning',
    ),
  );
}
