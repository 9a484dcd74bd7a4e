/**
 * The in-memory shell carries out `server &` before it goes on with the script. Marks around what runs in the background let
 * a server know whether the script waits for it.
 */
import type { Bash } from 'just-bash/browser';
import { isNode, type Node, type Plugin, type Script } from './syntax.ts';

export const BACKGROUND = 'background-begins';
export const FOREGROUND = 'background-ends';
/** `wait` is built in, and there is nothing that it could wait for. */
export const WAIT = 'wait-for-servers';
/** Whether a loop in the background goes on: one that never ends would hold up the script. */
export const GOES_ON = 'background-goes-on';

/** The word that a simple command begins with, if it is written out. */
function nameOf({ type, name }: Node): unknown {
  const [part] = type === 'SimpleCommand' && isNode(name) ? (name.parts as Node[]) : [];
  return part?.type === 'Literal' ? part.value : null;
}

/** Statements that are put into a script. */
interface Marks {
  readonly begin: Node;
  readonly end: Node;
  readonly goesOn: Node;
}

function limited(value: unknown, goesOn: Node): unknown {
  if (Array.isArray(value)) return value.map((item) => limited(item, goesOn));
  if (!isNode(value)) return value;
  const inner = Object.fromEntries(Object.entries(value).map(([key, part]) => [key, limited(part, goesOn)]));
  const isLoop = value.type === 'While' || value.type === 'Until';
  return isLoop ? { ...inner, body: [goesOn, ...(inner.body as Node[])] } : inner;
}

function marked(value: unknown, marks: Marks): unknown {
  const inside = (part: unknown) => marked(part, marks);
  if (Array.isArray(value)) {
    return value.flatMap((item) =>
      isNode(item) && item.background === true
        ? [marks.begin, { ...(limited(inside(item), marks.goesOn) as Node), background: false }, marks.end]
        : [inside(item)],
    );
  }
  if (!isNode(value)) return value;
  if (nameOf(value) === 'wait') {
    return { ...value, name: { type: 'Word', parts: [{ type: 'Literal', value: WAIT }] } };
  }
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, inside(part)]));
}

export function markBackground(bash: Bash): Plugin {
  const [begin, end, goesOn] = [BACKGROUND, FOREGROUND, `${GOES_ON} || break`].map(
    (text) => bash.transform(text).ast.statements[0] as unknown as Node,
  ) as [Node, Node, Node];
  return {
    name: 'background',
    transform: ({ ast }) => ({ ast: marked(ast, { begin, end, goesOn }) as Script }),
  };
}
