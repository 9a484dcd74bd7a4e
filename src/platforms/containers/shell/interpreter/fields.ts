/** The last steps of expanding a word: splitting it at `$IFS`, and matching file names. */
import { escapeGlob, globRegex } from '../common/patterns.ts';
import type { Shell } from './shell.ts';

/** Only `expanded` text is split. A `break` separates the elements of `$@`. */
export interface Piece {
  readonly kind: 'literal' | 'quoted' | 'expanded' | 'break';
  readonly text: string;
}

export const separatorsOf = ({ state }: Shell): string => state.env.get('IFS') ?? ' \t\n';

export function joinPieces(pieces: readonly Piece[], escapeQuoted?: (text: string) => string): string {
  let joined = '';
  for (const { kind, text } of pieces)
    joined += escapeQuoted && kind === 'quoted' ? escapeQuoted(text) : text;
  return joined;
}

/** `starts` gets the offset of each field in the joined text. */
export function splitFields(pieces: readonly Piece[], separators: string, starts?: number[]): Piece[][] {
  const fields: Piece[][] = [];
  let place: 'field' | 'blank' | 'start' = 'start';
  let offset = 0;
  const add = (piece: Piece, at: number) => {
    if (place !== 'field') {
      fields.push([]);
      starts?.push(offset + at);
    }
    fields.at(-1)!.push(piece);
    place = 'field';
  };
  const split = ({ kind, text }: Piece) => {
    for (let start = 0, end = 0; end <= text.length; end++) {
      const letter = text[end];
      if (letter !== undefined && !separators.includes(letter)) continue;
      const isDelimiter = letter !== undefined && !' \t\n'.includes(letter);
      if (end > start || (isDelimiter && place === 'start'))
        add({ kind, text: text.slice(start, end) }, start);
      if (isDelimiter) place = 'start';
      else if (letter !== undefined && place === 'field') place = 'blank';
      start = end + 1;
    }
  };
  for (const piece of pieces) {
    if (piece.kind === 'break') place = 'start';
    else if (piece.kind === 'expanded') split(piece);
    else add(piece, 0);
    offset += piece.text.length;
  }
  return fields;
}

const isPattern = (text: string) => /[*?]|\[.+\]|[+@!]\(/s.test(text.replace(/\\./gs, '_'));

export const hasPattern = (field: readonly Piece[]): boolean =>
  field.some(({ kind, text }) => kind !== 'quoted' && /[*?[(]/.test(text)) &&
  isPattern(joinPieces(field, escapeGlob));

export async function matchFiles(
  { state, process: { fs } }: Shell,
  field: readonly Piece[],
): Promise<string[]> {
  const { cwd, options } = state;
  let paths = [''];
  for (const [index, segment] of joinPieces(field, escapeGlob).split('/').entries()) {
    const next: string[] = [];
    for (const folder of index === 0 ? paths : paths.map((path) => `${path}/`)) {
      if (isPattern(segment)) {
        const regex = globRegex(segment, options.has('extglob'));
        for (const name of await fs.readdir(fs.resolvePath(cwd, folder)).catch(() => []))
          if (regex.test(name) && (name[0] !== '.' || segment[0] === '.' || options.has('dotglob')))
            next.push(folder + name);
      } else {
        const path = folder + segment.replace(/\\(.)/gs, '$1');
        const stat = await fs.stat(fs.resolvePath(cwd, path)).catch(() => null);
        if (path === '' || (segment === '' ? stat?.isDirectory : stat)) next.push(path);
      }
    }
    paths = next;
  }
  return paths.length > 0 || options.has('nullglob') ? paths.sort() : [joinPieces(field)];
}
