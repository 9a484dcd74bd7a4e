/** Runs the command line. */
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { runCommandLine } from '../../src/main.ts';
import { onIgnoredFlags } from '../../src/util/parsing/ignoredFlags.ts';
import { forgetPasswords } from '../../src/util/text/knownPasswords.ts';

const CLI = resolve('dist/cli.js');
export const NO_WORKER = new URL('no-worker.js', import.meta.url);

function collector() {
  const stream = {
    text: '',
    once() {},
    write(text: string) {
      stream.text += text;
      return true;
    },
  };
  return stream;
}

let previousCall: Promise<unknown> = Promise.resolve();

/**
 * Runs `work` in this process, where V8 has optimised the simulator already: a new process needs seconds for
 * that. Calls run one after another, because they share the working directory.
 */
export function withOutput<Status>(
  work: (host: Parameters<typeof runCommandLine>[1]) => Promise<Status>,
  { cwd = '.', input = '', isTerminal = false } = {},
) {
  const call = previousCall.then(async () => {
    const [out, err] = [collector(), Object.assign(collector(), isTerminal && { isTTY: true })];
    const originalFolder = process.cwd();
    // A password that an earlier call has seen must not hide one that this call fails to mask.
    forgetPasswords();
    process.chdir(cwd);
    try {
      const status = await work({
        out,
        err,
        input: () => Readable.from([input]) as NodeJS.ReadStream,
        environment: {},
        worker: NO_WORKER,
        onInterrupt() {},
      });
      return { status, out: out.text, err: err.text };
    } finally {
      process.chdir(originalFolder);
      onIgnoredFlags(null);
      forgetPasswords();
    }
  });
  previousCall = call.catch(() => {});
  return call;
}

export const runCli = (args: readonly string[], options = {}) =>
  withOutput((host) => runCommandLine(args, host), options);

/** Runs the built command line in a new process, with only the given environment. */
export function runBuiltCli(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<{ status: number; out: string; err: string }> {
  const options = { encoding: 'utf8', maxBuffer: 1 << 28, env: { NO_COLOR: '1', ...env } } as const;
  return new Promise((done) => {
    execFile(process.execPath, [CLI, ...args], options, (error, out, err) =>
      done({ status: error === null ? 0 : Number(error.code), out, err }),
    );
  });
}
