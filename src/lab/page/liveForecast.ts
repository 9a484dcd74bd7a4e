/** Has the worker try the next crash once in each calm period of the sandbox, after the page has shown that period. */

import { computed, effect, signal } from '@preact/signals';
import type { CrashForecast } from '../crashForecast.ts';
import { endingAt, stepAt } from '../sandbox.ts';
import { isLecture } from './briefView.ts';
import { sandboxScript } from './pageScripts.ts';
import { now } from './playback.ts';
import { changes, isSimulating, labInput, prepared, seed, shownView } from './store.ts';
import { requestForecast } from './workerClient.ts';

const isCalm = computed(
  () => isLecture.value && sandboxScript().liveStatusAt(shownView.value!, now.value).isCalm,
);
const lastStepMs = computed(() => stepAt(shownView.value!.narration, now.value)?.t);

/** A new object for each calm period of each run. */
const calmPeriod = computed(() =>
  isCalm.value
    ? { input: labInput.value, seed: seed.value, changes: changes.value, sinceMs: lastStepMs.value }
    : null,
);

const answer = signal<{ readonly period: object; readonly forecast: CrashForecast | null } | null>(null);

export const crashForecast = computed(() =>
  answer.value?.period === calmPeriod.value ? answer.value.forecast : null,
);

export function keepForecastCurrent(): void {
  let asked: object | null = null;
  const isAsking = signal(false);
  effect(() => {
    const period = calmPeriod.value;
    if (period === null || period === asked || isAsking.value || isSimulating.value) return;
    asked = period;
    isAsking.value = true;
    void requestForecast(endingAt(prepared.peek()!, Math.max(0, Math.ceil(now.peek()))), period.seed)
      // The sentence is complete without a forecast, and the next view reports an error of the run itself.
      .catch(() => null)
      .then((forecast) => {
        answer.value = { period, forecast };
        isAsking.value = false;
      });
  });
}
