/** Reads recorded runs from files and checks that they match the scenario. */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import { readJsonRecords } from '../../input/runResults/jsonRecords.ts';
import { type ParsedRecord, validateRecords } from '../../input/runResults/schemaErrors.ts';
import { addError, addWarning, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { type ComparedDocument, comparedDocumentSchema } from './comparedDocument.ts';

const DURATION_TOLERANCE_MS = 1000;
const SCENARIO_HINT = 'put the scenario last, after all recordings';

/**
 * Returns the recorded runs of all files in order, with any warnings.
 * @throws InputError listing the errors of all files.
 */
export function readRecordings(
  files: readonly string[],
  scenario: Scenario,
): { documents: ComparedDocument[]; warnings: Problems } {
  const problems: Problems = [];
  const recordings = files.flatMap((file) =>
    validateRecords(readJsonRecords(file, problems), comparedDocumentSchema, SCENARIO_HINT, problems),
  );
  const { redis, sentinels } = scenario.deployment;
  const nodes = [...redis, ...sentinels].map(({ name }) => name);
  for (const recording of recordings) {
    checkNodes(recording, nodes, problems);
    checkDuration(recording, scenario, problems);
  }
  throwIfErrors(problems);
  return { documents: recordings.map(({ document }) => document), warnings: problems };
}

/** Reports an error if the recording has an event of a node that the scenario lacks. */
function checkNodes(
  { document, record }: ParsedRecord<ComparedDocument>,
  nodes: readonly string[],
  problems: Problems,
): void {
  const unknownIndex = document.events.findIndex(({ node }) => !nodes.includes(node));
  if (unknownIndex < 0) return;
  const { node } = document.events[unknownIndex]!;
  addError(problems, record.at(['events', unknownIndex, 'node']), 'this node is not in the scenario', {
    shown: node,
    expected: `one of ${nodes.join(', ')}`,
    hint: typoSuggestion(node, nodes) || 'use the same node names in the recording and the scenario',
  });
}

/** Warns if the durations differ, because final states and last event times depend on when a run ends. */
function checkDuration(
  { document, record }: ParsedRecord<ComparedDocument>,
  scenario: Scenario,
  problems: Problems,
): void {
  const { durationMs } = document;
  const scenarioMs = scenario.durationUs / 1000;
  if (Math.abs(durationMs - scenarioMs) <= DURATION_TOLERANCE_MS) return;
  addWarning(problems, record.at(['durationMs']), 'the recording and the scenario have different durations', {
    shown: formatExactMs(Math.round(durationMs)),
    expected: `about ${formatExactMs(scenarioMs)}`,
    hint: `set duration: ${Math.round(durationMs)}ms in the scenario`,
  });
}
