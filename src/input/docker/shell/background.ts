/**
 * A shell plugin for background jobs. The in-memory shell runs `server &` to completion before it continues,
 * so marker commands are inserted around each job to tell a server whether the script waits for it.
 */
import type { Bash } from 'just-bash/browser';
import { isNode, type Node, type Plugin, type Script } from './syntax.ts';

export const BACKGROUND = 'background-begins';
export const FOREGROUND = 'background-ends';
/** Replaces the built-in `wait`, which would have no jobs to wait for. */
export const WAIT = 'wait-for-servers';
/** A command that decides whether a background loop continues; an endless loop would block the script. */
export const GOES_ON = 'background-goes-on';

/** The name of a simple command if it is a literal; otherwise null. */
function commandNameOf({ type, name }: Node): unknown {
  const [part] = type === 'SimpleCommand' && isNode(name) ? (name.parts as Node[]) : [];
  return part?.type === 'Literal' ? part.value : null;
}

/** The marker statements that are inserted into a script. */
interface Markers {
  readonly begin: Node;
  readonly end: Node;
  readonly loopGuard: Node;
}

function withLoopGuards(value: unknown, loopGuard: Node): unknown {
  if (Array.isArray(value)) return value.map((item) => withLoopGuards(item, loopGuard));
  if (!isNode(value)) return value;
  const inner = Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, withLoopGuards(part, loopGuard)]),
  );
  const isLoop = value.type === 'While' || value.type === 'Until';
  return isLoop ? { ...inner, body: [loopGuard, ...(inner.body as Node[])] } : inner;
}

function withMarkers(value: unknown, markers: Markers): unknown {
  const visit = (part: unknown) => withMarkers(part, markers);
  if (Array.isArray(value)) {
    return value.flatMap((item) =>
      isNode(item) && item.background === true
        ? [
            markers.begin,
            { ...(withLoopGuards(visit(item), markers.loopGuard) as Node), background: false },
            markers.end,
          ]
        : [visit(item)],
    );
  }
  if (!isNode(value)) return value;
  if (commandNameOf(value) === 'wait') {
    return { ...value, name: { type: 'Word', parts: [{ type: 'Literal', value: WAIT }] } };
  }
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, visit(part)]));
}

export function markBackground(bash: Bash): Plugin {
  const [begin, end, loopGuard] = [BACKGROUND, FOREGROUND, `${GOES_ON} || break`].map(
    (text) => bash.transform(text).ast.statements[0] as unknown as Node,
  ) as [Node, Node, Node];
  return {
    name: 'background',
    transform: ({ ast }) => ({ ast: withMarkers(ast, { begin, end, loopGuard }) as Script }),
  };
}
