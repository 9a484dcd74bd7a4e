/**
 * Holds the reader of compose files against a real Docker Compose, which needs no engine for it: `tsx scripts/compose.ts [--program
 * docker-compose] <folder>...`. Exit 1 when one of them refuses a project that the other takes, or they make other services of it.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { ComposeService } from '../src/input/compose/project.ts';
import { readProject } from '../src/input/compose/readProject.ts';
import { type Problems, STAND_IN } from '../src/util/parsing/problems.ts';

/** What `config --format json` says of a service. */
interface Real {
  readonly image?: string;
  readonly command?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly hostname?: string;
  readonly container_name?: string;
  readonly networks?: Readonly<Record<string, { readonly ipv4_address?: string } | null>>;
}

const sorted = (pairs: Iterable<readonly unknown[]>) => [...pairs].map((pair) => pair.join('=')).sort();

/** Each as Compose has it, and as we do. */
function factsOf(real: Real, own: ComposeService): Readonly<Record<string, readonly [unknown, unknown]>> {
  const variables = Object.entries(real.environment ?? {}).filter(([, value]) => value !== null);
  const networks = Object.entries(real.networks ?? {}).map(([name, each]) => [name, each?.ipv4_address]);
  return {
    image: [real.image ?? '', own.image],
    command: [real.command, own.command?.words],
    entrypoint: [real.entrypoint, own.entrypoint?.words],
    environment: [sorted(variables), sorted(own.environment)],
    hostname: [real.hostname, own.hostname],
    container_name: [real.container_name, own.containerName],
    networks: [sorted(networks), sorted(own.networks.map(({ network, address }) => [network, address]))],
  };
}

function serviceDifferences(real: Real | undefined, own: ComposeService): string[] {
  if (real === undefined) return [`${own.name}: Compose does not start it`];
  return Object.entries(factsOf(real, own)).flatMap(([key, values]) => {
    const [theirs, ours] = values.map((value) => JSON.stringify(value ?? null));
    return theirs === ours ? [] : [`${own.name}.${key}: ${theirs} in Compose, ${ours} here`];
  });
}

function differencesIn(folder: string, [program, ...words]: readonly string[]): string[] {
  // The variables of this shell are not read by the simulator.
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, PWD: folder };
  const options = { cwd: folder, env, encoding: 'utf8' } as const;
  const real = spawnSync(program!, [...words, 'config', '--format', 'json'], options);
  if (real.error !== undefined) throw real.error;
  const problems: Problems = [];
  const project = readProject([folder], {}, problems);
  // Compose reads no example in place of .env.
  if (problems.some(({ rule }) => rule === STAND_IN)) return [];
  const refusal = problems.find(
    ({ severity, message }) => severity === 'error' || /Compose refuses/.test(message),
  );
  if (real.status !== 0) {
    const isTold = refusal !== undefined || project!.services.some((each) => each.problems.length > 0);
    return isTold ? [] : [`Compose alone refuses it: ${real.stderr.trim().split('\n').at(-1)}`];
  }
  if (refusal !== undefined) return [`Compose takes it; here: ${refusal.message}`];
  const { services } = JSON.parse(real.stdout.replaceAll('$$', () => '$')) as {
    services: Record<string, Real>;
  };
  const missing = Object.keys(services).filter((name) => !project!.services.some((own) => own.name === name));
  return [
    ...missing.map((name) => `${name}: Compose alone starts it`),
    ...project!.services.flatMap((own) => serviceDifferences(services[own.name], own)),
  ];
}

const { values, positionals } = parseArgs({
  options: { program: { type: 'string', default: 'docker compose' } },
  allowPositionals: true,
});
let differing = 0;
for (const folder of positionals) {
  const differences = differencesIn(resolve(folder), values.program.split(' '));
  for (const text of differences) process.stdout.write(`${folder}: ${text}\n`);
  if (differences.length > 0) differing++;
}
process.stdout.write(`${positionals.length - differing} of ${positionals.length} projects are read alike\n`);
process.exitCode = differing === 0 ? 0 : 1;
