/** Reads the text of `--fault` or `inject`, such as `pause @master for 8s`. */

import { namesInUse, placementOf } from '../../domain/deployment/placement.ts';
import { canEnd } from '../../domain/scenario/actionSyntax.ts';
import { readInjectedEntry } from '../../domain/scenario/injectedEntry.ts';
import { FAULT_WORD, shownFault } from '../../domain/scenario/shownOptions.ts';
import type { ScenarioNames } from '../../domain/scenario/targets.ts';
import { isRedisWord } from '../../domain/shown/commandSyntax.ts';
import {
  type Diagnostic,
  isInputError,
  readOrError,
  unlessInputError,
} from '../../util/parsing/diagnostic.ts';
import { fileStart, toInputError } from '../../util/parsing/problems.ts';
import { capitalize } from '../../util/text/format.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import { isShownValue, MASK, OMITTED } from '../../util/text/shownWords.ts';
import { actionOf, FAULT_KINDS, type RawEntry, readWords } from './actionForms.ts';
import { isEntryText, readEntryText } from './entryText.ts';
import { rejectFault } from './faultWords.ts';
import { nearbyForms } from './nearbyForms.ts';

export interface FaultTextContext {
  readonly names: Omit<ScenarioNames, 'problems'>;
  /** The option or function that messages name. */
  readonly source: string;
  /** Up to this time, each node has the role that its files give it. */
  readonly initialRolesUntilUs: number;
}

function assertCanEnd(value: RawEntry): void {
  for (const key of Object.keys(value)) {
    const action = actionOf(key);
    if (action !== undefined && !canEnd(action))
      rejectFault(`${key} takes no "for", because the simulation cannot undo it`, {
        expected: 'only "at TIME"; a further --fault can state what happens later',
      });
  }
}

function readValidEntry(text: string, { names, source, initialRolesUntilUs }: FaultTextContext): RawEntry {
  const value = isEntryText(text)
    ? readEntryText(text)
    : readWords(text, names.deployment, initialRolesUntilUs);
  if ('for' in value) assertCanEnd(value);
  readInjectedEntry(value, names, source);
  return value;
}

/** In a refused fault, any word may be a password. */
function knownWordsOfFault(text: string, targets: readonly string[]): string {
  const keywords = [...FAULT_KINDS, ...targets];
  return shownFault(text).replace(FAULT_WORD, (word) => {
    const bare = word.replace(/^["']|["':]$/g, '');
    const isKnown = bare === MASK || /^(?:at|for|from|to|on)$/.test(bare) || isRedisWord(bare);
    return isKnown || isShownValue(bare, keywords) ? word : OMITTED;
  });
}

/**
 * The entry, as a scenario file would write it.
 * @throws InputError with the nearest form that can be read.
 */
export function readFault(text: string, context: FaultTextContext): RawEntry {
  const read = readOrError(() => readValidEntry(text, context));
  if (!isInputError(read)) return read;
  const { deployment } = context.names;
  const hosts = placementOf(deployment).hosts.map(({ name }) => name);
  const targets = [...new Set(['@master', '@replicas', '@sentinels', ...namesInUse(deployment), ...hosts])];
  // A form may have words of the text, so it is suggested only if it can be shown whole.
  const works = (form: string): boolean =>
    shownFault(form) === form && unlessInputError(() => readValidEntry(form, context)) !== null;
  const hintFor = ({ code, found, hint }: Diagnostic): string => {
    if (code === 'unknown-target' && found.startsWith('site') && deployment.sites === undefined)
      return 'add sites, as with --change sites=2';
    const { corrections, examples } = nearbyForms(text, targets);
    const correction = corrections.find(works);
    if (correction !== undefined) return `write ${shellCommand([correction])}`;
    const example = examples.find(works);
    if (example === undefined) return hint;
    const form = `a form that works is ${shellCommand([example])}`;
    if (hint === '') return form;
    return hint.endsWith('?') ? `${hint} ${capitalize(form)}` : `${hint}; ${form}`;
  };
  // Further errors are mostly about the other words of the same mistake.
  const first = read.diagnostics[0]!;
  const shown = knownWordsOfFault(text, targets);
  throw toInputError([
    {
      ...first,
      at: fileStart(`${context.source} "${shown}"`),
      hint: hintFor(first),
      ...(first.code === 'unknown-target' && { expected: targets.join(', ') }),
    },
  ]);
}
