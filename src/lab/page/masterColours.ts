/** Gives each master one colour, for its node, its writes and its span in the timeline. */
import { computed } from '@preact/signals';
import { shownView } from './store.ts';

/** This follows style.css. */
const COLOUR_COUNT = 4;

const masters = computed(() =>
  Object.entries(shownView.value?.trace.servers ?? {})
    .flatMap(([name, track]) => {
      const first = track.find(({ snapshot }) => snapshot.role === 'master');
      return first === undefined ? [] : { name, t: first.t };
    })
    .sort((a, b) => a.t - b.t)
    .map(({ name }) => name),
);

/** The CSS class that sets `--good` and `--good-soft` to the colours of this master. */
export const colourClassOf = (master = '') =>
  `master-${Math.max(0, masters.value.indexOf(master)) % COLOUR_COUNT}`;
