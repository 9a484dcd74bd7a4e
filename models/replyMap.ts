import type { Reply } from './commands.ts';

/** The value of a name in a reply of alternating names and values. Empty if the name is missing. */
export function wordBehind(reply: Reply, name: string): string {
  if (reply.kind === 'map') {
    const { fields } = reply;
    for (let place = 0; place < fields.length; place += 2) {
      if (fields[place] === name) return String(fields[place + 1]);
    }
    return '';
  }
  const items = reply.kind === 'array' ? (reply.items ?? []) : [];
  for (let place = 0; place < items.length; place += 2) {
    const [key, value] = [items[place]!, items[place + 1]];
    if (key.kind === 'bulk' && key.text === name) return (value?.kind === 'bulk' ? value.text : null) ?? '';
  }
  return '';
}
