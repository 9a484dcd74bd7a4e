/** Encodes pixels as a PNG of 256 colours, which is much smaller than the browser's own screenshot. */
import { crc32, deflateSync } from 'node:zlib';

const uint32 = (value: number) => Buffer.from([24, 16, 8, 0].map((shift) => value >>> shift));
const channelsOf = (colour: number) => [...uint32(colour).subarray(1)];

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

/** Keeps the most frequent colours, and replaces each other colour by the nearest of them. */
export function palettePng(rgba: Buffer, width: number): Buffer {
  const pixels = Array.from({ length: rgba.length / 4 }, (_, index) => rgba.readUIntBE(index * 4, 3));
  const counts = new Map<number, number>();
  for (const colour of pixels) counts.set(colour, (counts.get(colour) ?? 0) + 1);
  const colours = [...counts].sort((a, b) => b[1] - a[1]).map(([colour]) => colour);
  const palette = colours.slice(0, 256).map(channelsOf);
  const nearest = (channels: number[]) => {
    const distances = palette.map((entry) => Math.hypot(...entry.map((value, at) => value - channels[at]!)));
    return distances.indexOf(Math.min(...distances));
  };
  const indexes = new Map(colours.map((colour) => [colour, nearest(channelsOf(colour))]));
  // Each row begins with its filter type, 0 for none.
  const rows = pixels.flatMap((colour, at) => [...(at % width === 0 ? [0] : []), indexes.get(colour)!]);
  const EIGHT_BIT_PALETTE = Buffer.from([8, 3, 0, 0, 0]);
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', Buffer.concat([uint32(width), uint32(pixels.length / width), EIGHT_BIT_PALETTE])),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(Buffer.from(rows), { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}
