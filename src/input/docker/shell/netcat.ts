/** Scripts that only look whether somebody listens: `nc -z host port`, `/dev/tcp/host/port`. */
import type { ExecResult } from 'just-bash/browser';
import { type Asker, isAnswered } from './redisCli.ts';

export async function canConnect(
  host: string,
  port: number,
  { container, stage, player, isInBackground, giveUp }: Asker,
): Promise<boolean> {
  const found = await stage.ask(container, host, port);
  if (isAnswered(found)) return true;
  player.asked = found;
  if (stage.isPointless(player, host, port)) await giveUp();
  return isInBackground && found.why !== 'unknown';
}

const WITH_VALUE = /^-[a-z]*[wipqs]$/;

export async function netcat(args: readonly string[], asker: Asker): Promise<ExecResult> {
  const [host = '', port = ''] = args.filter(
    (word, at) => !word.startsWith('-') && !WITH_VALUE.test(args[at - 1] ?? ''),
  );
  const isOpen = !/^\d+$/.test(port) || (await canConnect(host, Number(port), asker));
  return { stdout: '', stderr: '', exitCode: isOpen ? 0 : 1 };
}
