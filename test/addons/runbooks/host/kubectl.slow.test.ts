/** Tests `kubectl` on the pods of manifests. */
import { describe, expect, test } from 'vitest';
import { openHost } from '../../../../src/addons/runbooks/host/openHost.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { manifests } from '../../../platforms/runtime/clusters.ts';

const prepared = prepare(manifests({ sidecars: [{ name: 'metrics', image: 'oliver006/redis_exporter' }] }));

function setUp() {
  const host = openHost(prepared, 1);
  const run = async (text: string) => {
    const { stdout, stderr } = await host.shell.runInput(text);
    return (stdout + stderr).trim();
  };
  return { host, run };
}

describe('queries', () => {
  const { host, run } = setUp();

  test.each([
    ['get pods -n shop', /^NAME +READY +STATUS +RESTARTS +AGE\ncache-0 +3\/3 +Running +0 /],
    ['-n shop get po cache-1 -o wide --no-headers', /^cache-1 .* 10\.244\.0\.11 +node-b$/],
    ["get pods -l 'app in (cache),apps.kubernetes.io/pod-index!=0' -o name", /^pod\/cache-1\npod\/cache-2$/],
    [
      `get pods -o jsonpath='{range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}'`,
      /^cache-0=True cache-1=True cache-2=True$/,
    ],
    ['get pod cache-2 -o custom-columns=ON:.spec.nodeName', /^ON\nnode-c$/],
    ['get sts,svc', /cache +3\/3 .*\n\nNAME .*\npeers +None/],
    ['get pods -n other', /^No resources found/],
    ['get pod cache-3', /NotFound.*"cache-3"/],
    ['describe pod cache-0', /Controlled By: +StatefulSet\/cache/],
    ['exec cache-1 -c redis -- redis-cli role', /^slave\n/],
    ['exec sts/cache -- redis-cli role', /^master\n.*Defaulted container "redis"/s],
    ['exec cache-1 -c sentinel -- grep -c known-replica /conf/sentinel.conf', /^2$/],
    ['exec cache-1 -c sentinal -- ls', /container sentinal is not valid for pod cache-1/],
    ['logs cache-0 -c sentinel --tail 1', /^1:X .*$/],
    ['logs cache-0 -c redis --previous', /previous terminated container "redis" in pod "cache-0" not found/],
  ])('kubectl %s', async (args, expected) => {
    expect(await run(`kubectl ${args}`)).toMatch(expected);
  });

  test.each([
    ['scale sts cache --replicas=5', 'kubectl scale'],
    ['logs deploy/web', 'the deployment web'],
    ['logs cache-0 -c metrics', 'the container metrics'],
    ['delete pod -l app=web', 'pods with these labels'],
    ['delete -f cache.yaml', 'kubectl delete -f'],
    ['drain ip-10-0-0-7', 'the Kubernetes node ip-10-0-0-7'],
    ["get pod cache-0 -o jsonpath='{.status.hostIP}'", 'this field'],
  ])('kubectl %s is skipped with its reason', async (args, reason) => {
    expect(await run(`kubectl ${args}`)).toBe('');
    expect(host.gaps.at(-1)?.reason).toContain(reason);
  });
});

describe('disruptions', () => {
  test.each(['', '--force'])('delete pod %s replaces the pod, and ends a port-forward', async (option) => {
    const { run } = setUp();
    await run('kubectl port-forward pod/cache-2 7000:6379');
    expect(await run('redis-cli -p 7000 ping')).toBe('PONG');
    expect(await run(`kubectl delete pod cache-2 ${option}`)).toMatch(/^pod "cache-2" (force )?deleted$/);
    expect(await run('kubectl exec cache-2 -c redis -- redis-cli ping')).toContain('container not found');
    expect(await run('kubectl wait --for=condition=Ready pod/cache-2 --timeout=1s')).toContain('timed out');
    expect(await run('kubectl wait --for=condition=Ready pod/cache-2 --timeout=2m')).toBe(
      'pod/cache-2 condition met',
    );
    expect(await run('kubectl logs cache-2 -c init')).toBe('following cache-0.peers.shop.svc.cluster.local');
    expect(await run('redis-cli -p 7000 ping')).toContain('Connection refused');
  });

  test('a file that exec changes is read at the next start', async () => {
    const { run } = setUp();
    const exec = 'kubectl exec cache-2 -c redis --';
    await run(`${exec} sh -c 'echo maxmemory 1gb >> /conf/redis.conf; kill 1'; sleep 5`);
    expect(await run(`${exec} redis-cli config get maxmemory`)).toBe('maxmemory\n1073741824');
  });

  test('kill 1 restarts only the container', async () => {
    const { run } = setUp();
    await run('kubectl exec cache-2 -c redis -- kill 1; sleep 5');
    expect(await run('kubectl get pod cache-2 -o wide --no-headers')).toMatch(
      /3\/3 +Running +1 .* 10\.244\.0\.12 /,
    );
    expect(await run('kubectl logs cache-2 -c redis -p --tail 1')).toContain('bye bye');
  });

  test('rollout status waits until every pod is new', async () => {
    const { run } = setUp();
    const addresses = async () =>
      (await run("kubectl get pods -o jsonpath='{.items[*].status.podIP}'")).split(' ');
    const before = await addresses();
    expect(await run('kubectl rollout restart statefulset/cache')).toBe('statefulset.apps/cache restarted');
    expect(await run('kubectl rollout status sts cache')).toContain('complete 3 pods');
    expect(new Set([...before, ...(await addresses())]).size).toBe(6);
  });

  test('drain cordons the node until uncordon', async () => {
    const { run } = setUp();
    expect(await run('kubectl drain node-c --ignore-daemonsets')).toContain('pod/cache-2 evicted');
    expect(await run('kubectl get node node-c')).toContain('SchedulingDisabled');
    await run('kubectl uncordon node-c');
    expect(await run('kubectl get node node-c')).not.toContain('SchedulingDisabled');
  });
});
