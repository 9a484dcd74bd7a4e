/** Implements `lab --export`: writes the lab as one HTML file that needs no server and no other file. */

import { readdirSync } from 'node:fs';
import { CONTAINER_SCRIPTS, EDITOR_SCRIPTS, inputScriptsOf, scriptsNeededBy } from '../inputScripts.ts';
import type { PageInput } from '../labInput.ts';
import { readLabFile, readStandalonePage } from './labFiles.ts';

/** `labFolder` holds the built lab. `withLessons` adds the lessons and the example. */
export function selfContainedPage(
  inputs: readonly PageInput[],
  labFolder: URL,
  withLessons: boolean,
): string {
  const read = (name: string) => readLabFile(labFolder, name);
  const lessons = () => readdirSync(new URL('lessons', labFolder)).map((name) => `lessons/${name}`);
  const builtIn = withLessons
    ? ['start.js', 'example.js', 'lessons.js', ...CONTAINER_SCRIPTS, ...EDITOR_SCRIPTS, ...lessons().sort()]
    : [];
  const scripts = Object.fromEntries([
    ['lessons.js', ''],
    ...[...scriptsNeededBy(inputs), ...builtIn].map((name) => [name, read(name)]),
    ...inputScriptsOf(inputs),
  ]);
  // Without a literal `<`, no text in the scripts can end the element.
  const json = JSON.stringify(scripts).replaceAll('<', '\\u003c');
  return readStandalonePage(labFolder).replace(
    '</head>',
    () => `<script>globalThis.sentinelsimScripts = ${json};</script>\n</head>`,
  );
}
