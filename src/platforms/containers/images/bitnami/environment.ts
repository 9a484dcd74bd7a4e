/** Reads and validates environment variables as the scripts of Bitnami's images do. */
import { posix } from 'node:path';
import type { Invocation } from '../../container.ts';
import { type ContainerFiles, FileError, readFile } from '../../containerFiles.ts';

/** Returns the value of a variable. An empty variable counts as unset. */
export type VariableReader = (name: string, fallback?: string) => string;

function readValueFile(files: ContainerFiles, path: string): string | null {
  try {
    return readFile(files, path).text.replace(/\n+$/, '');
  } catch (error) {
    if (error instanceof FileError) return null;
    throw error;
  }
}

/**
 * Creates a variable reader. `NAME_FILE` names a file that holds the value of `NAME`, and takes precedence.
 */
export function createVariableReader(
  { environment, folder }: Invocation,
  files: ContainerFiles,
): VariableReader {
  return (name, fallback = '') => {
    const file = environment.get(`${name}_FILE`) || null;
    const inFile = file === null ? null : readValueFile(files, posix.resolve(folder, file));
    return (inFile ?? environment.get(name)) || fallback;
  };
}

export function isYes(value: string): boolean {
  return /^(1|yes|true)$/i.test(value);
}

/** The image's error message for an invalid port. Null if the port is valid. */
export function portError(value: string, minPort = 0): string | null {
  if (!/^-?\d+$/.test(value)) return 'value is not an integer';
  if (Number(value) < 0) return 'negative value provided';
  if (Number(value) > 65_535) return 'requested port is greater than 65535';
  return Number(value) < minPort ? 'privileged port requested' : null;
}

/** The image's error message for a missing password. */
export function emptyPasswordError(name: string): string {
  return `The ${name} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords.`;
}
