/** Known registry images by name, with the properties that decide how Redis runs in them. */

import type { ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import { isAtLeast } from '../../../domain/deployment/versions/versions.ts';
import { bitnamiImage } from './bitnami/bitnamiImage.ts';
import type { Image, ImageVendor } from './image.ts';

interface ImageDefaults {
  readonly vendor: ImageVendor;
  readonly product: ServerVersion['product'] | null;
  readonly workingFolder: string;
  readonly user: string;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
}

function officialDefaults(product: ServerVersion['product']): ImageDefaults {
  const command = [`${product}-server`];
  const entrypoint = ['docker-entrypoint.sh'];
  return { vendor: 'official', product, workingFolder: '/data', user: '', entrypoint, command };
}

/** Redis Stack has a default command but no entry point, and declares no volume. */
const REDIS_STACK: ImageDefaults = {
  ...officialDefaults('redis'),
  entrypoint: [],
  command: ['redis-stack-server'],
};
const OTHER: ImageDefaults = {
  vendor: 'other',
  product: null,
  workingFolder: '/',
  user: '',
  entrypoint: [],
  command: [],
};

/** Patterns match the end of the name, since a registry or mirror may precede it. The first match wins. */
const IMAGES: readonly (readonly [RegExp, ImageDefaults])[] = [
  [/(^|\/)redis\/redis-stack(-server)?$/, REDIS_STACK],
  [/(^|\/)(valkey\/)?valkey$/, officialDefaults('valkey')],
  [/^(.*\/library\/|library\/|(arm\w+|amd64|i386)\/)?redis$/, officialDefaults('redis')],
  // A `redis` image in a private registry is assumed to be a copy of the official one.
  [/^[\w-]+[.:][\w.:-]*\/(.*\/)?redis$/, officialDefaults('redis')],
];

/** Splits a reference such as `registry:5000/redis:7.2.5-alpine@sha256:...` into name and tag. */
function splitReference(image: string): { readonly name: string; readonly tag: string } {
  const [whole = ''] = image.split('@');
  const [, name = '', tag = ''] = /^(.*?)(?::([^:/]*))?$/.exec(whole) ?? [];
  return { name: name.replace(/^(docker\.io|index\.docker\.io|registry-1\.docker\.io)\//, ''), tag };
}

function parseTagVersion(tag: string): readonly number[] {
  const [digits] = /^v?\d+(\.\d+)*/.exec(tag) ?? [];
  return digits?.replace('v', '').split('.').map(Number) ?? [];
}

/** Valkey dropped the volume from all branches in August 2025 (valkey-container 84). The tags of that time are assumed to be rebuilt. */
function declaresDataVolume({ product, version }: ServerVersion): boolean {
  if (product === 'redis') return !isAtLeast(version, '8.6');
  return !isAtLeast(version, version[0] === 7 ? '7.2.10' : version[1] === 0 ? '8.0.4' : '8.1.3');
}

/** Whether only the last part of its name suggests that this is an official image. */
export function isAssumedCopy(image: string): boolean {
  const isOfficial =
    /^(?:[\w-]+\/)?redis$|^valkey$|(?:^|\/)(?:docker\/library\/redis|valkey\/valkey|redis\/redis-stack.*)$/;
  return imageFromName(image).vendor === 'official' && !isOfficial.test(splitReference(image).name);
}

/**
 * Whether each new release replaces the image of this name. A digest, the tag of one Linux release, such as `bookworm`,
 * and Bitnami's archive stay at some version.
 */
export function followsReleases(image: string): boolean {
  const isPinned = /@|(?:^|\/)bitnamilegacy\//.test(image);
  return !isPinned && /^(?:latest|alpine|\d+(?:-alpine)?)?$/.test(splitReference(image).tag);
}

export function imageFromName(image: string): Image {
  return bitnamiImage(image) ?? nonBitnamiImage(image);
}

function nonBitnamiImage(image: string): Image {
  const { name, tag } = splitReference(image);
  const { product, ...defaults } = IMAGES.find(([pattern]) => pattern.test(name))?.[1] ?? OTHER;
  const isStack = name.includes('redis/redis-stack');
  const tagged = parseTagVersion(tag);
  // Redis Stack ended with 7.4.
  const server =
    product === null ? null : { product, version: isStack && tagged.length === 0 ? [7, 4] : tagged };
  return {
    name: image,
    ...defaults,
    server,
    ...(server && !isStack && declaresDataVolume(server) && { volumes: ['/data'] }),
    isAlpine: tag.includes('alpine') || /(?:^|\/)(?:alpine|busybox)$/.test(name),
    environment: new Map(),
    steps: [],
  };
}
