/** The rules of `check` for a snapshot: what its replies show, and those other rules that it settles. */

import { join } from 'node:path';
import type { LiveSnapshot } from '../../domain/liveState/snapshot.ts';
import { adviceText } from '../../explain/replies/diagnosis/advice.ts';
import { shortList } from '../../explain/replies/diagnosis/notes.ts';
import { pointText } from '../../explain/replies/diagnosis/requests.ts';
import type { StateFinding } from '../../explain/replies/liveState/stateFinding.ts';
import { stateFindings } from '../../explain/replies/liveState/stateFindings.ts';
import { SNAPSHOT_FILE } from '../../input/snapshot/snapshotFile.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import type { Hit, LintRule } from '../../lint/rule.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { capitalizeAdvice } from '../../util/text/format.ts';
import { LINT_RULES } from './checkRules.ts';

const MAX_SHOWN = 4;

function hitOf(
  { severity, title, shown, follows = [], unknown = [], fixes = [] }: StateFinding,
  folder: string,
): Hit {
  const facts = shown.slice(0, MAX_SHOWN).map(({ node, text }) => `${node} ${text}`);
  const sentences = [
    [...facts, ...(shown.length > MAX_SHOWN ? ['and more'] : [])].join('; '),
    ...follows,
    ...unknown.map((point) => `Unknown: ${pointText(point)}`),
  ];
  const steps = fixes.map(adviceText).map(capitalizeAdvice);
  return {
    at: fileStart(join(folder, SNAPSHOT_FILE)),
    severity,
    message: `${title}.`,
    detail: `${sentences.join('. ')}.`,
    ...(steps.length > 0 && { fix: `${steps.join('. ')}.` }),
  };
}

function liveRule(id: string, topic: StateFinding['topic'], when: string): LintRule {
  return {
    id,
    severity: 'warning',
    when,
    costs: 'It depends on the finding.',
    fix: 'sentinelsim explain on the snapshot shows the replies.',
    source: 'INFO, CONFIG GET and the SENTINEL commands',
    notSimulated: 'needs-manual-recovery',
    find: ({ draft: { snapshot, file } }) =>
      (snapshot === undefined ? [] : stateFindings(snapshot))
        .filter((each) => each.topic === topic)
        .map((each) => hitOf(each, file)),
  };
}

export const LIVE_RULES: readonly LintRule[] = [
  liveRule(
    'live-sentinels',
    'sentinels',
    'The Sentinels disagree, have stale entries, or cannot fail over now.',
  ),
  liveRule(
    'live-replication',
    'replication',
    'A replica lags or has no link, there are two masters, or a save has failed.',
  ),
  liveRule('live-settings', 'settings', 'Settings or passwords differ between running nodes.'),
  liveRule('snapshot-partial', 'access', 'A node gave no reply, or refused a command.'),
];

/** The rules that need only the nodes that exist, or a line of the files. */
const ABOUT_NODES = [
  'bad-directive',
  'not-checked',
  'master-not-found',
  'no-replica',
  'single-replica',
  'single-sentinel',
  'priority-zero',
  'one-machine',
  'majority-on-one-machine',
  'replicas-on-one-machine',
  'version-outdated',
  'wait-too-high',
  'load-too-high',
];
const ABOUT_SENTINEL_SETTINGS = [
  'quorum-unreachable',
  'quorum-needs-all',
  'quorum-one',
  'old-down-reports-count',
  'slow-detection',
  'down-after-too-short',
  'failover-timeout',
];
const ABOUT_SERVER_SETTINGS = [
  'min-replicas-too-high',
  'min-replicas-master-only',
  'no-write-fence',
  'settings-on-master-only',
  'backlog-small',
  'memory-limit',
  'disk-limit',
];

/** Other rules are about restarts, mounts, logins or applications. Assumed settings are not judged either. */
function judgedIds({ files }: LiveSnapshot): string[] {
  const isKnown = (kind: string) => files.some(({ name, isAssumed }) => name.startsWith(kind) && !isAssumed);
  return [
    ...ABOUT_NODES,
    ...(isKnown('sentinel') ? ABOUT_SENTINEL_SETTINGS : []),
    ...(isKnown('redis') ? ABOUT_SERVER_SETTINGS : []),
  ];
}

export function notJudgedIn(snapshot: LiveSnapshot): string[] {
  return LINT_RULES.map(({ id }) => id).filter((id) => !judgedIds(snapshot).includes(id));
}

export function rulesForSnapshot(snapshot: LiveSnapshot): LintRule[] {
  return [...LIVE_RULES, ...LINT_RULES.filter(({ id }) => judgedIds(snapshot).includes(id))];
}

/** The rules that count nodes. */
const COUNTING_RULE =
  /^(?:no-replica|single-|quorum-(?:unreachable|needs-all)|majority-|replicas-on-|min-replicas-too-high|priority-zero)/;

/** Says so in a finding that rests on assumed settings, or on a count without the nodes that are down. */
export function withAssumedMark(
  finding: LintFinding,
  { draft: { snapshot, file } }: LintContext,
): LintFinding {
  if (snapshot === undefined) return finding;
  const { files, nodes } = snapshot;
  const assumed = files.find(
    ({ name, isAssumed }) => isAssumed && join(file, `${name}.conf`) === finding.at.file,
  );
  const omitted = nodes.filter(
    ({ name, failure }) => failure !== undefined && !files.some(({ node }) => node === name),
  );
  const marks = [
    ...(assumed === undefined ? [] : [`The settings of ${assumed.name} are assumed.`]),
    ...(omitted.length > 0 && COUNTING_RULE.test(finding.rule.id)
      ? [`This leaves out ${shortList(omitted.map(({ name }) => name))} (no reply).`]
      : []),
  ];
  return { ...finding, message: [finding.message, ...marks].join(' ') };
}
