/** Runs the commands that need no shell, so that a deployment with only those does not load it. */
import { imageFromName } from '../images/knownImages.ts';
import type { ExecAttachment, ScriptRequest, ScriptStart, ScriptStep } from '../scriptSteps.ts';
import { cliQueries } from '../shell/cliQueries.ts';
import { parseDurationUs } from '../shell/durations.ts';
import { MASK } from './maskedReplies.ts';
import type { RunningScript } from './stepCache.ts';

/** Most commands that a user runs in a container are redis-cli, which the caller runs. */
function delegatedCliOf({ words, container }: ScriptStart, { input }: ExecAttachment): RunningScript | null {
  if (!/^(?:redis|valkey)-cli$/.test(words[0] ?? '')) return null;
  const { environment } = container;
  const use = { isPiped: false, isCondition: false };
  return {
    next: (answer) => ({
      trapsTerm: false,
      request:
        answer?.kind === 'result'
          ? { do: 'exit', status: answer.result.exitCode, output: '', result: answer.result }
          : { do: 'delegate', words, input, environment, ...use, timeoutUs: null },
    }),
  };
}

/** Null if the command needs the shell. */
export function plainScriptOf(start: ScriptStart): RunningScript | null {
  if (start.attachment !== undefined) return delegatedCliOf(start, start.attachment);
  const [name = '', ...args] = start.words;
  const { environment, image } = start.container;
  const { server } = imageFromName(image);
  const stepOf = (request: ScriptRequest): ScriptStep => ({ request, trapsTerm: false });
  const durationUs = name === 'sleep' && args.length === 1 ? parseDurationUs(args[0]!) : Number.NaN;
  if (!Number.isNaN(durationUs)) {
    return {
      next: (answer) =>
        stepOf(answer === null ? { do: 'sleep', durationUs } : { do: 'exit', status: 0, output: '' }),
    };
  }
  if (name !== 'redis-cli' && name !== 'valkey-cli') return null;
  const run = cliQueries(args, { env: environment, version: server, readInput: () => '' });
  const first = run.next();
  if (first.done) return null;
  return {
    next: (answer) => {
      const step = answer?.kind === 'replies' ? run.next(answer) : first;
      if (!step.done) return stepOf({ do: 'query', ...step.value });
      const { exitCode, stdout, stderr } = step.value;
      const output = (stdout + stderr).replaceAll(MASK, '…');
      return { ...stepOf({ do: 'exit', status: exitCode, output }), output };
    },
  };
}
