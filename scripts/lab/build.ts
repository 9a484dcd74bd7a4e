/** The page as files that need no server: one that holds everything for the first picture, others that are loaded when wanted. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { type BuildOptions, build, type Plugin, transform } from 'esbuild';
import { prepare } from '../../src/input/load/prepare.ts';
import type { Listed } from '../../src/ui/lab/exhibit.ts';
import { exhibitScript, listScript } from '../../src/ui/lab/exhibitScripts.ts';
import { loadLesson } from '../../src/ui/lab/lesson.ts';
import { ownExhibit } from '../../src/ui/lab/ownExhibit.ts';
import { readCatalogue } from '../rules/catalogue.ts';

const PAGE = 'src/ui/lab/page';
const COMMON: BuildOptions = {
  bundle: true,
  minify: true,
  platform: 'browser',
  target: 'es2022',
  format: 'iife',
  write: false,
  legalComments: 'none',
};

const STAND_INS = 'src/ui/lab/shims';

/** What the readers of files need of node, as a page can have it. */
const standIns: Plugin = {
  name: 'stand-ins',
  setup({ onResolve }) {
    const standIn = (name: string) => ({ path: resolve(`${STAND_INS}/${name}.ts`) });
    onResolve({ filter: /^node:/ }, ({ path }) => standIn(path.slice('node:'.length)));
    onResolve({ filter: /\/runScripts\.ts$/ }, () => standIn('runScripts'));
  },
};

/** Parts of the simulator that few runs need, and what stands in for them until one does. */
const RARE: Readonly<Record<string, string>> = {
  'models/client/libraries/index.ts': 'libraries',
  'models/redis/configCommands.ts': 'typed',
  'models/redis/copyOnWrite.ts': 'typed',
  'models/redis/infoInFull.ts': 'typed',
  'models/redis/words/data.ts': 'typed',
  'models/redis/words/server.ts': 'typed',
  'models/sentinel/commands/clientKill.ts': 'typed',
  'models/sentinel/commands/config.ts': 'typed',
  'models/sentinel/commands/debug.ts': 'typed',
  'models/sentinel/commands/infoText.ts': 'typed',
  'models/sentinel/commands/set.ts': 'typed',
  'models/sentinel/commands/words.ts': 'typed',
  'src/domain/redis-cli/cliOrder.ts': 'typed',
};

const withoutRare: Plugin = {
  name: 'without-rare',
  setup({ onResolve }) {
    onResolve({ filter: /\.ts$/ }, ({ path, resolveDir }) => {
      const standIn = RARE[relative('.', resolve(resolveDir, path))];
      return standIn === undefined ? undefined : { path: resolve(`${STAND_INS}/${standIn}.ts`) };
    });
  },
};

async function bundled(options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({ ...COMMON, ...options });
  return outputFiles![0]!.text;
}

/** Hands the page a part of the simulator as text, for its worker. */
async function rareScript(entry: string, globalName: string): Promise<string> {
  // What is evaluated in strict mode keeps its variables to itself.
  const footer = { js: `globalThis.${globalName} = ${globalName};` };
  const script = await bundled({ entryPoints: [entry], globalName, footer, plugins: [standIns] });
  return `globalThis.sentinelsimScript = ${JSON.stringify(script)};\n`;
}

/** What the rules say, by their ids. */
function rulesScript(): string {
  const { rules } = readCatalogue(readFileSync('docs/rules.md', 'utf8'));
  const texts = Object.fromEntries(rules.map(({ id, title }) => [id, title]));
  return `globalThis.sentinelsimRules = ${JSON.stringify(texts)};\n`;
}

const LESSONS = 'examples/lessons';

/** A script for each lesson, and one that lists them. */
function writeLessons(folder: string): void {
  mkdirSync(`${folder}/lessons`, { recursive: true });
  const names = readdirSync(LESSONS).filter((name) => name.endsWith('.md'));
  const lessons = names.sort().map((name): Listed => {
    const exhibit = loadLesson(`${LESSONS}/${name}`, prepare);
    const file = `lessons/${name.replace(/\.md$/, '.js')}`;
    writeFileSync(`${folder}/${file}`, exhibitScript(exhibit));
    return { title: exhibit.title, file };
  });
  writeFileSync(`${folder}/lessons.js`, listScript(lessons, 'Lesson'));
}

/** Text inside of a script element must not end it. */
const inElement = (code: string) => code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

export async function buildLab(folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const script = await bundled({
    entryPoints: [`${PAGE}/main.tsx`],
    jsx: 'automatic',
    jsxImportSource: 'preact',
    plugins: [withoutRare, standIns],
  });
  const style = await transform(readFileSync(`${PAGE}/style.css`, 'utf8'), { loader: 'css', minify: true });
  const page = readFileSync(`${PAGE}/index.html`, 'utf8')
    .replace('/*style*/', () => style.code.trim())
    .replace('/*script*/', () => inElement(script));
  writeFileSync(`${folder}/index.html`, page);
  writeLessons(folder);
  writeFileSync(
    `${folder}/libraries.js`,
    await rareScript('models/client/libraries/index.ts', 'sentinelsimLibraries'),
  );
  writeFileSync(`${folder}/typed.js`, await rareScript('src/ui/lab/typed.ts', 'sentinelsimTyped'));
  writeFileSync(`${folder}/rules.js`, rulesScript());
  const files = await bundled({
    entryPoints: ['src/ui/lab/files.ts'],
    globalName: 'sentinelsimFiles',
    plugins: [standIns],
  });
  writeFileSync(`${folder}/files.js`, files);
  writeFileSync(`${folder}/start.js`, exhibitScript(ownExhibit(prepare('examples/redis-ha'), 1)));
}
