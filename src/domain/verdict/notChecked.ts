/** Turns what the simulation leaves out into known failures, so that the verdict is WARN at best. */

import { uniqBy } from 'es-toolkit';
import { memoize } from '../../util/memoize.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import { withExampleNames } from '../../util/text/exampleNames.ts';
import { capitalizeWord, withoutFullStop } from '../../util/text/format.ts';
import { uncheckedOptionsOf } from '../clients/uncheckedOptions.ts';
import { allowsNotChecked, notCheckedId } from '../deployment/allowedRules.ts';
import { uncheckedDirectivesOf } from '../deployment/config/uncheckedDirectives.ts';
import {
  GUESS_ITEM,
  isScriptItem,
  PLACEHOLDER_ITEM,
  SCRIPT_ITEM,
  SETUP_FILE_ITEM,
} from '../deployment/coverage.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { uncheckedVersionsOf } from '../deployment/versions/uncheckedVersions.ts';
import { LOGIN_ITEM } from '../liveState/snapshot.ts';
import type { ClientPlan, Scenario } from '../scenario/scenario.ts';
import { OTHER_VALUES } from './otherValues.ts';
import { isStartFailure, type KnownFailure } from './verdict.ts';

export const UNSIMULATED_SCRIPT = 'script-not-simulated';

/**
 * Lint rules for problems in the files that a run leaves out, because it assumes that the setup works as intended.
 * Blocked starts and pinned pods share these rules, but are simulated.
 */
export const ASSUMED_AWAY_RULES: readonly string[] = [
  'does-not-start',
  'sentinel-config-not-writable',
  'folder-not-writable',
  'address-not-fixed',
  'roles-outdated',
  'scaled-by-hand',
  'one-machine',
];

/** The notes from loading, and those on the current versions and directives, without the items that the user allows. */
export const loadNotesOf = memoize((deployment: Deployment): readonly Diagnostic[] =>
  [...deployment.notes, ...uncheckedVersionsOf(deployment), ...uncheckedDirectivesOf(deployment)].filter(
    ({ notChecked }) => notChecked === undefined || !allowsNotChecked(deployment, notChecked),
  ),
);

type ClientsWithLibrary = readonly Pick<ClientPlan, 'library'>[];

function optionNotesOf({ deployment, clients }: Scenario, others: ClientsWithLibrary): Diagnostic[] {
  const notes = [...clients, ...others].flatMap(({ library }) =>
    library ? uncheckedOptionsOf(library) : [],
  );
  return uniqBy(notes, ({ notChecked }) => notChecked).filter(
    ({ notChecked }) => !allowsNotChecked(deployment, notChecked!),
  );
}

export const uncheckedOptionTexts = (scenario: Scenario): string[] =>
  optionNotesOf(scenario, []).map(notCheckedText);

/** The notes on client options that loading has not seen, such as those of `--client` and `--change`. */
function addedOptionNotesOf(scenario: Scenario, others: ClientsWithLibrary): Diagnostic[] {
  const loaded = scenario.deployment.notes.map(({ notChecked }) => notChecked);
  return optionNotesOf(scenario, others).filter(({ notChecked }) => !loaded.includes(notChecked));
}

/** `others` are the clients of further runs. */
export function scenarioNotesOf(scenario: Scenario, others: ClientsWithLibrary = []): Diagnostic[] {
  return [...addedOptionNotesOf(scenario, others), ...loadNotesOf(scenario.deployment)];
}

/** The file and line in brackets, after a space. Empty for a cluster made in code. */
export function placeSuffix({ file, line }: Position): string {
  return file === '' ? '' : ` (${file.startsWith('--') ? file : `${withExampleNames(file)}:${line}`})`;
}

/** One sentence that names the line. */
export function notCheckedText({ at, message }: Pick<Diagnostic, 'at' | 'message'>): string {
  return `Not checked${placeSuffix(at)}: ${withoutFullStop(message)}.`;
}

/** What only a run can show to be unchecked. Empty if the user allows the item. */
export function notCheckedInRun(deployment: Deployment, item: string, text: string): KnownFailure[] {
  if (allowsNotChecked(deployment, item)) return [];
  const code = isScriptItem(item) ? UNSIMULATED_SCRIPT : item;
  return [{ source: 'run', code, text: `Not checked: ${text}.`, allow: notCheckedId(item) }];
}

function refutationBy({ code, notChecked = '' }: Diagnostic): Pick<KnownFailure, 'mayRefute'> {
  if (code === 'unknown-roles') return { mayRefute: 'any' };
  if (code === 'unknown-value' && OTHER_VALUES.has(notChecked)) return { mayRefute: 'requested' };
  return {};
}

/** To allow such a directive lets its default decide the verdict, so the advice is to give the value. */
export const needsValue = (note: Diagnostic): boolean =>
  refutationBy(note).mayRefute === 'requested' ||
  (note.code === 'unknown-roles' &&
    ['replicaof', GUESS_ITEM, PLACEHOLDER_ITEM, LOGIN_ITEM].includes(note.notChecked!));

function failuresOfNote(
  note: Diagnostic,
  { allow = [], kubernetes, workingChoice }: Deployment,
): KnownFailure[] {
  const { at, notChecked: item, rule = '', severity, message } = note;
  if (item === GUESS_ITEM) {
    const text = `${capitalizeWord(message)}.`;
    return [
      { source: 'input', code: item, text, at, allow: item, mayRefute: 'any', required: 'unexercised' },
    ];
  }
  if (item !== undefined) {
    const details = {
      text: notCheckedText(note),
      at,
      allow: notCheckedId(item),
      ...(item === SETUP_FILE_ITEM && { isUnreadFile: true as const }),
      ...refutationBy(note),
    };
    return isScriptItem(item)
      ? [{ source: 'run', code: UNSIMULATED_SCRIPT, ...details }]
      : [{ source: 'input', code: notCheckedId(item), ...details }];
  }
  if (severity === 'note' || allow.includes(rule)) return [];
  if (note.code === 'never-starts' && workingChoice !== undefined) return [];
  if (note.code === 'never-starts')
    return [{ source: 'check', code: rule, text: `${message}.`, at, allow: rule, outcome: 'cannot-start' }];
  if (!ASSUMED_AWAY_RULES.includes(rule)) return [];
  if (rule === 'one-machine' && kubernetes !== undefined)
    return [{ source: 'check', code: rule, text: `${message}.`, at, allow: rule }];
  return [{ source: 'input', code: rule, text: notCheckedText(note), at, allow: rule }];
}

/** An assumption of a run is stored as a text, which ends with its id. */
export const withIdOfItem = (assumption: string, item: string): string =>
  `${assumption} (${notCheckedId(item)})`;

export const itemOfAssumption = (text: string): string =>
  /\([\w-]+\/([\w/-]+)\)$/.exec(text)?.[1] ?? SCRIPT_ITEM;

/** `scriptAssumptions` are what runs assumed about scripts that they could not simulate. */
export function notCheckedOf(
  deployment: Deployment,
  scriptAssumptions: readonly string[] = [],
): KnownFailure[] {
  return [
    ...loadNotesOf(deployment).flatMap((note) => failuresOfNote(note, deployment)),
    ...[...new Set(scriptAssumptions)].flatMap((text) =>
      notCheckedInRun(deployment, itemOfAssumption(text), text),
    ),
  ];
}

/** They are in no file, so `check` does not show them. */
export function uncheckedOptionFailuresOf(scenario: Scenario, others: ClientsWithLibrary): KnownFailure[] {
  return addedOptionNotesOf(scenario, others)
    .flatMap((note) => failuresOfNote(note, scenario.deployment))
    .map(({ at: _, ...failure }) => ({ ...failure, source: 'run' }));
}

export const unreadFilesOf = (deployment: Deployment): KnownFailure[] =>
  notCheckedOf(deployment).filter(({ isUnreadFile }) => isUnreadFile);

export const refutingNotesOf = (deployment: Deployment): Diagnostic[] =>
  deployment.notes.filter(
    (note) =>
      note.notChecked !== undefined &&
      refutationBy(note).mayRefute &&
      !allowsNotChecked(deployment, note.notChecked),
  );

export const refutingInputOf = (deployment: Deployment): KnownFailure[] =>
  refutingNotesOf(deployment).flatMap((note) => failuresOfNote(note, deployment));

/** Any harm may then come from the roles that the simulation lacks, so no cause or advice can be given. */
export const hasUnknownRoles = (deployment: Deployment): boolean =>
  refutingInputOf(deployment).some(({ mayRefute }) => mayRefute === 'any');

/** Those of `OTHER_VALUES`. */
export const unknownDirectivesOf = (deployment: Deployment): string[] =>
  loadNotesOf(deployment)
    .filter((note) => refutationBy(note).mayRefute === 'requested')
    .map(({ notChecked }) => notChecked!);

export const isOpenGuess = ({ code }: KnownFailure): boolean => code === GUESS_ITEM;

export const startFailuresOf = (deployment: Deployment): KnownFailure[] =>
  notCheckedOf(deployment).filter(isStartFailure);
