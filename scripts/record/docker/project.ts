/** Adapts the Compose project in the working folder to the sandbox, and looks at its containers. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { Connection, textsOf } from '../sandbox/connection.ts';
import type { RunPlan } from './plan.ts';

export async function run(...words: string[]): Promise<string> {
  return (await promisify(execFile)(words[0]!, words.slice(1), { maxBuffer: 1e8 })).stdout.trim();
}

/** Keeps the Redis services, on local images, and adds the writer. Returns the name of their network. */
export async function writeProject({
  servers,
  sentinels,
  masterName,
  password,
  folder,
}: RunPlan): Promise<string> {
  const config = JSON.parse(await run('docker', 'compose', 'config', '--format', 'json'));
  const services: Record<string, object> = {};
  for (const name of [...servers, ...sentinels]) {
    const { build, ...service } = config.services[name];
    const dockerfile = build && readFileSync(`${build.context}/${build.dockerfile}`, 'utf8');
    let image = /alpine/.test(dockerfile ?? service.image) ? 'redis:local-alpine' : 'redis:local';
    if (build) {
      writeFileSync('recorded.Dockerfile', dockerfile.replace(/^FROM .*/m, `FROM ${image}`));
      image = await run('docker', 'build', '-qf', 'recorded.Dockerfile', build.context);
    }
    services[name] = { ...service, image, pull_policy: 'never' };
  }
  const [key = ''] = Object.keys(config.services[servers[0]!].networks);
  services.writer = {
    image: 'redis:local',
    pull_policy: 'never',
    entrypoint: ['sh', '-c', 'exec /node /writer.mjs "$$@" >>/out/writes', 'sh', masterName, ...sentinels],
    environment: { PASSWORD: password },
    volumes: [
      `${process.execPath}:/node:ro`,
      '/cluster/programs/writer.mjs:/writer.mjs:ro',
      `${folder}:/out`,
    ],
    networks: [key],
    depends_on: sentinels,
  };
  const network = config.networks[key];
  // Docker 27 and later reuse the subnet by themselves.
  network.ipam = { config: [{ subnet: '172.18.0.0/16' }], ...network.ipam };
  writeFileSync('recorded.json', JSON.stringify({ ...config, services }));
  process.env.COMPOSE_FILE = 'recorded.json';
  return network.name;
}

const FORMAT =
  '{{index .Config.Labels "com.docker.compose.service"}} {{.Id}} {{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}';

export async function observe({ servers, sentinels, masterName, password }: RunPlan) {
  const ids = (await run('docker', 'ps', '-aq')).split('\n');
  const rows = (await run('docker', 'inspect', '-f', FORMAT, ...ids))
    .split('\n')
    .map((row) => row.split(' '));
  const rowOf = (service: string) => rows.find(([name]) => name === service)!;
  async function ask(service: string, command: string): Promise<string[]> {
    const address = rowOf(service)[2];
    if (!address) return [];
    const connection = new Connection(address, servers.includes(service) ? 6379 : 26379, password);
    return textsOf(await connection.ask(command, 2000).finally(() => connection.close()));
  }
  const roles = await Promise.all(servers.map((server) => ask(server, 'ROLE')));
  const views = await Promise.all(sentinels.map((each) => ask(each, `SENTINEL master ${masterName}`)));
  const valuesOf = (field: string) => views.map((view) => view[view.indexOf(field) + 1]);
  const masters = servers.filter((_, index) => roles[index]![0] === 'master');
  return {
    containerOf: (service: string) => rowOf(service)[1]!,
    keys: masters.length === 1 ? new Set(await ask(masters[0]!, 'KEYS *')) : null,
    isHealthy:
      masters.length === 1 &&
      roles.every((role) => role[0] === 'master' || role.includes('connected')) &&
      valuesOf('flags').every((flags) => flags === 'master'),
    isDiscovered:
      valuesOf('num-slaves').every((count) => Number(count) >= servers.length - 1) &&
      valuesOf('num-other-sentinels').every((count) => Number(count) >= sentinels.length - 1),
  };
}
