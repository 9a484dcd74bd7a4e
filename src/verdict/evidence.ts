/** The one table of what stands against a PASS. Every caller gets every row, unless the row says why not. */

import { isSubset } from 'es-toolkit';
import { DATA_LOSS_RULE } from '../domain/deployment/allowedRules.ts';
import { RUNBOOK_STEP_ITEM } from '../domain/deployment/coverage.ts';
import { narrowId } from '../domain/deployment/ids.ts';
import { idOfFailedCheck, idsOf, RUN_RULES, unlessAllowed } from '../domain/verdict/acceptance.ts';
import {
  notCheckedOf,
  refutingInputOf,
  startFailuresOf,
  uncheckedOptionFailuresOf,
  unreadFilesOf,
} from '../domain/verdict/notChecked.ts';
import { withIndependentFailures } from '../domain/verdict/otherValues.ts';
import { outcomeRankOf } from '../domain/verdict/outcomes.ts';
import { unsimulatedCommandFailures } from '../domain/verdict/unsimulatedCommandFailures.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { isStartFailure, type Verdict } from '../domain/verdict/verdict.ts';
import { type Clauses, paragraphOf } from '../util/text/clauses.ts';
import { capitalize } from '../util/text/format.ts';
import { applicationFailures } from './applicationFailures.ts';
import { badEndFailures } from './badEndFailures.ts';
import { pinnedApplicationFailures, slowLibraryFailures, testedLibraryFailures } from './clientFailures.ts';
import { shortageFailures } from './exhaustedResources.ts';
import { factsOf, type KnownFacts, type VerdictFacts } from './facts.ts';
import { followUpFailures } from './followUpFailures.ts';
import { ineffectiveActionFailures } from './ineffectiveActionFailures.ts';
import { lintFailures } from './lintFailures.ts';
import { isOperationFailure, operationFailures } from './operationFailures.ts';
import { podRestartDegradations } from './podFailures.ts';
import { badEndsOfResult } from './search/badEnds.ts';
import { splitVoteFailures } from './search/splitVote.ts';
import { unboundedFailures } from './search/unboundedFigures.ts';
import { untriedMasterFailures } from './singleFaultEvidence.ts';
import { unmeasuredLossFailures } from './unmeasuredLoss.ts';
import { wrongCommandFailures } from './wrongCommandFailures.ts';
import { assumedZoneFailures } from './zoneFailures.ts';

/**
 * `test` includes `--baseline`, `explore` and `check --fix`. `simulate` includes the `knownFailures` of a defined cluster
 * and of `protocolPropertiesOf`. `assertions` are the runs of the library that the user's own code judges.
 */
export type Caller =
  | 'test'
  | 'run'
  | 'survive'
  | 'check'
  | 'alerts'
  | 'rehearse'
  | 'lab'
  | 'propertiesOf'
  | 'simulate'
  | 'assertions';

/** In the order of a report. What needs a further fault or condition must not hide what is certain. */
const RANKS = ['required', 'leading', 'certain', 'unchecked', 'possible', 'last'] as const;

type SkipRule = readonly [reason: string, ...callers: Caller[]];

/** `subject` is the application that a finding of `check` is about. */
type FoundFailure = KnownFailure & { readonly subject?: string | undefined };

interface WarningSource {
  /** For the manual. */
  readonly when: string;
  find(facts: VerdictFacts): readonly FoundFailure[];
  /** Default: `certain`. */
  rank?(failure: KnownFailure, facts: VerdictFacts): (typeof RANKS)[number];
  /** Set if it reads only the one run, so that it applies to each run of a batch. */
  readonly isPerRun?: true;
  readonly skippedBy: readonly SkipRule[];
}

const OTHER_ROW = 'Another row covers it.';
const FEW_FAULTS = 'They try only the given faults, as `test --fault` does.';
const NO_RECOVERY = 'They judge settings or alert rules, and search no faults.';
const OWN_FINDINGS: SkipRule = ['They list these among their own findings.', 'check'];
const OWN_CODE: SkipRule = [
  'They judge your code, on a cluster that may be defective on purpose.',
  'rehearse',
  'assertions',
];
const NO_FAULTS: readonly SkipRule[] = [OWN_CODE, [NO_RECOVERY, 'check', 'alerts']];
const NO_SEARCH: readonly SkipRule[] = [...NO_FAULTS, [FEW_FAULTS, 'run', 'simulate']];
const NO_THRESHOLDS: SkipRule = ['They take no threshold, not even from the files.', 'survive', 'lab'];
const OWN_CHECKS: SkipRule = ['Their own checks fail instead.', 'test', 'propertiesOf', 'lab'];

const shownByRun = (code: string, text: string, allow = code): KnownFailure => ({
  source: 'run',
  code,
  text,
  allow,
});

const failedTest = (
  clauses: Clauses,
  checks: readonly string[],
  code: string = RUN_RULES.testFails,
): KnownFailure => ({
  ...shownByRun(code, paragraphOf([clauses]), checks.map(idOfFailedCheck).join(',')),
  sentences: [clauses],
});

/** Of two rows that report one thing, the earlier is more exact, and is kept. */
export const EVIDENCE = {
  unsimulatedCommands: {
    when: 'A [command of your timeline](not-checked.md#commands) is not simulated. A failure then gives INCONCLUSIVE.',
    find: ({ unsimulatedCommands }) => unsimulatedCommandFailures(unsimulatedCommands()),
    rank: () => 'leading',
    isPerRun: true,
    skippedBy: [['They run no timeline.', 'check', 'survive']],
  },
  wrongCommands: {
    when: 'A node rejects a command of your timeline as wrong, such as one with a bad argument or an unknown master.',
    find: ({ commands, prepared }) => wrongCommandFailures(commands(), prepared.scenario),
    rank: () => 'leading',
    isPerRun: true,
    skippedBy: [
      ['They run no timeline.', 'check', 'survive'],
      ['They fail instead.', 'rehearse', 'assertions'],
    ],
  },
  ineffectiveActions: {
    when: 'A drain, restore or planned failover [does not take effect](#actions-without-effect).',
    find: ({ ineffectiveActions }) => ineffectiveActionFailures(ineffectiveActions),
    rank: () => 'leading',
    isPerRun: true,
    skippedBy: [
      [NO_RECOVERY, 'check', 'alerts'],
      [OTHER_ROW, 'survive'],
      [OWN_FINDINGS[0], 'rehearse'],
    ],
  },
  badEnds: {
    when: 'A run of your faults [ends in a bad state](#the-state-at-the-end). If it loses earlier data, that gives FAIL.',
    find: ({ run, prepared, hasThresholds = false, badEnds = [] }) =>
      badEndFailures(run ? badEndsOfResult(run, prepared, hasThresholds) : badEnds),
    rank: () => 'leading',
    isPerRun: true,
    skippedBy: [...NO_FAULTS, [OWN_CHECKS[0], 'lab', 'survive']],
  },
  followUps: {
    when: 'Your actions leave a cluster that does much worse in [the next crash](#the-next-crash), or in another [follow-up fault](#follow-up-faults).',
    find: ({ afterRun, deployment }) => followUpFailures(afterRun(), deployment),
    rank: () => 'leading',
    skippedBy: [
      [OWN_CODE[0], 'assertions'],
      [NO_RECOVERY, 'check', 'alerts'],
      [OTHER_ROW, 'survive', 'lab'],
    ],
  },
  unmeasuredLoss: {
    when: "A threshold on lost writes is met in a run with split brain and no [client](#clients) on the old master's side.",
    find: ({ run, unmeasuredMasters = [] }) =>
      unmeasuredLossFailures(
        run?.document.expectations.flatMap((each) => each.unmeasuredMaster ?? []) ?? unmeasuredMasters,
      ),
    isPerRun: true,
    skippedBy: [...NO_FAULTS, NO_THRESHOLDS],
  },
  failedStarts: {
    when: 'A node cannot start. This gives FAIL.',
    find: ({ deployment }) => startFailuresOf(deployment),
    skippedBy: [OWN_FINDINGS],
  },
  refutingInput: {
    when: 'The roles of the nodes or a [deciding value](input-formats.md#unknown-values) are unknown. A failure that may rest on that gives INCONCLUSIVE.',
    find: ({ deployment, independentFailures }) =>
      withIndependentFailures(refutingInputOf(deployment), independentFailures()),
    rank: ({ mayRefute }) => (mayRefute === 'any' ? 'leading' : 'unchecked'),
    skippedBy: [OWN_FINDINGS],
  },
  applications: {
    when: 'An [application](#applications) cannot write as it is wired.',
    find: ({ prepared, lintContext, seed }) => applicationFailures(prepared, lintContext(), seed),
    rank: () => 'leading',
    skippedBy: [OWN_CODE],
  },
  operations: {
    when: 'A [routine operation](#routine-operations) is not survived, or could not be tried.',
    find: ({ operations, deployment, requiresRestarts }) =>
      operationFailures(operations(), deployment, requiresRestarts),
    // A failure after a single fault matters more.
    rank: (failure, { singleFaults }) =>
      isOperationFailure(failure) && !singleFaults().failure ? 'leading' : 'last',
    skippedBy: NO_SEARCH,
  },
  resources: {
    when: 'The stated data or load exceeds a [limit on memory or disk](load.md).',
    find: ({ prepared }) => shortageFailures(prepared),
    skippedBy: [OWN_FINDINGS, OWN_CODE],
  },
  lint: {
    when: '`check` has an error or a finding with a [bad outcome](#the-order-of-outcomes), or a snapshot an error or warning. In `run`, a finding counts only for the failover test.',
    find: ({ prepared, lintContext, run }) =>
      run?.tests.length === 0 ? [] : lintFailures(prepared, lintContext()),
    rank: ({ isError, source }) => (isError || source === 'snapshot' ? 'certain' : 'possible'),
    skippedBy: [OWN_FINDINGS, OWN_CODE],
  },
  singleFaults: {
    when: 'The first run of one of the [faults of `test`](#faults-of-test) fails, or the fault does not take effect.',
    find({ singleFaults }) {
      const { failure, failedChecks = [], ineffectiveActions = [] } = singleFaults();
      const ineffective = ineffectiveActionFailures(ineffectiveActions);
      if (!failure) return ineffective;
      // They must not take the headline from the failure, but would take its place once that is allowed.
      const failed = failedTest(failure, failedChecks);
      return [{ ...failed, allow: idsOf([failed, ...ineffective]).join(',') }];
    },
    skippedBy: [...NO_SEARCH, OWN_CHECKS],
  },
  assumedZones: {
    when: 'The loss of a [zone](pods.md#zones) fails, and that rests on an assumed number of zones or on a preference.',
    find: assumedZoneFailures,
    rank: () => 'possible',
    skippedBy: NO_SEARCH,
  },
  libraries: {
    when: "The project's [client library](#clients) does not follow a failover.",
    find: ({ forecasts }) => slowLibraryFailures(forecasts()),
    skippedBy: [OWN_FINDINGS, OWN_CODE, [NO_RECOVERY, 'alerts'], [OTHER_ROW, 'propertiesOf', 'lab']],
  },
  testedLibraries: {
    when: 'A run of `test` fails with that library.',
    // A library is not to blame for what fails with the generic client too.
    find: ({ singleFaults, ownLibraries }) =>
      singleFaults().failure || singleFaults().hasAllowedFailure ? [] : testedLibraryFailures(ownLibraries()),
    skippedBy: NO_SEARCH,
  },
  podRestarts: {
    when: 'After a container crash or a pod deletion, pods write again but stay degraded.',
    find: ({ podRestarts = [] }) => podRestartDegradations(podRestarts),
    skippedBy: [...NO_FAULTS, OWN_CHECKS, [OTHER_ROW, 'survive'], [FEW_FAULTS, 'simulate']],
  },
  directConnections: {
    when: 'The failover test replaces the one server to which an application connects.',
    find: ({ prepared, deployment, failoverTest }) =>
      prepared.isDeployment ? pinnedApplicationFailures(deployment, failoverTest) : [],
    skippedBy: [...NO_FAULTS, [OTHER_ROW, 'test', 'propertiesOf', 'lab']],
  },
  unboundedFigures: {
    when: 'A longer fault would break a [threshold](#thresholds).',
    find: ({ requirements, unboundedFigures = [] }) => unboundedFailures(requirements, unboundedFigures),
    skippedBy: [...NO_SEARCH, NO_THRESHOLDS],
  },
  splitVotes: {
    when: 'A likely [split vote](#split-votes) would break a threshold.',
    find: ({ splitVote }) => splitVoteFailures(splitVote()),
    skippedBy: [...NO_SEARCH, NO_THRESHOLDS],
  },
  untriedMasters: {
    when: 'No simulated failover has promoted one of the replicas.',
    find: ({ deployment, singleFaults }) => untriedMasterFailures(deployment, singleFaults().untriedMasters),
    skippedBy: NO_SEARCH,
  },
  unreadFiles: {
    when: 'A file that may be part of the deployment was not read. Every other verdict names it too.',
    find: ({ deployment }) => unreadFilesOf(deployment),
    rank: () => 'unchecked',
    skippedBy: [OWN_FINDINGS],
  },
  // Last, because the runs of the other rows can meet scripts that are not simulated.
  uncheckedInput: {
    when: 'A part of the input is [not checked](not-checked.md).',
    find: ({
      prepared,
      deployment,
      scriptAssumptions,
      namedLibraries = [],
      otherClients = namedLibraries,
    }) => [
      ...uncheckedOptionFailuresOf(prepared.scenario, otherClients),
      ...notCheckedOf(deployment, scriptAssumptions()),
    ],
    rank: () => 'unchecked',
    skippedBy: [OWN_FINDINGS],
  },
} satisfies Record<string, WarningSource>;

/** The rows about one command's own question. Only that command has their facts, so it calls them itself. */
export const COMMAND_EVIDENCE = {
  noBaseline: {
    when: '`test --baseline` has no baseline to compare with, unless this is the first deployment.',
    warn: (reason: string, changeId: string) =>
      shownByRun(
        RUN_RULES.noBaseline,
        `The change was not compared: ${reason}`,
        narrowId(RUN_RULES.noBaseline, changeId),
      ),
  },
  falseStatement: {
    when: '`rehearse` finds a checklist item or a claim false.',
    warn: (statement: string, line: number) =>
      shownByRun(RUN_RULES.falseStatement, statement, narrowId(RUN_RULES.falseStatement, `line ${line}`)),
  },
  lostData: {
    when: '`rehearse` loses earlier data, in a second play on a cluster that has keys.',
    warn: (loss: string) =>
      shownByRun('data-lost', `On a cluster with data, that data is lost: ${loss}.`, DATA_LOSS_RULE),
  },
  skippedStep: {
    when: '`rehearse` skips a command that may change the cluster.',
    warn: (reason: string, allow: string) =>
      shownByRun(RUNBOOK_STEP_ITEM, `Not checked: ${reason}, which may change the cluster.`, allow),
  },
  failedTest: {
    when: '`explore` leads with a variant that fails a check of `test`.',
    warn: ({ main, detail }: Clauses, checks: readonly string[], code?: string) =>
      failedTest({ main: capitalize(main), detail }, checks, code),
  },
  unmeasuredThreshold: {
    when: '`explore` leads with a variant on which `test` cannot measure a threshold.',
    warn: (threshold: string) =>
      shownByRun(
        RUN_RULES.testInconclusive,
        `sentinelsim test cannot measure "${threshold}".`,
        narrowId(RUN_RULES.testInconclusive, threshold),
      ),
  },
  timelineNotRun: {
    when: "`explore` cannot run the scenario's timeline.",
    warn: (error: string) => shownByRun(RUN_RULES.timelineNotRun, error),
  },
};

export const ROWS: readonly WarningSource[] = Object.values(EVIDENCE);
/** What a report tells with any verdict, or without one. */
export const LEADING_ROWS: readonly WarningSource[] = [
  EVIDENCE.unsimulatedCommands,
  EVIDENCE.ineffectiveActions,
  EVIDENCE.failedStarts,
  EVIDENCE.refutingInput,
  EVIDENCE.unreadFiles,
];
/** What gives a verdict to a run without expectations: its own harm, and what it has left out. */
const HARM_ROWS: readonly WarningSource[] = ROWS.filter((row) =>
  [
    ...LEADING_ROWS,
    EVIDENCE.wrongCommands,
    EVIDENCE.badEnds,
    EVIDENCE.followUps,
    EVIDENCE.resources,
    EVIDENCE.uncheckedInput,
  ].includes(row),
);
/** What may make a result untrue. */
export const REFUTING_ROWS: readonly WarningSource[] = [EVIDENCE.unsimulatedCommands, EVIDENCE.refutingInput];
export const PER_RUN_ROWS = ROWS.filter(({ isPerRun }) => isPerRun);

function repeats(failure: FoundFailure, earlier: KnownFailure): boolean {
  if (failure.subject !== earlier.application?.name || failure.code !== earlier.code) return false;
  return isSubset(idsOf([earlier]), idsOf([failure]));
}

/** What the user has not allowed, the most important first. */
export function gatherEvidence(caller: Caller, known: KnownFacts, rows = ROWS): KnownFailure[] {
  const facts = factsOf(known);
  const found: { failure: KnownFailure; rank: number; outcomeRank: number }[] = [];
  for (const row of rows.filter(({ skippedBy }) => !skippedBy.flat().includes(caller))) {
    const added = unlessAllowed(facts.deployment, row.find(facts)).filter(
      (each) => !found.some(({ failure }) => repeats(each, failure)),
    );
    for (const { subject: _, ...failure } of added) {
      const rank = failure.required ? 'required' : (row.rank?.(failure, facts) ?? 'certain');
      const outcomeRank = rank === 'leading' ? 0 : outcomeRankOf(failure.outcome);
      found.push({ failure, rank: RANKS.indexOf(rank), outcomeRank });
    }
  }
  return found.sort((a, b) => a.rank - b.rank || a.outcomeRank - b.outcomeRank).map(({ failure }) => failure);
}

/** Most known failures only qualify a PASS, so they are not gathered if the only run does not pass. */
function rowsFor(verdict: Verdict | null, runs: number): typeof ROWS {
  if (verdict === null) return HARM_ROWS;
  if (verdict === 'PASS' || runs > 1) return ROWS;
  return verdict === 'FAIL' ? LEADING_ROWS : [...LEADING_ROWS, EVIDENCE.badEnds];
}

/** `verdict` is that of the run's checks alone. In a batch of several `runs`, each adds its own evidence. */
export function knownFailuresOfRun(
  caller: 'run' | 'simulate',
  facts: KnownFacts,
  verdict: Verdict | null,
  runs = 1,
): KnownFailure[] {
  const rows = rowsFor(verdict, runs).filter(({ isPerRun }) => runs === 1 || !isPerRun);
  const found = gatherEvidence(caller, facts, rows);
  // A finding of `check` that had a part in the run shows in its harm.
  return verdict === null ? found.filter((each) => each.source !== 'check' || isStartFailure(each)) : found;
}
