/** Images that are pulled, by their names: what is in them, as far as it decides how Redis runs there. */

import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import { bitnamiImage } from './bitnami.ts';
import type { Flavour, Image } from './image.ts';

interface Known {
  readonly flavour: Flavour;
  readonly product: ServerVersion['product'] | null;
  readonly workingFolder: string;
  readonly user: string;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
}

function official(product: ServerVersion['product'], command = `${product}-server`): Known {
  const entrypoint = ['docker-entrypoint.sh'];
  return { flavour: 'official', product, workingFolder: '/data', user: '', entrypoint, command: [command] };
}

/** It has a command, but no entry point of its own. */
const STACK: Known = { ...official('redis'), entrypoint: [], command: ['redis-stack-server'] };
const OTHER: Known = {
  flavour: 'other',
  product: null,
  workingFolder: '/',
  user: '',
  entrypoint: [],
  command: [],
};

/** By the end of the name: registries and mirrors stand before it. The first that fits counts. */
const IMAGES: readonly (readonly [RegExp, Known])[] = [
  [/(^|\/)redis\/redis-stack(-server)?$/, STACK],
  [/(^|\/)(valkey\/)?valkey$/, official('valkey')],
  [/^(.*\/library\/|library\/|(arm\w+|amd64|i386)\/)?redis$/, official('redis')],
  // A registry of one's own has copies of official images.
  [/^[\w-]+[.:][\w.:-]*\/(.*\/)?redis$/, official('redis')],
];

/** `registry:5000/redis:7.2.5-alpine@sha256:...` → its name and tag. */
function split(image: string): { readonly name: string; readonly tag: string } {
  const [whole = ''] = image.split('@');
  const [, name = '', tag = ''] = /^(.*?)(?::([^:/]*))?$/.exec(whole) ?? [];
  return { name: name.replace(/^(docker\.io|index\.docker\.io|registry-1\.docker\.io)\//, ''), tag };
}

function versionIn(tag: string): readonly number[] {
  const [digits] = /^v?\d+(\.\d+)*/.exec(tag) ?? [];
  return digits?.replace('v', '').split('.').map(Number) ?? [];
}

export function imageNamed(image: string): Image {
  return bitnamiImage(image) ?? otherImage(image);
}

function otherImage(image: string): Image {
  const { name, tag } = split(image);
  const { product, ...known } = IMAGES.find(([pattern]) => pattern.test(name))?.[1] ?? OTHER;
  return {
    name: image,
    ...known,
    server: product === null ? null : { product, version: versionIn(tag) },
    isAlpine: tag.includes('alpine') || name === 'alpine',
    environment: new Map(),
    steps: [],
  };
}
