/**
 * Replaces the values of replies that differ at every call, such as offsets, by one mask. A probe that does not
 * look at them then takes the same steps each time, and these can be cached.
 */
import type { Reply } from '../../../../models/commands.ts';
import { toResp2 } from '../../../domain/resp/respValue.ts';

/** Stands for a number or a hexadecimal id. */
export const MASK = '7391046528173950462';

const CHANGING_NAME =
  /offset|replid|run_?id|seconds|uptime|_time\b|time_usec|allocator|^mem_|^count$|_size|_bytes|-time\b|lag\b|histlen|changes|memory|total_|instantaneous|_clock|cpu|_clients|keys|sync_(?:full|partial)|ping|refresh|hello|pending/;
const INFO_FIELD = /(?<=^|,|:)([\w.]+)([:=])-?[\da-f]+(?:\.\d+[BKMG]?)?(?=,|\r)/gm;
const MASKED: Reply = { kind: 'bulk', text: MASK };

function maskRole(reply: Reply): Reply {
  if (reply.kind !== 'array' || reply.items === null) return reply;
  const [role, , replicas] = reply.items;
  const name = role !== undefined && 'text' in role ? role.text : null;
  if (name === 'slave' && reply.items.length === 5)
    return { kind: 'array', items: reply.items.with(4, MASKED) };
  if (name !== 'master' || replicas?.kind !== 'array') return reply;
  const items = (replicas.items ?? []).map(
    (replica): Reply =>
      replica.kind === 'array' && replica.items?.length === 3
        ? { kind: 'array', items: replica.items.with(2, MASKED) }
        : replica,
  );
  return { kind: 'array', items: [role!, MASKED, { kind: 'array', items }] };
}

function maskInstances(reply: Reply): Reply {
  if (reply.kind === 'array') return { kind: 'array', items: reply.items?.map(maskInstances) ?? null };
  if (reply.kind !== 'map') return reply;
  const isChanging = (value: string | number, index: number) =>
    index % 2 === 1 &&
    /^[\da-f]+$/.test(String(value)) &&
    CHANGING_NAME.test(String(reply.fields[index - 1]));
  return {
    kind: 'map',
    fields: reply.fields.map((value, index) => (isChanging(value, index) ? MASK : value)),
  };
}

function maskInfo(reply: Reply, neededText = ''): Reply {
  const value = toResp2(reply);
  if (value.kind !== 'bulk') return reply;
  const needed = neededText.split('|');
  const lines = (value.text.match(/[^\n]*\n?/g) ?? []).filter((line) =>
    needed.some((text) => line.includes(text)),
  );
  const text = lines
    .join('')
    .replace(INFO_FIELD, (field, name, sign) => (CHANGING_NAME.test(name) ? `${name}${sign}${MASK}` : field));
  return { kind: 'bulk', text };
}

/**
 * The reply to a command with its changing values masked, and without the lines of `INFO` that lack
 * `neededText`. Other replies are returned as they are.
 */
export function maskReply(reply: Reply, [command = '']: readonly string[], neededText?: string): Reply {
  const name = command.toLowerCase();
  if (name === 'role') return maskRole(reply);
  if (name === 'info') return maskInfo(reply, neededText);
  return name === 'sentinel' &&
    (reply.kind === 'map' || (reply.kind === 'array' && reply.items?.[0]?.kind === 'map'))
    ? maskInstances(reply)
    : reply;
}
