/** Measures text for the SVG drawings, whose labels must fit whichever font the system provides. */
const widths = new Map<string, number>();
const MAX_CACHED_WIDTHS = 2000;
let context: CanvasRenderingContext2D | null = null;

/** Returns the width of `text` in the page's font, in the unit of `fontSize`. */
export function textWidth(text: string, fontSize: number, weight: 400 | 600 = 600): number {
  // The page uses tabular figures, which a canvas cannot. All of them are about as wide as a zero.
  const sample = text.replaceAll(/\d/g, '0');
  const key = `${weight} ${sample}`;
  if (!widths.has(key)) {
    if (widths.size >= MAX_CACHED_WIDTHS) widths.clear();
    context ??= document.createElement('canvas').getContext('2d')!;
    context.font = `${weight} 14px ${getComputedStyle(document.body).fontFamily}`;
    widths.set(key, context.measureText(sample).width / 14);
  }
  return widths.get(key)! * fontSize;
}

/** Shortens `text` to `maxWidth`. It keeps more of the end, which usually tells two names apart. */
export function shortenToWidth(
  text: string,
  maxWidth: number,
  fontSize: number,
  weight: 400 | 600 = 600,
): string {
  let shown = text;
  for (let kept = text.length - 2; kept > 0 && textWidth(shown, fontSize, weight) > maxWidth; kept--) {
    const head = Math.floor(kept / 3);
    shown = `${text.slice(0, head)}…${text.slice(head - kept)}`;
  }
  return shown;
}

/** The first of `texts` that fits `maxWidth`, or else the last one, shortened. */
export function firstFitting(
  texts: readonly string[],
  maxWidth: number,
  fontSize: number,
  weight: 400 | 600,
): string {
  return (
    texts.find((text) => textWidth(text, fontSize, weight) <= maxWidth) ??
    shortenToWidth(texts.at(-1)!, maxWidth, fontSize, weight)
  );
}
