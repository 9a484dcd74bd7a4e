/**
 * The page's appearance: dark or light theme, initially from the system setting, and a full-screen mode for
 * presentations.
 */
import { computed, effect, signal } from '@preact/signals';

export const isDark = signal(false);
export const isPresentationMode = signal(false);

const viewHeight = signal(0);
/** Window height in pixels that corresponds to a scale of 1 in full-screen mode. */
const BASE_HEIGHT_PX = 640;
export const projectorScale = computed(() => Math.min(2.4, Math.max(1.1, viewHeight.value / BASE_HEIGHT_PX)));
/** Scale factor of the whole interface. */
export const uiScale = computed(() => (isPresentationMode.value ? projectorScale.value : 1));

export function applyTheme(): void {
  isDark.value = matchMedia('(prefers-color-scheme:dark)').matches;
  const measure = () => {
    viewHeight.value = innerHeight;
  };
  measure();
  addEventListener('resize', measure);
  effect(() => {
    document.documentElement.style.setProperty('--size', String(uiScale.value));
    const { dataset } = document.documentElement;
    dataset.theme = isDark.value ? 'dark' : 'light';
    dataset.size = isPresentationMode.value ? 'large' : 'usual';
  });
  // The user can also leave full screen with the browser's own key.
  addEventListener('fullscreenchange', () => {
    if (document.fullscreenElement === null) isPresentationMode.value = false;
  });
}

/** Switches large type on or off, together with full screen if the browser allows it. */
export function setPresentationMode(on: boolean): void {
  isPresentationMode.value = on;
  if (on) void document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement !== null) void document.exitFullscreen();
}
