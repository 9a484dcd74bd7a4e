/** Commands on the bits of strings. Bit 0 is the highest bit of the first byte. */
import type { Reply } from '../../commands.ts';
import { array, bulk, integer, SYNTAX } from '../../replies.ts';
import { choiceArg } from './arguments.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { int64Arg, int64Reply, integerArg, integerIn, rangeArg } from './numbers.ts';
import { byteRange, padded } from './strings.ts';

const BAD_OFFSET = 'ERR bit offset is not an integer or out of range';

/** Beyond the end all bits are 0. */
const bitAt = (text: string, offset: number) =>
  (text.charCodeAt(Math.floor(offset / 8)) >> (7 - (offset % 8))) & 1;

function withBit(text: string, offset: number, bit: number): string {
  if (bitAt(text, offset) === bit) return text;
  const at = Math.floor(offset / 8);
  return (
    text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ (128 >> (offset % 8))) + text.slice(at + 1)
  );
}

/** @param fieldBits allows `#n`, the offset of the nth field of this width */
function offsetArg(data: Database, text: string, fieldBits = 0): number {
  const isIndex = fieldBits > 0 && text.startsWith('#');
  const offset = isIndex ? integerArg(text.slice(1), BAD_OFFSET) * fieldBits : integerArg(text, BAD_OFFSET);
  return offset < 0 || (!data.isReplay && offset / 8 >= data.setting('proto-max-bulk-len'))
    ? fail(BAD_OFFSET)
    : offset;
}

const countsBits = (unit = 'byte') => choiceArg(unit, ['bit', 'byte']) === 'bit';

/** A half-open range of bit offsets. */
function bitRange(text: string, first: number, last: number, inBits: boolean): readonly [number, number] {
  if (inBits) return byteRange(first, last, 8 * text.length);
  const [from, to] = byteRange(first, last, text.length);
  return [8 * from, 8 * to];
}

const bitcount: DataCommand = (data, [key, ...range]) => {
  const text = data.get(key!, 'string');
  if (text === null) return integer(0);
  if (range.length === 1 || range.length > 3) fail(SYNTAX);
  const [first, last] = [integerArg(range[0] ?? '0'), integerArg(range[1] ?? '-1')];
  if (first < 0 && first > last) return integer(0);
  const [from, to] = bitRange(text, first, last, countsBits(range[2]));
  let count = 0;
  for (let offset = from; offset < to; offset++) count += bitAt(text, offset);
  return integer(count);
};

const bitpos: DataCommand = (data, [key, wanted, ...range]) => {
  const bit = integerArg(wanted);
  if (bit !== 0 && bit !== 1) fail('ERR The bit argument must be 1 or 0.');
  const text = data.get(key!, 'string');
  if (text === null) return integer(bit === 1 ? -1 : 0);
  if (range.length > 3) fail(SYNTAX);
  const first = integerArg(range[0] ?? '0');
  const inBits = countsBits(range[2]);
  const [from, to] = bitRange(text, first, integerArg(range[1] ?? '-1'), inBits);
  for (let offset = from; offset < to; offset++) if (bitAt(text, offset) === bit) return integer(offset);
  // Without an end, the string counts as padded with zeros.
  return integer(bit === 0 && range.length < 2 && from < to ? to : -1);
};

const OPERATORS = {
  and: (bytes: number[]) => bytes.reduce((one, other) => one & other),
  or: (bytes: number[]) => bytes.reduce((one, other) => one | other),
  xor: (bytes: number[]) => bytes.reduce((one, other) => one ^ other),
  not: ([byte]: number[]) => byte! ^ 255,
};

const bitop: DataCommand = (data, [word, target = '', ...keys]) => {
  const operator = choiceArg(word, ['and', 'or', 'xor', 'not']);
  if (operator === 'not' && keys.length > 1) fail('ERR BITOP NOT must be called with a single source key.');
  const sources = keys.map((key) => data.get(key, 'string') ?? '');
  const length = sources.reduce((longest, source) => Math.max(longest, source.length), 0);
  let result = '';
  for (let at = 0; at < length; at++) {
    result += String.fromCharCode(OPERATORS[operator](sources.map((source) => source.charCodeAt(at) || 0)));
  }
  if (length === 0) data.delete(target);
  else data.store(target, result, 'set');
  return integer(length);
};

interface FieldOperation {
  readonly name: string;
  readonly isSigned: boolean;
  readonly bits: number;
  readonly offset: number;
  readonly operand: bigint;
  readonly overflow: string;
}

function fieldOperations(data: Database, words: readonly string[]): FieldOperation[] {
  const operations: FieldOperation[] = [];
  let overflow = 'wrap';
  for (let at = 0; at < words.length; ) {
    const name = choiceArg(words[at], ['get', 'set', 'incrby', 'overflow']);
    const length = { overflow: 2, get: 3, set: 4, incrby: 4 }[name];
    if (at + length > words.length) fail(SYNTAX);
    const [, type = '', offset = '', operand = '0'] = words.slice(at, at + length);
    at += length;
    if (name === 'overflow') {
      overflow = type.toLowerCase();
      if (!['wrap', 'sat', 'fail'].includes(overflow)) fail('ERR Invalid OVERFLOW type specified');
      continue;
    }
    const [isSigned, bits] = [type.startsWith('i'), integerIn(type.slice(1)) ?? 0];
    if (!/^[iu]/.test(type) || bits < 1 || bits > (isSigned ? 64 : 63)) {
      fail(
        'ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.',
      );
    }
    operations.push({
      name,
      isSigned,
      bits,
      offset: offsetArg(data, offset, bits),
      operand: int64Arg(operand),
      overflow,
    });
  }
  return operations;
}

const wrap = ({ isSigned, bits }: FieldOperation, value: bigint) =>
  isSigned ? BigInt.asIntN(bits, value) : BigInt.asUintN(bits, value);

function readField(text: string, field: FieldOperation): bigint {
  let value = 0n;
  for (let at = 0; at < field.bits; at++) value = 2n * value + BigInt(bitAt(text, field.offset + at));
  return wrap(field, value);
}

/** Returns null if the value overflows and must not be written. */
function newFieldValue(field: FieldOperation, old: bigint): bigint | null {
  const { name, isSigned, bits, operand, overflow } = field;
  const value = name === 'incrby' ? old + operand : isSigned ? operand : BigInt.asUintN(64, operand);
  if (overflow === 'wrap' || wrap(field, value) === value) return wrap(field, value);
  if (overflow === 'fail') return null;
  const max = 2n ** BigInt(isSigned ? bits - 1 : bits) - 1n;
  return value > max ? max : wrap(field, max + 1n);
}

function bitfield(isReadOnly: boolean): DataCommand {
  return (data, [key = '', ...words]) => {
    const operations = fieldOperations(data, words);
    const writes = operations.filter(({ name }) => name !== 'get');
    if (isReadOnly && writes.length > 0) fail('ERR BITFIELD_RO only supports the GET subcommand');
    const old = data.get(key, 'string') ?? '';
    let text = writes.reduce(
      (grown, { offset, bits }) => padded(data, grown, Math.ceil((offset + bits) / 8)),
      old,
    );
    const replies = operations.map((field): Reply => {
      const before = readField(text, field);
      if (field.name === 'get') return int64Reply(before);
      const after = newFieldValue(field, before);
      if (after === null) return bulk(null);
      for (let at = 0; at < field.bits; at++) {
        text = withBit(text, field.offset + at, Number((after >> BigInt(field.bits - 1 - at)) & 1n));
      }
      return int64Reply(field.name === 'set' ? before : after);
    });
    storeBits(data, key, old, text);
    return array(replies);
  };
}

function storeBits(data: Database, key: string, old: string, text: string): void {
  if (text === old) return;
  data.put(key, text);
  data.changed(key, 'setbit');
}

export const BIT_COMMANDS: DataCommands = {
  getbit(data, [key, text]) {
    const offset = offsetArg(data, text!);
    return integer(bitAt(data.get(key!, 'string') ?? '', offset));
  },
  setbit(data, [key = '', text = '', value]) {
    const offset = offsetArg(data, text);
    const bit = rangeArg(value, 0n, 1n, 'ERR bit is not an integer or out of range');
    const old = data.get(key, 'string') ?? '';
    storeBits(data, key, old, withBit(padded(data, old, Math.floor(offset / 8) + 1), offset, bit));
    return integer(bitAt(old, offset));
  },
  bitcount,
  bitpos,
  bitop,
  bitfield: bitfield(false),
  bitfield_ro: bitfield(true),
};
