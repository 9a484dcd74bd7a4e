/** Draws the times of one run from the ranges that are assumed for the cluster. */
import { below, bitsOf, within } from '../../../models/random.ts';
import type { KubernetesTiming } from '../../domain/deployment/platforms/kubernetes.ts';

const SCALE = 1000;
/** How far a pod's place in the range differs from its cluster's, out of `SCALE`. */
const SPREAD = { min: -100, max: 100 };

/**
 * The pods of one cluster start about equally fast. Short times are likelier, because races turn on single seconds
 * there: the median lies at an eighth of the range.
 */
export function drawPodStartMs(
  { podStartMs: { min, max } }: KubernetesTiming,
  seed: number,
  start: string,
): number {
  const drawn =
    below(bitsOf(seed, 'pod-start'), SCALE + 1) + within(bitsOf(seed, `${start}/pod-start`), SPREAD);
  const share = Math.min(SCALE, Math.max(0, drawn)) / SCALE;
  return min + Math.round((max - min) * share * share * share);
}

/** A cache time is a setting, and is mostly off or at its usual limit. So each end gets a third of the runs. */
export function drawDnsCacheMs({ dnsCacheMs }: KubernetesTiming, seed: number): number {
  const choices = [dnsCacheMs.min, dnsCacheMs.max, within(bitsOf(seed, 'dns-cache'), dnsCacheMs)];
  return choices[below(bitsOf(seed, 'dns-cache/choice'), choices.length)]!;
}
