/** The addresses and names that sentinelsim chose where the files leave the choice to Docker, Kubernetes or the user. */
import { escapeRegExp } from 'es-toolkit';
import type { Wiring } from './deployment.ts';

export const addressPlaceholder = (subject: string): string => `<address of ${subject}>`;

/** Every Fix passes through this, because the real deployment has other values. */
export function withoutInvented(advice: string, { invented }: Pick<Wiring, 'invented'>): string {
  const values = [...(invented?.keys() ?? [])].filter((value) => advice.includes(value));
  if (values.length === 0) return advice;
  const longestFirst = values.sort((a, b) => b.length - a.length).map(escapeRegExp);
  const pattern = new RegExp(`(?<![\\w-])(?:${longestFirst.join('|')})(?!\\w)`, 'g');
  return advice.replace(pattern, (value) => invented!.get(value)!);
}
