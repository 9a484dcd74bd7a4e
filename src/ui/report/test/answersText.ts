/** What `sentinelsim test` answers about a deployment: a sentence, a table, the runs to look at. */

import type { SavedCounterexample } from '../../../analysis/test/counterexamples.ts';
import type { Law, SearchPlan } from '../../../analysis/test/plan.ts';
import type { Finding, Search } from '../../../analysis/test/search.ts';
import { mishapWords } from '../../../domain/document/actions/words.ts';
import type { TimelineEntry } from '../../../domain/scenario/scenario.ts';
import { count, setting, span, thousands } from '../../../util/text/numbers.ts';
import type { Paint } from '../../../util/text/paint.ts';
import { foldCommand } from '../../../util/text/shellCommand.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { counterexampleLines } from './counterexampleBlock.ts';
import { measuredText } from './rankedText.ts';
import { paceText } from './testReport.ts';

/** How an answer reads in the table. */
interface Words {
  readonly label: string;
  /** Its figure; null: the answer is a yes or a no. */
  readonly show: ((value: number) => string) | null;
  /** What stands there instead when there is none of it, as there should be; null: it is a wait like others. */
  readonly none: string | null;
}

const time = (ms: number) => (ms === 0 ? '0 s' : span(ms));

const WORDS: Readonly<Record<string, Words>> = {
  'takes-over': { label: 'another takes over, writes wait for', show: time, none: null },
  'writes-go-on': { label: 'writes go on with any one node down', show: null, none: null },
  'comes-back': { label: 'all replicas are back in sync after', show: time, none: null },
  'lost-writes': {
    label: 'acknowledged writes are lost',
    show: thousands,
    none: 'no acknowledged write is lost',
  },
  'second-master': {
    label: 'a second master takes writes for',
    show: time,
    none: 'never do two masters take writes',
  },
};

function wordsOf({ name, requirement }: Law): Words {
  if (requirement === null) return WORDS[name]!;
  const show = (value: number) => measuredText(requirement.expectation, value);
  return { label: name, show, none: null };
}

const LABEL_WIDTH = 36;
const FIGURE_WIDTH = 12;
const MARGIN = 11;

/** `redis-master crashes, back in 30 s`. */
function mishap(timeline: readonly TimelineEntry[]): string {
  const [first, second] = timeline;
  if (first === undefined) return 'nothing fails';
  if (timeline.length > 2) return count(timeline.length, 'fault');
  if (second === undefined) return mishapWords(first);
  if (second.verb.do !== 'start') return `${mishapWords(first)}, ${mishapWords(second)}`;
  return `${mishapWords(first)}, back in ${setting((second.atUs - first.atUs) / 1000)}`;
}

function whenOf({ counterexample }: Finding): string {
  return counterexample === null ? '' : mishap(counterexample.prepared.scenario.timeline);
}

function isBad({ law, verdict, worst }: Finding): boolean {
  return verdict === 'held' && wordsOf(law).none !== null && (worst?.value ?? 0) > 0;
}

/** Broken promises first, then what is lost. */
function weight(finding: Finding): number {
  return finding.verdict === 'falsified' ? 0 : isBad(finding) ? 1 : 2;
}

function rowLines(finding: Finding, paint: Paint): string[] {
  const { law, verdict, worst, median } = finding;
  const { label, show, none } = wordsOf(law);
  const text = none === null || isBad(finding) ? label : none;
  const mark =
    verdict === 'falsified' ? paint.red('✗') : isBad(finding) ? paint.yellow('!') : paint.green('✓');
  const figures = [median, worst].map((each) =>
    show === null || each === null || text === none ? '' : show(each.value),
  );
  const cells = figures.map((text) => text.padStart(FIGURE_WIDTH)).join('');
  const indent = 2 + LABEL_WIDTH + 2 * FIGURE_WIDTH + 3;
  const when = wrap(whenOf(finding), PAGE_WIDTH - indent);
  const [head = '', ...rest] = when;
  return [
    `${mark} ${text.padEnd(LABEL_WIDTH)}${cells}   ${head}`.trimEnd(),
    ...rest.map((line) => ' '.repeat(indent) + line),
  ];
}

function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The first promise that is broken, or what surviving costs. */
function sentence({ findings, runs }: Search): string {
  if (runs === 0) return 'No run was made.';
  const broken = findings.find(({ verdict }) => verdict === 'falsified');
  if (broken !== undefined) {
    const [first] = broken.counterexample!.prepared.scenario.timeline;
    const when = first === undefined ? '' : ` when ${mishapWords(first)}`;
    const violation = broken.counterexample!.violation ?? '';
    // `nobody takes over: no write is taken ...`
    const what = broken.law.requirement === null ? violation : `${broken.law.name} is not kept: ${violation}`;
    return `${capitalised(what.replace(/:|$/, `${when}$&`))}.`;
  }
  const worst = (name: string) => findings.find(({ law }) => law.name === name)?.worst?.value ?? 0;
  const [waitMs, lost] = [worst('takes-over'), worst('lost-writes')];
  const waits = waitMs === 0 ? 'no write waits' : `writes wait for ${span(waitMs)} at most`;
  const losses = lost === 0 ? 'none is lost' : `up to ${count(lost, 'acknowledged write')} are lost`;
  return `It survives every fault that was tried: ${waits}, ${losses}.`;
}

const SINGLE_FAULTS =
  'every node crashes, hangs, is cut off, loses power and is shut down, for long and for short, one at a time; every master is told to fail over';
const APPLICATIONS = 'applications write 10 times a second, one of them beside each master';

function testedText({ runs }: Search, { space, seed }: SearchPlan): string {
  const isPlain = space.kind === 'around' && space.kinds.length === 0;
  const faults =
    space.kind === 'single' ? SINGLE_FAULTS : isPlain ? 'the scenario as it is' : 'random faults';
  const writes = space.kind !== 'clusters' && space.base.isDeployment ? `; ${APPLICATIONS}` : '';
  const seeds = runs < 2 ? `seed ${seed}` : `seeds ${seed} to ${seed + runs - 1}`;
  return `${faults}${writes}; ${count(runs, 'run')}, ${seeds}`;
}

/** The whole report; its last line is a command. */
export function answersText(
  search: Search,
  saved: readonly SavedCounterexample[],
  plan: SearchPlan,
  paint: Paint,
): string {
  const name = plan.space.kind === 'clusters' ? '' : plan.space.base.scenario.name;
  const rows = search.findings.filter(({ verdict }) => verdict !== 'not tested');
  rows.sort((a, b) => weight(a) - weight(b));
  const isFirst = ({ file }: SavedCounterexample, place: number) =>
    file === null || saved.findIndex((each) => each.file === file) === place;
  const runs = saved.filter(isFirst);
  const falsified = runs.filter(({ finding }) => finding.verdict === 'falsified');
  const worst = runs.filter((each) => !falsified.includes(each));
  const title = `${name}   `;
  const [first = '', ...more] = labelled(
    title,
    wrap(sentence(search), PAGE_WIDTH - title.length),
    title.length,
  );
  const columns = ['median', 'worst'].map((word) => word.padStart(FIGURE_WIDTH)).join('');
  return [
    paint.bold(first),
    ...more.map(paint.bold),
    '',
    paint.dim(`${' '.repeat(2 + LABEL_WIDTH)}${columns}   the worst when`),
    ...rows.flatMap((finding) => rowLines(finding, paint)),
    '',
    ...labelled('tested', wrap(testedText(search, plan), PAGE_WIDTH - MARGIN), MARGIN),
    ...labelled('speed', [paceText(search)], MARGIN),
    ...labelled(
      'the worst',
      worst.flatMap(({ again }) => foldCommand(again, MARGIN)),
      MARGIN,
    ),
    ...falsified.flatMap((each) => ['', ...counterexampleLines(each, plan.seed, paint)]),
  ].join('\n');
}
