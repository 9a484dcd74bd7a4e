/** Formats tables and `--format` templates as Docker does. */
import { alignColumns } from '../../../../util/text/columns.ts';

/** Formats rows as aligned columns, three spaces apart. */
export function formatColumns(rows: readonly (readonly string[])[]): string {
  return alignColumns(rows, 3)
    .map((line) => `${line}\n`)
    .join('');
}

/** Replaces each `{{if .Field}}...{{else}}...{{end}}` in a template with the branch that applies. */
export function resolveConditionals(template: string, fields: Readonly<Record<string, string>>): string {
  return template.replace(
    /\{\{-?\s*if\s+\.([\w.]+)\s*-?\}\}(.*?)(?:\{\{-?\s*else\s*-?\}\}(.*?))?\{\{-?\s*end\s*-?\}\}/gs,
    (_, name: string, then: string, otherwise = '') => (fields[name] ? then : otherwise),
  );
}

/**
 * Fills in a template such as `{{.Names}}\t{{.Status}}`, including fields inside `range` or after a function
 * name.
 */
export function fillTemplate(template: string, fields: Readonly<Record<string, string>>): string {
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

/** Renders a template once per row. A template that starts with `table` also gets a header line. */
export function renderTemplateRows(
  template: string,
  rows: readonly Readonly<Record<string, string>>[],
): string {
  const isTable = /^table\s/.test(template);
  const rowTemplate = template.replace(/^table\s+/, '');
  const lines = rows.map((row) => fillTemplate(rowTemplate, row));
  if (!isTable) return lines.map((line) => `${line}\n`).join('');
  const names = [...rowTemplate.matchAll(/\.(\w+)\s*\}\}/g)].map(([, name = '']) => name.toUpperCase());
  return formatColumns([names, ...lines.map((line) => line.split('\t'))]);
}
