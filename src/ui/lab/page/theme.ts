/** How the page looks: dark or light, as the system has it until somebody says otherwise; and large, for a room that looks on. */
import { computed, effect, signal } from '@preact/signals';

export const isDark = signal(false);
export const isLarge = signal(false);

const viewHeight = signal(0);
/** At this height of the window everything large would be as usual. */
const USUAL_HEIGHT = 640;
/** How much larger than usual everything is. */
export const size = computed(() =>
  isLarge.value ? Math.min(2.4, Math.max(1.1, viewHeight.value / USUAL_HEIGHT)) : 1,
);

export function applyTheme(): void {
  isDark.value = matchMedia('(prefers-color-scheme:dark)').matches;
  const measure = () => {
    viewHeight.value = innerHeight;
  };
  measure();
  addEventListener('resize', measure);
  effect(() => {
    document.documentElement.style.setProperty('--size', String(size.value));
    const { dataset } = document.documentElement;
    dataset.theme = isDark.value ? 'dark' : 'light';
    dataset.size = isLarge.value ? 'large' : 'usual';
  });
  // The browser has a key of its own that ends it.
  addEventListener('fullscreenchange', () => {
    if (document.fullscreenElement === null) isLarge.value = false;
  });
}

/** Large type, on the whole screen where the browser lets a page have it. */
export function enlarge(on: boolean): void {
  isLarge.value = on;
  if (on) void document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement !== null) void document.exitFullscreen();
}
