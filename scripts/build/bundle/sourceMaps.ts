import { readFileSync, writeFileSync } from 'node:fs';
import { decode, encode, type SourceMapSegment } from '@jridgewell/sourcemap-codec';

/**
 * Keeps only what a stack trace needs: the file, and for our own sources the line. esbuild maps every token,
 * which makes a map as large as its code.
 */
export function reduceSourceMap(file: string): void {
  const map: { sources: string[]; mappings: string } = JSON.parse(readFileSync(file, 'utf8'));
  const isOwn = map.sources.map((source) => !source.includes('node_modules/'));
  const startsLine = ([, source = 0, line]: SourceMapSegment, previous?: SourceMapSegment): boolean =>
    source !== previous?.[1] || (isOwn[source]! && line !== previous[2]);
  const lines = decode(map.mappings).map((segments) =>
    segments
      .filter((segment, index) => startsLine(segment, segments[index - 1]))
      .map((segment) => segment.slice(0, 4) as SourceMapSegment),
  );
  writeFileSync(file, JSON.stringify({ ...map, names: [], mappings: encode(lines) }));
}
