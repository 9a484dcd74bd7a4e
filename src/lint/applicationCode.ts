/** Scans an application's source code in its Docker build context for how it connects to Redis. */

import { readdirSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { ComposeService } from '../input/compose/composeProject.ts';
import { IGNORED_FOLDERS } from '../input/compose/dependencies/projectDependencies.ts';
import { usedLibraries } from '../input/compose/usedLibraries.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { recorded } from '../util/recordedReads.ts';

const SOURCE_EXTENSIONS = [
  '.py',
  '.js',
  '.mjs',
  '.cjs',
  '.ts',
  '.java',
  '.kt',
  '.scala',
  '.rb',
  '.cs',
  '.properties',
  '.yml',
  '.yaml',
];
const MAX_FILES = 300;

export const listSourceFiles = recorded('source-files', (folder: string): readonly string[] => {
  const files: string[] = [];
  const folders = [folder];
  for (let next = folders.pop(); next !== undefined && files.length < MAX_FILES; next = folders.pop()) {
    try {
      for (const entry of readdirSync(next, { withFileTypes: true })) {
        const path = join(next, entry.name);
        if (entry.isDirectory() && !IGNORED_FOLDERS.test(entry.name)) folders.push(path);
        else if (entry.isFile() && SOURCE_EXTENSIONS.includes(extname(entry.name))) files.push(path);
      }
    } catch {
      // Skip folders that cannot be read.
    }
  }
  return files.slice(0, MAX_FILES);
});

/** Without those that connect through HAProxy: the project has one, and nothing of theirs mentions Sentinel. */
export function withoutProxyClients(services: readonly ComposeService[]): readonly ComposeService[] {
  if (!services.some(({ image }) => /(?:^|\/)haproxy/.test(image))) return services;
  const mentionsSentinel = (text: string) => /sentinel|26379/i.test(text);
  return services.filter(
    ({ build, environment }) =>
      build === null ||
      mentionsSentinel([...environment].join()) ||
      listSourceFiles(build.context).some((file) => {
        const opened = readText(file);
        return 'text' in opened && !/^services:/m.test(opened.text) && mentionsSentinel(opened.text);
      }),
  );
}

/** Matches a redis-py client with a literal host, such as `Redis(host='cache')`. */
const REDIS_PY_CLIENT = /\b(?:Strict)?Redis\(\s*(?:host\s*=\s*)?(["'])([A-Za-z][\w.-]*)\1/;

type SourceFiles = readonly { readonly file: string; readonly text: string }[];

function readPythonSources(service: ComposeService): SourceFiles {
  const files = service.build === null ? [] : listSourceFiles(service.build.context);
  return files.flatMap((file) => {
    const opened = extname(file) === '.py' ? readText(file) : null;
    return opened !== null && 'text' in opened ? [{ file, text: opened.text }] : [];
  });
}

/**
 * Whether a service's Python code uses Sentinel and never mentions the environment variable, which is then
 * unused.
 */
export function ignoresVariable(service: ComposeService, variable: string): boolean {
  const texts = readPythonSources(service).map(({ text }) => text);
  return (
    texts.some((text) => /\bSentinel\(/.test(text)) &&
    !texts.some((text) => text.toLowerCase().includes(variable.toLowerCase()))
  );
}

/**
 * Returns the Redis host that is hard-coded in a service's Python code. Null if there is none, or if the code
 * mentions Sentinel.
 */
export function findHardcodedHost(
  service: ComposeService,
): { readonly host: string; readonly at: Position } | null {
  if (!usedLibraries([service]).some(({ library }) => library === 'redis-py')) return null;
  const texts = readPythonSources(service);
  if (texts.some(({ text }) => /sentinel/i.test(text))) return null;
  for (const { file, text } of texts) {
    const match = REDIS_PY_CLIENT.exec(text);
    if (match === null) continue;
    const line = text.slice(0, match.index).split('\n').length;
    return { host: match[2]!, at: { file, line, column: 1 } };
  }
  return null;
}
