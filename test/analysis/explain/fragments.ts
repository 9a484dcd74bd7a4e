/** What a source file may say to a person, for tests that it is said somewhere. */
import { readFileSync } from 'node:fs';
import ts from 'typescript';

const SHORTEST = 12;

/** The fixed parts of all texts in a file that a person could read. */
export function fragmentsOf(file: string): string[] {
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
  return fragments.filter((text) => text.length >= SHORTEST && text.includes(' '));
}
