/** The one source of the failures that qualify a PASS, for every command and the library. */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { resourceShortagesOf, shortagePosition } from '../../domain/scenario/resourceShortages.ts';
import { notCheckedInRun, notCheckedOf } from '../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { isAllowedAt } from '../../input/lint/readAllowed.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import { lintDeployment } from '../check/findings.ts';
import { lintContextOf } from '../check/loadLintContext.ts';
import { LIVE_RULES } from '../check/snapshotRules.ts';
import { shortageText } from './exhaustedResources.ts';

function failuresKnownToCheck(prepared: PreparedRun): KnownFailure[] {
  const context = lintContextOf(prepared);
  if (context === null) return [];
  return lintDeployment(context).findings.flatMap(({ rule, severity, message }): KnownFailure[] => {
    const [sentence] = message.split(/(?<=\.) /);
    if (LIVE_RULES.includes(rule) && severity !== 'note')
      return [{ source: 'snapshot', code: rule.id, text: `The snapshot has a finding: ${sentence}` }];
    if (severity !== 'error') return [];
    return [{ source: 'check', code: rule.id, text: `check reports the error ${rule.id}: ${sentence}` }];
  });
}

/** Unlike `check`, this needs no files. */
function shortageFailures({ scenario }: PreparedRun): KnownFailure[] {
  const { allow = [] } = scenario.deployment;
  const shortages = resourceShortagesOf(scenario).filter(
    ({ rule, effect, certainty, node, at }) =>
      certainty !== 'possible' &&
      !allow.includes(rule) &&
      !isAllowedAt(shortagePosition({ node, at }), rule) &&
      !(effect === 'eviction' && allow.includes(DATA_LOSS_RULE)),
  );
  return firstOfEach(shortages, ({ rule }) => rule).map((each) => ({
    source: 'check',
    code: each.rule,
    text: shortageText(each),
    at: shortagePosition(each),
    allow: each.rule,
  }));
}

/** What the caller's own runs have shown. */
export interface RunEvidence {
  readonly failures?: readonly KnownFailure[];
  /** What the runs assumed about scripts that they could not simulate. */
  readonly scriptAssumptions?: readonly string[];
}

/** The errors of `check` and the findings of a snapshot, then `failures`, then what is not checked. */
export function knownFailuresOf(
  prepared: PreparedRun,
  { failures = [], scriptAssumptions = [] }: RunEvidence = {},
): KnownFailure[] {
  const shortages = shortageFailures(prepared);
  const errors = [
    ...failuresKnownToCheck(prepared).filter(({ code }) => !shortages.some((each) => each.code === code)),
    ...shortages,
  ];
  const unchecked = notCheckedOf(prepared.scenario.deployment, scriptAssumptions);
  return [
    ...errors,
    ...failures,
    ...unchecked.filter(({ code }) => !errors.some((each) => each.code === code)),
  ];
}

/** A replica that could not be made the master leaves its faults untried. */
export function untriedMasterFailures(
  deployment: Deployment,
  untriedMasters: readonly string[],
): KnownFailure[] {
  if (untriedMasters.length === 0) return [];
  const text = `${formatList(untriedMasters)} as the master, because no simulated failover ended there`;
  return notCheckedInRun(deployment, 'untried-master', text);
}

/** A node or link that never works explains a failure better than other errors, or advice on the placement. */
export const ROOT_CAUSE_RULES: readonly string[] = [
  'does-not-start',
  'tls-one-sided',
  'network-policy-blocks',
  'rdb-format-too-new',
  'memory-limit',
  'disk-limit',
];
