/** No deployment is called broken because of our guess: if it does not work, the other choices are tried. */

import { changedServerOf } from '../domain/deployment/changes/serverChange.ts';
import { GUESS_ITEM } from '../domain/deployment/coverage.ts';
import type { Deployment, DeploymentNode } from '../domain/deployment/deployment.ts';
import { guessesOf, withChoice } from '../domain/deployment/guesses.ts';
import type { LoadOptions, StatedChoice } from '../domain/deployment/loadOptions.ts';
import { type NameKind, supportsName } from '../domain/deployment/versions/versionSupport.ts';
import { prepareScenario } from '../domain/scenario/preparedRun.ts';
import { loadOptionsToArgs } from '../domain/scenario/shownOptions.ts';
import { failoverTestScenario } from '../simulation/run/failoverTest.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { type Diagnostic, unlessInputError } from '../util/parsing/diagnostic.ts';
import { addWarning, fileStart, type Problems } from '../util/parsing/problems.ts';

const MAX_CHOICES = 4;

/** A guess with which the files do not work, and the choice with which they do. */
export interface OpenGuess {
  readonly choice: StatedChoice;
  readonly note: Diagnostic;
}

/** Null if all nodes start, and each master accepts a write before any fault. */
function defectOf(deployment: Deployment | null): string | null {
  if (deployment === null) return 'the files are refused';
  if (deployment.notes.some(({ code }) => code === 'never-starts')) return 'not all nodes start';
  const simulation = new Simulation(prepareScenario(failoverTestScenario(deployment)), 1);
  simulation.runTo(0);
  return simulation.document().clients.every(({ acked }) => acked > 0) ? null : 'no write succeeds';
}

/** What a load has shown, also if it has failed. */
export type GuessedInput = Pick<Deployment, 'redis' | 'sentinels' | 'guesses'>;

/** Whether the choice is a version that lacks a directive of the files. */
function isContradicted({ change }: StatedChoice, { redis, sentinels }: GuessedInput): boolean {
  const server = changedServerOf(change);
  if (server === null) return false;
  const lacks = (nodes: readonly DeploymentNode[], kind: NameKind): boolean =>
    nodes.some(({ lines }) =>
      [...(lines?.keys() ?? [])].some((key) => supportsName(server, kind, key.split(' ')[0]!) === false),
    );
  return lacks(redis, 'redis.conf') || lacks(sentinels, 'sentinel.conf');
}

const optionText = (choice: StatedChoice): string => loadOptionsToArgs(choice).join(' ');

export function findOpenGuess(
  path: string,
  options: LoadOptions,
  input: GuessedInput,
  load: (options: LoadOptions) => Deployment,
): OpenGuess | null {
  const choices = guessesOf(input)
    .flatMap((guess) => guess.others.map((choice) => ({ guess, choice })))
    .filter(({ choice }) => !isContradicted(choice, input));
  if (choices.length === 0) return null;
  const defectWith = (choice: StatedChoice): string | null =>
    defectOf(unlessInputError(() => load(withChoice(options, choice))));
  const defect = defectWith({});
  if (defect === null) return null;
  const working = choices.slice(0, MAX_CHOICES).find(({ choice }) => defectWith(choice) === null);
  if (working === undefined) return null;
  const { guess, choice } = working;
  const problems: Problems = [];
  const advice = options.isStored ? 'State that under deployment in the scenario' : 'Add that option';
  const message = `with ${guess.chosen}, which is our guess, ${defect}. With ${optionText(choice)}, writes succeed. ${advice}, or ${optionText(guess.stated)} if the guess is right`;
  addWarning(problems, fileStart(path), message, { notChecked: GUESS_ITEM, code: 'unknown-roles' });
  return { choice, note: problems[0]! };
}
