/** Copies of the examples with edits, as the two sides of a pull request. */
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { prepare } from '../../src/index.ts';
import { temporaryFolder } from './temporaryFolder.ts';

export type Edit = [string | RegExp, string];

export function copyOf(example: string, edits: Edit[]) {
  const folder = temporaryFolder();
  cpSync(join('examples', example), folder, { recursive: true });
  for (const name of readdirSync(folder, { recursive: true })) {
    const file = join(folder, String(name));
    if (!statSync(file).isFile()) continue;
    const edited = edits.reduce((text, [from, to]) => text.replaceAll(from, to), readFileSync(file, 'utf8'));
    writeFileSync(file, edited);
  }
  return folder;
}

/**
 * Returns a function that loads both sides. `shared` applies to both. Tests with the same baseline share it, so
 * each test file needs its own function: the folders end with the file.
 */
export function versionLoader() {
  const baselines = new Map();
  return (example: string, change: Edit[], shared: Edit[] = []) => {
    const key = JSON.stringify([example, shared.flat().map(String)]);
    if (!baselines.has(key)) baselines.set(key, prepare(copyOf(example, shared)));
    return [baselines.get(key), prepare(copyOf(example, [...shared, ...change]))];
  };
}

/** Adds services to the example `ci`. */
export const withNodes = (kind: 'redis' | 'sentinel', ...numbers: number[]): Edit[] =>
  numbers.map((number) => [
    '\nvolumes: {',
    `  ${kind}-${number}:
    <<: *${kind}
    volumes: ["./redis:/etc/redis:ro", "${kind}-${number}:/data"]
    networks: { default: { ipv4_address: 172.29.0.${(kind === 'redis' ? 10 : 20) + number} } }

volumes: { ${kind}-${number}: {},`,
  ]);
