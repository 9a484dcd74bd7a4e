/**
 * Extracts the user-visible text fragments of a source file, so that a test can check that each appears in
 * some output.
 */
import { readFileSync } from 'node:fs';
import ts from 'typescript';

const MIN_FRAGMENT_LENGTH = 12;

/** Returns the fixed parts of all string and template literals in a file that look like prose. */
export function textFragmentsOf(file: string): string[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true);
  const fragments: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) return;
    if (ts.isStringLiteralLike(node) || ts.isTemplateHead(node) || ts.isTemplateMiddleOrTemplateTail(node)) {
      fragments.push(node.text.trim());
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return fragments.filter((text) => text.length >= MIN_FRAGMENT_LENGTH && text.includes(' '));
}
