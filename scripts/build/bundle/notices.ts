/** Generates the licence notices of the packages in a bundle, from esbuild's list of inputs. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'esbuild';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/**
 * Packages that are already compiled into another package's file, where esbuild cannot see them. The installed copy
 * gives the licence, but not the version: that is stated here, if the file records it.
 */
const PREBUNDLED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'just-bash': { 'file-type': '', re2js: '1.3.3' },
};

/** What the files of a package do not say. `mit` is the copyright line of an MIT licence whose text it lacks. */
const ADDITIONS: Readonly<Record<string, { readonly note?: string; readonly mit?: string }>> = {
  'just-bash': {
    note: 'This copy is modified: its async functions are compiled to generators, its promises, clock, random numbers and digests are replaced, and its compression and HTML conversion are removed.',
  },
  'lua-redis-wasm': {
    note: 'It contains Lua 5.1, under the following licence.',
    mit: 'Copyright (C) 1994-2012 Lua.org, PUC-Rio.',
  },
  '@redis/client': { mit: 'Copyright (c) 2016-present Node Redis contributors.' },
};

/** The terms are the same in every MIT licence, so ours supplies them. */
const mitLicence = (copyright: string): string =>
  readFileSync('LICENSE', 'utf8')
    .replaceAll('\r', '')
    .trim()
    .replace(/^Copyright .*/m, copyright);

const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const NOTICE_FILE = /^(?:licen[cs]e|copying|notice|third.party.notices)/i;

/** Adds to `folders` the folder of each package that the build reads. */
export function collectPackages(folders: Set<string>): Plugin {
  return {
    name: 'collect-packages',
    setup({ initialOptions, onEnd }) {
      initialOptions.metafile = true;
      onEnd(({ metafile }) => {
        for (const input of Object.keys(metafile?.inputs ?? {})) {
          const [folder] = PACKAGE_FOLDER.exec(input) ?? [];
          if (folder !== undefined && !input.startsWith('(disabled):')) folders.add(folder);
        }
      });
    },
  };
}

const manifestOf = (folder: string): Manifest => JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));

function withDependencies(name: string, parent: string): string[] {
  const nested = `${parent}/node_modules/${name}`;
  const folder = existsSync(nested) ? nested : `node_modules/${name}`;
  const { dependencies = {} } = manifestOf(folder);
  return [folder, ...Object.keys(dependencies).flatMap((other) => withDependencies(other, folder))];
}

function noticeOf(folder: string, version: string): string {
  const { name, license } = manifestOf(folder);
  const { note, mit } = ADDITIONS[name] ?? {};
  const texts = readdirSync(folder)
    .filter((file) => NOTICE_FILE.test(file))
    .sort()
    .map((file) => readFileSync(`${folder}/${file}`, 'utf8').replaceAll('\r', '').trim());
  if (texts.length === 0 && !mit)
    throw new Error(`${name} is bundled, but has no licence file: add it to ADDITIONS`);
  return [`${name} ${version} (${license})`, texts, note ?? [], mit ? mitLicence(mit) : []]
    .flat()
    .join('\n\n');
}

function noticesOf(folder: string): string[] {
  const { name, version } = manifestOf(folder);
  const versions = PREBUNDLED[name] ?? {};
  const inner = Object.keys(versions).flatMap((each) => withDependencies(each, folder));
  return [
    noticeOf(folder, version),
    ...inner.map((each) =>
      noticeOf(each, `${versions[manifestOf(each).name] ?? ''} in ${name} ${version}`.trim()),
    ),
  ];
}

export const NOTICES_FILE = 'dist/THIRD-PARTY-NOTICES.txt';

const SEPARATOR = `\n\n${'='.repeat(80)}\n`;

/** `earlier` is a result of this function, whose notices are kept. */
export function noticesText(folders: ReadonlySet<string>, earlier = ''): string {
  const notices = new Set([
    ...earlier.trimEnd().split(SEPARATOR).slice(1),
    ...[...folders].flatMap(noticesOf),
  ]);
  const heading = 'Third-party notices\n\nsentinelsim contains code of the following packages.';
  return `${[heading, ...[...notices].sort()].join(SEPARATOR)}\n`;
}
