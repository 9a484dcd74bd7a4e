import { NO_WORKER } from './cli.ts';

/** A host for a command or one of its stages. It collects the output in `printed`, and has no worker processes. */
export function commandHost({ signal = new AbortController().signal, isTTY = false, onOut, onError } = {}) {
  const printed = { out: '', err: '' };
  const stream = (name, onText) => ({
    isTTY,
    once() {},
    write(text: string) {
      printed[name] += text;
      onText?.(text);
      return true;
    },
  });
  const output = { out: stream('out', onOut), err: stream('err', onError), colour: false };
  return { printed, output, worker: NO_WORKER, interrupted: signal };
}
