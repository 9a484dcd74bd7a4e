/** What `lineinfile`, `blockinfile` and `replace` make of the lines of a file. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { type RenderedLine, textOfLines } from './jinja/render.ts';
import { expandMatch, isYes, replaceMatches, type Unknown, unsupported, withRegex } from './jinja/values.ts';

export interface EditArguments {
  readonly at: Position;
  /** Empty if the task has none of these arguments. */
  text(...names: string[]): string;
  /** Like `text`, but an unknown part becomes a placeholder. */
  lines(...names: string[]): RenderedLine[];
}

type LineEdit = (lines: readonly RenderedLine[], args: EditArguments) => readonly RenderedLine[];

/** Ansible matches a line with its newline, which the last one may lack. */
function withNewline(line: RenderedLine, lines: readonly RenderedLine[]): string {
  return line === lines.at(-1) && !line.isAssumed ? line.text : `${line.text}\n`;
}

function matching(lines: readonly RenderedLine[], pattern: string): RenderedLine[] {
  return withRegex(pattern, '', (regex) =>
    lines.filter((line) => withNewline(line, lines) !== '' && regex.test(withNewline(line, lines))),
  );
}

function insert(
  lines: readonly RenderedLine[],
  added: readonly RenderedLine[],
  args: EditArguments,
): RenderedLine[] {
  const before = args.text('insertbefore');
  const pattern = before || args.text('insertafter') || 'EOF';
  if (pattern === 'BOF') return [...added, ...lines];
  const anchor =
    pattern === 'EOF' ? undefined : matching(lines, pattern).at(isYes(args.text('firstmatch')) ? 0 : -1);
  if (anchor === undefined)
    return [...(lines.at(-1)?.text === '' ? lines.slice(0, -1) : lines), ...added, { text: '', at: args.at }];
  return lines.toSpliced(lines.indexOf(anchor) + Number(before === ''), 0, ...added);
}

const lineinfile: LineEdit = (lines, args) => {
  const added = args.lines('line', 'value');
  const pattern = args.text('regexp', 'regex') || args.text('search_string').replace(/\W/g, '\\$&');
  const equal = lines.filter(({ text }) => text === textOfLines(added));
  const found = pattern === '' ? equal : matching(lines, pattern);
  if (args.text('state') === 'absent') return lines.filter((line) => !found.includes(line));
  const old = found.at(isYes(args.text('firstmatch')) ? 0 : -1);
  const usesGroups = isYes(args.text('backrefs'));
  if (old === undefined) return usesGroups || equal.length > 0 ? lines : insert(lines, added, args);
  for (const line of usesGroups ? added : [])
    line.text = withRegex(pattern, '', (regex) =>
      expandMatch(line.text, regex.exec(withNewline(old, lines))!),
    ).replace(/\n$/, '');
  return lines.toSpliced(lines.indexOf(old), 1, ...added);
};

const blockinfile: LineEdit = (lines, args) => {
  const marker = args.text('marker') || '# {mark} ANSIBLE MANAGED BLOCK';
  const markers = ['begin', 'end'].map((side) => ({
    text: marker.replace('{mark}', args.text(`marker_${side}`) || side.toUpperCase()),
    at: args.at,
  }));
  const [first = -1, last = -1] = markers.map(({ text }) =>
    lines.findLastIndex((line) => line.text === text),
  );
  const block =
    args.text('state') === 'absent' ? [] : [markers[0]!, ...args.lines('block', 'content'), markers[1]!];
  return first < 0 || last <= first
    ? insert(lines, block, args)
    : lines.toSpliced(first, last - first + 1, ...block);
};

const replace: LineEdit = (lines, args) => {
  if (args.text('after', 'before') !== '') unsupported('an argument of replace');
  const added = args.lines('replace');
  const result = withRegex(args.text('regexp'), 'gm', (regex) =>
    replaceMatches(textOfLines(lines), regex, textOfLines(added)),
  );
  const old = new Map(lines.map((line) => [line.text, line]));
  const dependsOn = [...added, ...lines.filter((line) => line.dependsOn && !result.includes(line.text))].find(
    (line) => line.dependsOn,
  )?.dependsOn;
  return result.split('\n').map((text) => old.get(text) ?? { text, at: args.at, dependsOn });
};

export const EDITS: ReadonlyMap<string, LineEdit> = new Map(
  Object.entries({ lineinfile, blockinfile, replace }),
);

/** The lines of a file that has one of two contents. Those that only one has are uncertain. */
export function eitherOf(
  one: readonly RenderedLine[],
  other: readonly RenderedLine[],
  dependsOn: Unknown,
): RenderedLine[] {
  const [inOne, inOther] = [one, other].map((lines) => new Set(lines.map(({ text }) => text)));
  return [
    ...one.map((line) => (inOther!.has(line.text) ? line : { ...line, dependsOn })),
    ...other.filter(({ text }) => !inOne!.has(text)).map((line) => ({ ...line, dependsOn })),
  ];
}
