/**
 * What the live shell's bundle gets in place of promises, the clock, random numbers and Web Crypto. The build
 * injects the exports under the names of those globals.
 */
/// <reference path="./promise-polyfill.d.ts" />

import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import QueuedPromise from 'promise-polyfill';
import { FIRST_START_S } from '../shell/durations.ts';
import type { CreateJustBash } from '../shell/tools/loadJustBash.ts';

/** Defined by the bundle's banner, because esbuild's helpers for `async` are not subject to injection. */
declare function replacePromise(own: unknown): void;

/** The clock and the random numbers of the script that is running. */
export const isolation = { elapsedUs: () => 0, random: () => 0 };

const callbacks: (() => void)[] = [];
Object.assign(QueuedPromise, {
  _immediateFn: (callback: () => void) => callbacks.push(callback),
  _unhandledRejectionFn: () => {},
});
replacePromise(QueuedPromise);

/** Set by whatever loads the bundle, which reads no files itself. */
export const dependencies: { loadJustBash?: () => CreateJustBash } = {};

const loadErrors: unknown[] = [];

/** Replaces `tools/loadJustBash.ts`. `runPromises` throws its error too, because it is no failure of the script. */
export function loadJustBash(): CreateJustBash {
  try {
    return dependencies.loadJustBash!();
  } catch (error) {
    loadErrors.push(error);
    throw error;
  }
}

/** Runs promise callbacks until none is left. */
export function runPromises(): void {
  while (callbacks.length > 0) for (const callback of callbacks.splice(0)) callback();
  if (loadErrors.length > 0) throw loadErrors.splice(0)[0];
}

const elapsedMs = () => Math.floor(isolation.elapsedUs() / 1000);
const unixTimeMs = () => FIRST_START_S * 1000 + elapsedMs();
const random = () => isolation.random();
const digest = async (name: string, data: ArrayBuffer) =>
  (name === 'SHA-1' ? sha1 : sha256)(new Uint8Array(data));

export {
  digest as 'globalThis.crypto.subtle.digest',
  elapsedMs as 'performance.now',
  random as 'Math.random',
  unixTimeMs as 'Date.now',
};
