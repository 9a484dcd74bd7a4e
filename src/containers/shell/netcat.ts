/** Emulates TCP port probes in scripts: `nc -z host port` and `/dev/tcp/host/port`. */
import type { ExecResult } from 'just-bash/browser';
import { isReachable, type ScriptClient } from './redisCli.ts';

export async function canConnect(
  host: string,
  port: number,
  { container, scheduler, state, isInBackground, giveUp }: ScriptClient,
): Promise<boolean> {
  const target = await scheduler.connect(container, host, port);
  if (isReachable(target)) return true;
  state.lastQuery = target;
  if (scheduler.shouldGiveUp(state, host, port)) await giveUp();
  return isInBackground && target.why !== 'unknown';
}

const VALUE_OPTIONS = /^-[a-z]*[wipqs]$/;

export async function netcat(args: readonly string[], client: ScriptClient): Promise<ExecResult> {
  const [host = '', port = ''] = args.filter(
    (word, index) => !word.startsWith('-') && !VALUE_OPTIONS.test(args[index - 1] ?? ''),
  );
  const isOpen = !/^\d+$/.test(port) || (await canConnect(host, Number(port), client));
  return { stdout: '', stderr: '', exitCode: isOpen ? 0 : 1 };
}
