/** Whether a step does what its document says. */

import type { Sentence } from '../reading/step.ts';
import type { StepRun } from '../rehearsal.ts';
import { fieldShown, rolesIn, rolesShown } from './answers.ts';
import { type Cast, judgeConclusion, judgeSentence } from './claims.ts';
import { lostRestorations, Written } from './data.ts';
import { errorsIn, type Finding, isEndless } from './errors.ts';

export type Verdict = 'ok' | 'wrong' | 'skip';

export interface Judgement {
  readonly verdict: Verdict;
  readonly findings: readonly Finding[];
}

const CLUSTER =
  /^(?:redis-cli|valkey-cli|docker|docker compose|kubectl|systemctl|service|ping|kill|pkill|killall|redis-server|valkey-server|make)$/;
const WAITS = /^\s*sleep\s/;

/** Remarks in the code are about the lines behind them, or about their own. */
function remarked(run: StepRun, cast: Cast): Finding[] {
  const { lines } = run.step;
  const remarks = lines.flatMap(({ text, line }) => {
    const remark = /(?:^|\s)#(?!!)\s*(.*)$/.exec(text)?.[1];
    return remark === undefined || /\$#|['"][^'"]*#[^'"]*['"]/.test(text)
      ? []
      : [{ line, remark, isOwn: !text.trim().startsWith('#') }];
  });
  return remarks.flatMap(({ line, remark, isOwn }, index) => {
    const next =
      remarks.slice(index + 1).find((each) => each.line > line + (isOwn ? 0 : 1))?.line ??
      Number.POSITIVE_INFINITY;
    const scope = run.outcomes.filter((outcome) =>
      isOwn ? outcome.line === line : outcome.line > line && outcome.line < next,
    );
    const verdict = judgeSentence(remark, scope, run, cast);
    return verdict === null || verdict.holds ? [] : [{ kind: 'promise', line, what: verdict.what }];
  });
}

/** What a script prints of its own when it has done something: `Failover completed`, whatever happened. */
function concluded(run: StepRun, cast: Cast): Finding[] {
  return run.outcomes.flatMap(({ stdout, line }, index) => {
    const scope = run.outcomes.slice(0, index + 1);
    const answers = new Set(
      scope.flatMap(({ acts }) => acts).flatMap(({ answer }) => answer.stdout.split('\n')),
    );
    if (answers.size === 0) return [];
    const said = stdout.split('\n').filter((text) => /[a-z]{3}/i.test(text) && !answers.has(text));
    return said.flatMap((text): Finding[] => {
      const verdict = judgeConclusion(text, scope, run, cast);
      return verdict === null || verdict.holds
        ? []
        : [{ kind: 'promise', line, what: `it prints "${text.trim()}", but ${verdict.what}` }];
    });
  });
}

/** Fields of an answer that are the same whenever the document is right. */
const STABLE = [
  'role',
  'master_link_status',
  'connected_slaves',
  'num-slaves',
  'num-other-sentinels',
  'quorum',
];

function shownOtherwise({ step, outcomes }: StepRun): Finding[] {
  const shown = { line: step.line, text: '', stdout: step.shown.join('\n'), stderr: '', acts: [] };
  const asked = outcomes
    .flatMap(({ acts }) => acts)
    .flatMap(({ args }) => {
      const at = args.findIndex((word) => /^config$/i.test(word));
      return at >= 0 && /^get$/i.test(args[at + 1] ?? '') ? [args[at + 2] ?? ''] : [];
    });
  return [...STABLE, ...asked].flatMap((name) => {
    const [wanted, found] = [fieldShown(name, [shown]), fieldShown(name, outcomes)];
    if (wanted === undefined || found === undefined || wanted === found) return [];
    return [{ kind: 'promise', line: step.line, what: `the answer is ${name}: ${found}, not ${wanted}` }];
  });
}

/** The document shows the answer `slave`, or a container that is healthy. */
function shownState({ step, outcomes }: StepRun, { named }: Cast): Finding[] {
  const shown = step.shown.join('\n');
  const output = outcomes.map(({ stdout }) => stdout).join('\n');
  const [wanted, found] = [rolesIn(shown), rolesShown(outcomes)];
  const other =
    wanted.length === found.length ? found.find((each, place) => each !== wanted[place]) : undefined;
  const role = other === 'master' ? 'master, not slave' : 'slave, not master';
  const says = (text: string, name: string, health: string) =>
    text.split('\n').some((line) => line.includes(name) && line.includes(`(${health})`));
  const sick = [...named.keys()].find(
    (name) => says(shown, name, 'healthy') && says(output, name, 'unhealthy'),
  );
  const findings = [
    ...(other === undefined ? [] : [`the answer is ${role}`]),
    ...(sick === undefined ? [] : [`${sick} is unhealthy`]),
  ];
  return findings.map((what) => ({ kind: 'promise', line: step.line, what }));
}

/** A link to the master that is down, and nobody says that it should be. */
function brokenLink({ step, outcomes }: StepRun): Finding[] {
  const text = [...step.before, ...step.after].map((each) => each.text).join(' ');
  const outcome = outcomes.findLast(({ stdout }) => stdout.includes('master_link_status:'));
  if (
    outcome === undefined ||
    !outcome.stdout.includes('master_link_status:down') ||
    /link\S*:?\s*down/i.test(text)
  )
    return [];
  return [
    {
      kind: 'promise',
      line: outcome.line,
      what: 'master_link_status:down: the replica gets no data from its master',
    },
  ];
}

/** Servers that all run, and of which each follows another: no Sentinel sees a master that it could replace. */
function leaderless({ before, later, outcomes, step }: StepRun): Finding[] {
  const servers = (look: StepRun['later']) => [...look.nodes.values()].filter(({ role }) => role !== null);
  const hasMaster = (look: StepRun['later']) => servers(look).some(({ role }) => role === 'master');
  const isWhole = servers(later).length === servers(before).length;
  if (!isWhole || !hasMaster(before) || hasMaster(later)) return [];
  const { line } = outcomes.at(-1) ?? step;
  return [
    { kind: 'promise', line, what: 'all servers run, and none is a master any more: nobody can write' },
  ];
}

export class Judge {
  readonly #written = new Written();
  /** Sentences that were about the step before. */
  readonly #spoken = new Set<string>();

  judge(run: StepRun, cast: Cast): Judgement {
    const acts = run.outcomes.flatMap((outcome) => outcome.acts);
    const missing = this.#written.missing(run);
    const isFollowed =
      acts.some(({ command }) => CLUSTER.test(command)) || run.outcomes.some(({ text }) => WAITS.test(text));
    if (!isFollowed && !isEndless(run)) return { verdict: 'skip', findings: [] };
    const sentences = [...run.step.before, ...run.step.after];
    const findings = [
      ...errorsIn(run),
      ...lostRestorations(run),
      ...sentences.flatMap((sentence) => this.#promised(sentence, run, cast)),
      ...remarked(run, cast),
      ...concluded(run, cast),
      ...shownOtherwise(run),
      ...shownState(run, cast),
      ...brokenLink(run),
      ...leaderless(run),
      ...missing,
    ];
    return { verdict: findings.length > 0 ? 'wrong' : 'ok', findings };
  }

  #promised({ text, line, isShared }: Sentence, run: StepRun, cast: Cast): Finding[] {
    const key = `${line} ${text}`;
    if (this.#spoken.has(key)) return [];
    const verdict = judgeSentence(text, run.outcomes, run, cast);
    if (verdict === null) return [];
    if (isShared) this.#spoken.add(key);
    return verdict.holds ? [] : [{ kind: 'promise', line, what: verdict.what }];
  }
}
