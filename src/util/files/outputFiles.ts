/**
 * The files that the options of a command name. None replaces an input, and none changes until the command has
 * accepted its input.
 */
import { closeSync, openSync, readSync, realpathSync, statSync } from 'node:fs';
import { writeError } from '../environmentError.ts';
import { onInputRead, readPaths } from '../firstReads.ts';
import { labelOf, outputDescriptorOf } from './destination.ts';
import { openPendingFile, type PendingFile } from './pendingFile.ts';
import { assertWritableFile, writeFile } from './writeFiles.ts';

export interface OutputPath {
  readonly option: string;
  readonly path: string;
}

export interface CommandPaths {
  readonly files: readonly OutputPath[];
  readonly folders: readonly OutputPath[];
  /** The inputs that the arguments name. */
  readonly named: readonly string[];
}

const NO_PATHS: CommandPaths = { files: [], folders: [], named: [] };

let paths = NO_PATHS;
const pendingByOption = new Map<string, PendingFile>();

const OUR_PAGE = /^<!doctype html>.*<title>[^<]*sentinelsim/s;

/** The search of a folder also opens what an option has written there before, which that option may replace. */
const EARLIER_OUTPUTS: Readonly<Record<string, RegExp>> = {
  '--out': /^\{(?:"notice":"[^"]*",)?"schema":"sentinelsim\/run\//,
  '--junit': /^<\?xml[^>]*>\s*<testsuite name="sentinelsim/,
  '--html': OUR_PAGE,
  '--export': OUR_PAGE,
  '--metrics': /^# HELP \S+ (?:Simulated Redis exporter metric|The simulated fault)\./,
  save: /^about: "?saved from a sentinelsim shell session/m,
};

/** An empty file with another name, such as `.env`, is part of the deployment. */
const REPORT_NAME = /\.(?:jsonl?|xml|html|txt)$/;
const HEAD_BYTES = 16_384;

/** The same for links and other spellings of a path. Null if it is no regular file. */
function identityOf(path: string): string | null {
  try {
    const stat = statSync(path, { bigint: true });
    return stat.isFile() ? `${stat.dev} ${stat.ino}` : null;
  } catch {
    return null;
  }
}

function headOf(path: string): string {
  const descriptor = openSync(path, 'r');
  try {
    const head = Buffer.alloc(HEAD_BYTES);
    return head.toString('utf8', 0, readSync(descriptor, head));
  } finally {
    closeSync(descriptor);
  }
}

function isReplaceable({ option, path }: OutputPath): boolean {
  const head = headOf(path);
  if (head === '') return REPORT_NAME.test(realpathSync(path));
  return EARLIER_OUTPUTS[option]?.test(head) === true;
}

function assertNoInput(output: OutputPath, read: Iterable<string>): void {
  // The user's shell has opened it, and nothing is replaced.
  if (outputDescriptorOf(output.path) !== undefined) return;
  const identity = identityOf(output.path);
  if (identity === null) return;
  const isSame = (path: string): boolean => identityOf(path) === identity;
  const isInput = paths.named.some(isSame) || ([...read].some(isSame) && !isReplaceable(output));
  if (!isInput) return;
  throw writeError(
    labelOf(output.path, output.option),
    'it is an input of this command, so it is not overwritten\nFix: Name another file.',
  );
}

function assertNoInputs(read: Iterable<string>): void {
  for (const output of [...paths.files, ...paths.folders]) assertNoInput(output, read);
}

/** Adds the text to the file of `option`. A device or a pipe gets it at once. */
export function writeOutput(option: string, text: string): void {
  const file = paths.files.find((each) => each.option === option);
  if (file === undefined) throw new Error(`${option} is not among the output files of this command`);
  const pending = pendingByOption.get(option) ?? openPendingFile(file.path, option);
  pendingByOption.set(option, pending);
  pending.write(text);
}

/** Writes a file that the user names while the command runs. */
export function writeOutputNow(output: OutputPath, text: string): void {
  assertNoInput(output, readPaths);
  writeFile(output.path, text);
}

export function discardOutputs(): void {
  for (const pending of pendingByOption.values()) pending.close();
  pendingByOption.clear();
}

/** Puts the written files in place. Only a command that goes on after its result calls this itself. */
export function commitOutputs(): void {
  assertNoInputs(readPaths);
  for (const pending of pendingByOption.values()) pending.commit();
  discardOutputs();
}

/** Runs a command. What it has written is dropped if it throws, or if `discardOutputs` is called. */
export async function withOutputFiles<Result>(
  given: CommandPaths,
  work: () => Promise<Result>,
): Promise<Result> {
  paths = given;
  readPaths.clear();
  // A refusal at the read comes before the long work, and before any other write.
  onInputRead((path) => assertNoInputs([path]));
  try {
    assertNoInputs([]);
    for (const { path, option } of given.files) assertWritableFile(path, option);
    const result = await work();
    commitOutputs();
    return result;
  } finally {
    discardOutputs();
    onInputRead(null);
    paths = NO_PATHS;
  }
}
