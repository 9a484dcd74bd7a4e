/**
 * Detects the server version that a Dockerfile installs, from a release archive or a distribution package.
 */
import { archivedServerIn, type ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';

/** The Redis version that each distribution ships, by image name and tag. */
const DISTRIBUTION_VERSIONS: readonly (readonly [RegExp, readonly number[]])[] = [
  [/^ubuntu:(?:18\.04|bionic)/, [4, 0, 9]],
  [/^ubuntu:(?:20\.04|focal)/, [5, 0, 7]],
  [/^ubuntu:(?:22\.04|jammy)/, [6, 0, 16]],
  [/^ubuntu:(?:24\.04|noble)/, [7, 0, 15]],
  [/^debian:10|buster/, [5, 0, 14]],
  [/^debian:11|bullseye/, [6, 0, 16]],
  [/^debian:12|bookworm/, [7, 0, 15]],
  [/^centos:(?:centos)?7/, [3, 2, 12]],
  [/^(?:centos:(?:centos)?|rockylinux:|almalinux:)8/, [5, 0, 3]],
  [/^(?:rockylinux|almalinux):9/, [6, 2]],
  [/\balpine:?3\.[789]\b/, [4, 0]],
  [/\balpine:?3\.1[012]\b/, [5, 0]],
  [/\balpine:?3\.13\b/, [6, 0]],
  [/\balpine:?3\.1[45]\b/, [6, 2]],
  [/\balpine:?3\.1[678]\b/, [7, 0]],
  [/\balpine:?3\.(?:19|2[01])\b/, [7, 2]],
];

/** Matches package repositories other than the distribution's default ones. */
const OTHER_REPOSITORY = /packages\.redis\.io|\bremi\b|backports/;

/**
 * Whether the build commands install a package. `manager` and `name` are regular expressions, as strings, for
 * the package manager's command and the package's name.
 */
export function installsPackage(commands: string, manager: string, name: string): boolean {
  const pattern = `\\b(?:${manager})\\s[^;&|\\n]*\\b(?:install|add)\\s(?:[^;&|\\n]*\\s)?(?:${name})(?![\\w-])`;
  return new RegExp(pattern).test(commands.replace(/\\\r?\n/g, ' '));
}

/** The server that a Dockerfile installs on the image `base`. Null if it cannot be determined. */
export function installedServer(dockerfile: string, base: string): ServerVersion | null {
  const archived = archivedServerIn(dockerfile);
  if (archived !== null) return archived;
  const packaged = DISTRIBUTION_VERSIONS.find(([tag]) => tag.test(base));
  const isInstalled = installsPackage(dockerfile, '[\\w-]+', 'redis|redis-server|redis-sentinel');
  return packaged !== undefined && isInstalled && !OTHER_REPOSITORY.test(dockerfile)
    ? { product: 'redis', version: packaged[1] }
    : null;
}
