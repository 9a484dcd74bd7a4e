/** Runs lint rules on a deployment and drops the findings that the user has suppressed. */

import { changesUsers, denialAdvice } from '../domain/causes/denialAdvice.ts';
import { DATA_LOSS_RULE, isAllowed } from '../domain/deployment/allowedRules.ts';
import { withoutInvented } from '../domain/deployment/inventedValues.ts';
import { withCompatibleDirectiveNames } from '../domain/deployment/versions/versions.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { decapitalizeWord, withoutFullStop } from '../util/text/format.ts';
import type { FindingFault, SimulatedCost } from './findingFault.ts';
import type { LintContext } from './lintContext.ts';
import { nameOf } from './lintContext.ts';
import { isAllowedAt } from './readAllowed.ts';
import { type RepairCandidate, repairSentence } from './repairs/repair.ts';
import { tableRepairs } from './repairs/table.ts';
import {
  defaultFixOf,
  fullMessageOf,
  type Hit,
  type LintRule,
  type SettingAdvice,
  type Severity,
  type SimulatedHit,
} from './rule.ts';
import { isRefutable } from './unknownRoles.ts';

/** Another place at which a finding applies. */
interface Repeat extends Pick<LintFinding, 'at' | 'message' | 'fix' | 'fault'> {
  /** The nodes, services or masters that only this place is about. */
  readonly subjects: readonly string[];
}

export interface LintFinding
  extends Pick<
    Hit,
    | 'cause'
    | 'remark'
    | 'consequence'
    | 'keepsSnapshot'
    | 'isUnusual'
    | 'allowId'
    | 'preventsSimulation'
    | 'outcome'
    | 'stoppedNodes'
    | 'entails'
  > {
  /** Set if the finding merely follows from one of this rule. It then has no fix of its own. */
  readonly causedBy?: LintRule;
  /** Set by `check` if it is no problem of this cluster in particular. */
  readonly isCommon?: boolean;
  readonly rule: LintRule;
  readonly severity: Severity;
  readonly at: Position;
  /** The first sentence of `message`. */
  readonly statement: string;
  readonly message: string;
  /** Ends with the remark. */
  readonly fix: string;
  readonly fixWithoutRemark: string;
  readonly repeats: readonly Repeat[];
  readonly repairs: readonly RepairCandidate[];
  readonly advice: readonly SettingAdvice[];
  /** The outage to simulate. Null if no run can show the problem. */
  readonly fault: FindingFault | null;
  /** The simulated cost of `fault`. The name matches the key in the JSON output. */
  readonly played?: SimulatedCost;
}

export interface LintResult {
  readonly findings: readonly LintFinding[];
  /** Number of findings that the user has suppressed. */
  readonly allowed: number;
}

type Proof = (fault: FindingFault, hit: Hit) => boolean;

/** The statement of a finding as a clause, as other commands quote it. */
export const defectOf = ({ statement }: Pick<LintFinding, 'statement'>): string =>
  decapitalizeWord(withoutFullStop(statement));

export const allowIdOf = ({ allowId, rule }: LintFinding): string => allowId ?? rule.id;

export const losesData = ({ rule, consequence }: LintFinding): boolean =>
  rule.id === DATA_LOSS_RULE || consequence === 'loses-data';

/** The reports of runs say by themselves how to allow a loss of data. */
export const remarkOutsideCheck = (finding: LintFinding): string | undefined =>
  losesData(finding) ? undefined : finding.remark;

export const breaksLinks = ({ consequence }: LintFinding): boolean =>
  typeof consequence === 'object' && 'breaks' in consequence;

/** These take several steps by hand, which the general fix explains. */
const MULTI_STEP_EDITS: readonly string[] = ['keep-config', 'fix-addresses'];

/** The words of the repairs. `test` and `--fix` print the same ones. */
function editOf(context: LintContext, repairs: readonly RepairCandidate[]): string | undefined {
  const plans = repairs.flatMap(({ plan }) => plan(context) ?? []);
  if (plans.some(({ operations }) => operations.some((each) => MULTI_STEP_EDITS.includes(each.do))))
    return undefined;
  // Beside another repair, more nodes are an alternative, which the remark names.
  const edits = plans.length > 1 ? plans.filter(({ steps }) => !steps?.includes('new-nodes')) : plans;
  return edits.map(repairSentence).join(' ') || undefined;
}

/** Returns the findings in the order of `rules`, the suppressed ones too. A hit that needs proof counts only if `isProven` says so. */
export function findAll(
  context: LintContext,
  rules: readonly LintRule[],
  isProven: Proof = () => false,
): LintFinding[] {
  const servers = context.draft.redis.map(({ node }) => node.server);
  const asPrinted = (advice: string): string =>
    withoutInvented(withCompatibleDirectiveNames(servers, advice), context.draft.wiring);
  const proven = new Set<object>();
  const holds = (hit: Hit | SimulatedHit) => {
    if (!('needsProof' in hit)) return true;
    const { fault, alternativeOf: claim = hit } = hit;
    if (fault === null || proven.has(claim) || !isProven(fault, hit)) return false;
    proven.add(claim);
    return true;
  };
  // The manifests decide the number of nodes, so `explore` cannot vary it.
  const canVary = ({ vary }: SettingAdvice) =>
    context.draft.kubernetes === undefined || !vary.some((each) => /^(?:sentinels|replicas)=/.test(each));
  const findingOf = (rule: LintRule, hit: Hit & Partial<SimulatedHit>): LintFinding => {
    const { severity = rule.severity, cause = rule.cause ?? rule.leadsTo, fault = null } = hit;
    const group = fault?.group;
    const repairs = tableRepairs(context, hit.repairs ?? rule.repairs ?? [], group);
    const names = group && { name: group.monitors[0]?.master.name, master: nameOf(group.master) };
    // Without a group, the repairs are those of all masters.
    const isAmbiguous = group === undefined && context.monitorSets.length > 1;
    const { denial } = hit;
    const needsOwnFix = hit.fix !== undefined || isAmbiguous || (denial && changesUsers(denial));
    const edit = needsOwnFix ? undefined : editOf(context, repairs);
    const fix = hit.fix ?? edit ?? (denial ? denialAdvice(denial) : defaultFixOf(rule, cause, names));
    return {
      ...hit,
      ...(cause && { cause }),
      rule,
      severity,
      statement: hit.message,
      message: fullMessageOf(hit),
      fixWithoutRemark: asPrinted(fix),
      remark: hit.remark && asPrinted(hit.remark),
      fault,
      repairs,
      repeats: [],
      advice: (hit.advice ?? []).map((each) => (canVary(each) ? each : { ...each, vary: [] })),
      fix: asPrinted(hit.remark ? `${fix} ${hit.remark}` : fix),
    };
  };
  return rules
    .filter(({ id }) => !isRefutable(id, context.problems))
    .flatMap((rule) =>
      rule
        .find(context)
        .filter(holds)
        .map((hit) => findingOf(rule, hit)),
    );
}

export function runRules(context: LintContext, rules: readonly LintRule[], isProven?: Proof): LintResult {
  const allow = context.draft.allowed?.map(({ id }) => id) ?? [];
  const all = findAll(context, rules, isProven);
  const findings = all.filter(
    (finding) =>
      !isAllowed({ allow }, allowIdOf(finding)) &&
      !allow.includes(finding.rule.id) &&
      !isAllowedAt(finding.at, finding.rule.id, finding.allowId),
  );
  return { findings, allowed: all.length - findings.length };
}
