/** The server that an image gets by its build: from the source of a release, or as a package of its distribution. */
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';

const RELEASE = /\b(redis|valkey)-?(\d+(?:\.\d+)+)(?:\.tar|\.tgz|\.zip)/;

/** What distributions ship, by the names and tags of their images. */
const PACKAGED: readonly (readonly [RegExp, readonly number[]])[] = [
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

/** Others than the distribution's packages. */
const OTHER_SOURCE = /packages\.redis\.io|\bremi\b|backports/;

/** Whether commands of a build install one of these packages with one of these managers, both said as patterns. */
export function installs(commands: string, manager: string, name: string): boolean {
  const pattern = `\\b(?:${manager})\\s[^;&|\\n]*\\b(?:install|add)\\s(?:[^;&|\\n]*\\s)?(?:${name})(?![\\w-])`;
  return new RegExp(pattern).test(commands.replace(/\\\r?\n/g, ' '));
}

/** `base`: the image that it is built on; null: nothing tells. */
export function installedServer(dockerfile: string, base: string): ServerVersion | null {
  const [, product, version] = RELEASE.exec(dockerfile) ?? [];
  if (version !== undefined) {
    return { product: product as ServerVersion['product'], version: version.split('.').map(Number) };
  }
  const packaged = PACKAGED.find(([tag]) => tag.test(base));
  const isInstalled = installs(dockerfile, '[\\w-]+', 'redis|redis-server|redis-sentinel');
  return packaged !== undefined && isInstalled && !OTHER_SOURCE.test(dockerfile)
    ? { product: 'redis', version: packaged[1] }
    : null;
}
