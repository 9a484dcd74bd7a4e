/**
 * Builds the lab as static files that need no server: one HTML file with the code for the first render, plus
 * scripts that are loaded on demand.
 */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { type BuildOptions, build, type Plugin, transform } from 'esbuild';
import { lessonFilesIn, loadCourse } from '../../../src/lab/course.ts';
import { createLabInput } from '../../../src/lab/createLabInput.ts';
import { inputListScript, inputScript, listEntryOf } from '../../../src/lab/inputScripts.ts';
import type { InputListEntry } from '../../../src/lab/labInput.ts';
import { loadLesson } from '../../../src/lab/lesson.ts';
import { codeScript, SHARED_SCRIPTS } from '../../../src/lab/report/labFiles.ts';
import { sandboxOf } from '../../../src/lab/sandbox.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseRuleCatalogue } from '../../rules/catalogue.ts';
import { collectPackages, NOTICES_FILE, noticesText } from '../bundle/notices.ts';
import { shellExpressions } from '../bundle/shell.ts';

const PAGE_FOLDER = 'src/lab/page';
const BUILD_DEFAULTS: BuildOptions = {
  bundle: true,
  minify: true,
  platform: 'browser',
  target: 'es2022',
  format: 'iife',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  write: false,
  legalComments: 'none',
};

const SHIMS_FOLDER = 'src/lab/shims';

/** Replaces the Node modules that the file loaders import with browser shims. */
export const nodeShims: Plugin = {
  name: 'node-shims',
  setup({ onResolve }) {
    const shim = (name: string) => ({ path: resolve(`${SHIMS_FOLDER}/${name}.ts`) });
    onResolve({ filter: /^node:/ }, ({ path }) => shim(path.slice('node:'.length)));
    onResolve({ filter: /\/runScripts\.ts$/ }, () => shim('runScripts'));
    onResolve({ filter: /\/examplesFolder\.ts$/ }, () => shim('examplesFolder'));
    onResolve({ filter: /\/renderedTargets\.ts$/ }, () => shim('renderedTargets'));
    onResolve({ filter: /\/committedFiles\.ts$/ }, () => shim('committedFiles'));
    onResolve({ filter: /\/readCache\.ts$/ }, () => shim('readCache'));
    onResolve({ filter: /\/loadShell\.ts$/ }, () => shim('loadShell'));
    onResolve({ filter: /\/heapGuard\.ts$/ }, () => shim('heapGuard'));
  },
};

/**
 * Rarely needed simulator modules, each mapped to the shim that replaces it until a run loads the real
 * module.
 */
const LAZY_MODULES: Readonly<Record<string, string>> = {
  'models/client/libraries/index.ts': 'libraries',
  'src/explain/failoverObstacle.ts': 'libraries',
  'src/explain/sentinelLoginFinding.ts': 'libraries',
  'src/domain/clients/profiles.ts': 'libraries',
  'src/domain/haproxy/formatConfig.ts': 'libraries',
  'src/lint/failoverRights.ts': 'libraries',
  'src/simulation/run/proxies.ts': 'libraries',
  'src/explain/podFindings.ts': 'containers',
  'src/explain/podSteps.ts': 'containers',
  'src/engine/pods/podNetwork.ts': 'containers',
  'src/lab/podHistories.ts': 'containers',
  'src/explain/outputLimitFix.ts': 'outputLimitFix',
  'models/redis/commands/configCommands.ts': 'operatorCommands',
  'models/redis/copyOnWrite.ts': 'operatorCommands',
  'models/redis/memory/memoryAccount.ts': 'operatorCommands',
  'models/redis/replication/failover.ts': 'operatorCommands',
  'models/redis/commands/infoInFull.ts': 'operatorCommands',
  'models/redis/syntax/commandChecks.ts': 'operatorCommands',
  'models/redis/commands/commandLookup.ts': 'operatorCommands',
  'models/redis/data/activeExpiry.ts': 'operatorCommands',
  'models/redis/data/execution.ts': 'operatorCommands',
  'models/redis/data/signals.ts': 'operatorCommands',
  'models/sentinel/commands/clientKill.ts': 'operatorCommands',
  'models/sentinel/commands/config.ts': 'operatorCommands',
  'models/sentinel/commands/debug.ts': 'operatorCommands',
  'models/sentinel/commands/infoText.ts': 'operatorCommands',
  'models/sentinel/commands/set.ts': 'operatorCommands',
  'models/sentinel/commands/words.ts': 'operatorCommands',
  'src/domain/deployment/config/directiveRisks.ts': 'operatorCommands',
  'src/domain/redis-cli/cliInvocation.ts': 'operatorCommands',
  'src/domain/runResult/actions/uncheckedSettings.ts': 'operatorCommands',
  'src/domain/scenario/resourceForecast.ts': 'operatorCommands',
  'src/domain/scenario/resourceShortages.ts': 'operatorCommands',
  'src/domain/redis-cli/shownArgs.ts': 'operatorCommands',
  'src/domain/shown/shownCommand.ts': 'operatorCommands',
  'src/domain/shown/shownReply.ts': 'operatorCommands',
};

const projectPathOf = (file: string): string => relative('.', file).replaceAll(sep, '/');

const lazyModuleShims: Plugin = {
  name: 'lazy-module-shims',
  setup({ onResolve }) {
    onResolve({ filter: /\.ts$/ }, ({ path, resolveDir }) => {
      const shim = LAZY_MODULES[projectPathOf(resolve(resolveDir, path))];
      return shim === undefined ? undefined : { path: resolve(`${SHIMS_FOLDER}/${shim}.ts`) };
    });
  },
};

/** The page edits no option of a client, so `changes.js` never asks for a library. */
const withoutClientLibraries: Plugin = {
  name: 'without-client-libraries',
  setup({ onResolve }) {
    onResolve({ filter: /\/client\/libraries\/index\.ts$/ }, () => ({
      path: resolve(`${SHIMS_FOLDER}/libraries.ts`),
    }));
  },
};

/** For the modules below `folder`, whose texts the page displays and never exports. */
function unmaskedCommandsIn(folder: string): Plugin {
  return {
    name: 'unmasked-commands',
    setup({ onResolve }) {
      onResolve({ filter: /\/shown(?:Args|Command|Reply)\.ts$/ }, ({ importer }) =>
        projectPathOf(importer).startsWith(folder)
          ? { path: resolve(`${SHIMS_FOLDER}/unmaskedCommands.ts`) }
          : undefined,
      );
    },
  };
}

/** The page uses a few functions of modules that also import the file readers or the simulator. This lets esbuild drop what it does not use. */
const unusedModules: Plugin = {
  name: 'unused-modules',
  setup({ onResolve }) {
    onResolve({ filter: /\.ts$/ }, ({ path, resolveDir }) => {
      const file = resolve(resolveDir, path);
      return /^(models|src\/(cli|diagnosis|domain|engine|experiment|explain|input|lint|load|platforms(?!\/install)|simulation|util|verdict))\b/.test(
        projectPathOf(file),
      )
        ? { path: file, sideEffects: false }
        : undefined;
    });
  },
};

/** `live.js` uses the simulator of the worker that evaluates it. */
const workersSimulator: Plugin = {
  name: 'workers-simulator',
  setup({ onResolve, onLoad }) {
    const namespace = 'worker';
    onResolve({ filter: /\/simulatorApi\.ts$/ }, () => ({ path: 'simulator', namespace }));
    onLoad({ filter: /^simulator$/, namespace }, () => ({
      contents: 'module.exports = globalThis.sentinelsimSimulator;',
    }));
  },
};

const labPackages = new Set<string>();

async function bundle(options: BuildOptions): Promise<string> {
  const plugins = [...(options.plugins ?? []), collectPackages(labPackages)];
  const { outputFiles } = await build({ ...BUILD_DEFAULTS, ...options, plugins });
  return outputFiles![0]!.text;
}

/**
 * Bundles part of the simulator into a script that gives the page the code as a string, to evaluate in its
 * worker.
 */
async function lazyModuleScript(entry: string, globalName: string): Promise<string> {
  // Code evaluated in strict mode does not create globals, so assign the global explicitly.
  const footer = { js: `globalThis.${globalName} = ${globalName};` };
  return codeScript(
    await bundle({
      entryPoints: [entry],
      globalName,
      footer,
      plugins: [workersSimulator, nodeShims, unusedModules],
    }),
  );
}

/** A script that maps each protocol rule id to its text. */
function rulesScript(): string {
  const { rules } = parseRuleCatalogue(readFileSync('docs/reference/protocol-rules.md', 'utf8'));
  const texts = Object.fromEntries(rules.map(({ id, title }) => [id, title]));
  return `globalThis.sentinelsimRules = ${JSON.stringify(texts)};\n`;
}

const LESSONS_FOLDER = 'examples/lessons';

/** Writes one script per lesson, and one that lists all lessons. */
function writeLessons(folder: string): void {
  mkdirSync(`${folder}/lessons`, { recursive: true });
  const course = loadCourse(lessonFilesIn(LESSONS_FOLDER), (path) => loadLesson(path, prepare));
  const lessons = course.map((labInput, index): InputListEntry => {
    const file = `lessons/${index + 1}.js`;
    writeFileSync(`${folder}/${file}`, inputScript(labInput));
    return listEntryOf(labInput, file);
  });
  writeFileSync(`${folder}/lessons.js`, inputListScript(lessons, 'Lesson'));
}

async function styleOf(files: readonly string[]): Promise<string> {
  const sheets = files.map((file) => readFileSync(`${PAGE_FOLDER}/${file}`, 'utf8'));
  const { code } = await transform(sheets.join(''), { loader: 'css', minify: true });
  return code.trim();
}

async function writeEditor(folder: string): Promise<void> {
  const style = JSON.stringify(await styleOf(['editor/editor.css']));
  const editor = await bundle({
    entryPoints: [`${PAGE_FOLDER}/editor/main.tsx`],
    globalName: 'sentinelsimEditor',
    footer: { js: `document.head.appendChild(document.createElement('style')).textContent = ${style};` },
    plugins: [nodeShims, unusedModules],
  });
  writeFileSync(`${folder}/editor.js`, editor);
}

async function writePageScript(file: string, entry: string, globalName: string): Promise<void> {
  writeFileSync(
    file,
    await bundle({
      entryPoints: [entry],
      globalName,
      plugins: [withoutClientLibraries, nodeShims, unusedModules],
    }),
  );
}

/** Escapes code so that it cannot end the inline script element. */
const escapeInlineScript = (code: string) =>
  code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

/** The lab in `dist/lab` adds its notices to those of the package. */
export async function buildLab(folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const plugins = [lazyModuleShims, nodeShims, unusedModules];
  const script = await bundle({
    entryPoints: [`${PAGE_FOLDER}/main.tsx`],
    plugins: [unmaskedCommandsIn('src'), ...plugins],
  });
  const simulator = await bundle({
    entryPoints: [`${PAGE_FOLDER}/worker.ts`],
    plugins: [unmaskedCommandsIn('src/explain/trace'), ...plugins],
  });
  writeFileSync(`${folder}/simulator.js`, codeScript(simulator));
  const style = await styleOf(['style.css', 'diagram/diagram.css', 'start.css', 'lesson.css', 'data.css']);
  const page = readFileSync(`${PAGE_FOLDER}/index.html`, 'utf8')
    .replace('/*style*/', () => style)
    .replace('/*script*/', () => escapeInlineScript(script));
  writeLessons(folder);
  await writeEditor(folder);
  await writePageScript(`${folder}/sandbox.js`, 'src/lab/sandboxBundle.ts', 'sentinelsimSandbox');
  await writePageScript(`${folder}/changes.js`, 'src/lab/changedRun.ts', 'sentinelsimChanges');
  writeFileSync(`${folder}/live.js`, await lazyModuleScript('src/lab/liveRun.ts', 'sentinelsimLive'));
  writeFileSync(
    `${folder}/libraries.js`,
    await lazyModuleScript('src/lab/librariesBundle.ts', 'sentinelsimLibraries'),
  );
  writeFileSync(
    `${folder}/typed.js`,
    await lazyModuleScript('src/lab/operatorCommandsBundle.ts', 'sentinelsimTyped'),
  );
  writeFileSync(
    `${folder}/containers.js`,
    await lazyModuleScript('src/lab/containersBundle.ts', 'sentinelsimContainers'),
  );
  const expressions = await shellExpressions(labPackages);
  for (const [file, shared] of Object.entries(SHARED_SCRIPTS))
    writeFileSync(
      `${folder}/${file}`,
      codeScript(`globalThis.${shared.globalName} = ${expressions[shared.bundle]};`),
    );
  writeFileSync(`${folder}/rules.js`, rulesScript());
  const files = await bundle({
    entryPoints: ['src/labFiles.ts'],
    globalName: 'files',
    plugins: [nodeShims],
  });
  writeFileSync(
    `${folder}/files.js`,
    `globalThis.sentinelsimFiles = function () {${files}return files.support};\n`,
  );
  // Without an input in start.js, the lab opens on its start page.
  writeFileSync(`${folder}/start.js`, '');
  writeFileSync(
    `${folder}/example.js`,
    inputScript(sandboxOf(createLabInput(prepare('scripts/build/lab/sandbox.yaml'), 1))),
  );
  writeFileSync(`${folder}/notices.txt`, noticesText(labPackages));
  writeFileSync(`${folder}/index.html`, page);
  if (resolve(folder) === resolve('dist/lab') && existsSync(NOTICES_FILE))
    writeFileSync(NOTICES_FILE, noticesText(labPackages, readFileSync(NOTICES_FILE, 'utf8')));
}
