/** A run says nothing about a command that its node has rejected as wrong. */

import { uniq } from 'es-toolkit';
import { narrowId } from '../domain/deployment/ids.ts';
import { commandName } from '../domain/runResult/actions/unsimulatedCommands.ts';
import { wrongCommandsOf } from '../domain/runResult/actions/wrongCommands.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { RUN_RULES } from '../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { escapeLine } from '../util/text/escapes.ts';

export function wrongCommandFailures(
  actions: readonly RunAction[],
  { deployment, timeline }: Scenario,
): KnownFailure[] {
  const names = wrongCommandsOf(actions, deployment, timeline).map(({ args }) =>
    commandName(args.slice(1).map(String)),
  );
  return uniq(names).map((name) => ({
    source: 'run',
    code: RUN_RULES.wrongCommand,
    text: escapeLine(`${name} was rejected as wrong, so its effect was not tried.`),
    allow: narrowId(RUN_RULES.wrongCommand, name),
  }));
}
