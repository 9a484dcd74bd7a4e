/** Warns of Markdown that a lesson does not render. */
import type { Nodes } from 'mdast';
import { addWarning, fileStart, type Problems } from '../util/parsing/problems.ts';

/** Extensions of Markdown, which the parser takes for text. */
const EXTENSIONS = [
  ['a table', /^(?=.*\|)(?=.*-)[ |:-]+$/m],
  ['strikethrough', /~~\S.*~~/],
  ['a footnote', /\[\^[^\]\s]+\]/],
  ['a formula', /\$\$/],
  ['an alert box', /^(?:\[![A-Z]+\]|:::)/],
] as const;

function unrenderedKindOf(node: Nodes): string | undefined {
  switch (node.type) {
    case 'html':
      return 'HTML';
    case 'image':
    case 'imageReference':
      return 'an image';
    case 'thematicBreak':
      return 'a horizontal rule';
    case 'break':
      return 'a line break';
    case 'code':
      return node.lang === 'mermaid' ? 'a diagram' : undefined;
    case 'link':
    case 'definition':
      return /^https?:\/\//i.test(node.url) ? undefined : 'a link without http(s)';
    case 'text':
      return EXTENSIONS.find(([, pattern]) => pattern.test(node.value))?.[0];
    default:
      return undefined;
  }
}

export function warnOfUnrenderedMarkdown(nodes: readonly Nodes[], file: string, problems: Problems): void {
  for (const node of nodes) {
    if ('children' in node) warnOfUnrenderedMarkdown(node.children, file, problems);
    const kind = unrenderedKindOf(node);
    const isClosingTag = node.type === 'html' && node.value.startsWith('</');
    if (kind === undefined || isClosingTag) continue;
    const { line, column } = node.position!.start;
    addWarning(problems, { ...fileStart(file), line, column }, `a lesson does not render ${kind}`, {
      expected: 'paragraphs, headings, emphasis, code, lists, quotes or http(s) links',
    });
  }
}
