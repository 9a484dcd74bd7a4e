/** Markdown → its headings, texts and blocks of code, one after the other. */
import type { Nodes, Root } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';

export interface Piece {
  readonly kind: 'heading' | 'item' | 'text' | 'code';
  /** As it is written, without its marks. */
  readonly text: string;
  readonly line: number;
  /** Of code, in lower case; empty: none. */
  readonly language: string;
}

function written({ position }: Nodes, source: string): string {
  return source.slice(position!.start.offset, position!.end.offset);
}

/** The first line of what is in a block; a fence stands before it. */
function codeLine(node: Extract<Nodes, { type: 'code' }>, source: string): number {
  const isFenced = /^(?:`{3}|~{3})/.test(written(node, source));
  return node.position!.start.line + (isFenced ? 1 : 0);
}

function collect(node: Nodes, source: string, pieces: Piece[]): void {
  const line = node.position?.start.line ?? 1;
  const piece = (kind: Piece['kind'], text: string) => pieces.push({ kind, text, line, language: '' });
  switch (node.type) {
    case 'heading':
      piece('heading', written(node, source).replace(/^#+\s*|\s*#+$|\n[=-]+$/g, ''));
      return;
    case 'paragraph':
    case 'html':
      // A page of a wiki may hold its headings in bold.
      piece(/^\*\*[^*]+\*\*:?$/.test(written(node, source)) ? 'heading' : 'text', written(node, source));
      return;
    case 'code':
      pieces.push({
        kind: 'code',
        text: node.value,
        line: codeLine(node, source),
        language: (node.lang ?? '').toLowerCase(),
      });
      return;
    case 'listItem':
      piece('item', '');
      for (const child of node.children) collect(child, source, pieces);
      return;
    default:
      if ('children' in node) for (const child of node.children) collect(child, source, pieces);
  }
}

export function piecesOf(source: string): readonly Piece[] {
  const root: Root = fromMarkdown(source);
  const pieces: Piece[] = [];
  collect(root, source, pieces);
  return pieces;
}
