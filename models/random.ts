/**
 * Luck is named by what it decides, never by the order in which it is asked for: one more draw in one place moves nothing
 * elsewhere. Repeated draws use a stream; a single draw uses {@link bitsOf} a name, or {@link bitsAt} an instant.
 * Integers only in the interface; the state of a stream is four 32-bit integers of plain data (sfc32).
 */
export type RandomStream = [number, number, number, number];

const FNV_OFFSET = 0x811c9dc5 | 0;
const FNV_PRIME = 0x01000193;

/** FNV-1a over UTF-16 code units: spreads a stream's name over 32 bits. */
function hashName(name: string, seed: number): number {
  let hash = FNV_OFFSET ^ seed;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), FNV_PRIME);
  return hash;
}

/** Spreads every bit over all 32 (the finalizer of a hash). */
export function mix(bits: number): number {
  let mixed = Math.imul(bits ^ (bits >>> 16), 0x7feb352d);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x846ca68b);
  return mixed ^ (mixed >>> 16);
}

/** The 32 random bits of a name, in the run with this seed. */
export function bitsOf(seed: number, name: string): number {
  const high = Math.floor(seed / 0x100000000);
  return mix(hashName(name, mix(seed ^ high)));
}

/** The 32 random bits of an instant, of whatever `luck` belongs to. */
export function bitsAt(luck: number, timeUs: number): number {
  return mix(mix(timeUs ^ luck) + luck);
}

/** Random bits as a uniform integer in `0 .. bound-1`; `bound` must be in `1 .. 2^32`. */
export function below(bits: number, bound: number): number {
  return Math.floor(((bits >>> 0) / 0x100000000) * bound);
}

/** A range of integers, both ends included. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

/** Random bits as a uniform integer in `range`. */
export function within(bits: number, range: Range): number {
  return range.min + below(bits, range.max - range.min + 1);
}

/** The stream called `name` of the run with this seed; equal arguments give equal streams. */
export function createStream(seed: number, name: string): RandomStream {
  const high = Math.floor(seed / 0x100000000) >>> 0;
  const stream: RandomStream = [hashName(name, seed), hashName(name, ~seed), seed ^ high, 1];
  for (let i = 0; i < 12; i++) drawUint32(stream);
  return stream;
}

/** The next 32 random bits as an unsigned integer. */
export function drawUint32(stream: RandomStream): number {
  const sum = (((stream[0] + stream[1]) | 0) + stream[3]) | 0;
  stream[3] = (stream[3] + 1) | 0;
  stream[0] = stream[1] ^ (stream[1] >>> 9);
  stream[1] = (stream[2] + (stream[2] << 3)) | 0;
  stream[2] = (((stream[2] << 21) | (stream[2] >>> 11)) + sum) | 0;
  return sum >>> 0;
}

/** A uniform integer in `0 .. bound-1`; `bound` must be in `1 .. 2^32`. */
export function drawBelow(stream: RandomStream, bound: number): number {
  return below(drawUint32(stream), bound);
}

/** A uniform integer in `range`. */
export function drawFrom(stream: RandomStream, range: Range): number {
  return within(drawUint32(stream), range);
}

/** Byte → two digits: V8 takes long to write a number in base 16. */
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** 40 lowercase hexadecimal characters, as Redis makes run ids and replication ids. */
export function drawHexId(stream: RandomStream): string {
  let id = '';
  for (let i = 0; i < 5; i++) {
    const bits = drawUint32(stream);
    id += `${HEX[bits >>> 24]}${HEX[(bits >>> 16) & 255]}${HEX[(bits >>> 8) & 255]}${HEX[bits & 255]}`;
  }
  return id;
}
