/**
 * Wraps lab inputs in scripts, because a page opened from `file://` can load scripts but cannot fetch data.
 */

import { isPodEvent } from '../../models/events.ts';
import { stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import type { InputListEntry, InputListKind, PageInput } from './labInput.ts';
import { isLesson } from './labInput.ts';
import { storedInputOf } from './storedInput.ts';

/** The scripts of the built lab that any run may need, apart from its inputs. */
const ON_DEMAND_SCRIPTS = [
  'simulator.js',
  'libraries.js',
  'typed.js',
  'live.js',
  'sandbox.js',
  'changes.js',
  'rules.js',
  'files.js',
];

/** The scripts for containers that run commands. They are large, so a page embeds them only if it needs them. */
export const CONTAINER_SCRIPTS = ['containers.js', 'shell.js', 'just-bash.js'];

/** The layout editor, which a page embeds only for lessons and exercises. */
export const EDITOR_SCRIPTS = ['editor.js'];

/** The on-demand scripts that a page with these inputs must embed. */
export function scriptsNeededBy(inputs: readonly PageInput[]): string[] {
  const runs = inputs.filter((input) => 'prepared' in input);
  const hasContainers = runs.some((input) =>
    input.prepared === null
      ? input.told.events.some(({ event }) => isPodEvent(event))
      : input.prepared.scenario.deployment.containerSetup !== undefined,
  );
  return [
    ...ON_DEMAND_SCRIPTS,
    ...(hasContainers ? CONTAINER_SCRIPTS : []),
    ...(runs.length < inputs.length ? EDITOR_SCRIPTS : []),
  ];
}

/** Returns a script that passes one input to the page. */
export function inputScript(input: PageInput): string {
  const json = stringifyWithMaps(storedInputOf(input));
  return `sentinelsimLab.exhibit(${JSON.stringify(json)});\n`;
}

export function listEntryOf({ title, course, chapter }: PageInput, file: string): InputListEntry {
  return { title, course, chapter, file };
}

/** Returns a script that passes the list of lessons or runs to the page. */
export function inputListScript(entries: readonly InputListEntry[], kind: InputListKind): string {
  return `sentinelsimLab.list(${JSON.stringify(entries)}, ${JSON.stringify(kind)});\n`;
}

/** Script texts by path. Each takes precedence over the built lab's file of that name. */
export type ScriptOverrides = ReadonlyMap<string, string>;

/**
 * Returns the scripts for the inputs. The first input opens at once; if there are several, they replace the
 * list of lessons.
 */
export function inputScriptsOf(inputs: readonly PageInput[]): ScriptOverrides {
  const [first] = inputs;
  if (first === undefined) return new Map();
  const start = ['start.js', inputScript(first)] as const;
  if (inputs.length === 1) return new Map([start]);
  const files = inputs.map((input, index) => ({ input, file: `runs/${index + 1}.js` }));
  const list = files.map(({ input, file }) => listEntryOf(input, file));
  return new Map([
    start,
    ['lessons.js', inputListScript(list, isLesson(first) ? 'Lesson' : 'Run')],
    ...files.map(({ input, file }) => [file, inputScript(input)] as const),
  ]);
}
