/** One small window at a time, beside what it is about. */
import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface Opened {
  readonly beside: Element;
  readonly title: string;
  content(): ComponentChildren;
}

export const opened = signal<Opened | null>(null);

export function open(beside: Element, title: string, content: () => ComponentChildren): void {
  opened.value = { beside, title, content };
}

export function close(): void {
  const beside = opened.value?.beside;
  opened.value = null;
  if (beside instanceof HTMLElement || beside instanceof SVGElement) beside.focus();
}

const MARGIN = 12;

export function Popover(): JSX.Element | null {
  const box = useRef<HTMLDivElement>(null);
  const { value } = opened;
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null || value === null) return;
    const { left, top, bottom } = value.beside.getBoundingClientRect();
    // Where it was before, it may have been squeezed against the edge.
    element.style.left = '0';
    const { offsetWidth: width, offsetHeight: height } = element;
    const below = bottom + 8;
    const isBelow = below + height + MARGIN <= innerHeight;
    element.style.left = `${Math.max(MARGIN, Math.min(left, innerWidth - width - MARGIN))}px`;
    element.style.top = `${isBelow ? below : Math.max(MARGIN, top - height - 8)}px`;
    const first = (selector: string) => element.querySelector<HTMLElement>(selector);
    (first('[aria-current]') ?? first('button:not(:disabled)') ?? element).focus();
  }, [value]);
  useLayoutEffect(() => {
    const leave = (event: PointerEvent) => {
      if (opened.value !== null && !box.current?.contains(event.target as Node)) opened.value = null;
    };
    addEventListener('pointerdown', leave, true);
    return () => removeEventListener('pointerdown', leave, true);
  }, []);
  if (value === null) return null;
  const onKeyDown = (event: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    const buttons = [...box.current!.querySelectorAll<HTMLElement>('button:not(:disabled)')];
    const at = buttons.indexOf(document.activeElement as HTMLElement);
    buttons[(at + by + buttons.length) % buttons.length]?.focus();
  };
  return (
    <div
      class="pop"
      role="dialog"
      aria-modal="true"
      aria-label={value.title}
      aria-describedby="why"
      tabIndex={-1}
      ref={box}
      onKeyDown={onKeyDown}
    >
      {/* Orca does not tell of a focus that was in a picture before. */}
      <h3>
        <span role={value.beside instanceof SVGElement ? 'alert' : undefined}>{value.title}</span>
      </h3>
      {value.content()}
    </div>
  );
}

interface ItemProps {
  readonly label: string;
  readonly note?: string;
  readonly isChosen?: boolean;
  readonly mark?: string;
  pick(): void;
}

/** A line of a menu; picking it closes the window first. */
export function Item({ label, note = '', isChosen, mark = '', pick }: ItemProps): JSX.Element {
  const onClick = () => {
    close();
    pick();
  };
  return (
    <button type="button" aria-current={isChosen || undefined} onClick={onClick}>
      <span>
        {mark !== '' && <i>{mark}</i>}
        {label}
      </span>
      {note !== '' && <small>{note}</small>}
    </button>
  );
}
