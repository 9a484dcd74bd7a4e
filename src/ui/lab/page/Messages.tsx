/** Messages on a canvas below the nodes: hundreds of them cost a third of a millisecond there. */
import { effect } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { now, pace } from './clock.ts';
import type { Layout } from './layout.ts';
import { type Dot, type MessagePicture, Messenger } from './messagePicture.ts';
import { showing } from './theatre.ts';
import { isDark } from './theme.ts';

type Inks = Readonly<Record<Dot['hue'] | 'bg', string>>;

function inks(element: Element): Inks {
  const style = getComputedStyle(element);
  const ink = (name: string) => style.getPropertyValue(`--${name}`);
  return { muted: ink('muted'), ink: ink('ink'), good: ink('good'), bad: ink('bad'), bg: ink('bg') };
}

export function Messages({ layout }: { readonly layout: Layout }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height, scale } = layout;
  useEffect(() => {
    const element = canvas.current!;
    const sharp = devicePixelRatio || 1;
    element.width = width * scale * sharp;
    element.height = height * scale * sharp;
    const context = element.getContext('2d')!;
    context.setTransform(scale * sharp, 0, 0, scale * sharp, 0, 0);
    let messenger: Messenger | null = null;
    let film = showing.peek()?.film;
    let colours: Inks | null = null;
    let dark: boolean | null = null;
    return effect(() => {
      const next = showing.value?.film;
      if (next === undefined) return;
      if (messenger === null || next !== film) {
        film = next;
        messenger = new Messenger(next.messages, next.document.clients, layout);
      }
      if (colours === null || dark !== isDark.value) {
        dark = isDark.value;
        colours = inks(element);
      }
      // Another pace is another picture of the same moment.
      pace.value;
      draw(context, messenger.picture(now.value), colours, layout);
    });
  }, [layout]);
  return <canvas ref={canvas} />;
}

function draw(
  context: CanvasRenderingContext2D,
  { dots, ways }: MessagePicture,
  colours: Inks,
  { width, height, isTight }: Layout,
): void {
  context.clearRect(0, 0, width, height);
  context.lineWidth = 1;
  context.strokeStyle = colours.muted;
  for (const [{ from, bend, to }, weight] of ways) {
    context.globalAlpha = weight;
    context.beginPath();
    context.moveTo(...from);
    context.quadraticCurveTo(...bend, ...to);
    context.stroke();
  }
  context.font = `600 ${isTight ? 11 : 13}px Inter, system-ui, sans-serif`;
  context.textAlign = 'center';
  context.lineJoin = 'round';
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
    context.lineWidth = 5;
    context.strokeStyle = colours.bg;
    context.strokeText(text, x, y - 9);
    context.fillStyle = colours[hue];
    context.fillText(text, x, y - 9);
  }
  context.globalAlpha = 1;
}
