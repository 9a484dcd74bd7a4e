/** Checks what a sentence of a runbook claims about a step against what the step did. */

import { basename } from 'node:path';
import { formatList } from '../../../util/text/format.ts';
import { isVolume } from '../console/dockerStorage.ts';
import { isShellCommand } from '../parser/commandDetection.ts';
import { mismatchText, shownFieldValue } from '../shown/shownOutput.ts';
import type { LineResult, StepRun } from '../stepRun.ts';
import {
  countsReplicas,
  DATA_REMOVED,
  IS_MASTER,
  IS_REPLICA,
  isQuestion,
  MASTER_CHANGED,
  MASTER_WORD,
  NEGATION,
  withoutOtherMasters,
  withoutQuestions,
} from './claimPatterns.ts';
import { type ClusterContext, isDisruption } from './clusterContext.ts';
import type { FindingBasis } from './errorFindings.ts';
import { findField, findReportedMasters, findRoles } from './parseOutput.ts';

/**
 * Result of checking a sentence. Null if the sentence makes no claim that this step could confirm or refute.
 */
export type ClaimVerdict =
  | { readonly holds: true }
  | { readonly holds: false; readonly what: string; readonly basis: FindingBasis }
  | null;

const HOLDS: ClaimVerdict = { holds: true };
const violated = (what: string, basis: FindingBasis = 'state'): ClaimVerdict => ({
  holds: false,
  what,
  basis,
});

interface ClaimInput {
  readonly text: string;
  readonly lineResults: readonly LineResult[];
  readonly run: StepRun;
  readonly context: ClusterContext;
}

/** Splits a sentence into clauses and flags the negated ones, as in `the new address, and not .10`. */
function splitClauses(text: string): { readonly text: string; readonly isNegated: boolean }[] {
  return text.split(/,\s+(?=(?:and |but )?(?:not|no longer|nicht|aber)\b)|\s+(?=\(?not\s)/i).map((part) => ({
    text: part,
    isNegated:
      /^\W*(?:and |but |und |aber )?(?:not|no longer|nicht)\b/i.test(part) ||
      /\bnot\s+\S+\s+any\s?more\b/i.test(part),
  }));
}

/**
 * A node name or port identifies the master only in a clause with one of these words; otherwise it is the
 * target of an action.
 */
const MASTER_KEYWORD = new RegExp(
  `\\b(?:answers?|address|names?|named|${MASTER_WORD}|ip|take[ns]? over|took over|promot\\w+|says?|prints?|moved on|any ?more|Adresse|Antwort|übern\\w+)\\b`,
  'i',
);

/** Words that make a named node a possibility or an example. */
const NO_CLAIM_OF_IDENTITY = /\b(?:may|might|could|e\.g|for example|such as|something like|similar|if)\b/i;

/** Removes the nodes that a text acts on or calls former, as in `stop redis-1 and ask for the master`. */
const withoutActionTargets = (text: string): string =>
  text.replace(
    /\b(?:stop|kill|paus|unpaus|restart|start|shut|connect|crash|old|original|former|previous|from)\w*(?:\s+(?:to|the|down|old|current|master|primary|container|node))*\W+[\w.:-]+/gi,
    ' ',
  );

/** Returns the nodes that a text refers to by address, last octet, port or name. */
function referencedNodes(text: string, { endpoints, nodesByName }: ClusterContext): Set<string> {
  const referenced = new Set<string>();
  // The word in a name such as `redis-master` is no keyword.
  const isAboutMaster = MASTER_KEYWORD.test(text.replace(/\w+(?:[-_]\w+)+/g, ' '));
  for (const { node, address, port } of endpoints) {
    const lastOctet = address.slice(address.lastIndexOf('.')).replace('.', '\\.');
    const addressPattern = new RegExp(
      `(?<![\\d.])${address.replaceAll('.', '\\.')}(?![\\d])|(?<![\\w.])${lastOctet}(?![\\w.]|\\.\\d)`,
    );
    const isPortUnique = isAboutMaster && endpoints.filter((endpoint) => endpoint.port === port).length === 1;
    if (addressPattern.test(text) || (isPortUnique && new RegExp(`(?<![\\d:.])${port}(?!\\d)`).test(text)))
      referenced.add(node);
  }
  for (const [name, nodes] of isAboutMaster ? nodesByName : []) {
    if (new RegExp(`(?<![\\w-])${name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?![\\w-])`).test(text))
      for (const node of nodes) referenced.add(node);
  }
  return referenced;
}

/**
 * Checks claims about which node is master: `the answer is 10.0.0.12 or 10.0.0.13`, `redis-2 has taken over`,
 * `not .10`.
 */
function checkMasterIdentity({ text, lineResults, context }: ClaimInput): ClaimVerdict {
  const reported = findReportedMasters(lineResults, context.nodeAt);
  const last = reported.at(-1);
  if (last === undefined) return null;
  // The claim is checked against the step's last line that asks for the master. If that line asks several
  // Sentinels, every reply must match.
  const lastQueryLine = lineResults.findLast(({ records }) => records.includes(last.record))!;
  const answers = reported.filter(({ record }) => lastQueryLine.records.includes(record));
  let verdict: ClaimVerdict = null;
  for (const clause of splitClauses(text)) {
    if (NO_CLAIM_OF_IDENTITY.test(clause.text)) continue;
    const referenced = referencedNodes(withoutActionTargets(clause.text), context);
    if (referenced.size === 0 || new Set(answers.map(({ master }) => master)).size > 1) continue;
    const mismatch = answers.find(({ node }) => node !== null && referenced.has(node) === clause.isNegated);
    if (mismatch !== undefined)
      return violated(
        `Sentinel ${stillOrNow(mismatch, context)} reports ${mismatch.node} (${mismatch.address}:${mismatch.port}) as master`,
      );
    verdict = HOLDS;
  }
  return verdict;
}

function stillOrNow(
  { master, node }: { master: string; node: string | null },
  { mastersBefore }: ClusterContext,
): string {
  return mastersBefore.get(master) === node ? 'still' : 'now';
}

/**
 * `another ...` claims a failover only together with one of these words; `from another container` does not.
 */
const CHANGE_KEYWORD = new RegExp(
  `\\b(?:is|as|now|becomes?|wird|ist|${MASTER_WORD}|answers?|address|names?|take[ns]?|took|promot\\w+)\\b`,
  'i',
);

/** Matches a conditional clause such as `if another node is master, ...`, which is no claim. */
const CONDITIONAL_CLAUSE = /\b(?:if|in case|unless|falls|wenn|si)\b[^,]*$/i;

/** Checks claims that a failover happened, such as `another node has taken over`. */
function checkFailover({ text, lineResults, run, context }: ClaimInput, isPrinted = false): ClaimVerdict {
  const phrase = MASTER_CHANGED.exec(text)?.[0];
  if (phrase === undefined || (/^another/i.test(phrase) && !CHANGE_KEYWORD.test(text))) return null;
  if (CONDITIONAL_CLAUSE.test(text.slice(0, MASTER_CHANGED.exec(text)!.index))) return null;
  const isNegated =
    NEGATION.test(text.slice(0, MASTER_CHANGED.exec(text)!.index + 1)) && !/\bnot (?:that|the)\b/i.test(text);
  if (!context.hasSentinels)
    return isNegated || context.disruptedNodes.length === 0
      ? null
      : violated('no failover happens, because the deployment has no Sentinel');
  const reported = findReportedMasters(lineResults, context.nodeAt);
  const last = reported.at(-1);
  const [firstMasterName] = run.after.masters.keys();
  const master = last?.master ?? firstMasterName;
  const before = context.mastersBefore.get(master ?? '');
  // A reply from before the disruption says nothing about its outcome, and a sentence may announce the outcome.
  const lastDisruption = lineResults.flatMap(({ records }) => records).findLast(isDisruption);
  const isAsked = last !== undefined && last.record.index > (lastDisruption?.index ?? -1);
  const isPromoted = (snapshot: StepRun['after']) =>
    [...snapshot.nodes].find(
      ([name, { role }]) => role === 'master' && run.before.nodes.get(name)?.role === 'replica',
    )?.[0];
  const unasked = isPrinted
    ? (isPromoted(run.after) ?? run.after.masters.get(master ?? ''))
    : run.eventual.masters.get(master ?? '');
  const node = isAsked ? last.node : unasked;
  // The text announces a failover that a later step causes.
  if (
    !isPrinted &&
    !isAsked &&
    !isNegated &&
    node === before &&
    !context.disruptedNodes.includes(before ?? '') &&
    lastDisruption === undefined
  )
    return null;
  if (node == null || before === undefined) return null;
  if (last === undefined && !lineResults.some(({ records }) => records.length > 0)) return null;
  if ((node !== before) !== isNegated) return HOLDS;
  if (isNegated) return violated(`a failover happened, and ${node} was promoted`);
  const [first] = context.disruptedNodes;
  const isReplica =
    first !== undefined &&
    !context.disruptedNodes.some((each) => [...context.mastersBefore.values()].includes(each));
  const reason = isReplica ? `${first} was not the master at that time, so` : 'no failover has happened, and';
  return violated(`${reason} Sentinel still reports ${before} as master`);
}

/** Checks claims about a role, such as `it is a replica now` or `queue-b is the master`. */
function checkRole({ text, lineResults }: ClaimInput): ClaimVerdict {
  const roles = findRoles(lineResults);
  const plain = withoutOtherMasters(text.replaceAll('`', ''));
  const [isMaster, isReplica] = [IS_MASTER.test(plain), IS_REPLICA.test(plain)];
  if (roles.length === 0 || isMaster === isReplica || NEGATION.test(plain)) return null;
  if (isReplica && roles.length === 1 && countsReplicas(plain)) return null;
  const expectedRole = isMaster ? 'master' : 'replica';
  return roles.includes(expectedRole)
    ? HOLDS
    : violated(
        `the node is ${expectedRole === 'master' ? 'a replica, not a master' : 'a master, not a replica'}`,
      );
}

function unexpectedFieldText(name: string, value: string): string {
  const shown: string | null = shownFieldValue(name, value);
  return shown === null ? 'a field of the output has another value' : `the output shows ${name}:${shown}`;
}

/** Checks claims about fields, such as `role:slave`, `num-slaves = 2` or `role:master or role:slave`. */
function checkFields({ text, lineResults }: ClaimInput): ClaimVerdict {
  let verdict: ClaimVerdict = null;
  const claimed = [...text.matchAll(/(?<![\w/])([a-z][a-z0-9]*(?:[_-][a-z0-9]+)*)\s?[:=]\s?([\w.]+)/g)].map(
    ([, name = '', value = '']) => ({ name, value: value.toLowerCase() }),
  );
  const hasAlternatives = /\W(?:or|oder|o|ou)\W/.test(text);
  for (const { name, value } of claimed) {
    const actual = findField(name, lineResults);
    if (actual === undefined) continue;
    const matchesActual = (each: { name: string; value: string }) =>
      each.name === name && each.value === actual.toLowerCase();
    if (actual.toLowerCase() !== value && !(hasAlternatives && claimed.some(matchesActual)))
      return violated(unexpectedFieldText(name, actual));
    verdict = HOLDS;
  }
  return verdict;
}

/** Outputs of Redis and Docker that a runbook may quote. */
const QUOTABLE_OUTPUT =
  /^(?:OK(?: \d+ usable.*)?|PONG|NOQUORUM.*|slave|master|\(nil\)|(?:\(integer\) )?-?\d+|Up.*|running|healthy|exited|".*")$/;
const OUTPUT_KEYWORD =
  /\b(?:answers?|says?|prints?|shows?|returns?|outputs?|reads?|expected?|must|should|is|are|get|see|still|now|Antwort|steht|ergibt|kommt|dice|sale)\b|:\s*`[^`]*`|\(`/i;

function combinedOutput(lineResults: readonly LineResult[]): string {
  return lineResults.map(({ stdout, stderr }) => `${stdout}\n${stderr}`).join('\n');
}

/** Checks that text in backticks that looks like a reply appears in the output. */
function checkQuotedOutput({ text, lineResults, run }: ClaimInput): ClaimVerdict {
  if (!lineResults.some(({ records }) => records.some(({ result }) => result.stdout !== ''))) return null;
  const commandText = run.step.lines.map((line) => line.text).join('\n');
  const quoted = [...text.matchAll(/`([^`]+)`/g)].map(([, each = '']) => each.trim());
  const unquoted = /\bOK \d+ usable Sentinels\b/.exec(text)?.[0];
  const expected = [...quoted, ...(unquoted === undefined || quoted.length > 0 ? [] : [unquoted])].filter(
    (each) =>
      QUOTABLE_OUTPUT.test(each) &&
      !isShellCommand(each) &&
      (!commandText.includes(each) || /^(?:OK|PONG|\d+)$/.test(each)),
  );
  if (expected.length === 0 || !OUTPUT_KEYWORD.test(text)) return null;
  const output = combinedOutput(lineResults);
  const isInOutput = (each: string) =>
    new RegExp(
      `(?<![\\w.])${each.replace(/^\(integer\) |^"|"$/g, '').replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?![\\w]|\\.\\d)`,
      'i',
    ).test(output) ||
    (each === '(nil)' && lineResults.some(({ stdout }) => stdout.trim() === ''));
  const hasAlternatives = /`\s*(?:or|oder|o|ou|\/)\s*`/.test(text);
  const missing = expected.filter((each) => !isInOutput(each));
  if (missing.length === 0 || (hasAlternatives && missing.length < expected.length)) return HOLDS;
  const actual = lineResults
    .findLast(({ stdout }) => stdout.trim() !== '')
    ?.stdout.trim()
    .split('\n')[0];
  return violated(mismatchText(actual ?? '', missing.slice(0, 1)), 'output');
}

/**
 * Checks claims that removing containers deletes all data. They hold if at some time after the removal no volume or
 * bind mount has a server's data.
 */
function checkDataRemoved({ text, lineResults }: ClaimInput): ClaimVerdict {
  const removal = lineResults.flatMap(({ records }) => records).find(({ leftData }) => leftData !== null);
  if (removal === undefined || !DATA_REMOVED.test(text)) return null;
  const states = lineResults
    .slice(lineResults.findIndex(({ records }) => records.includes(removal)))
    .flatMap((result) => [...result.records.filter(({ index }) => index > removal.index), result]);
  const kept = removal.leftData!.filter((source) =>
    states.every(({ keptData }) => keptData.includes(source)),
  );
  if (kept.length === 0) return HOLDS;
  const volumes = kept.filter(isVolume);
  return violated(
    volumes.length > 0
      ? `without -v, the data stays in ${formatList(volumes)}`
      : `the data stays in the mounted folder ${formatList(kept.map((path) => basename(path)))}`,
  );
}

/** Checks claims such as `all containers are healthy`. */
function checkAllHealthy({ text, lineResults, context }: ClaimInput): ClaimVerdict {
  if (
    !/\b(?:all|every|each|both|alle|todos|tous)\b.*\b(?:healthy|gesund|saludables?)\b/i.test(text) ||
    NEGATION.test(text)
  )
    return null;
  const lines = lineResults.flatMap(({ stdout }) => stdout.split('\n'));
  const unhealthyLine = lines.find((line) => line.includes('(unhealthy)'));
  if (unhealthyLine === undefined) return lines.some((line) => line.includes('(healthy)')) ? HOLDS : null;
  const name = [...context.nodesByName.keys()].find((each) => unhealthyLine.includes(each)) ?? 'a container';
  return violated(`${name} is unhealthy`);
}

const CHECKS: readonly ((input: ClaimInput) => ClaimVerdict)[] = [
  checkFields,
  checkMasterIdentity,
  checkRole,
  checkFailover,
  checkQuotedOutput,
  checkDataRemoved,
  checkAllHealthy,
];

/** Returns the sentence's first false claim, else a passing verdict if it has a true claim, else null. */
export function checkSentence(
  text: string,
  lineResults: readonly LineResult[],
  run: StepRun,
  context: ClusterContext,
): ClaimVerdict {
  if (isQuestion(text)) return null;
  const input = { text: withoutQuestions(text), lineResults, run, context };
  const verdicts = CHECKS.map((check) => check(input)).filter((verdict) => verdict !== null);
  return verdicts.find(({ holds }) => !holds) ?? verdicts[0] ?? null;
}

/** A message about what is still to come, such as `Waiting for the new master`. */
const IN_PROGRESS =
  /\b(?:wait\w*|check\w*|verif\w+|test\w*|find\w*|look\w*|will|should|to|until|attempt|if)\b.*\b(?:new|promot|tak|another)|\.\.\.\s*$/i;

/**
 * Checks a line that a script printed, but only for a claim that a failover happened. Node names in it are
 * not checked, because the line may also name the former master.
 */
export function checkPrintedClaim(
  text: string,
  lineResults: readonly LineResult[],
  run: StepRun,
  context: ClusterContext,
): ClaimVerdict {
  return IN_PROGRESS.test(text) ? null : checkFailover({ text, lineResults, run, context }, true);
}
