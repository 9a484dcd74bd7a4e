/** How the scripts of bitnami's images read their variables and check them. */
import { posix } from 'node:path';
import type { Call } from '../container.ts';
import { type ContainerFiles, FileError, readFile } from '../files.ts';

/** The value of a variable; one that is empty counts as unset. */
export type Variables = (name: string, otherwise?: string) => string;

function textOf(files: ContainerFiles, path: string): string | null {
  try {
    return readFile(files, path).text.replace(/\n+$/, '');
  } catch (error) {
    if (error instanceof FileError) return null;
    throw error;
  }
}

/** `NAME_FILE` names a file that has the value of `NAME`, and goes before it. */
export function variablesOf({ environment, folder }: Call, files: ContainerFiles): Variables {
  return (name, otherwise = '') => {
    const file = environment.get(`${name}_FILE`) || null;
    const inFile = file === null ? null : textOf(files, posix.resolve(folder, file));
    return (inFile ?? environment.get(name)) || otherwise;
  };
}

export function isYes(value: string): boolean {
  return /^(1|yes|true)$/i.test(value);
}

/** Why a text is no port, or null. */
export function portError(value: string, lowest = 0): string | null {
  if (!/^-?\d+$/.test(value)) return 'value is not an integer';
  if (Number(value) < 0) return 'negative value provided';
  if (Number(value) > 65_535) return 'requested port is greater than 65535';
  return Number(value) < lowest ? 'privileged port requested' : null;
}

/** What the images say of a password that is missing. */
export function emptyPassword(name: string): string {
  return `The ${name} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords.`;
}
