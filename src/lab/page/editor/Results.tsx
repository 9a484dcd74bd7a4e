/** The verdict on the layout, and one row for each single failure. */

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { formatRoughTime, pluralize } from '../../../util/text/format.ts';
import type { SimulatedInput } from '../../labInput.ts';
import { type Exercise, survivesSplitVote } from '../../layout/exercise.ts';
import type { FailureRow, LayoutReport } from '../../layout/testLayout.ts';
import type { VisibleParts } from '../../visibleParts.ts';
import { StatusMark } from '../StatusMark.tsx';
import { type PageServices, problems, report } from './state.ts';

const hasFailed = ({ violation }: FailureRow) => violation !== null;

function headlineOf({ rows, verdict }: LayoutReport): string {
  const failed = rows.filter(hasFailed).length;
  if (failed > 0) return `${failed} of ${rows.length} failures not survived`;
  if (verdict !== null) return `Survives all ${rows.length} single failures`;
  return rows.every(({ worst }) => worst !== null)
    ? `Survives all ${rows.length} so far`
    : 'Simulating single failures …';
}

function Headline(): JSX.Element {
  if (problems.value.length > 0) return <>This layout cannot be tested</>;
  if (report.value === null) return <>Loading the simulation …</>;
  const { verdict } = report.value;
  return (
    <>
      {verdict !== null && <span data-verdict={verdict}>{verdict}</span>} {headlineOf(report.value)}
    </>
  );
}

/** On a phone the results are out of view, so their headline is repeated below the board. */
export function ResultsLink(): JSX.Element {
  return (
    <button
      type="button"
      class="results-link"
      onClick={() => document.querySelector('.results')!.scrollIntoView()}
    >
      <Headline /> <span aria-hidden="true">↓</span>
    </button>
  );
}

/** In an exercise, advice would give away the solution, so it waits until the layout passes. */
export function VerdictLine({ isExercise }: { readonly isExercise: boolean }): JSX.Element {
  if (problems.value.length > 0)
    return (
      <div role="alert">
        <h2>
          <Headline />
        </h2>
        {problems.value.map((problem) => (
          <p key={problem} class="trouble">
            {problem}
          </p>
        ))}
      </div>
    );
  const {
    runs = 1,
    finishedRuns = 0,
    knownFailures = [],
    advice = null,
    verdict = null,
  } = report.value ?? {};
  const isDone = finishedRuns === runs;
  return (
    <div role="status" aria-busy={!isDone}>
      <h2>
        <Headline />
      </h2>
      <progress max={runs} value={finishedRuns} aria-hidden="true" />
      {report.value !== null && (
        <p class="muted">
          {isDone ? 'All' : `${finishedRuns} of`} {runs} runs. Each failure is tried several times, also with
          a replica as master. Select a row to watch its worst run. The command <code>test</code> lets
          identical nodes take turns, so its worst figures can differ slightly.
        </p>
      )}
      {advice !== null && verdict !== null && (!isExercise || verdict !== 'FAIL') && (
        <p>
          <b>Advice:</b> {advice}
        </p>
      )}
      {knownFailures.map(({ text }) => (
        <p key={text} class="trouble">
          {text}
        </p>
      ))}
    </div>
  );
}

/** Describes the run that the row opens. */
function outcomeText({ violation, worst, downtimeMs }: FailureRow): string {
  if (worst === null) return '';
  const start = worst.isAfterFailover ? `once ${worst.master} is master, ` : '';
  if (violation !== null) return start + violation;
  const [own, longest] = [formatRoughTime(worst.downtimeMs), formatRoughTime(downtimeMs)];
  const downtime = worst.downtimeMs === 0 ? 'no write downtime' : `write downtime ${own}`;
  const lost = worst.lostWrites ? `, ${pluralize(worst.lostWrites, 'write')} lost` : '';
  return `${start}${downtime}${lost}${own === longest ? '' : `; downtime of ${longest} in another run`}`;
}

function runInputOf({ violation, worst }: FailureRow): SimulatedInput {
  const {
    run: { prepared, seed },
    label,
    master,
    isAfterFailover,
  } = worst!;
  const ask = [
    isAfterFailover ? `An earlier failover has made ${master} the master.` : `${master} is the master.`,
    violation === null ? 'In this run, the layout survives the failure.' : `In this run, ${violation}.`,
  ].join(' ');
  return { title: label, ask, prediction: null, prepared, seed, view: null, at: -500, changes: [] };
}

/** An exercise asks whether and when there is a failover. The data matters only if the row reports lost writes. */
function exerciseParts(hasLoss: boolean): VisibleParts {
  return {
    messages: ['writes', 'failover'],
    panels: ['hosts', 'meters', 'timeline', ...(hasLoss ? ['data'] : [])],
  };
}

type ResultsProps = Pick<PageServices, 'showRun'> & { readonly exercise: Exercise | null };

function SplitVoteRow({ showRun, exercise }: ResultsProps): JSX.Element | null {
  const run = report.value?.splitVote;
  if (!exercise?.hasSplitVote || !run) return null;
  const { prepared, seed, downtimeMs } = run;
  const title = 'The master fails, and the vote splits';
  const ask = 'The links between the Sentinels are slow at first, so that no candidate gets a majority.';
  const parts = exerciseParts(false);
  const input = { title, ask, prediction: null, prepared, seed, view: null, at: -500, changes: [], parts };
  const isMet = survivesSplitVote(exercise, run);
  return (
    <ul>
      <li data-failed={!isMet}>
        <button type="button" onClick={() => showRun(input)}>
          <StatusMark isMet={isMet} />
          <b>{title}</b>{' '}
          <small>
            {downtimeMs === null ? 'writes do not resume' : `write downtime ${formatRoughTime(downtimeMs)}`}
          </small>
        </button>
      </li>
    </ul>
  );
}

/** Outlasts a visit to a run. */
const showsPassed = signal(false);

export function Results(props: ResultsProps): JSX.Element {
  const rows = (report.value?.rows ?? []).filter(({ worst }) => worst !== null);
  const passed = rows.filter((row) => !hasFailed(row));
  const longestMs = Math.max(0, ...passed.map(({ downtimeMs }) => downtimeMs));
  const largestLoss = Math.max(0, ...passed.map(({ worst }) => worst!.lostWrites ?? 0));
  const costs = [
    longestMs > 0 && `${formatRoughTime(longestMs)} of downtime`,
    largestLoss > 0 && pluralize(largestLoss, 'lost write'),
  ].filter(Boolean);
  return (
    <div class="failures">
      <Rows rows={rows.filter(hasFailed)} {...props} />
      <SplitVoteRow {...props} />
      {passed.length > 0 && (
        <details
          open={showsPassed.value}
          onToggle={({ currentTarget }) => {
            showsPassed.value = currentTarget.open;
          }}
        >
          <summary>
            {passed.length} survived
            {costs.length > 0 && `, with up to ${costs.join(' and ')}`}
          </summary>
          <Rows rows={passed} {...props} />
        </details>
      )}
    </div>
  );
}

function Rows({
  rows,
  showRun,
  exercise,
}: ResultsProps & { readonly rows: readonly FailureRow[] }): JSX.Element {
  const show = (row: FailureRow): void =>
    showRun({
      ...runInputOf(row),
      ...(exercise && { parts: exerciseParts(!hasFailed(row) && Boolean(row.worst!.lostWrites)) }),
    });
  return (
    <ul>
      {rows.map((row) => (
        <li key={row.label} data-failed={hasFailed(row)}>
          <button type="button" onClick={() => show(row)}>
            <StatusMark isMet={!hasFailed(row)} />
            <b>{row.label}</b> <small>{outcomeText(row)}</small>
          </button>
        </li>
      ))}
    </ul>
  );
}
