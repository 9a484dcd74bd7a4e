/**
 * Names and writes the scenario files that commands save, so that they overwrite neither the runs of another
 * deployment nor the user's edits. The owner of a file is the path of the deployment or scenario that it came from.
 */

import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { sha256 } from '../../../models/acl/sha256.ts';
import { writeFile } from '../../util/files/writeFiles.ts';
import { targetFrom } from '../../util/parsing/examples.ts';
import { pathKind, readText } from '../../util/parsing/readFiles.ts';
import { exampleNameOf } from '../../util/text/exampleNames.ts';
import { DEFAULT_NAMES } from '../compose/parser/findFiles.ts';
import { slug } from './counterexampleFile.ts';

const OWNER_LINE = /^# Saved from (".*")\r?$/m;

/** A folder and its default Compose file are the same deployment. */
function identityOf(path: string): string {
  const absolute = resolve(path);
  return DEFAULT_NAMES.includes(basename(absolute)) ? dirname(absolute) : absolute;
}

/** The comment, without `#`, that records the owner in the head of a file in `folder`. */
export function ownerComment(folder: string, owner: string): string {
  return `Saved from ${JSON.stringify(exampleNameOf(owner) ?? relative(resolve(folder), identityOf(owner)).split(sep).join('/'))}`;
}

function withChecksum(text: string): string {
  return `${text}# Checksum ${sha256(text).slice(0, 12)}: sentinelsim replaces this file only if it is unchanged.\n`;
}

export function writeSavedRun(file: string, text: string): void {
  writeFile(file, withChecksum(text));
}

function mayReplace(file: string, identity: string | null): boolean {
  if (pathKind(file) === 'missing') return true;
  const opened = readText(file);
  if ('error' in opened || withChecksum(opened.text.replace(/^# Checksum .*\n/m, '')) !== opened.text)
    return false;
  const owner = OWNER_LINE.exec(opened.text)?.[1];
  return (owner === undefined ? null : identityOf(targetFrom(dirname(file), JSON.parse(owner)))) === identity;
}

/**
 * The path of `name`.yaml in `folder`. If another owner has that file, or the user wrote or edited it, the owner's
 * name is appended, and then a number.
 */
export function savedRunPath(folder: string, name: string, owner: string | null): string {
  const identity = owner === null ? null : identityOf(owner);
  const qualified = `${name}-${slug(basename(identity ?? 'new').replace(/\.ya?ml$/, ''))}`;
  for (let attempt = 0; ; attempt++) {
    const file = join(folder, `${[name, qualified][attempt] ?? `${qualified}-${attempt}`}.yaml`);
    if (mayReplace(file, identity)) return file;
  }
}
