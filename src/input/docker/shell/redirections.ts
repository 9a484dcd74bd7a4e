/**
 * The in-memory shell ends a whole script where a file cannot be written. In a real one the command before the `>` alone fails:
 * here another one goes first, and asks.
 */
import type { Bash, CommandContext, ExecResult } from 'just-bash/browser';
import { type ContainerFiles, checkWrite, FileError } from '../files.ts';
import { result } from './commands.ts';
import { isNode, type Node, type Plugin, type Script } from './syntax.ts';

export const MAY_WRITE = 'may-write';

const WRITING = /^(?:>|>>|>\||&>|&>>)$/;

/** The files that a command writes its output into, as words. */
function targetsOf({ type, redirections }: Node): readonly unknown[] {
  if (type === 'FunctionDef' || !Array.isArray(redirections)) return [];
  return redirections.filter(({ operator }) => WRITING.test(operator)).map(({ target }) => target);
}

/** `{ may-write FILE && COMMAND; }` in place of what redirects its output to FILE. */
function asked(value: unknown, question: (targets: readonly unknown[], command: Node) => Node): unknown {
  if (Array.isArray(value)) return value.map((item) => asked(item, question));
  if (!isNode(value)) return value;
  const inner = Object.fromEntries(Object.entries(value).map(([key, part]) => [key, asked(part, question)]));
  const targets = targetsOf(value);
  return targets.length === 0 ? inner : question(targets, inner);
}

export function askBeforeWriting(bash: Bash): Plugin {
  const { ast: template } = bash.transform(`{ ${MAY_WRITE} && true; }`);
  const [statement] = template.statements;
  const [pipeline] = statement!.pipelines;
  const [group] = pipeline!.commands as unknown as { readonly body: Script['statements'] }[];
  const [body] = group!.body;
  const [first, second] = body!.pipelines;
  const question = (args: readonly unknown[], command: Node): Node => ({
    ...group,
    body: [
      {
        ...body,
        pipelines: [
          { ...first, commands: [{ ...first!.commands[0], args }] },
          { ...second, commands: [command] },
        ],
      },
    ],
  });
  return {
    name: 'redirections',
    transform: ({ ast }) => ({ ast: asked(ast, question) as Script }),
  };
}

/** As a shell says it. */
const REASONS: Readonly<Partial<Record<FileError['code'], string>>> = {
  ENOENT: 'Directory nonexistent',
  EROFS: 'Read-only file system',
  EISDIR: 'Is a directory',
};

export function mayWrite(
  files: ContainerFiles,
  paths: readonly string[],
  { fs, cwd }: CommandContext,
): ExecResult {
  for (const path of paths) {
    try {
      checkWrite(files, fs.resolvePath(cwd, path));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return result('', 1, `cannot create ${path}: ${REASONS[error.code] ?? error.message}\n`);
    }
  }
  return result();
}
