/** The templates of `kubectl -o jsonpath`: fields, indexes, `[*]`, equality filters, `range` and quoted text. */
import { Unsimulated } from './request.ts';

const STEP = /\.((?:\\.|[\w/-])+)|\[(\*|-?\d+|\?\(@(.+?)\s*==\s*["'](.*?)["']\))\]/y;

const unknown = (): Unsimulated => new Unsimulated("this field of kubectl's output");

/** A field that the simulated object lacks may exist in a real one, so the call is skipped. */
function fieldOf(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) throw unknown();
  return (value as Record<string, unknown>)[name];
}

export function evaluatePath(path: string, root: unknown): unknown[] {
  const text = path.replace(/^[$@]/, '').replace(/^\.$/, '');
  let values = [root];
  for (let at = 0; at < text.length; ) {
    STEP.lastIndex = at;
    const match = STEP.exec(text);
    if (match === null) throw unknown();
    const [whole, name, index, filter, wanted] = match;
    at += whole.length;
    values = values.flatMap((value) => {
      if (name !== undefined) return [fieldOf(value, name.replaceAll('\\', ''))];
      if (!Array.isArray(value)) throw unknown();
      if (filter !== undefined)
        return value.filter((item) => String(evaluatePath(filter, item)[0]) === wanted);
      return index === '*' ? value : value.slice(Number(index)).slice(0, 1);
    });
  }
  return values;
}

const textOf = (value: unknown) => (typeof value === 'object' ? JSON.stringify(value) : String(value));

function render(parts: readonly string[], root: unknown): string {
  let output = '';
  for (let at = 0; at < parts.length; at++) {
    const [, expression] = /^\{\s*(.*?)\s*\}$/s.exec(parts[at]!) ?? [];
    if (expression === undefined) output += parts[at];
    else if (/^["']/.test(expression))
      output += expression.slice(1, -1).replaceAll('\\n', '\n').replaceAll('\\t', '\t');
    else if (expression.startsWith('range ')) {
      let end = at + 1;
      for (let depth = 1; end < parts.length; end++) {
        depth += Number(/^\{\s*range /.test(parts[end]!)) - Number(/^\{\s*end\s*\}$/.test(parts[end]!));
        if (depth === 0) break;
      }
      const body = parts.slice(at + 1, end);
      for (const item of evaluatePath(expression.slice('range '.length).trim(), root))
        output += render(body, item);
      at = end;
    } else output += evaluatePath(expression, root).map(textOf).join(' ');
  }
  return output;
}

export function renderJsonPath(template: string, root: unknown): string {
  return render(template.match(/\{[^{}]*\}|[^{]+/g) ?? [], root);
}
