/** Draws the random numbers of simulated code from the run's seed. They are not secret. */
import crypto from 'node:crypto';
import type { SimulatedContext } from '../runtime/context.ts';
import { real } from '../runtime/realTimers.ts';
import { patch } from './patch.ts';

type Bytes = ArrayBuffer | ArrayBufferView;
type Callback = (error: null, value: unknown) => void;

/** Uniform in [0, 1), with 53 bits. */
function fraction({ run }: SimulatedContext): number {
  return ((run.drawUint32() >>> 5) * 2 ** 26 + (run.drawUint32() >>> 6)) / 2 ** 53;
}

/** `offset` and `size` count elements, as in `crypto.randomFillSync`. */
function fill<Target extends Bytes>(
  { run }: SimulatedContext,
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const unit = Number(Reflect.get(target, 'BYTES_PER_ELEMENT') ?? 1);
  const whole = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  const bytes = whole.subarray(offset * unit, size === undefined ? undefined : (offset + size) * unit);
  for (let at = 0; at < bytes.length; at++) bytes[at] = run.drawUint32();
  return target;
}

function uuid(context: SimulatedContext): string {
  const bytes = fill(context, Buffer.alloc(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function integer(context: SimulatedContext, first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || max <= min)
    throw new RangeError(`randomInt needs integers with min < max. Received ${min} and ${max}`);
  return min + Math.floor(fraction(context) * (max - min));
}

/** Patches a function that returns its result, or passes it to a callback if the last argument is one. */
function patchWithCallback(name: string, draw: Parameters<typeof patch>[2]): void {
  patch(crypto, name, (context, ...args) => {
    const callback: Callback | null = typeof args.at(-1) === 'function' ? args.pop() : null;
    const value = draw(context, ...args);
    if (callback === null) return value;
    real.nextTick(callback, null, value);
    return undefined;
  });
}

export function patchRandomness(): void {
  patch(Math, 'random', fraction);
  patchWithCallback('randomBytes', (context, size) => fill(context, Buffer.alloc(size)));
  patchWithCallback('randomFill', fill);
  patchWithCallback('randomInt', integer);
  patch(crypto, 'randomFillSync', fill);
  patch(crypto, 'randomUUID', uuid);
  patch(crypto.webcrypto, 'randomUUID', uuid);
  patch(crypto.webcrypto, 'getRandomValues', (context, target) => fill(context, target));
}
