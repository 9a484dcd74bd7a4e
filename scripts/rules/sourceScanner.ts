/** Scans TypeScript sources for the two places where rules are cited: comments and test titles. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

export interface Source {
  /** Relative to the project root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

/** Reads every TypeScript file under `root/folder`, sorted by path. */
export function readSources(root: string, folder: string): Source[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .sort()
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
}

function parse({ path, text }: Source): ts.SourceFile {
  return ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true);
}

function isTextLiteral(node: ts.Node): boolean {
  return (
    ts.isStringLiteralLike(node) ||
    ts.isTemplateHead(node) ||
    ts.isTemplateMiddleOrTemplateTail(node) ||
    ts.isRegularExpressionLiteral(node)
  );
}

/**
 * Blanks out string, template and regex literals, so that any remaining rule id is in a comment. Ids that are
 * only printed do not count as citations.
 */
export function withoutLiterals(source: Source): string {
  let text = source.text;
  const visit = (node: ts.Node): void => {
    if (!isTextLiteral(node)) {
      ts.forEachChild(node, visit);
      return;
    }
    const blank = ' '.repeat(node.end - node.getStart());
    text = text.slice(0, node.getStart()) + blank + text.slice(node.end);
  };
  visit(parse(source));
  return text;
}

const TEST_FUNCTIONS = ['it', 'test'];
const SKIP_MODIFIERS = ['skip', 'todo', 'fails'];

/**
 * Splits a callee such as `it`, `describe.skip` or `test.each([...])` into its names, such as `['test',
 * 'each']`.
 */
function calleeNames(callee: ts.Expression): string[] {
  if (ts.isIdentifier(callee)) return [callee.text];
  if (ts.isPropertyAccessExpression(callee)) return [...calleeNames(callee.expression), callee.name.text];
  return ts.isCallExpression(callee) ? calleeNames(callee.expression) : [];
}

function titleOf(call: ts.CallExpression): string | null {
  const [first, body] = call.arguments;
  if (first === undefined || body === undefined) return null;
  if (ts.isStringLiteralLike(first)) return first.text;
  return ts.isTemplateExpression(first) ? first.getText().slice(1, -1) : null;
}

/**
 * The title in a row of a table-driven test, such as `'S-CONF-5: a replica twice'`, which replaces `%s`. Null
 * for any other node.
 */
function rowTitle(node: ts.Node): string | null {
  if (!ts.isStringLiteralLike(node) || !/^[SR]-[A-Z0-9-]+: /.test(node.text)) return null;
  const isTitle = ts.isCallExpression(node.parent) && titleOf(node.parent) === node.text;
  return isTitle ? null : node.text;
}

/**
 * The titles of all tests that are not skipped, each prefixed with the titles of its enclosing `describe`
 * blocks.
 */
export function testTitles(source: Source): string[] {
  const titles: string[] = [];
  const hasTable = source.text.includes('.each(');
  const visit = (node: ts.Node, parentTitle: string): void => {
    let fullTitle = parentTitle;
    if (ts.isCallExpression(node)) {
      const [name = '', ...modifiers] = calleeNames(node.expression);
      const title = titleOf(node);
      if (title !== null && (name === 'describe' || TEST_FUNCTIONS.includes(name))) {
        if (modifiers.some((modifier) => SKIP_MODIFIERS.includes(modifier))) return;
        fullTitle = parentTitle === '' ? title : `${parentTitle} › ${title}`;
        if (name !== 'describe') titles.push(fullTitle);
      }
    }
    const row = hasTable ? rowTitle(node) : null;
    if (row !== null) titles.push(row);
    ts.forEachChild(node, (child) => visit(child, fullTitle));
  };
  visit(parse(source), '');
  return titles;
}
