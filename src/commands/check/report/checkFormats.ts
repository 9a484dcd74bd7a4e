/** Machine-readable output formats of `sentinelsim check`: JSON, SARIF, GitHub annotations and JUnit. */

import { relative, sep } from 'node:path';
import { type JunitCase, junitXml } from '../../../cli/junit.ts';
import type { TimingDependence } from '../../../domain/deployment/changes/timingCorners.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { SimulatedCost } from '../../../lint/findingFault.ts';
import { defaultFixOf } from '../../../lint/rule.ts';
import type { LintFinding } from '../../../lint/runRules.ts';
import { formatGitHubAnnotation, pathToUri } from '../../../util/text/escapes.ts';
import { VERSION } from '../../../util/version.ts';
import { LINT_RULES } from '../../../verdict/check/checkRules.ts';
import { LIVE_RULES } from '../../../verdict/check/snapshotRules.ts';
import { repeatsText } from './findingText.ts';
import { type TargetArgs, tradeOffText } from './tradeOffText.ts';

/** The rules that one file or a snapshot does not settle. */
export interface RuleCoverage {
  readonly notJudged: readonly string[];
  readonly isSnapshot?: true;
}

/**
 * Returns a finding's message, followed by its cost (the downtime or lost writes in a simulated run) if it
 * has one.
 */
function messageOf(finding: LintFinding): string {
  const { played } = finding;
  const message = finding.message + repeatsText(finding);
  return played === undefined ? message : `${message} Simulated with seed ${played.seed}: ${played.text}.`;
}

/** One finding for each place, since code review tools mark only one line for each. */
function atEachPlace(finding: LintFinding): LintFinding[] {
  const { played: _, ...unsimulated } = finding;
  return [finding, ...finding.repeats.map((repeat) => ({ ...unsimulated, ...repeat }))].map((each) => ({
    ...each,
    repeats: [],
  }));
}

function fixOf(finding: LintFinding, targetArgs: TargetArgs): string {
  const tradeOff = tradeOffText(finding, targetArgs);
  return `Fix: ${finding.fix}${tradeOff === null ? '' : ` Trade-off: ${tradeOff}`}`;
}

/**
 * Returns a finding's simulated downtime and lost writes, without the scenario. JSON.stringify omits the
 * undefined fields.
 */
function costJson({
  seed,
  text,
  withoutWritesMs,
  lostWrites,
}: SimulatedCost): Omit<SimulatedCost, 'scenario'> {
  return { seed, text, withoutWritesMs: withoutWritesMs!, lostWrites: lostWrites! };
}

/** Formats findings as JSON, with file paths relative to the deployment's folder. */
export function checkJson(
  target: string,
  verdict: Verdict,
  folder: string,
  findings: readonly LintFinding[],
  targetArgs: TargetArgs,
  scope?: RuleCoverage,
  timingDependence: TimingDependence | null = null,
): string {
  // The "file" may be a command-line option such as `--set`.
  const displayPath = (file: string) => (file.startsWith('--') ? file : relative(folder, file) || file);
  return JSON.stringify({
    schema: 'sentinelsim/check/1',
    target,
    verdict,
    ...(scope && { notJudged: scope.notJudged }),
    ...(timingDependence && { timingDependence }),
    findings: findings.map((finding) => {
      const { rule, severity, at, fix, played } = finding;
      return {
        rule: rule.id,
        severity,
        file: displayPath(at.file),
        line: at.line,
        column: at.column,
        message: messageOf(finding),
        places: [finding, ...finding.repeats].map((each) => ({
          file: displayPath(each.at.file),
          line: each.at.line,
          column: each.at.column,
          message: each.message,
        })),
        mend: fix,
        ...(finding.causedBy && { causedBy: finding.causedBy.id }),
        advice: finding.advice.map(({ setting, direction }) => ({ setting, direction })),
        tradeOff: tradeOffText(finding, targetArgs),
        ...(played === undefined ? {} : { played: costJson(played) }),
      };
    }),
  });
}

export function checkSarif(findings: readonly LintFinding[], targetArgs: TargetArgs): string {
  const rules = [...LIVE_RULES, ...LINT_RULES].filter((rule) =>
    findings.some((finding) => finding.rule === rule),
  );
  return JSON.stringify({
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'sentinelsim',
            version: VERSION,
            rules: rules.map((rule) => ({
              id: rule.id,
              shortDescription: { text: rule.when },
              fullDescription: { text: rule.costs },
              help: { text: defaultFixOf(rule) },
              defaultConfiguration: { level: rule.severity },
            })),
          },
        },
        results: findings.flatMap(atEachPlace).map((finding) => ({
          ruleId: finding.rule.id,
          ruleIndex: rules.indexOf(finding.rule),
          level: finding.severity,
          message: { text: `${messageOf(finding)} ${fixOf(finding, targetArgs)}` },
          locations: [
            {
              physicalLocation: {
                artifactLocation: { uri: pathToUri(relative('', finding.at.file), sep) },
                region: { startLine: finding.at.line, startColumn: finding.at.column },
              },
            },
          ],
        })),
      },
    ],
  });
}

const LEVELS = { error: 'error', warning: 'warning', note: 'notice' } as const;

/** Formats each finding as a GitHub Actions workflow command. */
export function checkAnnotations(findings: readonly LintFinding[], targetArgs: TargetArgs): string[] {
  return findings.flatMap(atEachPlace).map((finding) => {
    const { rule, severity, at } = finding;
    return formatGitHubAnnotation(
      LEVELS[severity],
      { file: relative('', at.file), line: at.line, col: at.column, title: rule.id },
      `${messageOf(finding)}\n${fixOf(finding, targetArgs)}`,
    );
  });
}

/** Formats one JUnit test case per rule. Rules with only notes pass. */
export function checkJunit(target: string, findings: readonly LintFinding[], scope?: RuleCoverage): string {
  const cases = [...(scope?.isSnapshot ? LIVE_RULES : []), ...LINT_RULES].map(({ id }): JunitCase => {
    if (scope?.notJudged.includes(id))
      return {
        name: id,
        status: 'skipped',
        message: `${scope.isSnapshot ? 'a snapshot' : 'one file'} does not settle it`,
      };
    const failures = findings.filter(({ rule, severity }) => rule.id === id && severity !== 'note');
    if (failures.length === 0) return { name: id, status: 'passed' };
    const lines = failures
      .flatMap(atEachPlace)
      .map(
        (finding) =>
          `${relative('', finding.at.file)}:${finding.at.line}:${finding.at.column}: ${messageOf(finding)}`,
      );
    return { name: id, status: 'failed', message: failures[0]!.message, details: lines.join('\n') };
  });
  return junitXml('sentinelsim check', target, cases);
}
