/** The page's single popover, positioned next to the element that opened it. */
import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface PopoverState {
  readonly anchor: Element;
  readonly title: string;
  content(): ComponentChildren;
}

export const currentPopover = signal<PopoverState | null>(null);

export function openPopover(anchor: Element, title: string, content: () => ComponentChildren): void {
  currentPopover.value = { anchor, title, content };
}

function closePopover(): void {
  const anchor = currentPopover.value?.anchor;
  currentPopover.value = null;
  if (anchor instanceof HTMLElement || anchor instanceof SVGElement) anchor.focus();
}

/** The element whose menu has had the last choice, for as long as it keeps the focus. */
let servedAnchor: Element | null = null;

/** Space on such an element is meant for playback, and must not open the menu again. */
export const hasJustServed = (element: EventTarget | null): boolean => element === servedAnchor;

function closeAfterChoice(): void {
  servedAnchor = currentPopover.value?.anchor ?? null;
  closePopover();
  const forget = (): void => {
    servedAnchor = null;
  };
  servedAnchor?.addEventListener('blur', forget, { once: true });
}

/** Makes an SVG group act as a button that opens a popover. SVG cannot contain a button element. */
export function svgButtonProps(open: (anchor: Element) => void) {
  const onClick = (event: Event) => open(event.currentTarget as Element);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && (event.key !== ' ' || hasJustServed(event.currentTarget))) return;
    event.preventDefault();
    event.stopPropagation();
    onClick(event);
  };
  return { tabindex: 0, role: 'button', onClick, onKeyDown } as const;
}

const MARGIN = 12;

export function Popover(): JSX.Element | null {
  const container = useRef<HTMLDivElement>(null);
  const { value } = currentPopover;
  useLayoutEffect(() => {
    const element = container.current;
    if (element === null || value === null) return;
    const { left, top, bottom } = value.anchor.getBoundingClientRect();
    // Reset the position before measuring: at its old position the viewport edge may have squeezed it.
    element.style.left = '0';
    const { offsetWidth: width, offsetHeight: height } = element;
    const below = bottom + 8;
    const isBelow = below + height + MARGIN <= innerHeight;
    element.style.left = `${Math.max(MARGIN, Math.min(left, innerWidth - width - MARGIN))}px`;
    element.style.top = `${isBelow ? below : Math.max(MARGIN, top - height - 8)}px`;
    const first = (selector: string) => element.querySelector<HTMLElement>(selector);
    (first('[aria-current]') ?? first('button:not(:disabled)') ?? element).focus({
      preventScroll: first('.fields') !== null,
    });
  }, [value]);
  useLayoutEffect(() => {
    const closeOnOutsideClick = (event: PointerEvent) => {
      if (currentPopover.value !== null && !container.current?.contains(event.target as Node))
        currentPopover.value = null;
    };
    const listeners = new AbortController();
    addEventListener('pointerdown', closeOnOutsideClick, { capture: true, signal: listeners.signal });
    addEventListener('keydown', ({ key }) => key === 'Escape' && closePopover(), {
      signal: listeners.signal,
    });
    return () => listeners.abort();
  }, []);
  if (value === null) return null;
  const onKeyDown = (event: KeyboardEvent) => {
    const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    const buttons = [...container.current!.querySelectorAll<HTMLElement>('button:not(:disabled)')];
    const at = buttons.indexOf(document.activeElement as HTMLElement);
    buttons[(at + direction + buttons.length) % buttons.length]?.focus();
  };
  return (
    <div
      class="pop"
      role="dialog"
      aria-modal="true"
      aria-label={value.title}
      aria-describedby="why"
      tabIndex={-1}
      ref={container}
      onKeyDown={onKeyDown}
    >
      {/* The Orca screen reader does not announce focus that moves out of an SVG, so the title is an alert. */}
      <h2>
        <span role={value.anchor instanceof SVGElement ? 'alert' : undefined}>{value.title}</span>
      </h2>
      {value.content()}
    </div>
  );
}

interface MenuItemProps {
  readonly label: string;
  readonly note?: string;
  readonly isChosen?: boolean;
  readonly mark?: string;
  onSelect(): void;
}

/** A menu item. Selecting it closes the popover, then calls `onSelect`. */
export function MenuItem({ label, note = '', isChosen, mark = '', onSelect }: MenuItemProps): JSX.Element {
  const onClick = () => {
    closeAfterChoice();
    onSelect();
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

/** Asks before work is erased. The choice that keeps it has the focus. */
export function askFirst(anchor: Element, what: string, erase: () => void): void {
  openPopover(anchor, `Erase ${what}?`, () => (
    <>
      <MenuItem label="Cancel" onSelect={() => {}} />
      <MenuItem label="Erase and start again" onSelect={erase} />
    </>
  ));
}
