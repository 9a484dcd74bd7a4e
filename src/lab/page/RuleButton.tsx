/** A button with the id of a protocol rule. The rule texts are loaded on the first click. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { loadScript } from './loadScript.ts';
import { openPopover } from './Popover.tsx';

const rules = signal<Readonly<Record<string, string>>>({});

async function loadRules(): Promise<void> {
  await loadScript('rules.js');
  rules.value = (globalThis as unknown as { sentinelsimRules: Record<string, string> }).sentinelsimRules;
}

export function RuleButton({ id }: { readonly id: string }): JSX.Element {
  const showRule = async (anchor: Element) => {
    // Load the text before opening, because the popover's position depends on its size.
    if (Object.keys(rules.value).length === 0) await loadRules();
    openPopover(anchor, id, () => (
      <p class="why" id="why">
        {rules.value[id] ?? ''}
      </p>
    ));
  };
  return (
    <button type="button" class="rule" onClick={(event) => void showRule(event.currentTarget)}>
      {id}
    </button>
  );
}
