/** Tables and templates as Docker prints them. */
import { alignColumns } from '../../../util/text/columns.ts';

/** Columns as wide as their widest cell, three blanks apart. */
export function columns(rows: readonly (readonly string[])[]): string {
  return alignColumns(rows, 3)
    .map((line) => `${line}\n`)
    .join('');
}

/** `{{if .State.Health}}{{.State.Health.Status}}{{else}}no check{{end}}` → what holds of it. */
export function withoutConditions(template: string, fields: Readonly<Record<string, string>>): string {
  return template.replace(
    /\{\{-?\s*if\s+\.([\w.]+)\s*-?\}\}(.*?)(?:\{\{-?\s*else\s*-?\}\}(.*?))?\{\{-?\s*end\s*-?\}\}/gs,
    (_, name: string, then: string, otherwise = '') => (fields[name] ? then : otherwise),
  );
}

/** `{{.Names}}\t{{.Status}}`: fields by name, also inside of a range or behind a function. */
export function filled(template: string, fields: Readonly<Record<string, string>>): string {
  return template
    .replace(/\\t/g, '\t')
    .replace(/\\n/g, '\n')
    .replace(/\{\{-?\s*(?:range|with|if|end|else)[^}]*\}\}/g, (block) =>
      block.includes('println') ? '\n' : '',
    )
    .replace(/\{\{-?\s*([^}]*?)\s*-?\}\}/g, (_, expression: string) => {
      const path = /\.([A-Za-z][\w.]*)\s*$/.exec(expression)?.[1] ?? '';
      const json = /^json\b/.test(expression) ? fields[`json ${path}`] : undefined;
      return json ?? fields[path] ?? fields[path.split('.').at(-1)!] ?? '';
    });
}

/** `table {{.Names}}\t{{.Status}}` has a line of headings. */
export function templated(template: string, rows: readonly Readonly<Record<string, string>>[]): string {
  const isTable = /^table\s/.test(template);
  const plain = template.replace(/^table\s+/, '');
  const lines = rows.map((row) => filled(plain, row));
  if (!isTable) return lines.map((line) => `${line}\n`).join('');
  const names = [...plain.matchAll(/\.(\w+)\s*\}\}/g)].map(([, name = '']) => name.toUpperCase());
  return columns([names, ...lines.map((line) => line.split('\t'))]);
}
