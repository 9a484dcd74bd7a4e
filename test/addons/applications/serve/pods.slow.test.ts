import { expect, test } from 'vitest';
import { ask, serve, until } from './servedTestCluster.ts';

test('every port answers after a rollout, and the Sentinels name a port that does', async () => {
  const { cluster, ports } = await serve('examples/kubernetes', 100);
  try {
    const { redis, sentinels } = cluster.simulation.cluster.scenario.deployment;
    const addresses = () => cluster.simulation.cluster.world.state.machines.map(({ address }) => address);
    const before = addresses();
    const { atMs } = cluster.inject({ rollout: '@master' });
    await until(() => cluster.status().timeMs > atMs + 200_000);
    expect(addresses().filter((address) => !before.includes(address))).toHaveLength(redis.length);
    for (const port of Object.values(ports)) expect(await ask(port, 'ping')).toBe('+PONG');
    const [{ name, config }] = sentinels;
    const master = await ask(ports[name], `sentinel get-master-addr-by-name ${config.masters[0].name}`);
    expect(master).toContain(` ${ports[cluster.status().master]}`);
  } finally {
    cluster.close();
  }
});
