/** When the element with the focus is removed or disabled, the focus goes to the control that is now in its place. */

const CONTROLS = ':is(button, a[href], input, summary, [tabindex="0"]):not(:disabled)';

const controlsIn = (element: Element): HTMLElement[] =>
  [...element.querySelectorAll<HTMLElement>(CONTROLS)].filter((each) => each.getClientRects().length > 0);

export function keepFocus(page: HTMLElement): void {
  let focused: HTMLElement | null = null;
  /** Its ancestors, the nearest first, each with its position among their controls. */
  let places: (readonly [Element, number])[] = [];
  page.addEventListener('focusin', ({ target }) => {
    focused = target as HTMLElement;
    places = [];
    for (let parent = focused.parentElement; parent && page.contains(parent); parent = parent.parentElement)
      places.push([parent, Math.max(0, controlsIn(parent).indexOf(focused))]);
  });
  const restore = (): void => {
    if (focused === null || (focused.isConnected && !focused.matches(':disabled'))) return;
    const { activeElement } = document;
    if (activeElement !== document.body && activeElement !== focused) return;
    // A closed menu has no place, and Space must still mean Play.
    const [parent, index = 0] =
      places.find(([each]) => each !== page && each.isConnected && controlsIn(each)[0]) ?? [];
    const controls = parent === undefined ? [] : controlsIn(parent);
    (controls[index] ?? controls.at(-1) ?? page.querySelector('h1'))?.focus({ preventScroll: true });
  };
  new MutationObserver(restore).observe(page, {
    childList: true,
    subtree: true,
    attributeFilter: ['disabled'],
  });
}
