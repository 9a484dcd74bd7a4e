/** Turns the error messages of Redis, Docker and the shell in a step's output into findings. */

import { ERROR_CODE } from '../../../domain/shown/shownError.ts';
import { findLookalike } from '../../../util/parsing/lookalikes.ts';
import type { CommandRecord } from '../host/dockerHost.ts';
import { INTERRUPTED_EXIT_CODE } from '../host/shell/hostCommand.ts';
import type { Runbook } from '../parser/runbook.ts';
import { shownFailure } from '../shown/shownFailure.ts';
import { shownOutput } from '../shown/shownOutput.ts';
import type { LineResult, StepRun } from '../stepRun.ts';
import { EXPECTS_ERROR } from './claimPatterns.ts';

/** Kinds of finding, most severe first: lost data, a false claim, a failed command. */
export const FINDING_KINDS = ['data', 'promise', 'error'] as const;

/**
 * What a finding rests on: the names that exist, the state of the cluster, or output that other programs and
 * data may change.
 */
export type FindingBasis = 'name' | 'state' | 'output';

export interface StepFinding {
  /** Default: `state`. */
  readonly basis?: FindingBasis;
  /** The command that shows the problem. */
  readonly record?: CommandRecord;
  /** Set if another attempt at the step might succeed. */
  readonly isMissedGoal?: true;
  readonly kind: (typeof FINDING_KINDS)[number];
  /** Number of the runbook line that the finding refers to. */
  readonly line: number;
  /** Description of the problem, as shown in the report. */
  readonly what: string;
}

/** Plain-language explanations of error messages. */
const EXPLANATIONS: readonly (readonly [RegExp, string])[] = [
  [/^NOAUTH/, 'the command needs a password'],
  [/^WRONGPASS|^ERR invalid password/, 'the password is wrong'],
  [/^READONLY/, 'the node is a read-only replica'],
  [/^NOREPLICAS/, 'the master refuses writes because too few replicas are in sync'],
  [/^NOQUORUM/, 'too few Sentinels are reachable for a failover'],
  [/^NOGOODSLAVE/, 'no replica is eligible for promotion'],
  [/^NOGOODPRIMARY/, 'the master has not told Sentinel that it supports FAILOVER'],
  [
    /^ERR wrong number of arguments for 'sentinel\|failover'/,
    'only Valkey 9.0 and later take COORDINATED after the master name',
  ],
  [/^INPROG/, 'a failover is already in progress'],
  [/^ERR DEBUG command not allowed/, 'Redis 7 refuses DEBUG unless enable-debug-command allows it'],
  [/^ERR unknown command/, 'this node does not support the command'],
  [/^ERR No such master/i, 'Sentinel monitors no master with this name'],
  [/Connection refused/, 'nothing listens on this port'],
  [
    /Name or service not known|Temporary failure in name resolution|nodename nor servname/,
    'the hostname does not resolve',
  ],
  [/No such container/, 'no container has this name'],
  [/is restarting, wait/, 'the container exited and Docker is restarting it'],
  [/no such service/, 'no service has this name'],
  [/is not running|has no container/, 'the container is not running'],
  [/not a TTY/, '-t needs a terminal, but the input is not one'],
  [/executable file not found/, 'the image does not contain this program'],
];

function explainError(record: CommandRecord, message: string): string {
  const explanation = EXPLANATIONS.find(([pattern]) => pattern.test(message))?.[1];
  const shown: string = shownFailure(record, message).replace(/\s+/g, ' ').slice(0, 160);
  return explanation === undefined ? shown : `${explanation} (${shown})`;
}

function cliErrorOf({ command, errors, result }: CommandRecord): string | undefined {
  if (!/-cli$/.test(command)) return undefined;
  return errors[0] ?? /^(?:Could not connect.+|Error: .+)$/m.exec(result.stderr)?.[0];
}

const hangs = (record: CommandRecord): boolean => record.isUnanswered && cliErrorOf(record) === undefined;

/** Returns the first error message of a command, or null if it succeeded. */
export function errorMessageOf(record: CommandRecord): string | null {
  const { stderr, exitCode } = record.result;
  const cliError = cliErrorOf(record);
  if (cliError !== undefined) return cliError;
  if (record.isUnanswered) return 'redis-cli hangs, because the server does not answer';
  if (exitCode === 0 || exitCode === INTERRUPTED_EXIT_CODE) return null;
  // Compose writes its progress lines to stderr before the error.
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !/^ Container /.test(line));
  return lines[0] ?? `the command exits with status ${exitCode}`;
}

/**
 * Whether the runbook expects this error: it mentions the error code (such as `READONLY`) or a word for
 * failure.
 */
function isExpectedError(
  record: CommandRecord,
  message: string,
  { step }: StepRun,
  comments: string,
): boolean {
  const errorCode = /^[A-Z]{3,}/.exec(message)?.[0];
  const texts = [...step.before, ...step.after].map(({ text }) => text);
  const runbookText = [...texts, ...step.sampleOutput, comments].join('\n');
  if (hangs(record) && /\b(?:hangs?|blocks?|times? out|no (?:reply|answer|response))\b/i.test(runbookText))
    return true;
  if (errorCode !== undefined && errorCode !== 'ERR' && runbookText.includes(errorCode)) return true;
  return [...texts, ...comments.split('\n')].some((text) => EXPECTS_ERROR.test(text));
}

const CONNECTION_ERROR = /Connection refused|Could not connect|not running/;

/** Word processors and wikis replace quotes and dashes, and the command then fails for no visible reason. */
function lookalikeNote({ text }: LineResult): string {
  const cause = findLookalike(text.replace(/\s#.*$/, ''));
  return cause === null ? '' : `. The line has ${cause.name}`;
}

const NAME_ERROR =
  /No such (?:container|object|master)|no such service|network .* not found|No rule to make|^unknown flag|unique name/i;
const DOCKER_ERROR =
  /^(?:docker: )?Error response from daemon: (?!Could not find)|^dependency failed|^container .* (?:exited|is unhealthy)|not healthy/;

function basisOf(record: CommandRecord, message: string): FindingBasis {
  if (NAME_ERROR.test(message)) return 'name';
  const isKnown =
    hangs(record) ||
    record.command === 'loop' ||
    ERROR_CODE.test(message) ||
    DOCKER_ERROR.test(message) ||
    EXPLANATIONS.some(([pattern]) => pattern.test(message));
  return isKnown ? 'state' : 'output';
}

/** What the evaluation of errors needs to know about the document and its statements. */
export interface StatementFacts {
  readonly kind: Runbook['kind'];
  /** Whether a statement queries the cluster or tests one of its replies. */
  isRelevant(result: LineResult): boolean;
  /** The statement with the functions that it calls. */
  textOf(result: LineResult): string;
}

/** Whether a script is prepared for this error: it tests for it, discards it, or tries again with success. */
function isHandled(
  record: CommandRecord,
  message: string,
  result: LineResult,
  { kind, textOf }: StatementFacts,
): boolean {
  const text = textOf(result);
  const isRetried = result.records.some(
    (other) =>
      other.index > record.index &&
      other.args.join(' ') === record.args.join(' ') &&
      record.exchanges.every(({ words }) =>
        other.exchanges.some((each) => each.words.join() === words.join()),
      ) &&
      errorMessageOf(other) === null,
  );
  if (isRetried || (record.isCondition && (CONNECTION_ERROR.test(message) || /^docker/.test(record.command))))
    return true;
  // A recipe or script in a document is not visible here, so one answer shows that it probes several nodes.
  const probes =
    /2>\s*(?:\/dev\/null|&1)|&>|\b(?:for|while|until)\b/.test(text) ||
    kind === 'makefile' ||
    /^\s*(?:make|bash|sh|\.\/)/.test(text);
  const hasAnswer = result.records.some((other) => errorMessageOf(other) === null);
  const isDown = /not running|is paused|Connection refused|Name or service not known/.test(message);
  return (
    probes &&
    (hasAnswer || kind === 'script') &&
    ((isDown && record.isNodeDown) || (/^READONLY/.test(message) && hasAnswer && /\bfor\b/.test(text)))
  );
}

function findFailedCommands(
  run: StepRun,
  lineResult: LineResult,
  comments: string,
  facts: StatementFacts,
): StepFinding[] {
  return lineResult.records.flatMap((record): StepFinding[] => {
    const message = errorMessageOf(record);
    if (message === null || isHandled(record, message, lineResult, facts)) return [];
    const basis = basisOf(record, message);
    // No text means a name to be missing, whatever it says about failures.
    if (basis !== 'name' && isExpectedError(record, message, run, comments)) return [];
    return [
      {
        kind: 'error',
        line: lineResult.line,
        basis,
        record,
        what: explainError(record, message) + lookalikeNote(lineResult),
      },
    ];
  });
}

/** Reports a line such as `... | grep role:slave` that prints nothing. */
function findEmptyGrep({ text, line, stdout, records }: LineResult): StepFinding[] {
  const pattern = /\|\s*e?grep\s+(?!-[a-zA-Z]*[vqc])(?:-\S+\s+)*(?:"([^"]+)"|'([^']+)'|(\S+))\s*$/.exec(
    text.replace(/\s+#.*$/, ''),
  );
  const hasAnswer = records.some(({ result }) => result.stdout.trim() !== '');
  if (pattern === null || stdout.trim() !== '' || !hasAnswer) return [];
  const shown: string = shownOutput(pattern[1] ?? pattern[2] ?? pattern[3]!) ?? 'the pattern of grep';
  return [{ kind: 'promise', line, basis: 'output', what: `no line of the output matches ${shown}` }];
}

/** Matches a failure message that a script prints itself. */
const FAILURE_MESSAGE =
  /^(?:\[[\d\s:.TZ-]+\])?\W*(?:\[?(?:FAIL(?:ED|URE)?|ERROR|NOT OK|FEHLER)\]?\b|✗|❌)[^\n]*$/m;

function findPrintedFailure({ line, stdout, records }: LineResult): StepFinding[] {
  const replyLines = new Set(records.flatMap(({ result }) => result.stdout.split('\n')));
  const scriptLines = stdout.split('\n').filter((text) => !replyLines.has(text));
  if (!FAILURE_MESSAGE.test(scriptLines.join('\n'))) return [];
  return [{ kind: 'error', line, basis: 'output', what: 'the step prints a failure message' }];
}

/** Reports a script or recipe that ends with an error after it has looked at the cluster. */
export function findExit(
  { exitCode, lineResults }: StepRun,
  kind: Runbook['kind'],
  isRelevant: StatementFacts['isRelevant'],
): StepFinding[] {
  const last = lineResults.at(-1);
  if (last === undefined || exitCode === 0 || exitCode === INTERRUPTED_EXIT_CODE || !isRelevant(last))
    return [];
  const runsScript = kind !== 'markdown' || /^\s*(?:make\b|(?:(?:ba)?sh )?\S+\.sh\b)/.test(last.source);
  const what = `the ${kind === 'makefile' ? 'recipe' : 'script'} exits with status ${exitCode}`;
  return runsScript ? [{ kind: 'error', line: last.line, basis: 'output', what }] : [];
}

export function findErrors(run: StepRun, facts: StatementFacts): StepFinding[] {
  const comments = run.step.lines
    .filter(({ text }) => text.includes('#'))
    .map(({ text }) => text.replace(/^[^#]*#/, ''))
    .join('\n');
  return run.lineResults.flatMap((lineResult) => [
    ...findFailedCommands(run, lineResult, comments, facts),
    ...findEmptyGrep(lineResult),
    ...(facts.isRelevant(lineResult) || /\$\?/.test(lineResult.source) ? findPrintedFailure(lineResult) : []),
  ]);
}
