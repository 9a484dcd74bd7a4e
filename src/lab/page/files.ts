/** Entry point of `files.js`. The page and the editor's worker share it, because both need the readers of files. */
export { withoutSecrets } from '../../domain/secrets/withoutSecrets.ts';
export { read, scenarioText } from '../filesBundle.ts';
export { serveLayoutTests } from './editor/worker.ts';
