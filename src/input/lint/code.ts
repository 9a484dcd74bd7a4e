/** The code of an application, as far as it lies in the folder that its image is built from. */
import { readdirSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/source.ts';
import type { ComposeService } from '../compose/project.ts';
import { usedLibraries } from '../compose/usedLibraries.ts';

const CODE = ['.py', '.js', '.mjs', '.cjs', '.ts', '.java', '.kt', '.scala', '.properties', '.yml', '.yaml'];
const OTHERS = /^(?:\..*|node_modules|venv|vendor|target|build|dist)$/;
const FILES_MAX = 300;

export function codeIn(folder: string): readonly string[] {
  const files: string[] = [];
  const folders = [folder];
  for (let next = folders.pop(); next !== undefined && files.length < FILES_MAX; next = folders.pop()) {
    try {
      for (const entry of readdirSync(next, { withFileTypes: true })) {
        const path = join(next, entry.name);
        if (entry.isDirectory() && !OTHERS.test(entry.name)) folders.push(path);
        else if (entry.isFile() && CODE.includes(extname(entry.name))) files.push(path);
      }
    } catch {
      // A folder that cannot be read tells nothing.
    }
  }
  return files.slice(0, FILES_MAX);
}

/** `Redis(host='cache')` */
const CLIENT = /\b(?:Strict)?Redis\(\s*(?:host\s*=\s*)?(["'])([A-Za-z][\w.-]*)\1/;

type Texts = readonly { readonly file: string; readonly text: string }[];

/** Several rules ask for them. */
const pythonOfServices = new WeakMap<ComposeService, Texts>();

function pythonOf(service: ComposeService): Texts {
  const known = pythonOfServices.get(service);
  if (known !== undefined) return known;
  const files = service.build === null ? [] : codeIn(service.build.context);
  const texts = files.flatMap((file) => {
    const opened = extname(file) === '.py' ? readText(file) : null;
    return opened !== null && 'text' in opened ? [{ file, text: opened.text }] : [];
  });
  pythonOfServices.set(service, texts);
  return texts;
}

/** Whether Python code asks Sentinels, and never speaks of this variable: it stands there for nobody. */
export function passesOver(service: ComposeService, variable: string): boolean {
  const texts = pythonOf(service).map(({ text }) => text);
  return (
    texts.some((text) => /\bSentinel\(/.test(text)) &&
    !texts.some((text) => text.toLowerCase().includes(variable.toLowerCase()))
  );
}

/** The server that Python code names itself, where nothing in it speaks of a Sentinel. */
export function hostInCode(service: ComposeService): { readonly host: string; readonly at: Position } | null {
  if (!usedLibraries([service]).some(({ library }) => library === 'redis-py')) return null;
  const texts = pythonOf(service);
  if (texts.some(({ text }) => /sentinel/i.test(text))) return null;
  for (const { file, text } of texts) {
    const found = CLIENT.exec(text);
    if (found === null) continue;
    const line = text.slice(0, found.index).split('\n').length;
    return { host: found[2]!, at: { file, line, column: 1 } };
  }
  return null;
}
