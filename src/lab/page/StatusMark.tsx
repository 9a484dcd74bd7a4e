import type { JSX } from 'preact';

/** A tick, a cross, or a dot while the outcome is unknown. */
export function StatusMark({ isMet }: { readonly isMet: boolean | null }): JSX.Element {
  const [symbol, tone, label] =
    isMet === null ? ['·', 'muted', 'unknown'] : isMet ? ['✓', 'good', 'passed'] : ['✗', 'bad', 'failed'];
  return (
    <span class={`mark ${tone}`} role="img" aria-label={label}>
      {symbol}
    </span>
  );
}
