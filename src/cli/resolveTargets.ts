import { isClusterUrl } from '../input/snapshot/connectionOptions.ts';
import { resolveExample } from '../util/parsing/examples.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { isStream } from '../util/parsing/streamPaths.ts';
import type { Command, CommandRequest } from './command.ts';
import { INPUT_KEYS } from './commandPaths.ts';
import { URL_OPTION_NAMES } from './options/urlOptions.ts';
import type { Output } from './printing.ts';
import { UsageError } from './usageError.ts';

function resolved(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(resolved);
  return typeof value === 'string' ? resolveExample(value) : value;
}

/** Replaces each `example:` target by its path. Output shows the name again. */
function withExamplePaths(request: CommandRequest): CommandRequest {
  const inputs = Object.entries(request).filter(([key]) => INPUT_KEYS.includes(key));
  return { ...request, ...Object.fromEntries(inputs.map(([key, value]) => [key, resolved(value)])) };
}

/** Whether it is a scenario that was saved from standard input, which its replay reads again. */
function refersToInput(target: string): boolean {
  const opened = /\.ya?ml$/.test(target) ? readText(target) : null;
  if (opened === null || 'error' in opened) return false;
  return /^deployment:(?:\n .*)*? ["']?-["']?$/m.test(opened.text);
}

const URL_WITH_LOGIN = /^[a-z][\w+.-]+:\/\/.*@/is;
/** The fields of a request that may hold the URL of a cluster. */
const URL_FIELDS: readonly string[] = ['target', 'targets', 'url'];

/** Anywhere else, it would be taken for the name of a file, and be printed. */
function rejectMisplacedLogins(request: CommandRequest): void {
  const values: unknown[] = Object.entries(request).flatMap(([key, value]) =>
    URL_FIELDS.includes(key) ? [] : value,
  );
  if (!values.some((value) => typeof value === 'string' && URL_WITH_LOGIN.test(value))) return;
  throw new UsageError(
    'error: a URL with a login was given in the place of a file or a name\nFix: Save the cluster with sentinelsim snapshot URL, and pass the folder.',
  );
}

/** Makes every target readable as a file: a built-in example, a pipe, or the URL of a running cluster. */
export async function resolveTargets(
  command: Command,
  parsed: CommandRequest,
  output: Output,
): Promise<CommandRequest> {
  rejectMisplacedLogins(parsed);
  const request = withExamplePaths(parsed);
  const { target = '', targets = [target], file = [] } = request;
  const streams = (command.deploymentPaths?.(request) ?? [...targets, ...file]).filter(isStream);
  if (targets.some(refersToInput)) streams.push('-');
  if (streams.length > 0) (await import('./streamTargets.ts')).readStreamTargets(command, request, streams);
  if (targets.some(isClusterUrl))
    return (await import('./takeSnapshot.ts')).withSnapshots(command, request, output);
  const option = command.takesUrl && URL_OPTION_NAMES.find((name) => name in request);
  if (option) throw new UsageError(`error: --${option} applies only to a redis:// or rediss:// URL`);
  return request;
}
