/** Recognises, by their content, the files that record an incident of a real cluster, and finds them in folders. */

import { closeSync, openSync, readSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isRunResultText } from '../../../input/runResults/runResultText.ts';
import { decodeText } from '../../../util/parsing/decodeText.ts';
import { listFolder, pathKind } from '../../../util/parsing/readFiles.ts';
import { looksLikeLog } from '../logs/looksLikeLog.ts';
import { looksLikeReplies, looksLikeReport } from '../replies/pastedReplies.ts';

/** A start script or a pasted report can put much text before the first line of Redis. */
const HEAD_BYTES = 262_144;
/** Deep enough for the `NAMESPACE_POD/CONTAINER/0.log` of Kubernetes. */
const MAX_FOLDER_DEPTH = 3;

const YAML_KEY = /^(?:services|include|topology|deployment|sentinel|version|architecture|apiVersion):/m;
/** Files with these names get the error messages for logs, even if no line in them is recognised. */
const LOG_NAME = /\.(?:log(?:[.-]\d+)?|gz)$/i;

/** Every kind of text that `explain` reads from a real cluster is recognised here. One file may mix them. */
function isIncidentText(head: string, orConfig: boolean): boolean {
  return looksLikeLog(head) || looksLikeReplies(head, orConfig);
}

/** The beginning of a file. Empty if it cannot be read, which the reader of its kind then reports. */
function headOf(path: string): string {
  if (pathKind(path) !== 'file') return '';
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const bytes = new Uint8Array(HEAD_BYTES);
    return decodeText(bytes.subarray(0, readSync(descriptor, bytes)));
  } catch {
    return '';
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function hasIncidentText(path: string, orConfig = false): boolean {
  const head = headOf(path);
  // A deployment or a scenario may quote a log in a comment.
  if (isRunResultText(head) || (/\.ya?ml$/i.test(path) && YAML_KEY.test(head))) return false;
  return isIncidentText(head, orConfig);
}

/** The names of files that may be a deployment or a scenario. */
const DEPLOYMENT_NAME = /\.(?:ya?ml|json|conf|cfg|rb|j2|tpl|sh|env)\b|dockerfile/i;

function isReportOrAnswer(path: string, isOneOfSeveral: boolean): boolean {
  if (pathKind(path) !== 'file' || DEPLOYMENT_NAME.test(basename(path))) return false;
  const text = headOf(path);
  if (isRunResultText(text) || (YAML_KEY.test(text) && !/\.md$/i.test(path) && !text.includes('```')))
    return false;
  return looksLikeReport(text) || (isOneOfSeveral && !text.includes('\0'));
}

/** Directives alone count in a post, and with `isOneOfSeveral` in any file. */
export function isIncidentFile(path: string, isOneOfSeveral = false): boolean {
  return (
    hasIncidentText(path, isOneOfSeveral || /\.(?:md|txt)$/i.test(path)) ||
    isReportOrAnswer(path, isOneOfSeveral) ||
    (LOG_NAME.test(path) && pathKind(path) !== 'folder' && !isRunResultText(headOf(path)))
  );
}

/** Source code and documentation quote logs too. */
const NOT_A_RECORD = /\.(?:[cm]?[jt]sx?|py|go|java|rb|sh|c|h|conf|html?)$|^(?:readme|changelog)\b/i;

/** The files of an incident in a folder and its subfolders, in order of their names. */
export function incidentFilesIn(folder: string, depth = MAX_FOLDER_DEPTH): string[] {
  return listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules' && !NOT_A_RECORD.test(name))
    .flatMap((name) => {
      const path = join(folder, name);
      if (pathKind(path) === 'folder') return depth > 1 ? incidentFilesIn(path, depth - 1) : [];
      // Markdown in a subfolder is documentation rather than a pasted report.
      if (depth < MAX_FOLDER_DEPTH && /\.md$/i.test(name)) return [];
      return hasIncidentText(path) ? [path] : [];
    });
}
