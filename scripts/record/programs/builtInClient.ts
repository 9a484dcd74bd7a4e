/**
 * Runs the generic client model for a recording, in its own process and, if available, its own network
 * namespace. It reads its start parameters as one line of JSON, runs until it reads `end`, then prints its
 * state as JSON. It also exits if standard input closes.
 */

import { createInterface } from 'node:readline';
import { clientBehaviour } from '../../../models/client/client.ts';
import type { ClientSpec, ClientState } from '../../../models/client/state.ts';
import { withLogin } from '../../../src/simulation/run/clientLogins.ts';
import type { ClientStart } from '../clientProcesses.ts';
import { waitUntil } from '../clock.ts';
import { SocketHost } from '../socketHost.ts';

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const first = await lines.next();
if (first.done !== true) {
  const { process: client, startUs, endUs, logins = [] } = JSON.parse(first.value) as ClientStart<ClientSpec>;
  let { spec } = client;
  let host = new SocketHost<ClientSpec, ClientState>(client, clientBehaviour);
  const neverAborted = new AbortController().signal;
  let state: ClientState | null = null;
  const running = (async () => {
    await waitUntil(startUs, neverAborted);
    host.boot();
    for (const { atUs, login } of logins) {
      await waitUntil(atUs, neverAborted);
      const record = host.stop();
      spec = { ...spec, ...withLogin(spec, login) };
      host = new SocketHost<ClientSpec, ClientState>({ ...client, spec }, clientBehaviour);
      host.boot({ record, server: null });
    }
    await waitUntil(endUs, neverAborted);
    state = host.stop();
  })();
  const next = await lines.next();
  if (next.done !== true) {
    await running;
    process.stdout.write(`${JSON.stringify(state)}\n`, () => process.exit(0));
  } else process.exit(0);
}
