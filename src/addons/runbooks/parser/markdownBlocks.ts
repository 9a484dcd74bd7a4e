/** Flattens a Markdown document into a list of headings, list item starts, paragraphs and code blocks. */
import type { Nodes, Root } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';

export interface MarkdownBlock {
  readonly kind: 'heading' | 'item' | 'text' | 'code';
  /** The source text, without heading markers or code fences. */
  readonly text: string;
  readonly line: number;
  /** Language of a code block, in lower case. Empty if there is none. */
  readonly language: string;
}

/** The language of inline code that ends a paragraph, alone or after a colon. */
export const INLINE = 'inline';

function sourceTextOf({ position }: Nodes, source: string): string {
  return source.slice(position!.start.offset, position!.end.offset);
}

/**
 * Returns the number of a code block's first content line, which follows the opening fence if there is one.
 */
function firstCodeLine(node: Extract<Nodes, { type: 'code' }>, source: string): number {
  const isFenced = /^(?:`{3}|~{3})/.test(sourceTextOf(node, source));
  return node.position!.start.line + (isFenced ? 1 : 0);
}

function collectBlocks(node: Nodes, source: string, blocks: MarkdownBlock[]): void {
  const line = node.position?.start.line ?? 1;
  const addBlock = (kind: MarkdownBlock['kind'], text: string) =>
    blocks.push({ kind, text, line, language: '' });
  switch (node.type) {
    case 'heading':
      addBlock('heading', sourceTextOf(node, source).replace(/^#+\s*|\s*#+$|\n[=-]+$/g, ''));
      return;
    case 'paragraph':
    case 'html': {
      // Wiki pages often use a bold paragraph as a heading.
      addBlock(
        /^\*\*[^*]+\*\*:?$/.test(sourceTextOf(node, source)) ? 'heading' : 'text',
        sourceTextOf(node, source),
      );
      const last = node.type === 'paragraph' ? node.children.at(-1) : undefined;
      const before =
        last === undefined ? '' : source.slice(node.position!.start.offset, last.position!.start.offset);
      if (last?.type === 'inlineCode' && /(?:^|[:：\n])[\s*]*$/.test(before))
        blocks.push({ kind: 'code', text: last.value, line: last.position!.start.line, language: INLINE });
      return;
    }
    case 'code':
      blocks.push({
        kind: 'code',
        text: node.value,
        line: firstCodeLine(node, source),
        language: (node.lang ?? '').toLowerCase(),
      });
      return;
    case 'listItem':
      addBlock('item', '');
      for (const child of node.children) collectBlocks(child, source, blocks);
      return;
    default:
      if ('children' in node) for (const child of node.children) collectBlocks(child, source, blocks);
  }
}

export function parseMarkdownBlocks(source: string): readonly MarkdownBlock[] {
  const root: Root = fromMarkdown(source);
  const blocks: MarkdownBlock[] = [];
  collectBlocks(root, source, blocks);
  return blocks;
}
