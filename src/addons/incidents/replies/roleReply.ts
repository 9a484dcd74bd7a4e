/** Reads the reply to `ROLE`. */
import { inRedisTerms } from '../../../domain/liveState/replyFields.ts';

export interface RoleReply {
  /** What the reply says, as fields of `INFO`. */
  readonly fields: Record<string, string>;
  /** How many of the values belong to the reply, or may begin its next part. */
  readonly length: number;
  /** False if the values could also be words of a text. */
  readonly isCertain: boolean;
}

const NUMBER = /^-?\d+$/;
const HOST = /^[\w.:%-]+$/;
const LINK_STATE = /^(?:connect|connecting|handshake|sync|connected|none|unknown)$/;

function matching(values: readonly string[], formAt: (index: number) => RegExp | undefined): string[] {
  const end = values.findIndex((value, index) => !formAt(index)?.test(value));
  return values.slice(0, end < 0 ? values.length : end);
}

/** `values` are the flattened reply, and possibly what follows it. Null if they do not begin with a role. */
export function roleFields([first = '', ...rest]: readonly string[]): RoleReply | null {
  const role = inRedisTerms(first);
  if (role === 'sentinel') return { fields: { redis_mode: role }, length: 1, isCertain: false };
  if (role === 'slave') {
    const values = matching(rest, (index) => [HOST, NUMBER, LINK_STATE, NUMBER][index]);
    const [host, port, state] = values;
    const fields = {
      role,
      ...(port !== undefined && { master_host: host!, master_port: port }),
      ...(state !== undefined && {
        master_link_status: state === 'connected' ? 'up' : 'down',
        master_sync_in_progress: state === 'sync' ? '1' : '0',
      }),
    };
    return { fields, length: 1 + values.length, isCertain: state !== undefined };
  }
  if (role !== 'master') return null;
  const values = matching(rest, (index) => (index % 3 === 1 ? HOST : NUMBER));
  const fields: Record<string, string> = {
    role,
    ...(values.length > 0 && { master_repl_offset: values[0]! }),
  };
  for (let index = 1; index + 2 < values.length; index += 3)
    fields[`slave${(index - 1) / 3}`] =
      `ip=${values[index]},port=${values[index + 1]},offset=${values[index + 2]}`;
  return { fields, length: 1 + values.length, isCertain: values.length > 0 };
}
