/**
 * Compares the compose file loader with real Docker Compose, which needs no Docker engine for this: `tsx
 * scripts/verify/compose.ts [--program docker-compose] <folder>...`. Exits with 1 if only one of the two rejects a
 * project, or if they resolve its services differently.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { ComposeService } from '../../src/input/compose/composeProject.ts';
import { readProject } from '../../src/input/compose/readProject.ts';
import { type Problems, SUBSTITUTE_FILE_RULE } from '../../src/util/parsing/problems.ts';

/** A service as `docker compose config --format json` prints it. */
interface ReferenceService {
  readonly image?: string;
  readonly command?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly hostname?: string;
  readonly container_name?: string;
  readonly networks?: Readonly<Record<string, { readonly ipv4_address?: string } | null>>;
}

const sortedPairs = (pairs: Iterable<readonly unknown[]>) => [...pairs].map((pair) => pair.join('=')).sort();

/** For each compared field, the pair of Docker Compose's value and the loader's value. */
function comparedFields(
  real: ReferenceService,
  own: ComposeService,
): Readonly<Record<string, readonly [unknown, unknown]>> {
  const variables = Object.entries(real.environment ?? {}).filter(([, value]) => value !== null);
  const networks = Object.entries(real.networks ?? {}).map(([name, each]) => [name, each?.ipv4_address]);
  return {
    image: [real.image ?? '', own.image],
    command: [real.command, own.command?.words],
    entrypoint: [real.entrypoint, own.entrypoint?.words],
    environment: [sortedPairs(variables), sortedPairs(own.environment)],
    hostname: [real.hostname, own.hostname],
    container_name: [real.container_name, own.containerName],
    networks: [
      sortedPairs(networks),
      sortedPairs(own.networks.map(({ network, address }) => [network, address])),
    ],
  };
}

function serviceDifferences(real: ReferenceService | undefined, own: ComposeService): string[] {
  if (real === undefined) return [`${own.name}: Compose does not start it`];
  return Object.entries(comparedFields(real, own)).flatMap(([key, values]) => {
    const [theirs, ours] = values.map((value) => JSON.stringify(value ?? null));
    return theirs === ours ? [] : [`${own.name}.${key}: ${theirs} in Compose, ${ours} here`];
  });
}

function differencesIn(folder: string, [program, ...args]: readonly string[]): string[] {
  // Pass a minimal environment, because the simulator does not read the shell's variables.
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, PWD: folder };
  const options = { cwd: folder, env, encoding: 'utf8' } as const;
  const real = spawnSync(program!, [...args, 'config', '--format', 'json'], options);
  if (real.error !== undefined) throw real.error;
  const problems: Problems = [];
  const project = readProject([folder], {}, problems);
  // Skip projects where the loader substitutes an example file for .env, which Compose does not do.
  if (problems.some(({ rule }) => rule === SUBSTITUTE_FILE_RULE)) return [];
  const rejection = problems.find(
    ({ severity, message }) => severity === 'error' || /Compose refuses/.test(message),
  );
  if (real.status !== 0) {
    const isReported = rejection !== undefined || project!.services.some((each) => each.problems.length > 0);
    return isReported ? [] : [`Compose alone refuses it: ${real.stderr.trim().split('\n').at(-1)}`];
  }
  if (rejection !== undefined) return [`Compose takes it; here: ${rejection.message}`];
  const { services } = JSON.parse(real.stdout.replaceAll('$$', () => '$')) as {
    services: Record<string, ReferenceService>;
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
