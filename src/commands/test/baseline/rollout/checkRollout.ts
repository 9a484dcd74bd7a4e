/** What the rollout of a change means for the gate, in words. */

import { canLoadRdb, savedRdbFormat } from '../../../../../models/serverTraits.ts';
import { saveRun } from '../../../../analysis/search/saveCounterexamples.ts';
import { durationCell } from '../../../../analysis/verdict/measuredValues.ts';
import type { Deployment } from '../../../../domain/deployment/deployment.ts';
import { serverTraitsOf } from '../../../../domain/deployment/versions/versions.ts';
import { type PlatformName, platformOf, SURVIVES_ROLLOUT } from '../../../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../../../domain/scenario/preparedRun.ts';
import { WAITS_MS } from '../../../../domain/scenario/timeSpans.ts';
import { operationCaseText } from '../../../../experiment/runner/operationRuns.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { capitalize, formatList } from '../../../../util/text/format.ts';
import type { Difference } from '../differences.ts';
import { type RolloutPlan, rolloutPlanOf } from './rolloutPlan.ts';
import { type RolloutOptions, type SimulatedRollout, simulateRollout } from './simulateRollout.ts';

export interface Rollout {
  readonly status: 'passed' | 'failed' | 'not-checked' | 'not-needed';
  /** The nodes that are replaced or restarted. */
  readonly nodes: readonly string[];
  readonly downtimeMs: number | null;
  /** Whole sentences. They do not decide the verdict. */
  readonly notes: readonly string[];
  /** The command that replays the saved run. */
  readonly replay: string | null;
  /** Set for a failure that is not allowed. */
  readonly difference?: Difference;
}

const METHODS: Readonly<Record<PlatformName, string>> = {
  containers: 'docker compose up -d',
  pods: 'A rolling update',
  hosts: 'Restarting one node at a time',
};

const unsimulated = (status: Rollout['status'], ...notes: string[]): Rollout => ({
  status,
  nodes: [],
  downtimeMs: null,
  notes,
  replay: null,
});

const AOF_STEPS =
  'A server with appendonly yes does not load its RDB file. First run CONFIG SET appendonly yes on every server, and deploy once INFO persistence shows aof_rewrite_in_progress:0.';

function downgradeStepsOf(old: Deployment, next: Deployment): string[] {
  const formats = old.redis.map((node) => savedRdbFormat(serverTraitsOf(node)));
  return next.redis.some((node) => formats.some((format) => !canLoadRdb(serverTraitsOf(node).rdb, format)))
    ? [
        'The new version cannot read the RDB format of the old one, so it needs a new cluster and a copy of the keys.',
      ]
    : [];
}

const rolloutDifference = (
  status: Difference['status'],
  after: string,
  sentences: readonly string[],
): Difference => ({
  label: SURVIVES_ROLLOUT,
  status,
  before: '-',
  after,
  text: [...sentences, `To accept this, allow ${SURVIVES_ROLLOUT}.`].join(' '),
});

/** It is a warning if the change is of a kind that is known to lose data. */
function notChecked(why: string, old: Deployment, next: Deployment): Rollout {
  const text = `Rollout not checked: ${why}.`;
  const hasAof = ({ redis }: Deployment) => redis.some(({ config }) => config.appendonly);
  const risks = [...(hasAof(next) && !hasAof(old) ? [AOF_STEPS] : []), ...downgradeStepsOf(old, next)];
  return risks.length === 0 || next.allow?.includes(SURVIVES_ROLLOUT)
    ? unsimulated('not-checked', text)
    : {
        ...unsimulated('not-checked'),
        difference: rolloutDifference('new-warning', 'not checked', [text, ...risks]),
      };
}

function effectNotesOf(
  { waiting }: RolloutPlan,
  { unapplied }: SimulatedRollout,
  platform: PlatformName,
): string[] {
  const why =
    platform === 'pods'
      ? 'the pod template is unchanged'
      : 'docker compose up -d ignores edits of mounted files';
  const bySettings = groupBy([...unapplied], ([, settings]) => formatList(settings));
  return [
    ...[...bySettings].map(
      ([settings, nodes]) =>
        `The edit of ${settings} does not take effect on ${formatList(nodes.map(([node]) => node))}, because each keeps its own copy of the config.`,
    ),
    ...(waiting.length === 0
      ? []
      : [
          `Nothing re-creates ${formatList(waiting)}, because ${why}. The edit does not take effect before a restart, which was simulated one node at a time.`,
        ]),
  ];
}

function differenceOf(
  { failed, needsAofFirst }: SimulatedRollout,
  old: Deployment,
  next: Deployment,
): Difference {
  const { text, state } = failed!.failure!;
  const result = `${capitalize(text)} after ${operationCaseText(failed!, old)}: ${state}.`;
  if (!failed!.isDueToChange)
    return rolloutDifference('new-warning', 'fails', [
      result,
      'Replacing the same nodes with the baseline fails too.',
    ]);
  const steps = needsAofFirst
    ? [AOF_STEPS, 'A run with these steps kept the data.']
    : downgradeStepsOf(old, next);
  return rolloutDifference('newly-fails', 'fails', [result, ...steps]);
}

/** Saves a run in `folder`, unless that is null. */
export function checkRollout(
  old: PreparedRun,
  base: PreparedRun,
  options: RolloutOptions,
  folder: string | null,
): Rollout {
  const [previous, next] = [old.scenario.deployment, base.scenario.deployment];
  const plan = rolloutPlanOf(old, base);
  if (typeof plan === 'string') return notChecked(plan, previous, next);
  const nodes = Object.keys(plan.replacements);
  if (nodes.length === 0) return unsimulated('not-needed');
  const simulated = simulateRollout(old, next, plan, options);
  const { run, failed, downtimeMs, scriptAssumptions } = simulated;
  if (run === null) return notChecked('the baseline is not healthy before it', previous, next);
  const platform = platformOf(next);
  const method =
    plan.waiting.length === nodes.length && platform === 'containers' ? METHODS.hosts : METHODS[platform];
  const texts = {
    name: failed === null ? 'rollout' : `counterexample-${SURVIVES_ROLLOUT}`,
    about:
      failed === null
        ? 'the rollout of the change'
        : `${failed.failure!.text} after ${operationCaseText(failed, previous)}`,
    expect: [`{ check: ${failed?.failure?.check ?? 'keeps-data'} }`],
  };
  // An expectation counts only if the run goes on for a while after the last restart.
  const { scenario } = run.prepared;
  const durationUs = scenario.durationUs + 1000 * WAITS_MS.restart();
  const owned = {
    ...run,
    prepared: { ...run.prepared, path: base.path, scenario: { ...scenario, durationUs } },
  };
  const isAllowed = next.allow?.includes(SURVIVES_ROLLOUT);
  const result =
    failed === null
      ? [
          `${method} costs ${downtimeMs ? `${durationCell(downtimeMs)} of write downtime in its worst run` : 'no write downtime'}.`,
        ]
      : isAllowed
        ? [`Allowed: ${texts.about}.`]
        : [];
  return {
    status: failed === null ? 'passed' : 'failed',
    nodes,
    downtimeMs,
    notes: [
      ...result,
      ...effectNotesOf(plan, simulated, platform),
      ...scriptAssumptions.slice(0, 1).map((text) => `${capitalize(text)}.`),
    ],
    replay: folder === null ? null : saveRun(owned, { kind: 'arbitrary' }, folder, texts),
    ...(failed !== null &&
      !isAllowed && {
        difference: differenceOf(simulated, previous, next),
      }),
  };
}
