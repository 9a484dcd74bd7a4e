/** The verdict on the layout, and one row for each single failure. */
import type { JSX } from 'preact';
import { formatRoughTime, pluralize } from '../../../../util/text/format.ts';
import type { SimulatedInput } from '../../labInput.ts';
import type { FailureRow, LayoutReport } from '../../layout/testLayout.ts';
import { StatusMark } from '../StatusMark.tsx';
import { type PageServices, problems, report } from './state.ts';

const hasFailed = ({ violation }: FailureRow) => violation !== null;

function headlineOf({ rows, verdict }: LayoutReport): string {
  const failed = rows.filter(hasFailed).length;
  if (failed > 0) return `${failed} of ${rows.length} failures not survived`;
  if (verdict !== null) return `Survives all ${rows.length} single failures`;
  return rows.every(({ isTried }) => isTried)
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
          {isDone ? 'All' : `${finishedRuns} of`} {runs} runs of sentinelsim test, which also tries replicas
          as master. The figures are the worst that any run showed on that node, host or site, or on one like
          it. Select a row to watch its worst run.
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

function outcomeText({ violation, worst, downtimeMs, lostWrites }: FailureRow): string {
  if (worst === null) return '';
  if (violation !== null)
    return worst.isAfterFailover ? `once ${worst.master} is master, ${violation}` : violation;
  const downtime = downtimeMs === 0 ? 'no write downtime' : `write downtime ${formatRoughTime(downtimeMs)}`;
  return lostWrites === 0 ? downtime : `${downtime}, ${pluralize(lostWrites, 'write')} lost`;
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

export function Results({ showRun }: Pick<PageServices, 'showRun'>): JSX.Element {
  const rows = (report.value?.rows ?? []).toSorted((a, b) => Number(hasFailed(b)) - Number(hasFailed(a)));
  return (
    <ul class="failures">
      {rows.map((row) => (
        <li key={row.label} data-failed={hasFailed(row)}>
          <button type="button" disabled={!row.isTried} onClick={() => showRun(runInputOf(row))}>
            <StatusMark isMet={row.isTried ? !hasFailed(row) : null} />
            <b>{row.label}</b> <small>{row.isTried && outcomeText(row)}</small>
          </button>
        </li>
      ))}
    </ul>
  );
}
