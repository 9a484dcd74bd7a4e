/** Dragging with pointer events, because HTML drag and drop does not work on every touch screen. */

/** A shorter movement is a click. */
const MIN_DRAG_PX = 6;

/** Drags the pressed element. `onDrop` gets the `data-host` or `data-site` of the element that it is dropped on. */
export function startDrag(
  press: PointerEvent,
  targetKind: 'host' | 'site',
  onDrop: (name: string) => void,
): void {
  if (press.button !== 0) return;
  const element = press.currentTarget as HTMLElement;
  const selector = `[data-${targetKind}]`;
  const listeners = new AbortController();
  const { signal } = listeners;
  let target: Element | undefined;
  let isDragging = false;
  const move = ({ pageX, pageY, clientX, clientY }: PointerEvent) => {
    const [dx, dy] = [pageX - press.pageX, pageY - press.pageY];
    isDragging ||= Math.hypot(dx, dy) >= MIN_DRAG_PX;
    if (!isDragging) return;
    element.classList.add('dragged');
    element.style.translate = `${dx}px ${dy}px`;
    target?.classList.remove('drop-target');
    target = document.elementsFromPoint(clientX, clientY).find((each) => each.matches(selector));
    target?.classList.add('drop-target');
  };
  const end = ({ type }: PointerEvent) => {
    listeners.abort();
    element.classList.remove('dragged');
    element.style.translate = '';
    target?.classList.remove('drop-target');
    if (type === 'pointerup' && target !== undefined && target !== element.closest(selector))
      onDrop(target.getAttribute(`data-${targetKind}`)!);
  };
  addEventListener('pointermove', move, { signal });
  addEventListener('pointerup', end, { signal });
  addEventListener('pointercancel', end, { signal });
}
