/** Entry point of `files.js`. The page and the editor's worker share it, because both need the readers of files. */
export { read, runResultText, scenarioText } from '../filesBundle.ts';
export { inputWithSecrets, sharedInput } from '../sharedInput.ts';
export { contentsOf } from './droppedItems.ts';
export { serveLayoutTests } from './editor/worker.ts';
