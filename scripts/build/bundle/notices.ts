/** Generates the licence notices of the packages in a bundle, from esbuild's list of inputs. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'esbuild';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly homepage?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** Packages that are already compiled into another package's file, where esbuild cannot see them. */
const PREBUNDLED: Readonly<Record<string, readonly string[]>> = {
  'just-bash': ['file-type', 're2js'],
};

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

function withPrebundled(folder: string): string[] {
  const names = PREBUNDLED[manifestOf(folder).name] ?? [];
  return [folder, ...names.flatMap((name) => withDependencies(name, folder))];
}

function noticeOf(folder: string): string {
  const { name, version, license, homepage } = manifestOf(folder);
  const texts = readdirSync(folder)
    .filter((file) => NOTICE_FILE.test(file))
    .sort()
    .map((file) => readFileSync(`${folder}/${file}`, 'utf8').replaceAll('\r', '').trim());
  if (texts.length === 0) {
    if (!license || !homepage) throw new Error(`${name} is bundled, but states no licence or no home page`);
    texts.push(`The package has no licence file. Its licence and copyright holders are at ${homepage}`);
  }
  return [`${name} ${version} (${license})`, ...texts].join('\n\n');
}

export function noticesText(folders: ReadonlySet<string>): string {
  const notices = new Set([...folders].flatMap(withPrebundled).map(noticeOf));
  const heading = 'Third-party notices\n\nsentinelsim contains code of the following packages.';
  return `${[heading, ...[...notices].sort()].join(`\n\n${'='.repeat(80)}\n`)}\n`;
}
