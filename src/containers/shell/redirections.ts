/**
 * A shell plugin for failing output redirections. The in-memory shell aborts the whole script if a file
 * cannot be written, while a real shell fails only that command. The plugin inserts a write check before each
 * such command.
 */
import type { Bash, CommandContext, ExecResult } from 'just-bash/browser';
import { type ContainerFiles, checkWrite, FileError } from '../containerFiles.ts';
import { execResult } from './commands.ts';
import { type AstNode, isAstNode, type Plugin, type Script } from './shellAst.ts';

export const WRITE_CHECK_COMMAND = 'may-write';

const OUTPUT_OPERATOR = /^(?:>|>>|>\||&>|&>>)$/;

/** The targets of a command's output redirections, as AST words. */
function targetsOf({ type, redirections }: AstNode): readonly unknown[] {
  if (type === 'FunctionDef' || !Array.isArray(redirections)) return [];
  return redirections.filter(({ operator }) => OUTPUT_OPERATOR.test(operator)).map(({ target }) => target);
}

/** Wraps each command that redirects its output to FILE as `{ may-write FILE && COMMAND; }`. */
function withWriteChecks(
  value: unknown,
  guard: (targets: readonly unknown[], command: AstNode) => AstNode,
): unknown {
  if (Array.isArray(value)) return value.map((item) => withWriteChecks(item, guard));
  if (!isAstNode(value)) return value;
  const inner = Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, withWriteChecks(part, guard)]),
  );
  const targets = targetsOf(value);
  return targets.length === 0 ? inner : guard(targets, inner);
}

export function writeCheckPlugin(bash: Bash): Plugin {
  const { ast: template } = bash.transform(`{ ${WRITE_CHECK_COMMAND} && true; }`);
  const [statement] = template.statements;
  const [pipeline] = statement!.pipelines;
  const [group] = pipeline!.commands as unknown as { readonly body: Script['statements'] }[];
  const [body] = group!.body;
  const [first, second] = body!.pipelines;
  const guard = (args: readonly unknown[], command: AstNode): AstNode => ({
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
    transform: ({ ast }) => ({ ast: withWriteChecks(ast, guard) as Script }),
  };
}

/** A real shell's messages for these errors. */
const REASONS: Readonly<Partial<Record<FileError['code'], string>>> = {
  ENOENT: 'Directory nonexistent',
  EROFS: 'Read-only file system',
  EISDIR: 'Is a directory',
};

export function checkWriteTargets(
  files: ContainerFiles,
  paths: readonly string[],
  { fs, cwd }: CommandContext,
): ExecResult {
  for (const path of paths) {
    try {
      checkWrite(files, fs.resolvePath(cwd, path));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return execResult('', 1, `cannot create ${path}: ${REASONS[error.code] ?? error.message}\n`);
    }
  }
  return execResult();
}
