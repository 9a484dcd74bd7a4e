/** Judges whether an action took effect: when its `for` ends, before the next fault, or else at the end of the run. */

import type { RedisState } from '../../../models/redis/index.ts';
import { mayBeFault, toRecordedAction } from '../../domain/runResult/actions/classifyActions.ts';
import { errorCodeOf } from '../../domain/runResult/actions/rejectedCommands.ts';
import { budgetsIn } from '../../domain/runResult/podEvents.ts';
import type { IneffectiveAction, RespJson } from '../../domain/runResult/runDocument.ts';
import { type Action, actionDurationUs, type TimelineEntry } from '../../domain/scenario/scenario.ts';
import { SECOND_US, toMs } from '../../util/time.ts';
import type { ActionResult } from './applyAction.ts';
import { masterGroupsOf } from './masterGroups.ts';
import { processOf, rootsByServer } from './nodeRoles.ts';
import { Restores } from './restores.ts';
import type { SimulationContext } from './simulationContext.ts';

type Shortfall = Omit<IneffectiveAction, 't'>;

interface EffectCheck {
  /** True if a fault that begins now is no reason to judge it. */
  outlastsFault(): boolean;
  /** Null if the action has its effect now. */
  judge(isInterrupted: boolean): Shortfall | null;
}

interface BegunAction {
  readonly entry: TimelineEntry;
  readonly nodes: readonly string[];
  readonly result: ActionResult;
  /** The number of events before it. */
  readonly eventCount: number;
}

type OpenCheck = EffectCheck & Pick<BegunAction, 'entry'>;

const PLANNED_FAILOVER = /^(?:SENTINEL FAILOVER |FAILOVER\b(?! ABORT))/i;
/** Any other command, such as INFO, must not hide what becomes of an earlier action. */
const FAULT_COMMAND = /^(?:(?:SENTINEL )?FAILOVER|REPLICAOF|SLAVEOF|SHUTDOWN|DEBUG|CLIENT PAUSE)\b/i;

function beginsFault(action: Action): boolean {
  if ('words' in action) return FAULT_COMMAND.test(action.words.join(' '));
  return mayBeFault(toRecordedAction(action));
}

/** One for each pod whose first eviction is refused. */
function drainChecks(
  { cluster, recorder }: SimulationContext,
  { entry, eventCount }: BegunAction,
): EffectCheck[] {
  const startUs = cluster.world.nowUs;
  const eventsNamed = (name: string) =>
    recorder.announcements.slice(eventCount).filter(({ event }) => event === name);
  return eventsNamed('eviction-blocked').map(({ node, message }) => ({
    outlastsFault: () => actionDurationUs(entry.verb) !== null || cluster.world.nowUs === startUs,
    judge() {
      if (eventsNamed('pod-evicted').some((each) => each.node === node)) return null;
      const by = budgetsIn(message);
      return { action: 'drain', reason: by.length > 1 ? 'several-budgets' : 'budget', node, by };
    },
  }));
}

function repliesOf({ nodes, result }: BegunAction): readonly { node: string; reply: RespJson }[] {
  if (result.sent !== undefined)
    return result.sent().filter(({ words }) => PLANNED_FAILOVER.test(words.join(' ')));
  return nodes.map((node) => ({ node, reply: result.reply!(node) }));
}

/** The servers among which a command to `node` asks for a failover. */
function candidatesOf(
  { cluster }: SimulationContext,
  node: string,
  [, , masterName]: readonly string[],
): readonly string[] {
  const roots = rootsByServer(cluster);
  if (roots.has(node)) return [...roots.keys()].filter((each) => roots.get(each) === roots.get(node));
  return masterGroupsOf(cluster.scenario.deployment)
    .filter(({ name }) => name === masterName)
    .flatMap(({ servers }) => servers);
}

function failoverCheck(
  context: SimulationContext,
  begun: BegunAction,
  words: readonly string[],
): EffectCheck {
  const { cluster, recorder } = context;
  const startUs = cluster.world.nowUs;
  const events = () => recorder.announcements.slice(begun.eventCount);

  function isUnderway(node: string, reply: RespJson): boolean {
    if (reply === null) return cluster.world.nowUs - startUs < SECOND_US;
    if (rootsByServer(cluster).has(node))
      return (processOf(cluster, node).state as RedisState | null)?.failover.phase !== 'none';
    return !events().some((each) => each.node === node && each.event.startsWith('-failover-abort'));
  }

  function judge(isInterrupted: boolean): Shortfall | null {
    const replies = repliesOf(begun);
    const { node = '', reply = null } = replies.find((each) => each.reply === 'OK') ?? replies[0] ?? {};
    const code = errorCodeOf(reply);
    if (code !== null) return { action: 'failover', reason: 'rejected', node, by: [code] };
    const servers = candidatesOf(context, node, words);
    const changes = events().filter((each) => each.event === 'role-changed' && servers.includes(each.node));
    const promoted = changes.find(({ message }) => message === 'master')?.node;
    if (promoted === undefined) {
      if (isInterrupted && isUnderway(node, reply)) return null;
      return { action: 'failover', reason: 'no-promotion', node };
    }
    const last = changes.findLast((each) => each.node === promoted || each.message === 'master')!;
    if (last.node === promoted && last.message === 'master') return null;
    return { action: 'failover', reason: 'demoted', node: promoted };
  }

  return { outlastsFault: () => false, judge };
}

export class EffectChecks {
  readonly #context: SimulationContext;
  readonly #restores: Restores;
  #open: readonly OpenCheck[] = [];
  #found: readonly IneffectiveAction[] = [];

  constructor(context: SimulationContext) {
    this.#context = context;
    this.#restores = new Restores(context.cluster);
  }

  /** Called just after the action. */
  begin(begun: BegunAction): void {
    const added = this.#checksOf(begun).map((check) => ({ ...check, entry: begun.entry }));
    this.#open = [...this.#open, ...added];
  }

  #checksOf(begun: BegunAction): EffectCheck[] {
    const { verb } = begun.entry;
    if (verb.do === 'drain') return drainChecks(this.#context, begun);
    if (verb.do === 'restore') return this.#restoreChecks(begun);
    if ('words' in verb && PLANNED_FAILOVER.test(verb.words.join(' ')))
      return [failoverCheck(this.#context, begun, verb.words)];
    return [];
  }

  #restoreChecks({ result }: BegunAction): EffectCheck[] {
    if (this.#open.every(({ entry }) => entry.verb.do !== 'restore')) this.#restores.clear();
    return [...result.restored!].map(([node, file]) => {
      const restore = this.#restores.add(node, file);
      // The fault may be the restart that loads the file.
      return {
        outlastsFault: () => restore.loaded === undefined,
        judge: () => this.#restores.judge(restore),
      };
    });
  }

  beforeAction(action: Action): void {
    if (this.#open.length > 0 && beginsFault(action)) this.#close((check) => !check.outlastsFault());
  }

  beforeEndOf(entry: TimelineEntry): void {
    this.#close((check) => check.entry === entry);
  }

  #close(isDue: (check: OpenCheck) => boolean): void {
    this.#found = [...this.#found, ...judgeAll(this.#open.filter(isDue), true)];
    this.#open = this.#open.filter((check) => !isDue(check));
  }

  /** As if the run ended now. */
  ineffectiveActions(): IneffectiveAction[] {
    return [...this.#found, ...judgeAll(this.#open, false)].sort((a, b) => a.t - b.t);
  }

  checkpoint(): () => void {
    const [open, found] = [this.#open, this.#found];
    return () => {
      this.#open = open;
      this.#found = found;
    };
  }
}

function judgeAll(checks: readonly OpenCheck[], isInterrupted: boolean): IneffectiveAction[] {
  return checks.flatMap(({ entry, judge }) => {
    const shortfall = judge(isInterrupted);
    return shortfall === null ? [] : { t: toMs(entry.atUs), ...shortfall };
  });
}
