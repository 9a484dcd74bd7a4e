/**
 * A plugin for background jobs in the in-memory shell (just-bash), which runs `job &` to completion before it
 * continues. The plugin inserts marker commands around each job, so that an emulated server returns at once
 * in the background and blocks the script only in the foreground.
 */
import type { Bash } from 'just-bash/browser';
import { type AstNode, isAstNode, type Plugin, type Script } from './shellAst.ts';

export const BACKGROUND_BEGIN = 'background-begins';
export const BACKGROUND_END = 'background-ends';
/**
 * Replaces the built-in `wait`, which would return at once because the jobs have already ended. This one
 * blocks if the script has started a server.
 */
export const WAIT_FOR_SERVERS = 'wait-for-servers';
/**
 * A command inserted into each background loop to end it after a limited number of iterations. Jobs run to
 * completion, so an endless loop would block the script.
 */
export const BACKGROUND_LOOP_GUARD = 'background-goes-on';

/** The name of a simple command if it is a literal; otherwise null. */
function commandNameOf({ type, name }: AstNode): unknown {
  const [part] = type === 'SimpleCommand' && isAstNode(name) ? (name.parts as AstNode[]) : [];
  return part?.type === 'Literal' ? part.value : null;
}

/** The marker statements that are inserted into a script. */
interface Markers {
  readonly begin: AstNode;
  readonly end: AstNode;
  readonly loopGuard: AstNode;
}

function withLoopGuards(value: unknown, loopGuard: AstNode): unknown {
  if (Array.isArray(value)) return value.map((item) => withLoopGuards(item, loopGuard));
  if (!isAstNode(value)) return value;
  const inner = Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, withLoopGuards(part, loopGuard)]),
  );
  const isLoop = value.type === 'While' || value.type === 'Until';
  return isLoop ? { ...inner, body: [loopGuard, ...(inner.body as AstNode[])] } : inner;
}

function withMarkers(value: unknown, markers: Markers): unknown {
  const visit = (part: unknown) => withMarkers(part, markers);
  if (Array.isArray(value)) {
    return value.flatMap((item) =>
      isAstNode(item) && item.background === true
        ? [
            markers.begin,
            { ...(withLoopGuards(visit(item), markers.loopGuard) as AstNode), background: false },
            markers.end,
          ]
        : [visit(item)],
    );
  }
  if (!isAstNode(value)) return value;
  if (commandNameOf(value) === 'wait') {
    return { ...value, name: { type: 'Word', parts: [{ type: 'Literal', value: WAIT_FOR_SERVERS }] } };
  }
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, visit(part)]));
}

export function backgroundJobsPlugin(bash: Bash): Plugin {
  const [begin, end, loopGuard] = [BACKGROUND_BEGIN, BACKGROUND_END, `${BACKGROUND_LOOP_GUARD} || break`].map(
    (text) => bash.transform(text).ast.statements[0] as unknown as AstNode,
  ) as [AstNode, AstNode, AstNode];
  return {
    name: 'background',
    transform: ({ ast }) => ({ ast: withMarkers(ast, { begin, end, loopGuard }) as Script }),
  };
}
