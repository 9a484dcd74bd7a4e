import { distFile } from '../../src/util/distFile.ts';

export const NO_WORKER = new URL('no-worker.js', import.meta.url);

const ignore = (_text: string) => {};

/** A host for a command or one of its stages. It collects the output in `printed`, and has no worker processes. */
export function commandHost({
  signal = new AbortController().signal,
  isTTY = false,
  onOut = ignore,
  onError = ignore,
} = {}) {
  const printed = { out: '', err: '' };
  const stream = (name: 'out' | 'err', onText: typeof ignore) => ({
    isTTY: isTTY && name === 'err',
    once() {},
    write(text: string) {
      printed[name] += text;
      onText(text);
      return true;
    },
  });
  const output = { out: stream('out', onOut), err: stream('err', onError), colour: false };
  return { printed, output, worker: NO_WORKER, labFolder: distFile('lab/'), interrupted: signal };
}
