/**
 * Tracks what is unknown because commands could not be followed: variables, and the state of the cluster. A
 * finding that rests on something unknown is no evidence.
 */

import { notCheckedId } from '../../../domain/deployment/allowedRules.ts';
import { RUNBOOK_STEP_ITEM } from '../../../domain/deployment/coverage.ts';
import { narrowId } from '../../../domain/deployment/ids.ts';
import { isKnownProgram } from '../../../domain/shown/shownPrograms.ts';
import type { GapReach, SimulationGap } from '../host/gaps.ts';
import type { Runbook, RunbookStep } from '../parser/runbook.ts';
import {
  assignedVariablesOf,
  countersIn,
  functionsIn,
  localVariablesOf,
  readVariablesOf,
  requiredVariablesOf,
  type ShellFunction,
  withCalledFunctions,
} from '../parser/shellText.ts';
import { shownScript } from '../shown/shownCommands.ts';
import type { LineResult, StepRun } from '../stepRun.ts';
import { isDisruption } from './clusterContext.ts';
import type { FindingBasis, StepFinding } from './errorFindings.ts';

/** What is known about one executed statement. */
export interface LineFacts {
  /** The statement, with the functions that it calls. */
  readonly text: string;
  /** Why a value that it reads is unknown. */
  readonly unknownInput: string | undefined;
  /** Why a value that it reads may be meant to differ: an unset variable, or an example address. */
  readonly doubtfulInput: string | undefined;
  /** Why the simulated shell could not run it properly. */
  readonly shellProblem: string | undefined;
  /** True if it tests a variable that holds a reply. */
  readonly testsReply: boolean;
}

/** The bases of findings that a gap makes worthless from then on. */
const VOIDED_BY: Readonly<Partial<Record<GapReach, readonly FindingBasis[]>>> = {
  data: ['output'],
  placeholder: ['output'],
  state: ['output', 'state'],
  fault: ['output', 'state'],
  partial: ['output', 'state', 'name'],
  setup: ['output', 'state', 'name'],
};

/** Captures the word before the first colon, which may be a program, and the kind of problem. */
const SHELL_PROBLEM =
  /^(?:bash: )?(?:([^\s:]+):)?.*?(command not found|(?:invalid|unrecognized) option|No such file or directory|syntax error|not (?:yet )?(?:supported|implemented)|too many (?:iterations|commands)|(?<=(?:limit|maximum .*) )exceeded|executionLimits)/m;

const CHANGES_NODES =
  /\b(?:docker|podman|kubectl|systemctl|-cli)\b.*\b(?:stop|kill|(?:un)?pause|start|failover|shutdown|(?:dis)?connect|replicaof|slaveof|debug|config set)\b/i;

/** A command that changes a file where the packages of Redis keep theirs. The host has the deployment's files elsewhere. */
const CHANGES_INSTALLED_FILE =
  /(?:\b(?:rm|mv|tee|truncate|sed -i)\b[^|;&\n]*\s|>\s*)["']?(\/(?:etc|var\/lib)\/(?:redis|valkey)[^\s"';|&]*)/;

export function shellProblemIn(stderr: string): string | undefined {
  const [, word = '', problem] = SHELL_PROBLEM.exec(stderr) ?? [];
  if (problem === undefined) return undefined;
  if (/^ex/.test(problem)) return 'the step exceeds what the simulated shell can do';
  return `the simulated shell reports "${isKnownProgram(word) ? `${word}: ${problem}` : problem}"`;
}

interface OpenGap extends Pick<SimulationGap, 'reason' | 'subject' | 'reach'> {
  /** Null for a gap of the deployment itself. */
  readonly step: RunbookStep | null;
}

/** Something that was not simulated, and may have changed the cluster. */
export interface StateGap {
  /** A clause. */
  readonly reason: string;
  readonly id: string;
}

export const stateGapOf = (reason: string, subject: string): StateGap => ({
  reason,
  id: narrowId(notCheckedId(RUNBOOK_STEP_ITEM), subject),
});

/** What may be shown of a command names it, so that its id stays the same wherever it stands. */
function subjectOf(command: string): string {
  const shown = shownScript(command);
  return /\w/.test(shown) ? shown : 'unknown command';
}

export class Uncertainty {
  readonly #functions: ReadonlyMap<string, ShellFunction>;
  readonly #fixedAddresses: ReadonlySet<string> | null;
  /** Variable → why its value is unknown. */
  readonly #unknownVariables = new Map<string, string>();
  readonly #replyVariables = new Set<string>();
  readonly #knowledge = new Map<LineResult, LineFacts>();
  /** The gaps that were open when each statement ended. */
  readonly #openAfter = new Map<LineResult, readonly OpenGap[]>();
  #open: readonly OpenGap[] = [];
  #previousProblem: string | undefined;
  /** The first installed file that a step has tried to change, on a host without containers. */
  installedFile: string | undefined;

  /** `fixedAddresses` are the addresses that Docker does not choose. Null if there are no containers. */
  constructor({ text, stepFunctions }: Runbook, fixedAddresses: ReadonlySet<string> | null) {
    this.#functions = new Map([...functionsIn(text)].filter(([name]) => !stepFunctions.has(name)));
    this.#fixedAddresses = fixedAddresses;
  }

  open(gap: OpenGap): void {
    if (gap.reach in VOIDED_BY) this.#open = [...this.#open, gap];
  }

  /** Why the state of the cluster is unknown. */
  get stateGaps(): StateGap[] {
    return this.#open
      .filter(({ reach }) => VOIDED_BY[reach]!.includes('state'))
      .map(({ reason, subject = 'missing nodes' }) => stateGapOf(reason, subject));
  }

  /** Notes a step that was not run. */
  skip(step: RunbookStep, reason: string): void {
    for (const { text } of step.lines)
      if (CHANGES_NODES.test(text)) this.open({ reason, subject: subjectOf(text), reach: 'state', step });
  }

  #doubtfulInputOf(text: string, { variables }: LineResult): string | undefined {
    const unset = requiredVariablesOf(text).find((name) => !variables.has(name));
    if (unset !== undefined) return `the variable ${unset} has no value`;
    const address = text
      .match(/\b(?:10|172|192)(?:\.\d{1,3}){3}\b/g)
      ?.find((each) => this.#fixedAddresses?.has(each) === false);
    return address === undefined
      ? undefined
      : `Docker chooses the addresses, so ${address} is only an example`;
  }

  #examine(result: LineResult, step: RunbookStep): void {
    const text = withCalledFunctions(result.source, this.#functions);
    if (this.#fixedAddresses === null) this.installedFile ??= CHANGES_INSTALLED_FILE.exec(text)?.[1];
    const reads = [...readVariablesOf(text)];
    const files = result.source.match(/[\w./-]+/g) ?? [];
    const unknownInput =
      [...reads, ...files.map((file) => `>${file}`)]
        .map((name) => this.#unknownVariables.get(name))
        .find(Boolean) ?? (/^[^\n]*\$\?/.test(result.source) ? this.#previousProblem : undefined);
    const shellProblem = shellProblemIn(result.stderr);
    const doubtfulInput = this.#doubtfulInputOf(text, result);
    const readsReply = reads.some((name) => this.#replyVariables.has(name));
    const testsReply =
      readsReply && /\[|\(\(|\btest\b|\bgrep\b|\bcase\b/.test(text.replace(/"(?:[^"\\]|\\.)*"/g, ''));
    this.#knowledge.set(result, { text, unknownInput, doubtfulInput, shellProblem, testsReply });
    const hasFailed = result.records.every(
      (record) => record.result.exitCode !== 0 || /^(?:NOAUTH|WRONGPASS|ERR)/.test(record.result.stdout),
    );
    const reason =
      unknownInput ?? result.gaps[0]?.reason ?? shellProblem ?? (hasFailed ? doubtfulInput : undefined);
    this.#previousProblem = reason;
    const helperLocals = localVariablesOf(
      text.slice(text.indexOf('\n', result.source.length - 1) + 1 || text.length),
    );
    const counters = countersIn(text);
    const written = [
      ...result.source.matchAll(/(?:>|\btee(?: -a)?)\s*"?(?:\$\{?(\w+)|(?!\/dev\/)([\w./-]+))/g),
    ].map(([, variable, file]) => variable ?? `>${file}`);
    for (const name of [...assignedVariablesOf(text), ...counters, ...written].filter(
      (each) => !helperLocals.has(each),
    )) {
      if (reason !== undefined) this.#unknownVariables.set(name, reason);
      else if (!counters.includes(name) && !written.includes(name)) this.#unknownVariables.delete(name);
      if (readsReply || result.records.length > 0) this.#replyVariables.add(name);
    }
    const source = step.lines.find(({ line }) => line === result.line)?.written ?? result.source;
    for (const gap of result.gaps) this.open({ ...gap, subject: gap.subject ?? subjectOf(source), step });
    const hasActed = result.records.some((record) => isDisruption(record) && record.result.exitCode === 0);
    const isLost = reason !== undefined && (unknownInput !== undefined || hasFailed) && !hasActed;
    if (isLost && CHANGES_NODES.test(text.replace(/^\s*(?:echo|printf)\b.*/gm, '')))
      this.open({ reason, subject: result.gaps[0]?.subject ?? subjectOf(source), reach: 'state', step });
    this.#openAfter.set(result, this.#open);
  }

  /** Takes in a step's results. Call it for each step, in the order of execution. */
  update(run: StepRun): void {
    for (const result of run.lineResults) this.#examine(result, run.step);
    if (run.isRestarted)
      this.#open = this.#open.filter(({ reach, step }) => reach === 'setup' || step === null);
  }

  mergeFacts(result: LineResult): LineFacts {
    return this.#knowledge.get(result)!;
  }

  #describe({ reason, step }: OpenGap, current: RunbookStep): string {
    return step === null || step === current ? reason : `it depends on step ${step.n}, where ${reason}`;
  }

  /** Explains why a finding is no evidence. Undefined if it is. */
  doubtAbout(
    { line, basis = 'state', record }: StepFinding,
    { step, lineResults }: StepRun,
  ): string | undefined {
    const own = lineResults.filter((each) =>
      record === undefined ? each.line === line : each.records.includes(record),
    );
    const scope = own.length > 0 ? own : lineResults;
    for (const result of scope) {
      const { unknownInput, doubtfulInput, shellProblem } = this.mergeFacts(result);
      const gap = result.gaps.find(
        ({ isUsed, recordCount }) =>
          basis === 'output' || (isUsed && recordCount <= (record?.index ?? recordCount)),
      );
      const isAboutReply = basis === 'output' || (record !== undefined && /\$\(|`/.test(result.source));
      const doubt = unknownInput ?? doubtfulInput ?? gap?.reason ?? (isAboutReply ? shellProblem : undefined);
      if (doubt !== undefined) return doubt;
    }
    const open = this.#openAfter.get(scope.at(-1)!) ?? this.#open;
    const gap = open.findLast(({ reach }) => VOIDED_BY[reach]!.includes(basis));
    return gap === undefined ? undefined : this.#describe(gap, step);
  }

  /** Explains why a step without findings says nothing: it observes a fault that was not injected. */
  missingFaultOf(step: RunbookStep, isScript: boolean): string | undefined {
    const gap = this.#open.find(
      ({ reach, step: other }) => reach === 'fault' && (isScript || other?.title === step.title),
    );
    return gap === undefined ? undefined : this.#describe(gap, step);
  }
}
