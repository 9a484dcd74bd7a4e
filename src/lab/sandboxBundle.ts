/** Entry point of `sandbox.js`: what only the sandbox shows. The page loads it with the first view of a sandbox. */

export { editText } from './editText.ts';
export { liveSentenceAt, liveStatusAt } from './liveSentence.ts';
export { cardStateAt } from './nodeViewModels.ts';
export { quorumAndMajorityAt } from './tallies.ts';
