/** Evaluates whether a step does what its runbook says, by running all checks on the step's results. */

import type { RunbookSentence } from '../parser/runbook.ts';
import { shownFieldValue } from '../shown/shownOutput.ts';
import type { StepRun } from '../stepRun.ts';
import { checkPrintedClaim, checkSentence } from './claims.ts';
import type { ClusterContext } from './clusterContext.ts';
import { findFailedRestores, WrittenKeys } from './dataFindings.ts';
import { findErrors, type StatementFacts, type StepFinding } from './errorFindings.ts';
import { findMissedGoals } from './goals.ts';
import { findField, findRoles, parseRoles } from './parseOutput.ts';
import { ExpectedReplies } from './replyFindings.ts';
import { commentsOf } from './stepComments.ts';

/** Checks the claims in shell comments. */
function checkComments(run: StepRun, context: ClusterContext): StepFinding[] {
  return commentsOf(run).flatMap(({ line, text, scope }) => {
    const verdict = checkSentence(text, scope, run, context);
    return verdict === null || verdict.holds
      ? []
      : [{ kind: 'promise', line, basis: verdict.basis, what: verdict.what }];
  });
}

/** Checks the messages that a script prints itself, such as an unconditional `Failover completed`. */
function checkPrintedMessages(run: StepRun, context: ClusterContext): StepFinding[] {
  return run.lineResults.flatMap(({ stdout, line }, index) => {
    const scope = run.lineResults.slice(0, index + 1);
    const replyLines = new Set(
      scope.flatMap(({ records }) => records).flatMap(({ result }) => result.stdout.split('\n')),
    );
    if (replyLines.size === 0) return [];
    const scriptLines = stdout.split('\n').filter((text) => /[a-z]{3}/i.test(text) && !replyLines.has(text));
    return scriptLines.flatMap((text): StepFinding[] => {
      const verdict = checkPrintedClaim(text, scope, run, context);
      return verdict === null || verdict.holds
        ? []
        : [
            {
              kind: 'promise',
              line,
              what: `the step prints a message about a failover, but ${verdict.what}`,
            },
          ];
    });
  });
}

/** Reply fields that do not vary between runs, so they must match the sample output in the runbook. */
const STABLE_FIELDS = [
  'role',
  'master_link_status',
  'connected_slaves',
  'num-slaves',
  'num-other-sentinels',
  'quorum',
];

function fieldMismatchText(name: string, actual: string, expected: string): string {
  const [shownActual, shownExpected] = [actual, expected].map((value) => shownFieldValue(name, value));
  if (shownActual === null) return 'a setting is not what the document expects';
  if (shownActual === shownExpected) return `${name} is not what the document expects`;
  return `${name} is ${shownActual}, not ${shownExpected}`;
}

function checkSampleFields({ step, lineResults }: StepRun): StepFinding[] {
  const sample = { stdout: step.sampleOutput.join('\n') };
  const configNames = lineResults
    .flatMap(({ records }) => records)
    .flatMap(({ exchanges }) => exchanges)
    .flatMap(({ words }) => (/^config get /i.test(words.join(' ')) ? words.slice(2) : []));
  return [...STABLE_FIELDS, ...configNames].flatMap((name) => {
    const [expected, actual] = [findField(name, [sample]), findField(name, lineResults)];
    if (expected === undefined || actual === undefined || expected === actual) return [];
    return [{ kind: 'promise', line: step.line, what: fieldMismatchText(name, actual, expected) }];
  });
}

/** A comment that is only a field and perhaps a remark, such as `# connected_slaves:2  # both replicas`. */
const COMMENTED_FIELD = /^\s*#\s*([\w-]+):(\w+)\s*(?:#.*)?$/;

/** Checks sample output that is written as comments below its command. */
function checkCommentedFields({ step, lineResults }: StepRun): StepFinding[] {
  const textAt = (line: number) => step.lines.findLast((each) => each.line === line)?.text.trim() ?? '';
  const fields = step.lines.flatMap(({ text, line }) => {
    const [, name = '', value = ''] = COMMENTED_FIELD.exec(text) ?? [];
    let next = line;
    while (textAt(next).startsWith('#')) next++;
    const command = lineResults.findLast((each) => each.line < line);
    // Comments right above a command are about that command.
    return STABLE_FIELDS.includes(name) && textAt(next) === '' && command !== undefined
      ? [{ name, value, line, command }]
      : [];
  });
  return fields.flatMap(({ name, value, line, command }): StepFinding[] => {
    const actual = findField(name, [command]);
    const isListed = fields.some(
      (other) => other.command === command && other.name === name && other.value === actual,
    );
    return actual === undefined || isListed
      ? []
      : [{ kind: 'promise', line, what: fieldMismatchText(name, actual, value) }];
  });
}

/** Compares the roles and container health in the runbook's sample output with the actual output. */
function checkSampleState({ step, lineResults }: StepRun, { nodesByName }: ClusterContext): StepFinding[] {
  const sample = step.sampleOutput.join('\n');
  const output = lineResults.map(({ stdout }) => stdout).join('\n');
  const [expected, actual] = [parseRoles(sample), findRoles(lineResults)];
  const mismatch =
    expected.length === actual.length ? actual.find((each, index) => each !== expected[index]) : undefined;
  const role = mismatch === 'master' ? 'master, not slave' : 'slave, not master';
  const showsHealth = (text: string, name: string, health: string) =>
    text.split('\n').some((line) => line.includes(name) && line.includes(`(${health})`));
  const unhealthy = [...nodesByName.keys()].find(
    (name) => showsHealth(sample, name, 'healthy') && showsHealth(output, name, 'unhealthy'),
  );
  const findings = [
    ...(mismatch === undefined ? [] : [`the role is ${role}`]),
    ...(unhealthy === undefined ? [] : [`${unhealthy} is unhealthy`]),
  ];
  return findings.map((what) => ({ kind: 'promise', line: step.line, what }));
}

/** Reports `master_link_status:down` in the output, unless the runbook says that the link is down. */
function checkReplicationLink({ step, lineResults, eventual }: StepRun): StepFinding[] {
  const nodes = [...eventual.nodes.values()];
  // A link is down for a moment after a start, and for as long as no master runs.
  if (!nodes.some(({ link }) => link === 'down') || !nodes.some(({ role }) => role === 'master')) return [];
  const text = [...step.before, ...step.after].map((each) => each.text).join(' ');
  const lineResult = lineResults.findLast(({ stdout }) => stdout.includes('master_link_status:'));
  if (
    lineResult === undefined ||
    !lineResult.stdout.includes('master_link_status:down') ||
    /link\S*:?\s*down/i.test(text)
  )
    return [];
  return [
    {
      kind: 'promise',
      line: lineResult.line,
      what: 'the replica is disconnected from its master (master_link_status:down)',
    },
  ];
}

/**
 * Reports a step after which all servers run but all are replicas, so the Sentinels have no master to
 * replace.
 */
function checkMasterExists({ before, afterPause, lineResults, step }: StepRun): StepFinding[] {
  const servers = (snapshot: StepRun['afterPause']) =>
    [...snapshot.nodes.values()].filter(({ role }) => role !== null);
  const hasMaster = (snapshot: StepRun['afterPause']) =>
    servers(snapshot).some(({ role }) => role === 'master');
  const areAllRunning = servers(afterPause).length === servers(before).length;
  if (!areAllRunning || !hasMaster(before) || hasMaster(afterPause)) return [];
  const { line } = lineResults.at(-1) ?? step;
  return [{ kind: 'promise', line, what: 'every running server is now a replica, so writes fail' }];
}

export class StepEvaluator {
  readonly #writtenKeys = new WrittenKeys();
  readonly #expectedReplies = new ExpectedReplies();
  /** Sentences between two steps that were already checked against the earlier step. */
  readonly #checkedSentences = new Set<string>();

  findingsOf(run: StepRun, context: ClusterContext, facts: StatementFacts): StepFinding[] {
    const sentences = [...run.step.before, ...run.step.after];
    return [
      ...findErrors(run, facts),
      ...findFailedRestores(run),
      ...sentences.flatMap((sentence) => this.#checkClaim(sentence, run, context)),
      ...checkComments(run, context),
      ...checkPrintedMessages(run, context),
      ...checkSampleFields(run),
      ...checkCommentedFields(run),
      ...checkSampleState(run, context),
      ...checkReplicationLink(run),
      ...checkMasterExists(run),
      ...findMissedGoals(run, context),
      ...this.#writtenKeys.findMissing(run),
      ...this.#expectedReplies.findMismatches(run),
    ];
  }

  #checkClaim(
    { text, line, isShared }: RunbookSentence,
    run: StepRun,
    context: ClusterContext,
  ): StepFinding[] {
    const key = `${line} ${text}`;
    if (this.#checkedSentences.has(key)) return [];
    const verdict = checkSentence(text, run.lineResults, run, context);
    if (verdict === null) return [];
    if (isShared) this.#checkedSentences.add(key);
    return verdict.holds ? [] : [{ kind: 'promise', line, basis: verdict.basis, what: verdict.what }];
  }
}
