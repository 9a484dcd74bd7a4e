/** The warnings of a run report, and which of the deployment's diagnostics go where. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { ASSUMED_AWAY_RULES } from '../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import type { MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { isSameLine, lineText } from '../../util/parsing/diagnostic.ts';
import { isAboutReading } from '../../util/parsing/problems.ts';
import { capitalizeAdvice, withoutFullStop } from '../../util/text/format.ts';
import type { Paint } from '../../util/text/terminalColours.ts';
import type { ReportContext } from './reportContext.ts';
import { hangingLines, moreLineFor, RANK, type ScreenSection } from './screenLayout.ts';
import { MIN_REPLICAS_TRADE_OFF } from './tradeOffs.ts';

/** A node or link that never works is named before any fix. */
const ROOT_CAUSE_RULES: readonly string[] = [
  'does-not-start',
  'tls-one-sided',
  'network-policy-blocks',
  'rdb-format-too-new',
  'memory-limit',
  'disk-limit',
];

/** True for a diagnostic that says how the input was read: what was substituted, assumed or not simulated. */
export function isLoadNote(diagnostic: Diagnostic): boolean {
  return isAboutReading(diagnostic) || diagnostic.severity === 'note';
}

function sentenceOf({ message, at }: Diagnostic): string {
  return `${withoutFullStop(message)} (${lineText(at)}).`;
}

function isCaution({ rule = '' }: Diagnostic, tests: readonly MasterVerdict[]): boolean {
  // If no failover happened even with the intended addresses and all Sentinels running, the warnings about
  // those two do not qualify the verdict.
  const isMoot =
    (rule === 'address-not-fixed' || rule === 'scaled-by-hand') && tests.every(({ heir }) => heir === null);
  return ROOT_CAUSE_RULES.includes(rule) || (ASSUMED_AWAY_RULES.includes(rule) && !isMoot);
}

function lintWarningsOf(deployment: Deployment | undefined): Diagnostic[] {
  return (deployment?.notes ?? []).filter((note) => !isLoadNote(note));
}

export const cautionsOf = (
  deployment: Deployment | undefined,
  tests: readonly MasterVerdict[],
): Diagnostic[] => lintWarningsOf(deployment).filter((note) => isCaution(note, tests));

/** Begins with the nodes and links that never work, and ends with why reality may differ from the run. */
export function withCautions(
  details: readonly string[],
  deployment: Deployment | undefined,
  tests: readonly MasterVerdict[],
  inHeadline?: KnownFailure,
): string[] {
  const cautions = (areCauses: boolean) =>
    cautionsOf(deployment, tests)
      .filter((note) => ROOT_CAUSE_RULES.includes(note.rule!) === areCauses)
      .filter((note) => note.at !== inHeadline?.at || note.rule !== inHeadline.code)
      .map((note) => `Caution: ${sentenceOf(note)}`);
  return [...cautions(true), ...details, ...cautions(false)];
}

/**
 * The lint warnings that the verdict does not already state. With `isVerbose`, all of them with their fixes.
 */
export function configWarningsOf(
  {
    deployment,
    tests,
    noFailover,
    cause,
    knownFailures = [],
  }: Pick<ReportContext, 'deployment' | 'tests' | 'noFailover' | 'cause' | 'knownFailures'>,
  isVerbose: boolean,
): string[] {
  const isInVerdict = (note: Diagnostic) =>
    isCaution(note, tests) ||
    knownFailures
      .slice(0, 1)
      .some(({ code, at }) => code === note.rule && at !== undefined && lineText(at) === lineText(note.at)) ||
    (note.rule === 'no-sentinel' && tests.length > 0) ||
    [...(cause?.().defects ?? []), ...noFailover.flatMap(({ lasting }) => lasting ?? [])].some(
      ({ at, rule }) => at !== undefined && rule === note.rule && isSameLine(at, note.at),
    );
  return lintWarningsOf(deployment)
    .filter((note) => isVerbose || !isInVerdict(note))
    .map((note) =>
      [
        sentenceOf(note),
        ...(isVerbose && note.hint !== '' ? [`Fix: ${withoutFullStop(capitalizeAdvice(note.hint))}.`] : []),
        ...(note.rule === 'min-replicas-master-only' ? [MIN_REPLICAS_TRADE_OFF] : []),
      ].join(' '),
    );
}

/** A bulleted list, most important first. */
export function warningsSection(heading: string, texts: readonly string[], paint: Paint): ScreenSection {
  return {
    heading: [paint.bold(heading)],
    entries: texts.map((text, index) => ({
      lines: hangingLines('  - ', text),
      rank: index === 0 ? RANK.step : RANK.medium,
    })),
    moreLine: moreLineFor('warning'),
  };
}
