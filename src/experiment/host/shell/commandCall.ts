/** Turns the shell library's context of a command into a `CommandCall`. */
import type { CommandContext } from 'just-bash/browser';
import type { CommandCall } from './command.ts';
import { CONTEXT_VARIABLES } from './instrumentScript.ts';

const DECODER = new TextDecoder();

/** Decodes stdin, which the shell passes as a string with one character per byte, as UTF-8. */
function decodeStdin({ stdin }: CommandContext): string {
  return DECODER.decode(Uint8Array.from(String(stdin ?? ''), (char) => char.charCodeAt(0)));
}

/** Returns an `export` line for the variables, which child commands would not inherit otherwise. */
export function exportsOf(env: Readonly<Record<string, string>>): string {
  const names = Object.keys(env).filter((name) => /^[A-Za-z_]\w*$/.test(name));
  return names.length === 0 ? '' : `export ${names.join(' ')}\n`;
}

export function callOf(args: readonly string[], context: CommandContext, hasBuiltin: boolean): CommandCall {
  const env = context.exportedEnv ?? {};
  const isFlagSet = (name: string) => env[name] === '1';
  const hasStdin = isFlagSet(CONTEXT_VARIABLES.hasStdin);
  const { cwd, fs } = context;
  return {
    args,
    stdin: hasStdin ? decodeStdin(context) : '',
    env,
    cwd,
    fs,
    isStdoutTty: !isFlagSet(CONTEXT_VARIABLES.isPiped),
    isStdinTty: !hasStdin || isFlagSet('TYPED'),
    isCondition: isFlagSet(CONTEXT_VARIABLES.isCondition),
    run: (text, stdin, folder = cwd) =>
      context.exec!(exportsOf(env) + text, { cwd: folder, env, ...(stdin === undefined ? {} : { stdin }) }),
    runBuiltin: (builtinArgs) =>
      hasBuiltin ? context.origCommand!([...builtinArgs]) : context.exec!('false', { cwd }),
  };
}
