/**
 * Draws messages in flight on a canvas behind the nodes. On a canvas, hundreds of them take about 0.3 ms per
 * frame.
 */
import { effect } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Layout } from './diagramLayout.ts';
import { type Dot, MessageAnimator, type MessageFrame } from './messageAnimation.ts';
import { now, speed } from './playback.ts';
import { shownView } from './store.ts';
import { isDark } from './theme.ts';

type Palette = Readonly<Record<Dot['hue'] | 'bg', string>>;

function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  const cssColour = (name: string) => style.getPropertyValue(`--${name}`);
  return {
    muted: cssColour('muted'),
    ink: cssColour('ink'),
    good: cssColour('good'),
    bad: cssColour('bad'),
    bg: cssColour('bg'),
  };
}

export function MessageCanvas({ layout }: { readonly layout: Layout }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height, scale } = layout;
  useEffect(() => {
    const element = canvas.current!;
    const pixelRatio = devicePixelRatio || 1;
    element.width = width * scale * pixelRatio;
    element.height = height * scale * pixelRatio;
    const context = element.getContext('2d')!;
    context.setTransform(scale * pixelRatio, 0, 0, scale * pixelRatio, 0, 0);
    let animator: MessageAnimator | null = null;
    let trace = shownView.peek()?.trace;
    let colours: Palette | null = null;
    let dark: boolean | null = null;
    return effect(() => {
      const next = shownView.value?.trace;
      if (next === undefined) return;
      if (animator === null || next !== trace) {
        trace = next;
        animator = new MessageAnimator(next.messages, next.document.clients, layout);
      }
      if (colours === null || dark !== isDark.value) {
        dark = isDark.value;
        colours = readPalette(element);
      }
      // Subscribe to the speed: the same instant is drawn differently at another speed.
      speed.value;
      draw(context, animator.frameAt(now.value), colours, layout);
    });
  }, [layout]);
  return <canvas ref={canvas} />;
}

function draw(
  context: CanvasRenderingContext2D,
  { dots, routes }: MessageFrame,
  colours: Palette,
  { width, height, isCompact }: Layout,
): void {
  context.clearRect(0, 0, width, height);
  context.lineWidth = 1;
  context.strokeStyle = colours.muted;
  for (const [{ from, bend, to }, weight] of routes) {
    context.globalAlpha = weight;
    context.beginPath();
    context.moveTo(...from);
    context.quadraticCurveTo(...bend, ...to);
    context.stroke();
  }
  context.font = `600 ${isCompact ? 11 : 13}px Inter, system-ui, sans-serif`;
  context.textAlign = 'center';
  context.lineJoin = 'round';
  const labels: { x: number; y: number; reach: number }[] = [];
  for (const { x, y, radius, hue, isHollow, opacity, text } of dots) {
    context.globalAlpha = opacity;
    context.beginPath();
    context.arc(x, y, radius, 0, 2 * Math.PI);
    context.fillStyle = isHollow ? colours.bg : colours[hue];
    context.fill();
    if (isHollow) {
      context.lineWidth = 1.75;
      context.strokeStyle = colours[hue];
      context.stroke();
    }
    if (text === '') continue;
    // In a split vote, labels would cover each other.
    const reach = context.measureText(text).width / 2 + 4;
    if (labels.some((each) => Math.abs(each.x - x) < each.reach + reach && Math.abs(each.y - y) < 14))
      continue;
    labels.push({ x, y, reach });
    context.lineWidth = 5;
    context.strokeStyle = colours.bg;
    context.strokeText(text, x, y - 9);
    context.fillStyle = colours[hue];
    context.fillText(text, x, y - 9);
  }
  context.globalAlpha = 1;
}
