/** Shrinks and saves the failing runs of `assertProperty`. */

import { sha256 } from '../../../models/acl/sha256.ts';
import { timelineEntryText } from '../../domain/runResult/actions/timelineEntryText.ts';
import { withoutPasswordsOf } from '../../domain/secrets/testErrors.ts';
import {
  type ArbitraryRun,
  originOfDrawnRun,
  printableRun,
  scenarioText,
} from '../../experiment/arbitraries/printableRun.ts';
import { PendingVerdict } from '../../experiment/shrinking/asyncJudge.ts';
import { cachedJudge, type Failure, type Judge, timelineOf } from '../../experiment/shrinking/failingRun.ts';
import { longestFaultsOf } from '../../experiment/shrinking/faultLengths.ts';
import { otherSeedsText, tryOtherSeeds } from '../../experiment/shrinking/otherSeeds.ts';
import { shrinkCounterexample } from '../../experiment/shrinking/shrinkCounterexample.ts';
import { failsWithoutFaults, type ShrinkOptions } from '../../experiment/shrinking/simplestRun.ts';
import {
  type CounterexampleMetadata,
  counterexampleText,
  slug,
} from '../../input/scenarioWriter/counterexampleFile.ts';
import { DEFAULT_RUN_FOLDER, makeRunFolder } from '../../input/scenarioWriter/runFolder.ts';
import { ownerComment, savedRunPath, writeSavedRun } from '../../input/scenarioWriter/savedRunFiles.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { formatMs } from '../../util/text/format.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import { failedRunLines } from '../failedRunLines.ts';

/** A longer file mostly lists the nodes. */
const MAX_PRINTED_LINES = 40;

function timelineText({ prepared: { scenario }, seed }: ArbitraryRun, file: string): string {
  const entries = scenario.timeline.map(
    (entry) => `  ${formatMs(entry.atUs / 1000)}: ${timelineEntryText(entry)}`,
  );
  const heading = `${file} has the whole run. Its seed is ${seed}, and its timeline${entries.length === 0 ? ' is empty.' : ':'}`;
  return [heading, ...entries].map(escapeLine).join('\n');
}

/**
 * Saves a run, and returns the text for the user. Never throws for an unwritable folder, which would hide the
 * violation.
 */
export function saveCounterexample(
  run: ArbitraryRun,
  title: string,
  details: Pick<CounterexampleMetadata, 'about' | 'property' | 'violatedAtMs'>,
  folder = DEFAULT_RUN_FOLDER,
): string {
  const origin = originOfDrawnRun(run);
  const owner = origin.kind === 'arbitrary' ? null : origin.path;
  const name = `counterexample-${slug(title)}`;
  try {
    makeRunFolder(folder);
    const file = savedRunPath(folder, name, owner);
    const command = shellCommand(['sentinelsim', 'lab', file]);
    const text = counterexampleText(run.prepared.scenario, origin, folder, {
      name,
      ...details,
      seed: run.seed,
      expect: [],
      head: [command, ...(owner === null ? [] : [ownerComment(folder, owner)])],
    });
    writeSavedRun(file, text);
    const isShort = text.split('\n').length <= MAX_PRINTED_LINES;
    return `Watch it: npx ${command}\n\n${isShort ? text : timelineText(run, file)}`;
  } catch (error) {
    return `The counterexample could not be saved: ${(error as Error).message}\n${scenarioText(run, origin, '')}`;
  }
}

interface SaveOptions {
  /**
   * Other draws of the arbitrary, for a user's own check. Shrinking stays close to them, since the check may
   * hold only for such runs.
   */
  readonly sample?: readonly ArbitraryRun[] | undefined;
  /** The name of the property. A fast-check predicate has none. */
  readonly name?: string;
  readonly folder: string | undefined;
  /** Saves the run as it was drawn. */
  readonly endOnFailure?: boolean | undefined;
}

/**
 * Shrinks the failing run `drawn` and saves the result. `text` is what to tell the user after the violation.
 */
export function shrinkAndSave(
  drawn: ArbitraryRun,
  judge: Judge,
  { name, folder, sample, endOnFailure }: SaveOptions,
): { readonly failure: Failure; readonly text: string } {
  // A check may throw on a shrunk run, such as one without a failover. That run then counts as passing.
  const errors = new Set<string>();
  const shown = (message: string) => withoutPasswordsOf([drawn.prepared.scenario], message);
  const tolerant = cachedJudge((run) => {
    try {
      const failure = judge(run);
      return failure && { ...failure, violation: shown(failure.violation) };
    } catch (error) {
      if (error instanceof PendingVerdict) throw error;
      errors.add(shown(String(Object(error).message ?? error)));
      return null;
    }
  });
  const origin = originOfDrawnRun(drawn);
  const fileOf = (run: ArbitraryRun, { violation, violatedAtMs }: Failure) =>
    [
      ...failedRunLines(run, violation),
      saveCounterexample(
        printableRun(run.prepared, run.seed, origin),
        name ?? sha256(scenarioText(run, origin, '')).slice(0, 8),
        {
          about: `fails ${name ?? 'a predicate'}: ${violation}`,
          ...(name && { property: name }),
          violatedAtMs,
        },
        folder,
      ),
    ].join('\n');
  const repeated = tolerant(drawn);
  if (repeated === null || endOnFailure) {
    const failure = repeated ?? {
      violation: 'it holds when the same run is repeated, so the check depends on more than the run',
    };
    return { failure, text: fileOf(drawn, failure) };
  }
  const options: ShrinkOptions =
    sample === undefined
      ? {}
      : { keepsRepairs: true, maxLengthsUs: longestFaultsOf([drawn, ...sample].map(timelineOf)) };
  const staysAsDrawn =
    sample !== undefined && timelineOf(drawn).length > 0 && failsWithoutFaults(drawn, tolerant);
  const run = staysAsDrawn ? drawn : shrinkCounterexample(drawn, tolerant, options);
  const needs = staysAsDrawn
    ? 'It also fails without any fault, so its faults are saved as they were drawn. It'
    : timelineOf(run).length === 0
      ? 'It needs no fault at all, and'
      : 'It needs each of its faults, and';
  const failure = tolerant(run)!;
  const otherSeeds = otherSeedsText(tryOtherSeeds(run, tolerant));
  const notes = [...errors].slice(0, 1).map((text) => escapeLine(`While it was shrunk: ${text}`));
  return {
    failure,
    text: [`${needs} ${otherSeeds}.`, ...notes, fileOf(run, failure)].join('\n'),
  };
}
