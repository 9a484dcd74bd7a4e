/** Explains an incident of a real cluster from all its evidence: logs, replies and configuration. */

import type { BareAnswer, LiveState } from '../../../domain/liveState/liveState.ts';
import { evidenceOfDocument } from '../../../explain/evidence.ts';
import { explanationWith } from '../../../explain/explain.ts';
import type { Explanation, Finding, ReplyCoverage } from '../../../explain/explanation.ts';
import { rankFindings } from '../../../explain/ranking.ts';
import { adviceText, reworded } from '../../../explain/replies/diagnosis/advice.ts';
import { combined, type Facts, type RuleFinding } from '../../../explain/replies/diagnosis/fact.ts';
import { replyFacts } from '../../../explain/replies/diagnosis/replyFacts.ts';
import {
  type DraftFinding,
  diagnosisAskedBy,
  isRequest,
  isSupplied,
  type OpenPoint,
  pointText,
} from '../../../explain/replies/diagnosis/requests.ts';
import { inTermsOfVersion } from '../../../explain/replies/diagnosis/versions.ts';
import { originOf, replyFindings, textFindings } from '../../../explain/replies/liveState/stateFindings.ts';
import type { ExplainableRun } from '../../../input/runResults/explainableRun.ts';
import { causeFindings } from './causes/causeFindings.ts';
import { logFacts, unknownWarningsOf } from './causes/logFacts.ts';
import { matchSignatures } from './causes/matchSignatures.ts';
import { nodeLogsOf } from './causes/nodeLogs.ts';
import { checkInvariants } from './diagnosis/invariants.ts';
import { configFindings, unknownWarningFindings } from './diagnosis/leftovers.ts';
import { answerTo, assumptionsAbout, type DiagnosedExplanation, questionOf } from './diagnosis/question.ts';
import { coverageOf, isImported, logViewOf } from './logs/logView.ts';
import { withMixedLogs, withoutMixedHistory } from './logs/mixedLogs.ts';
import { logFindings } from './outages/logFindings.ts';
import { rolePeriodFindings } from './periods/rolePeriods.ts';
import { sentinelPeriodFindings } from './periods/sentinelPeriods.ts';

export interface IncidentEvidence {
  /** Imported logs. */
  readonly run?: ExplainableRun | undefined;
  /** Pasted replies, and a snapshot. */
  readonly states?: readonly LiveState[];
  /** What `check` finds in the deployment. Absent if none was given. */
  readonly ruleFindings?: readonly RuleFinding[] | undefined;
}

/** Explains a stored run result. Null if it was not imported from logs. */
export function explainLogs(run: ExplainableRun): Explanation | null {
  return isImported(run) ? diagnoseIncident({ run }) : null;
}

function replyCoverageOf(states: readonly LiveState[]): ReplyCoverage {
  return {
    takenAt: states.at(-1)?.takenAt ?? null,
    nodes: states.flatMap(({ nodes }) =>
      nodes.flatMap(({ name, failure }) => (failure === undefined ? [name] : [])),
    ),
    assumptions: states.flatMap(({ assumptions }) => assumptions),
  };
}

/** Drops a symptom whose cause an earlier finding has named, and moves one back that this cause may explain. */
function withoutRepeatedCauses(
  findings: readonly Finding<OpenPoint>[],
  durationMs: number,
): Finding<OpenPoint>[] {
  const named = new Set<string>();
  const repeats = new Set<Finding<OpenPoint>>();
  for (const finding of rankFindings(findings, durationMs)) {
    const { kind, causes = [], diagnosis, isMinor, unknown } = finding;
    const isSymptom =
      (diagnosis !== undefined && kind !== 'failover') || (kind === 'cause' && unknown.length > 0);
    if (isSymptom && causes.some((id) => named.has(id))) repeats.add(finding);
    else if (causes.length === 1 && !isMinor && unknown.length === 0) named.add(causes[0]!);
  }
  return findings.flatMap((each) => {
    if (!repeats.has(each)) return [each];
    return each.kind === 'cause' && each.causes!.length === 1 ? [] : [{ ...each, isMinor: true }];
  });
}

/** Puts the verdict first, and removes each request that is answered. The other findings keep their order. */
function concluded(
  drafts: readonly DraftFinding[],
  durationMs: number,
  isAnswered: (point: OpenPoint) => boolean,
): Pick<DiagnosedExplanation, 'findings' | 'question' | 'asked'> {
  const textOf = (point: OpenPoint) =>
    isRequest(point) && isAnswered(point) ? point.open : pointText(point);
  const all = drafts.map((draft) => ({ ...draft, toChange: draft.toChange.map(adviceText) }));
  const findings = withoutRepeatedCauses(all, durationMs);
  const ranked = rankFindings(findings, durationMs);
  const ordered = [...ranked.slice(0, 1), ...findings.filter((each) => each !== ranked[0])];
  const question = questionOf(ranked, isAnswered);
  return {
    findings: ordered.map((each) => ({ ...each, unknown: each.unknown.map(textOf) })),
    question: question === null ? null : pointText(question),
    asked: question === null ? undefined : diagnosisAskedBy(question),
  };
}

function withoutFiles(evidence: IncidentEvidence, files: readonly BareAnswer[]): IncidentEvidence {
  const states = (evidence.states ?? []).map((state) => ({
    ...state,
    nodes: state.nodes.filter(({ sources }) => files.every(({ file }) => file !== sources?.error?.file)),
  }));
  return { ...evidence, states };
}

/** Each costs a diagnosis, and no symptom has more questions. */
const MAX_BARE_ANSWERS = 8;

/** A file that does not say what it answers is taken to answer the question that is asked without it. */
export function diagnoseIncident(evidence: IncidentEvidence): Explanation {
  const answers: Facts[] = [];
  const assumptions: string[] = [];
  const bare = (evidence.states ?? [])
    .flatMap(({ bareAnswers = [] }) => bareAnswers)
    .slice(-MAX_BARE_ANSWERS);
  for (const [index, each] of bare.entries()) {
    const answer = answerTo(diagnoseWith(withoutFiles(evidence, bare.slice(index)), answers), each);
    if (answer !== null) answers.push(answer);
    assumptions.push(...assumptionsAbout(each, answer));
  }
  const { asked: _, ...explanation } = diagnoseWith(evidence, answers);
  const { replies } = explanation;
  return {
    ...explanation,
    ...(replies && { replies: { ...replies, assumptions: [...assumptions, ...replies.assumptions] } }),
  };
}

function diagnoseWith(
  { run, states = [], ruleFindings }: IncidentEvidence,
  answers: readonly Facts[],
): DiagnosedExplanation {
  const view = run === undefined ? null : logViewOf(withoutMixedHistory(run));
  const logs = view === null ? [] : nodeLogsOf(view.logs);
  const matches = matchSignatures(logs);
  const read = combined([
    ...answers,
    ...(view === null ? [] : [logFacts(view.logs, logs, matches)]),
    ...states.map((state) => replyFacts(state, view?.logs.zeroLocalMs)),
    ...(ruleFindings === undefined
      ? []
      : [{ facts: [], answers: [{ node: '', question: 'config' } as const], ruleFindings }]),
  ]);
  const invariants = checkInvariants(
    read,
    states.flatMap(({ clientErrors = [] }) => clientErrors),
  );
  const allFacts = combined([read, invariants.allFacts]);
  const periods = view?.isTimed ? [...sentinelPeriodFindings(logs), ...rolePeriodFindings(logs)] : [];
  const causes = [...invariants.findings, ...periods, ...causeFindings(matches, allFacts)];
  const evidence = view && evidenceOfDocument(view.run);
  const ofLogs = view && evidence ? logFindings(view, logs, evidence, allFacts, causes) : causes;
  const used = ofLogs.flatMap(({ diagnosis }) => diagnosis?.facts ?? []);
  const ofNodes = [
    ...ofLogs,
    ...states.flatMap((state) => replyFindings(state, allFacts, view !== null, used)),
  ];
  const warnings = unknownWarningsOf(logs, matches);
  const findings = [
    ...ofNodes,
    ...configFindings(allFacts, ofNodes),
    ...states.flatMap((state) => textFindings(state, allFacts)),
    ...unknownWarningFindings(warnings.all, warnings.failedStarts),
  ].map((each) => ({
    ...each,
    toChange: each.toChange.map((fix) => reworded(fix, (text) => inTermsOfVersion(text, allFacts))),
  }));
  const isAnswered = (point: OpenPoint) =>
    allFacts.answeredNotes!.includes(pointText(point)) ||
    (isRequest(point) && isSupplied(point, states, view?.logs.nodes ?? [], allFacts));
  const replies = replyCoverageOf(states);
  if (view === null || evidence === null)
    return {
      schema: 'sentinelsim/explanation/1',
      ...originOf(replies.takenAt),
      about: '',
      seed: null,
      durationMs: 0,
      basis: 'document',
      ...concluded(findings, 0, isAnswered),
      replies,
    };
  return {
    ...explanationWith(evidence, []),
    ...concluded(withMixedLogs(findings, view), view.run.durationMs, isAnswered),
    logs: coverageOf(view),
    ...(states.length > 0 && { replies }),
  };
}
