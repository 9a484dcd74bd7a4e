/** Runs in a container as `writer MASTER SENTINEL...`, like the generic client. Prints `TIME KEY RESULT` for each write. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Connection, errorOf, textsOf } from './connection.ts';

const [masterName, ...hosts] = process.argv.slice(2);
const password = process.env.PASSWORD ?? '';
const sentinels: Connection[] = [];

async function discover(): Promise<Connection | null> {
  for (const [index, host] of hosts.entries()) {
    if (!sentinels[index]?.isOpen) sentinels[index] = new Connection(host, 26379, password);
    const reply = await sentinels[index]!.ask(`SENTINEL get-master-addr-by-name ${masterName}`, 500);
    const [address, port] = textsOf(reply);
    if (address === undefined) continue;
    const server = new Connection(address, Number(port), password);
    if (textsOf(await server.ask('ROLE', 500))[0] === 'master') return server;
    server.close();
  }
  return null;
}

// As PID 1, it would ignore the signal.
process.on('SIGTERM', () => process.exit());
let master: Connection | null = null;
// The keys of a restarted writer differ from the earlier ones.
for (let key = Date.now(); ; key++) {
  const interval = sleep(100);
  if (!master?.isOpen) master = await discover();
  const error = master === null ? 'NOMASTER' : errorOf(await master.ask(`SET ${key} 1`, 1000));
  if (error === 'READONLY') master!.close();
  process.stdout.write(`${Date.now()} ${key} ${error ?? 'OK'}\n`);
  await interval;
}
