/**
 * Tracks whether the children of a shell have its standard output or error open. containerd reports the end of a
 * probe only once both are closed.
 */
import type { Dialect } from './dialects.ts';
import type { CommandNode, ParsedScript } from './syntax.ts';

export interface InheritedOutputs {
  readonly stdout: boolean;
  readonly stderr: boolean;
  /** True if an enclosing subshell has one open, whatever its commands redirect. */
  readonly isHeld: boolean;
}

export const ALL_OUTPUTS: InheritedOutputs = { stdout: true, stderr: true, isHeld: false };

export const isAnyOpen = ({ stdout, stderr, isHeld }: InheritedOutputs): boolean =>
  stdout || stderr || isHeld;

function redirected({ stdout, stderr }: InheritedOutputs, { redirections }: CommandNode): boolean[] {
  const isOpen = [false, stdout, stderr];
  for (const { fd, operator, target } of redirections) {
    if (operator[0] === '&') isOpen.fill(false);
    else if (operator[0] === '>') {
      const [part] = target;
      const copied = operator === '>&' && part?.type === 'Literal' ? Number(part.value) : 0;
      isOpen[fd ?? 1] = isOpen[copied] ?? false;
    }
  }
  return isOpen;
}

/** The commands of a pipeline run at once, so any of them can keep an output open. */
export function outputsOfPipeline(
  outer: InheritedOutputs,
  commands: readonly CommandNode[],
): InheritedOutputs {
  if (commands.length === 1 && commands[0]!.redirections.length === 0) return outer;
  const each = commands.map((command) =>
    redirected({ ...outer, stdout: outer.stdout && command === commands.at(-1) }, command),
  );
  const [stdout, stderr] = [each.some((isOpen) => isOpen[1]), each.some((isOpen) => isOpen[2])];
  return { stdout, stderr, isHeld: outer.isHeld || (commands.length > 1 && (stdout || stderr)) };
}

/** dash and ash replace the subshell of `$(…)` by its only command. */
export function outputsOfSubstitution(
  { stderr, isHeld }: InheritedOutputs,
  { statements }: ParsedScript,
  dialect: Dialect,
): InheritedOutputs {
  const commands = statements.flatMap(({ pipelines }) => pipelines.flatMap((pipeline) => pipeline.commands));
  const isReplaced = dialect !== 'bash' && commands.length === 1;
  return { stdout: false, stderr, isHeld: isHeld || (stderr && !isReplaced) };
}
