/**
 * Rejects a path given by mistake with one clear message, before the YAML parser reports an error for every
 * line.
 */

import { dirname, extname, join } from 'node:path';
import { findDefaultComposeFile } from '../input/compose/parser/findFiles.ts';
import { leadingWords } from '../input/conf/confFolder.ts';
import { isManifestText } from '../input/kubernetes/manifestFiles.ts';
import { exampleSuggestion } from '../util/parsing/examples.ts';
import { addError, fileStart, type Problems, toInputError } from '../util/parsing/problems.ts';
import { listFolder, pathKind, readText } from '../util/parsing/readFiles.ts';
import { readYaml } from '../util/parsing/yamlTree.ts';
import { rejectSetupFiles, setupFileAt } from './setupFiles.ts';

const EXPECTED =
  'a Compose file, a folder with a Compose file or config files, a scenario file, or example:basic';
const FOLDERS_MAX = 200;
const YAML_EXTENSION = /^\.(?:ya?ml|json)$/i;

function reject(path: string, message: string, hint: string): never {
  const problems: Problems = [];
  addError(problems, fileStart(path), message, {
    code: 'no-deployment',
    expected: EXPECTED,
    hint,
  });
  throw toInputError(problems);
}

/**
 * Hint for a missing path: its folder is missing too, or a compose file exists nearby. Empty if neither
 * applies.
 */
function missingPathHint(path: string): string {
  const folder = dirname(path);
  if (pathKind(folder) !== 'folder') return `check the path (the folder ${folder} does not exist)`;
  if (!YAML_EXTENSION.test(extname(path))) return '';
  const subfolders = listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .slice(0, FOLDERS_MAX)
    .map((name) => join(folder, name));
  const [file] = [folder, ...subfolders].flatMap((each) => findDefaultComposeFile(each) ?? []);
  return file === undefined ? '' : `did you mean ${file}?`;
}

function hintFor(path: string): string {
  const folder = dirname(path);
  if (extname(path) === '.conf')
    return `pass the folder that contains the config files of all servers and Sentinels`;
  if (extname(path) === '.log') return 'sentinelsim explain reads logs';
  if (extname(path) === '.txt') return 'sentinelsim explain reads logs and the output of redis-cli';
  const file = findDefaultComposeFile(folder);
  return file === undefined ? '' : `did you mean ${file}?`;
}

function rejectConfFile(path: string): never {
  const opened = readText(path);
  const text = 'text' in opened ? opened.text : '';
  if (leadingWords(text).length === 0) {
    const message = `the file is empty${text.trim() === '' ? '' : ', except for comments'}`;
    reject(path, message, 'copy the config file again, or pass the one that the server really reads');
  }
  const hint = `${hintFor(path)}; sentinelsim check also takes one file`;
  return reject(path, 'the file is one config file, not a whole deployment', hint);
}

export function rejectUnrelatedFile(path: string): never {
  if (extname(path) === '.conf') rejectConfFile(path);
  return reject(path, 'the file is neither a Compose file nor a scenario', hintFor(path));
}

/** Throws if the path is missing or is clearly not a YAML input. Other errors are left to the loaders. */
export function rejectWrongPath(path: string): void {
  const kind = pathKind(path);
  const opened = kind === 'folder' ? null : readText(path);
  if (opened === null) return;
  if ('error' in opened) {
    // Compose files have their own rules for encodings, which their reader reports.
    if (opened.isRefused === true) return;
    const hint = kind === 'missing' ? exampleSuggestion(path) || missingPathHint(path) : '';
    reject(path, opened.error, opened.hint || hint);
  }
  if (YAML_EXTENSION.test(extname(path)) || /^services\s*:/m.test(opened.text) || isManifestText(opened.text))
    return;
  if (!/^(?:topology|deployment) *:/m.test(opened.text)) rejectSetupFiles(setupFileAt(path));
  const problems: Problems = [];
  if (readYaml(opened.text, path, problems)?.kind !== 'mapping' || problems.length > 0)
    rejectUnrelatedFile(path);
}
