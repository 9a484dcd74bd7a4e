/**
 * Runs both tiers on a marked copy of the source, and lists the largest blocks that no test has entered. Marks also
 * work in the built command line and its workers, and V8's own counters make a simulation several times slower.
 * Usage: coverage.ts FOLDER [vitest arguments]. With a folder that exists, it only reports.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript';

const MIN_LINES = 4;
const LISTED = 40;
/** A browser cannot write its marks. */
const BROWSER_CODE = /^src\/lab\/(?:page|shims)\//;

interface Block {
  readonly place: string;
  readonly lines: number;
  readonly parent: number | null;
}

const [name = '../sentinelsim-coverage', ...vitestArgs] = process.argv.slice(2);
const folder = resolve(name);
const [blocksFile, hitsFile] = [join(folder, 'blocks.json'), join(folder, 'hits.txt')];

const markFunctionFor = (blockCount: number): string => `
var $entered;
function $enter(index, id) {
  if (($entered ??= new Uint8Array(${blockCount}))[index]) return;
  $entered[index] = 1;
  try { Reflect.get(globalThis, 'process').getBuiltinModule('fs').appendFileSync(${JSON.stringify(hitsFile)}, id + ' '); } catch {}
}
`;

function markBlocks(file: string, blocks: Block[]): void {
  const text = readFileSync(file, 'utf8');
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest);
  const lineAt = (offset: number): number => source.getLineAndCharacterOfPosition(offset).line + 1;
  const firstId = blocks.length;
  let marked = '';
  let copied = 0;
  const visit = (node: ts.Node, parent: number | null): void => {
    const start = node.getStart(source);
    const lines = lineAt(node.end) - lineAt(start) + 1;
    let id = parent;
    if (ts.isBlock(node) && lines >= MIN_LINES) {
      id = blocks.push({ place: `${file}:${lineAt(start)}`, lines, parent }) - 1;
      marked += `${text.slice(copied, start + 1)}$enter(${id - firstId}, ${id});`;
      copied = start + 1;
    }
    ts.forEachChild(node, (each) => visit(each, id));
  };
  visit(source, null);
  if (marked === '') return;
  const whole = marked + text.slice(copied) + markFunctionFor(blocks.length - firstId);
  writeFileSync(join(folder, file), whole.replace(/^(?:#!.*\n)?/, '$&// @ts-nocheck\n'));
}

function runTests(): void {
  cpSync('.', folder, { recursive: true, verbatimSymlinks: true });
  const listed = execFileSync('git', ['ls-files', 'src/*.ts', 'models/*.ts', 'properties/*.ts'], {
    encoding: 'utf8',
  });
  const blocks: Block[] = [];
  for (const file of listed.trim().split('\n')) if (!BROWSER_CODE.test(file)) markBlocks(file, blocks);
  writeFileSync(blocksFile, JSON.stringify(blocks));
  const options = { cwd: folder, stdio: 'inherit' } as const;
  execFileSync(process.execPath, [join(folder, 'scripts/build/prepare.js'), '--slow-tests'], options);
  writeFileSync(hitsFile, '');
  spawnSync('npx', ['vitest', 'run', ...vitestArgs], options);
}

if (!existsSync(folder)) runTests();
if (!existsSync(hitsFile))
  throw new Error(`${folder} has no measurement. Name a folder that does not exist yet.`);
const blocks: Block[] = JSON.parse(readFileSync(blocksFile, 'utf8'));
const hits = new Set(readFileSync(hitsFile, 'utf8').match(/\d+/g)?.map(Number));
const missed = blocks.filter(({ parent }, id) => !hits.has(id) && (parent === null || hits.has(parent)));
process.stdout.write(
  `The tests entered ${hits.size} of ${blocks.length} blocks. The largest others, in lines:\n`,
);
for (const { place, lines } of missed.sort((a, b) => b.lines - a.lines).slice(0, LISTED))
  process.stdout.write(`${String(lines).padStart(4)}  ${place}\n`);
