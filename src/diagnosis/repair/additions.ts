/** The sets of repairs to try against failing runs, the likeliest first. */

import { saferAlternativeTo } from '../../domain/deployment/changes/tradeOffs.ts';
import type { Repair, RepairCandidate } from '../../lint/repairs/repair.ts';
import type { Defect } from '../defects/defect.ts';
import type { Revision } from '../remedies/revision.ts';
import type { RepairSelector, SelectedRepairs } from '../remedies/selection.ts';

interface RepairConstraints {
  /** If any is known, only their own trade-offs are tried. Any other could merely hide them. */
  readonly defects: readonly Defect[];
  readonly triesEachPlain: boolean;
  readonly triesTradeOffs: boolean;
  /** Otherwise a safety setting is weakened only where the cause or a finding points at it. */
  readonly mayWeakenSafety: boolean;
}

/** True if the repair is one of the defect's own, or changes its setting. */
export function concernsDefect(
  { key }: RepairCandidate,
  plan: Repair | null | undefined,
  { repairs = [], setting, ideal }: Defect,
): boolean {
  if (repairs.some((each) => each.key === key)) return true;
  const settings = plan?.operations.flatMap((each) => (each.do === 'set' ? each.settings : [])) ?? [];
  return settings.some(({ name }) => setting === name || ideal?.settings?.test(name));
}

/** The repairs without a trade-off come together, because a failure may need several. Then each trade-off by itself. */
export function additionsFor(
  { table, reverts, planOf }: RepairSelector,
  reference: Revision,
  { defects, triesEachPlain, triesTradeOffs, mayWeakenSafety }: RepairConstraints,
): SelectedRepairs[] {
  const plain = table.filter(({ isTradeOff }) => !isTradeOff);
  const onlySets = (each: RepairCandidate) =>
    planOf(each)?.operations.every((operation) => operation.do === 'set') ?? true;
  const findings = reference.findings().filter(({ severity }) => severity !== 'note');
  const ofCause = defects.flatMap(({ repairs = [] }) => repairs);
  const concernsCause = (each: RepairCandidate) =>
    defects.some((defect) => concernsDefect(each, planOf(each), defect));
  const isReported = (each: RepairCandidate) =>
    findings.some(
      ({ repairs, at, severity }) =>
        repairs.some(({ key }) => key === each.key) ||
        (severity === 'error' && at.file === planOf(each)?.at.file && at.line === planOf(each)?.at.line),
    );
  const weakensSafety = (each: RepairCandidate) => saferAlternativeTo(planOf(each)?.move) !== undefined;
  const isAllowed = (each: RepairCandidate) =>
    !each.isTradeOff ||
    (defects.length > 0 ? concernsCause(each) : mayWeakenSafety || !weakensSafety(each) || isReported(each));
  const all = triesTradeOffs ? [...table, ...reverts].filter(isAllowed) : [];
  // A timeout that a warning names is a likelier cause, and a smaller edit, than the layout of the project.
  const warned = (triesTradeOffs ? findings : [])
    .flatMap(({ severity, repairs }) => (severity === 'warning' ? repairs : []))
    .filter((each) => each.isTradeOff && each.needs.length === 0 && isAllowed(each));
  const tradeOffs = all
    .filter(({ isTradeOff }) => isTradeOff)
    .sort((a, b) => Number(weakensSafety(a)) - Number(weakensSafety(b)));
  return [
    plain.filter(onlySets),
    [...plain.filter(onlySets), ...warned],
    ofCause.filter(({ isTradeOff }) => !isTradeOff),
    plain,
    ...(triesEachPlain ? plain.map((each) => [each]) : []),
    ...tradeOffs.map((each) => [each]),
    all,
    all.filter((each) => table.includes(each)),
  ].filter(({ length }) => length > 0);
}
