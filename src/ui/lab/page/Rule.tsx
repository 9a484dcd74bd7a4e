/** The id of a rule of the protocol; its text comes when somebody asks for one. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { loadScript } from './loadScript.ts';
import { open } from './Popover.tsx';

const rules = signal<Readonly<Record<string, string>>>({});

async function loadRules(): Promise<void> {
  await loadScript('rules.js');
  rules.value = (globalThis as unknown as { sentinelsimRules: Record<string, string> }).sentinelsimRules;
}

export function Rule({ id }: { readonly id: string }): JSX.Element {
  const tell = async (beside: Element) => {
    // It is placed by its size.
    if (Object.keys(rules.value).length === 0) await loadRules();
    open(beside, id, () => (
      <p class="why" id="why">
        {rules.value[id] ?? ''}
      </p>
    ));
  };
  return (
    <button type="button" class="rule" onClick={(event) => void tell(event.currentTarget)}>
      {id}
    </button>
  );
}
