/** Rehearses a document: each step with what became of it. */

import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { RunningContainer } from '../../experiment/host/containers/box.ts';
import { lookOf } from '../../experiment/host/containers/look.ts';
import { prepare } from '../../input/load/prepare.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import { inputError, startOf } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/source.ts';
import { list } from '../../util/text/numbers.ts';
import { type Answered, answerChecklist, falseClaims } from './checklist/checklist.ts';
import { evidenceOf } from './checklist/evidence.ts';
import { castOf, Disruptions } from './judging/cast.ts';
import type { Finding } from './judging/errors.ts';
import { Judge, type Verdict } from './judging/judge.ts';
import { lockedOut, lockoutIn } from './judging/lockouts.ts';
import { tellOf } from './judging/tell.ts';
import { readMarkdown } from './reading/markdown.ts';
import { readScript, readsArguments } from './reading/script.ts';
import type { Runbook, Step } from './reading/step.ts';
import { Rehearsal, type StepRun } from './rehearsal.ts';

export interface Block {
  readonly n: number;
  /** As it was named. */
  readonly document: string;
  readonly line: number;
  readonly verdict: Verdict;
  /** What happens, or why nothing is played, in a sentence. */
  readonly what: string;
  /** What is not as the document says, and the line that shows it. */
  readonly findings: readonly Finding[];
  readonly title: string;
  /** The lines that are typed. */
  readonly typed: readonly string[];
}

/** Plain data: it comes from a thread. */
export interface Rehearsed {
  readonly file: string;
  readonly text: string;
  readonly deployment: string;
  /** A script that reads arguments, and was given none. */
  readonly isUncalled: boolean;
  /** Sentinels are there. */
  readonly isWatched: boolean;
  readonly blocks: readonly Block[];
  /** `- [ ]` items with their answers. */
  readonly checklist: readonly Answered[];
  /** Claims of the text that are not so. */
  readonly claims: readonly Answered[];
  readonly simulatedMs: number;
}

const DOCUMENT_BYTES_MAX = 4_194_304;

function readRunbook(file: string): Runbook {
  const opened = readText(file, DOCUMENT_BYTES_MAX);
  if ('error' in opened) {
    const { error, hint } = opened;
    throw inputError([
      {
        severity: 'error',
        at: startOf(file),
        message: error,
        found: '',
        expected: 'a document in Markdown, or a shell script',
        hint,
      },
    ]);
  }
  const { text } = opened;
  return /\.(?:ba|z|k)?sh$/.test(file) || text.startsWith('#!')
    ? readScript(file, text)
    : readMarkdown(file, text.replaceAll('\r\n', '\n'));
}

interface Opened {
  readonly prepared: PreparedRun;
  /** Why it does not start as it is. */
  readonly unstartable: string | null;
}

/** Of a deployment that does not start, the rest of a document is judged as if that were mended. */
function open(path: string, given: LoadOptions): Opened {
  const reading = { ...given, sentinelsOptional: true } as const;
  try {
    return { prepared: prepare(path, reading), unstartable: null };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const [first] = error.diagnostics.filter(({ severity }) => severity === 'error');
    try {
      return {
        prepared: prepare(path, { ...reading, asIfMended: true }),
        unstartable: first?.message ?? null,
      };
    } catch {
      throw error;
    }
  }
}

const argumentsOf = ({ outcomes }: StepRun) => outcomes.flatMap(({ acts }) => acts.map(({ args }) => args));

/** The step that shows that it does not start: the first that starts the containers, or that asks them something. */
function shownIn(runs: readonly StepRun[]): StepRun | undefined {
  return (
    runs.find((run) => argumentsOf(run).some((words) => words.includes('up'))) ??
    runs.find((run) => argumentsOf(run).length > 0)
  );
}

function unstarted(block: Block, message: string): Block {
  const why = message.replace(/ \([a-z-]+\)$/, '');
  const what = `not everything starts: ${why}; what follows is judged as if that were mended`;
  return {
    ...block,
    verdict: 'wrong',
    what,
    findings: [{ kind: 'error', line: block.line, what }, ...block.findings],
  };
}

function withFinding(block: Block, finding: Finding): Block {
  const findings = [...block.findings, finding];
  return { ...block, verdict: 'wrong', what: findings[0]!.what, findings };
}

function publishedOf(boxes: readonly RunningContainer[]): string[] {
  const ports = boxes.filter(({ nodes }) => nodes.length > 0).flatMap(({ service }) => service.ports);
  return [...new Set(ports.flatMap(({ published }) => (published === null ? [] : [String(published)])))];
}

/** Why a step counts as none, though its lines were run. */
function unplayed({ unfollowed }: StepRun): string {
  return unfollowed.length === 0
    ? 'nothing of it reaches Redis'
    : `${list([...new Set(unfollowed)])} cannot be followed`;
}

function typedIn({ lines }: Step): string[] {
  return lines.map(({ text }) => text.trim()).filter((text) => text !== '' && !text.startsWith('#'));
}

export async function rehearse(
  file: string,
  path: string,
  reading: LoadOptions,
  seed: number,
  given: readonly string[] = [],
): Promise<Rehearsed> {
  const runbook = readRunbook(file);
  const { prepared, unstartable } = open(path, reading);
  const rehearsal = new Rehearsal(prepared, seed);
  const { deployment } = rehearsal.host.site;
  const { health, site } = rehearsal.host;
  await health.look();
  const evidence = evidenceOf(deployment, path, seed, {
    sick: site.boxes.filter((box) => health.statusOf(box) === 'unhealthy').map(({ name }) => name),
    start: lookOf(rehearsal.host.site),
    published: publishedOf(rehearsal.host.site.boxes),
    text: runbook.text,
  });
  const strangers = lockedOut(rehearsal.host.site);
  const judge = new Judge();
  const disruptions = new Disruptions();
  const played: StepRun[] = [];
  const isUncalled = runbook.kind === 'script' && given.length === 0 && readsArguments(runbook.text);
  const blockOf = (step: Step, run: StepRun | null): Block => {
    const { n, line, title } = step;
    const common = { n, document: file, line, title, typed: typedIn(step) };
    if (run === null) {
      const hasNoArgument = isUncalled && played.every((each) => argumentsOf(each).length === 0);
      const why = hasNoArgument ? 'the script was given no argument' : 'the script ends before';
      const what = step.skipped ?? `it is never reached: ${why}`;
      const isSkipped = step.skipped !== null || hasNoArgument;
      return { ...common, verdict: isSkipped ? 'skip' : 'wrong', what, findings: [] };
    }
    played.push(run);
    const cast = castOf(rehearsal.host, disruptions.after(run, rehearsal.host));
    const { verdict, findings } = judge.judge(run, cast);
    return {
      ...common,
      verdict,
      what: findings[0]?.what ?? (verdict === 'skip' ? unplayed(run) : tellOf(run, cast)),
      findings,
    };
  };
  const blocks: Block[] = [];
  if (runbook.kind === 'script') {
    const runs = new Map((await rehearsal.runScript(runbook, given)).map((run) => [run.step, run]));
    blocks.push(...runbook.steps.map((step) => blockOf(step, runs.get(step) ?? null)));
  } else {
    for (const step of runbook.steps)
      blocks.push(blockOf(step, step.skipped === null ? await rehearsal.run(step) : null));
  }
  const broken = unstartable === null ? undefined : shownIn(played)?.step;
  const lockout = lockoutIn(
    played,
    lockedOut(rehearsal.host.site).filter((name) => !strangers.includes(name)),
  );
  const told = blocks.map((block) => {
    if (block.n === broken?.n) return unstarted(block, unstartable!);
    return block.n === lockout?.run.step.n ? withFinding(block, lockout.finding) : block;
  });
  return {
    file,
    text: runbook.text,
    deployment: deployment.name,
    isWatched: deployment.sentinels.length > 0,
    isUncalled,
    blocks: told,
    checklist: answerChecklist(runbook, evidence),
    claims: falseClaims(runbook, evidence),
    simulatedMs: rehearsal.host.site.nowMs,
  };
}
