/** The text output of `sentinelsim check`. The default screen lists every error and the first warnings, and counts the rest. */

import { acceptRow } from '../../../cli/acceptRow.ts';
import { cappedRow, footerLines, labelledRow, nextRow, serverLabel } from '../../../cli/footer.ts';
import { positionText } from '../../../cli/positionText.ts';
import { headlineOf, SCREEN_LINES } from '../../../cli/screen.ts';
import { NOT_CHECKED_RULE } from '../../../domain/deployment/allowedRules.ts';
import type { TimingDependence } from '../../../domain/deployment/changes/timingCorners.ts';
import { effectsOf } from '../../../domain/deployment/changes/tradeOffs.ts';
import { formatVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import { COPY_HINT, hasWayOut } from '../../../input/waysOut.ts';
import type { LintFinding, LintResult } from '../../../lint/runRules.ts';
import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import { sentinelsimCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { ownFirst } from '../../../verdict/check/reportOrder.ts';
import type { SingleFileScope } from '../../../verdict/check/singleFile.ts';
import { type FindingGroup, factsOf, selectionsOf } from './facts.ts';
import { type FindingStyle, findingLines } from './findingText.ts';
import { exploreCommand, type TargetArgs } from './tradeOffText.ts';

const MAX_EXPLORE_COMMANDS = 2;

export interface CheckReport extends LintResult {
  readonly name: string;
  readonly verdict: Verdict;
  /** The ids that accept its warnings. */
  readonly allowIds?: readonly string[];
  /** Only `default` limits the height, and joins the findings of one fact. */
  readonly detail: 'default' | 'notes' | 'verbose';
  /** The findings that `--fix` can fix. */
  readonly fixFlags: ReadonlyMap<LintFinding, string | null>;
  readonly isFixing: boolean;
  /** Input that sentinelsim cannot interpret, and therefore did not check. */
  readonly unsupported: readonly Diagnostic[];
  /** Which deployment of the folder, or which profiles, were checked. */
  readonly choices?: readonly Diagnostic[];
  /** Null if the deployment cannot be simulated. */
  readonly assumptions: Assumptions | null;
  readonly dependence?: TimingDependence | null;
  readonly changes: readonly string[];
  readonly targetArgs: TargetArgs;
  /** Only set for a single config file. */
  readonly scope?: SingleFileScope;
  /** Only set for a snapshot. */
  readonly snapshotAssumptions?: readonly string[];
}

const isNote = ({ severity }: LintFinding) => severity === 'note';

function severityCounts(facts: readonly FindingGroup[]): string[] {
  return (['error', 'warning', 'note'] as const).flatMap((severity) => {
    const { length } = facts.filter(([finding]) => finding.severity === severity);
    return length === 0 ? [] : [pluralize(length, severity)];
  });
}

function headerLines(
  { name, verdict, findings, allowed, unsupported, choices = [] }: CheckReport,
  facts: readonly FindingGroup[],
  paint: Paint,
): string[] {
  const counts = formatList(severityCounts(facts));
  const summary = findings.every(isNote)
    ? `No errors or warnings in ${name}${findings.length === 0 ? '' : `, ${counts}`}`
    : `${counts} in ${name}`;
  const unchecked = findings.find(({ rule }) => rule.id === NOT_CHECKED_RULE);
  const result = [`${summary}${allowed === 0 ? '' : ` (${allowed} allowed)`}.`];
  if (unchecked !== undefined) result.push(`Not checked: ${positionText(unchecked.at)}.`);
  const [first] = unsupported;
  const others = unsupported.length > 1 ? ` (and ${unsupported.length - 1} more; see --verbose)` : '';
  const skipped = first === undefined ? '' : `Not checked: ${positionText(first.at)}: ${first.message}`;
  const { lines, rest } = headlineOf({ verdict, result }, paint);
  const notes = [
    ...rest,
    ...choices.map(({ at, message }) => `${at.file}: ${message}.`),
    skipped + others,
    [...choices, ...unsupported].some(hasWayOut) ? `To test that cluster, ${COPY_HINT}.` : '',
  ].flatMap((note) => wrap(note, PAGE_WIDTH));
  return [...lines, ...(notes.length > 0 ? [''] : []), ...notes];
}

/** One `explore` command for each pair of outcomes that the findings trade against each other. */
function exploreCommands(findings: readonly LintFinding[], target: TargetArgs): string[] {
  const commands = new Map<string, string>();
  for (const finding of findings) {
    const command = exploreCommand(finding, target);
    if (command === null) continue;
    const outcomes = Object.values(effectsOf(finding.advice[0]!)).sort().join();
    if (!commands.has(outcomes)) commands.set(outcomes, command);
  }
  return [...commands.values()].slice(0, MAX_EXPLORE_COMMANDS);
}

/** The footer of `check` for a single config file: what was not judged, and what was assumed. */
function singleFileFooter(
  { kind, server, notJudged }: SingleFileScope,
  listsAll: boolean,
  rows: readonly string[],
  next: readonly string[],
): string[] {
  const rules = listsAll
    ? `Not judged, because one file does not settle them: ${notJudged.join(', ')}.`
    : `${pluralize(notJudged.length, 'rule')} were not checked, because they need the files of the other nodes. --verbose lists them.`;
  const version = server.version.length === 0 ? `the newest ${formatVersion(server)}` : serverLabel(server);
  return [
    ...wrap(rules, PAGE_WIDTH),
    '',
    ...rows,
    ...labelledRow('Assumes', [
      `the file of one ${kind === 'sentinel' ? 'Sentinel' : 'server'}`,
      `${version} (set it with --change server=redis:8.0)`,
    ]),
    ...nextRow([...next, 'sentinelsim check FOLDER (with the files of all nodes)']),
  ];
}

/** `commands` replace the usual suggestion, which is to run `test`. */
function footerOf(report: CheckReport, commands: readonly string[] = []): string[] {
  const { findings, detail, fixFlags, isFixing, assumptions, changes, targetArgs } = report;
  const next = [
    ...(![...fixFlags.values()].some(Boolean) || isFixing ? [] : ['--fix (edits the files)']),
    ...(detail === 'verbose' || findings.length === 0 ? [] : ['--verbose']),
    ...(detail === 'verbose' && findings.some(({ played }) => played !== undefined)
      ? ['--save FOLDER (the simulated scenarios)']
      : []),
    ...(commands.length > 0 || targetArgs === null ? commands : [sentinelsimCommand('test', targetArgs)]),
  ];
  const rows = [...snapshotRowsOf(report), ...acceptRow(report.allowIds)];
  if (report.scope !== undefined) return singleFileFooter(report.scope, detail !== 'default', rows, next);
  if (assumptions === null) return [...rows, ...nextRow(next)];
  const seed = findings.find(({ played }) => played !== undefined)?.played?.seed;
  const alsoAssumes = [...(seed === undefined ? [] : [`seed ${seed}`]), ...changes];
  return [...rows, ...footerLines({ assumptions, alsoAssumes, dependence: report.dependence ?? null, next })];
}

function snapshotRowsOf({ snapshotAssumptions, detail }: CheckReport): string[] {
  if (snapshotAssumptions === undefined) return [];
  const items = ['rules about restarts, mounts and logins are not judged', ...snapshotAssumptions];
  return detail === 'default' ? cappedRow('Snapshot', items, 4) : labelledRow('Snapshot', items);
}

function withBlankLines(sections: readonly (readonly string[])[]): string[] {
  return sections
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

function unlistedLines(facts: readonly FindingGroup[]): string[] {
  return facts.length === 0
    ? []
    : [`Not listed: ${formatList(severityCounts(facts))}. --verbose shows all findings.`];
}

/** Yields the layouts of the report, from the most detailed to the shortest. */
function* layoutsOf(report: CheckReport, paint: Paint): Generator<string[]> {
  const { findings, detail, fixFlags, targetArgs } = report;
  const facts =
    detail === 'default' ? factsOf(findings) : ownFirst(findings).map((each): FindingGroup => [each]);
  const header = headerLines(report, facts, paint);
  const fixFlagOf = (fact: FindingGroup): string | null => {
    const flags = new Set(fact.filter(({ causedBy }) => !causedBy).map((each) => fixFlags.get(each)));
    return flags.size === 1 ? (fixFlags.get(fact[0]) ?? null) : null;
  };
  const blocksOf = (listed: readonly FindingGroup[], level: FindingStyle['level']) =>
    listed.map((fact) => findingLines(fact, { level, fixFlag: fixFlagOf(fact), targetArgs }, paint));
  if (detail !== 'default') {
    yield withBlankLines([
      header,
      ...blocksOf(facts, detail === 'verbose' ? detail : 'full'),
      footerOf(report),
    ]);
    return;
  }
  for (const listed of selectionsOf(facts)) {
    const unlisted = unlistedLines(facts.filter((fact) => !listed.includes(fact)));
    yield withBlankLines([header, ...blocksOf(listed, 'full'), unlisted, footerOf(report)]);
    const commands = exploreCommands(
      listed.map(([first]) => first),
      targetArgs,
    );
    yield withBlankLines([header, ...blocksOf(listed, 'compact'), unlisted, footerOf(report, commands)]);
  }
}

export function checkText(report: CheckReport, paint: Paint): string {
  let lines: string[] = [];
  for (lines of layoutsOf(report, paint)) if (lines.length <= SCREEN_LINES) break;
  return lines.join('\n');
}
