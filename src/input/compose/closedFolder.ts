/** Finds a Sentinel that cannot create the temporary file with which it replaces its config file. */

import { posix } from 'node:path';
import type { StartedServer } from '../../platforms/containers/container.ts';
import { isInside, mountOf, realPath, unlessFileError } from '../../platforms/containers/containerFiles.ts';
import { type Image, runStepsText } from '../../platforms/containers/images/image.ts';
import { isBaseFolder } from '../../platforms/containers/images/imageLayer.ts';
import { textOrEmpty } from '../../util/parsing/readFiles.ts';
import { belongsToRoot } from './configPathChecks.ts';

const CHANGE_OF_ACCESS = /\b(ch(?:own|mod|grp))(?:[ \t]+-\S+)*[ \t]+(\S+)([^;&|\n]*)/g;
const OTHER_WAY_TO_OPEN = /\b(?:setfacl|umask|useradd|adduser|(?:install|mkdir) [^;&|\n]*-[a-z]*[dmo]\b)/;
const WRITABLE_BY_OTHERS = 0o002;
const MODE_FOR_OTHERS = /[2367]\d?$|[w$]/;

/** A variable, a name with a wildcard, `.` or no operand at all, as after xargs, may stand for any folder. */
function mayName(operands: string, folder: string): boolean {
  return operands
    .trim()
    .split(/\s+/)
    .map((word) => word.replace(/["']/g, '').replace(/^\.?\/|\/\.?$/g, ''))
    .some((word) => /[$`{]|[^/]\*$|^[.*]*$/.test(word) || `${folder}/`.includes(`/${word}/`));
}

function mayBeOpenedBy(script: string, folder: string): boolean {
  const changes = [...script.replace(/\\\r?\n/g, ' ').matchAll(CHANGE_OF_ACCESS)];
  return changes.some(
    ([, program, value, operands]) =>
      (program !== 'chmod' || MODE_FOR_OTHERS.test(value!)) && mayName(operands!, folder),
  );
}

/** False if the files leave it open. `command` has the words with which the container starts. */
export function hasClosedFolder(
  server: StartedServer,
  image: Image,
  configPath: string,
  command: readonly string[],
): boolean {
  const { files } = server;
  const path = posix.resolve(server.folder, configPath);
  const folder = posix.dirname(unlessFileError(() => realPath(files, path), path));
  if (mountOf(files, folder)?.readOnly) return true;
  if (image.vendor !== 'official' || !belongsToRoot(server, posix.join(folder, 'file'))) return false;
  // The --chown and --chmod of a COPY can also apply to the folders that it creates.
  const isCopied = image.steps.some(
    (step) =>
      step.do === 'copy' &&
      (step.owner !== undefined || ((step.mode ?? 0) & WRITABLE_BY_OTHERS) !== 0) &&
      (isInside(step.to, folder) || isInside(folder, posix.resolve(step.to))),
  );
  if (isCopied && !isBaseFolder(image, folder) && !image.rootFolders?.includes(folder)) return false;
  const scripts = [runStepsText(image), command.join(' '), ...[...files.read].map(textOrEmpty)];
  return !scripts.some((script) => OTHER_WAY_TO_OPEN.test(script) || mayBeOpenedBy(script, folder));
}
