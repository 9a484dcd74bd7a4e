/**
 * Checks the sentences of an explanation against the full run. It reads the words that the user reads, and a
 * sentence that it has no check for counts as a contradiction.
 */

import * as accessCauses from '../../../../../src/domain/causes/accessCauses.ts';
import type { RunEvent } from '../../../../../src/domain/runResult/runDocument.ts';
import { type Explanation, type Finding, stepSentence } from '../../../../../src/explain/explanation.ts';
import type { FullRun } from './fullRun.ts';

/** The full run, on the clock of the explanation. */
interface Truth {
  readonly run: FullRun;
  readonly finding: Finding;
  /** The events of a node (of any, for null) with one of these names whose message names all of `about`. */
  events(node: string | null, event: string, ...about: string[]): RunEvent[];
}

type Check = (truth: Truth, ...words: string[]) => boolean;

/** A log rounds times down to milliseconds. */
const TOLERANCE_MS = 1.01;
const isAt = (t: number) => (each: RunEvent) => Math.abs(each.t - t) <= TOLERANCE_MS;
const namesIn = (list: string) => list.split(/, | and /).filter((name) => name !== 'others');
const subjectOf = ({ message }: RunEvent) => message.split(' ')[2];

function during({ finding }: Truth, events: readonly RunEvent[]): RunEvent[] {
  const last = Math.max(...finding.steps.map(({ at }) => at ?? 0));
  return events.filter(({ t }) => t >= finding.at - TOLERANCE_MS && t <= last + TOLERANCE_MS);
}

const inPeriod = ({ events, finding }: Truth, node: string | null, event: string) =>
  events(node, event).filter(
    ({ t }) => t > finding.at + TOLERANCE_MS && t < (finding.until ?? finding.at) - TOLERANCE_MS,
  );

/** Whether a printed duration is the rounded form of `ms`. */
function isDuration(text: string, ms: number): boolean {
  const [, min = '0', value = '0', unit] = /^(?:(\d+) min ?)?(?:([\d.]+) (m?s))?$/.exec(text)!;
  const scale = unit === 'ms' ? 1 : 1000;
  const precision = scale / 10 ** (value.split('.')[1]?.length ?? 0);
  return Math.abs(Number(min) * 60_000 + Number(value) * scale - ms) <= precision / 2 + 2 * TOLERANCE_MS;
}

const promotionsOf = (truth: Truth, to: string) =>
  truth.events(null, '+promoted-slave').filter((each) => subjectOf(each) === truth.run.nodeOf(to));

const marked = (truth: Truth, nodes: string, host: string) =>
  namesIn(nodes).every(
    (node) =>
      truth.events(node, '+sdown', 'master', host).length +
        truth.events(node, '-sdown', 'master', host).length >
      0,
  );

const wasMaster = (truth: Truth, host: string) =>
  truth.events(null, '+monitor', host).length + promotionsOf(truth, host).length > 0;

const isFailover: Check = (truth, to, from, leader) => {
  const promotions = promotionsOf(truth, to!);
  const switchers = during(truth, truth.events(null, '+switch-master', from!, to!)).map(({ node }) => node);
  if (promotions.length === 0 || !wasMaster(truth, from!)) return false;
  if (leader === undefined) return true;
  if (leader !== 'another Sentinel') return promotions.some(({ node }) => node === truth.run.nodeOf(leader));
  return switchers.some((switcher) => promotions.some(({ node }) => node !== switcher));
};

const ABORTS: Readonly<Record<string, string>> = {
  'was not elected': '-failover-abort-not-elected',
  'found no eligible replica': '-failover-abort-no-good-slave',
  'could not confirm the promotion': '-failover-abort-slave-timeout',
};
const aborted =
  (event: string): Check =>
  (truth, node) =>
    during(truth, truth.events(node!, event)).length > 0;
/** True of the input, whatever else happened. */
const isAboutInput: Check = () => true;

const syncsOf = (truth, node, fromT, toT = Infinity) =>
  truth
    .events(node, '')
    .filter(({ event, t }) => /^(partial-resync|full-resync-done)$/.test(event) && t > fromT && t < toT);
const needsFullResync = (truth, node, t) =>
  syncsOf(truth, node, t - TOLERANCE_MS, t + 1000)[0]?.event !== 'partial-resync';

/** Titles, and what is said to follow. */
const CLAIMS: readonly (readonly [RegExp, Check])[] = [
  [
    /^Failover of \S+(?: .+ after (?:the last )?SDOWN(?: on .+?)?)?: (\S+) (?:replaced|was promoted to replace) ([^\s,]+)(?:, led by (.+)|, learned from another Sentinel)?$/,
    isFailover,
  ],
  [/^Failover of \S+ .+ after the first SDOWN: (\S+) replaced (\S+)$/, isFailover],
  [
    /^Failover of \S+ .+ after a manual command: (\S+) replaced (\S+)$/,
    (truth, ...words) => isFailover(truth, ...words) && truth.events(null, 'user-failover').length > 0,
  ],
  [
    /^(\S+) learned of the new master from a peer, so another Sentinel had completed the promotion of (\S+)$/,
    (truth, node, to) => promotionsOf(truth, to!).some((each) => each.node !== truth.run.nodeOf(node!)),
  ],
  [
    /^a client requested this failover/,
    (truth) =>
      during(truth, truth.events(null, '+promoted-slave')).some(({ node, t }) =>
        truth
          .events(node, 'user-failover')
          .some(isAt(truth.events(node, '+try-failover').findLast((each) => each.t <= t)!.t)),
      ),
  ],
  [
    /^The logs show (\d+) aborted attempts? for \S+(?: and no failover)?: (\S+) (.+)$/,
    (truth, count, node, reason) =>
      aborted(ABORTS[reason!]!)(truth, node!) &&
      Object.values(ABORTS).flatMap((event) => truth.events(null, event)).length >= Number(count),
  ],
  [
    /^(\S+) switched the master of \S+ (?:at least )?(\d+) times/,
    (truth, node, count) => during(truth, truth.events(node!, '+switch-master')).length >= Number(count),
  ],
  [
    /^(\S+) had just begun to monitor ([^\s,]+)/,
    (truth, node, host) => truth.events(node!, '+monitor', host!).length > 0,
  ],
  [
    /^(\S+) refused connections and logged no shutdown/,
    (truth, host) =>
      truth.events(null, 'replica-connecting', host!).length > 0 &&
      truth.events(null, '+sdown', 'master', host!).length > 0,
  ],
  [
    /^(\S+) spent (.+?) (without the quorum|waiting to retry|on \d+ failed|between)/,
    (truth, node, length, phase) => {
      const times = truth.events(node, '').map(({ t }) => t);
      const hasWaited = truth.events(node, 'next-failover-delay').length > 0;
      return /^(without|between)/.test(phase)
        ? times.some((from) => times.some((to) => isDuration(length, to - from)))
        : hasWaited;
    },
  ],
  [/^(\S+) won epoch/, (truth, node) => truth.events(node, '+elected-leader').length > 0],
  [/^(\S+) lacked the votes/, aborted('-failover-abort-not-elected')],
  [/^(\S+) did not see the selected replica as a master/, aborted('-failover-abort-slave-timeout')],
  [/^the election was no obstacle/, (truth) => truth.events(null, '+elected-leader').length > 0],
  [
    /^the votes in epoch (\d+) (?:went to|were split between) (.+)$/,
    (truth, epoch, candidates) =>
      namesIn(candidates!).every((node) => truth.events(null, '+vote-for-leader', node, epoch!).length > 0),
  ],
  [
    /^(\S+) became the leader and selected ([^\s,]+)/,
    (truth, node, replica) => truth.events(node!, '+selected-slave', replica!).length > 0,
  ],
  [
    /^(\S+) had voted or tried a failover before/,
    (truth, node) =>
      ['+vote-for-leader', '+try-failover'].some((event) => truth.events(node!, event).length > 0),
  ],
  [/^(\S+) began a failover of /, (truth, node) => truth.events(node!, '+try-failover').length > 0],
  [
    /^(\S+) exited, restarted or forgot /,
    (truth, node) =>
      ['exited', 'simulated-crash', '+monitor', '-monitor', '+reset-master'].some((event) =>
        aborted(event)(truth, node!),
      ),
  ],
  [
    /^(\S+) marked (\S+), the master of \S+, as down for (?!up to)(.+), and then as up/,
    (truth, node, host, length) =>
      truth.events(node!, '+sdown', 'master', host!).some(({ t }) => {
        const up = truth.events(node!, '-sdown', 'master', host!).find((each) => each.t >= t);
        return up !== undefined && isDuration(length!, up.t - t);
      }),
  ],
  [
    /^(.+?)(?: repeatedly)? marked (\S+), the master of \S+, as down.*, and then as up/,
    (truth, nodes, host) =>
      namesIn(nodes!).every(
        (node) => during(truth, truth.events(node, '-sdown', 'master', host!)).length > 0,
      ),
  ],
  [
    /^(.+) marked (\S+), the master of \S+, as down(?:\. The logs do not| .+ after it began)/,
    (truth, nodes, host) => marked(truth, nodes!, host!),
  ],
  [
    /^(\S+) did not reach the quorum in the (.+) after its SDOWN/,
    (truth, node, length) =>
      during(truth, truth.events(node!, '+sdown', 'master')).some(({ t }) => {
        const quorum = truth.events(node!, '+odown').find((each) => each.t >= t);
        return quorum === undefined || isDuration(length!, quorum.t - t) || quorum.t - t > parseMs(length!);
      }),
  ],
  [/^(\S+) asked for votes in epoch (\d+)/, (truth, node) => truth.events(node!, '+try-failover').length > 0],
  [
    /^(\S+) tried (?:at least )?(\d+) times to replicate from (\S+);/,
    (truth, node, count, master) =>
      ['replica-connecting', 'replica-reconnecting'].flatMap((event) => truth.events(node!, event, master!))
        .length +
        1 >=
      Number(count),
  ],
  [
    /^(\S+) was a replica during these attempts/,
    (truth, node) => truth.events(node!, 'replica-connecting').length > 0,
  ],
  [
    /^A Sentinel promoted (\S+) to master/,
    (truth, node) => truth.events(null, '+failover-state-wait-promotion', node!).length > 0,
  ],
  [
    /^the Sentinel whose ID begins with (\w+) led/,
    (truth, id) => truth.events(id!, '+elected-leader').length > 0,
  ],
  [
    /a Sentinel marked (.+) as down, and its log shows no recovery$/,
    (truth, hosts) => namesIn(hosts!).every((host) => truth.events(null, '+sdown', host).length > 0),
  ],
  [
    /^only a master gets \+odown/,
    (truth) => truth.events(null, '+odown').every(({ message }) => message.startsWith('master ')),
  ],
  [/^\+reboot reports that a server/, (truth) => during(truth, truth.events(null, '+reboot')).length > 0],
  [/^The Sentinel logs show no failover and no master that was marked as down$/, isAboutInput],
  // The last step repeats it.
  [/^In its log, /, isAboutInput],
  [
    /^Two masters: (.+) both had/,
    (truth, nodes) =>
      namesIn(nodes!).every((node) => inPeriod(truth, node, 'replica-connecting').length === 0),
  ],
  [
    / had no running master/,
    (truth) =>
      // A replica still serves a resync at the instant at which its master is demoted.
      ['partial-resync', 'full-resync-started'].every((event) =>
        inPeriod(truth, null, event).every(({ t }) => t < truth.finding.at + 1000),
      ),
  ],
  [
    /^(\S+) could not reach (?:its quorum|a majority)/,
    (truth, node) => inPeriod(truth, node!, '+elected-leader').length === 0,
  ],
  [
    /\[([^,\]]+).* marked each other as down/,
    (truth, node) => truth.events(null, '+sdown', 'sentinel', node!).length > 0,
  ],
  [/^(\S+)[^;]* marked [^;]+ as down; /, (truth, node) => truth.events(node!, '+sdown').length > 0],
  [
    /^Any writes that only (\S+) had/,
    (truth, node) => truth.events(node!, 'full-resync-done').some(({ t }) => t > truth.finding.at),
  ],
  [
    /^(\S+) then needed only a partial/,
    (truth, node) => truth.events(node!, 'partial-resync').some(({ t }) => t > truth.finding.at),
  ],
  [
    /^Any writes that (\S+) accepted during .+ are (?:probably )?(lost|missing)/,
    (truth, node, fate) =>
      wasMaster(truth, node) &&
      (fate === 'missing' || during(truth, truth.events(node, 'replica-connecting')).length > 0),
  ],
  [/^(\S+) had no data, so/, (truth, node) => truth.events(node, 'ready').length > 1],
  [
    /^(\S+) had no replica for (.+)\. If/,
    (truth, node) =>
      truth.events(null, 'full-resync-done').some(({ t }) => t > promotionsOf(truth, node)[0].t),
  ],
  [
    /^(\S+) needed a full resync/,
    (truth, node) => node === 'another' || needsFullResync(truth, node, truth.finding.steps.at(-1).at),
  ],
  [/^SENTINEL FAILOVER does not stop/, (truth) => truth.events(null, 'user-failover').length > 0],
  [/^(\S+) had been the master, and restarted/, (truth, node) => truth.events(node!, 'ready').length > 1],
  // These state a condition or a possibility.
  [
    /^The logs name \d+ Sentinels|^Writes to |^Sentinel chooses among|^Clients that still|^They were running, so/,
    isAboutInput,
  ],
];

function parseMs(text: string): number {
  const [, min = 0, seconds = 0] = /^(?:(\d+) min ?)?(?:([\d.]+) s)?$/.exec(text) ?? [];
  return Number(min) * 60_000 + Number(seconds) * 1000;
}

/** What a step says, and the event that must have happened then. Each group is a word of its message. */
const STEPS: readonly (readonly [RegExp, string])[] = [
  [/^marks (?:replica |Sentinel )?(\S+) as down/, '+sdown'],
  [/^no longer marks (?:replica |Sentinel )?(\S+) as down/, '-sdown'],
  [/^reaches the quorum/, '+odown'],
  [/^no longer has the quorum/, '-odown'],
  [/^starts monitoring ([^\s,]+)/, '+monitor'],
  [/^stops monitoring ([^\s,]+)/, '-monitor'],
  [/^forgets the replicas/, '+reset-master'],
  [/^enters TILT/, '+tilt'],
  [/^leaves TILT/, '-tilt'],
  [/^sees that (?:replica )?(\S+) has restarted/, '+reboot'],
  [/^cannot resolve ([^\s,]+)/, 'resolve-failed'],
  [/^receives SENTINEL FAILOVER/, 'user-failover'],
  [/^starts a failover/, '+try-failover'],
  [/^votes for (\S+) in epoch (\d+)/, '+vote-for-leader'],
  [/^learns that (\S+) voted for (\S+) in epoch (\d+)/, 'vote-received'],
  [/^postpones its next attempt/, 'next-failover-delay'],
  [/^becomes the leader/, '+elected-leader'],
  [/^selects (\S+) for promotion/, '+selected-slave'],
  [/^requests the promotion of ([^\s,]+)/, '+failover-state-wait-promotion'],
  [/^confirms that (\S+) is a master/, '+promoted-slave'],
  [/^points (\S+) to the new master/, '+slave-reconf-sent'],
  [/^confirms that (\S+) replicates from/, '+slave-reconf-done'],
  [/^stops waiting for (\S+)/, '-slave-reconf-sent-timeout'],
  [/^ends the failover at failover-timeout/, '+failover-end-for-timeout'],
  [/^aborts its attempt without being elected/, '-failover-abort-not-elected'],
  [/^aborts its attempt, as no replica/, '-failover-abort-no-good-slave'],
  [/^aborts its attempt, as the promotion/, '-failover-abort-slave-timeout'],
  [/^receives a newer configuration from ([^\s,]+)/, '+config-update-from'],
  [/^switches from (\S+) to (\S+)/, '+switch-master'],
  [/^tells ([^\s,]+), which reports as a master/, '+convert-to-slave'],
  [/^tells (\S+) to replicate from ([^\s,]+)/, '+fix-slave-config'],
  [/^gets REPLICAOF/, 'role-changed'],
  [/^has started/, 'ready'],
  [/^begins to shut down/, 'shutdown-requested'],
  [/^exits/, 'exited'],
  [/^crashes on request/, 'simulated-crash'],
  [/^becomes a (replica), because/, 'role-changed'],
  [/^becomes a (master)/, 'role-changed'],
  [/^becomes a (replica) of ([^\s,]+)/, 'role-changed'],
  [/^connects to its master ([^\s,]+)/, 'replica-connecting'],
  [/^loses the link to its master/, 'replica-link-lost'],
  [/^loses the link to a replica/, 'master-lost-replica'],
  [/^gets no data from its master/, 'master-timeout'],
  [/^disconnects a replica/, 'replica-timeout'],
  [/^resumes replication/, 'partial-resync'],
  [/^starts a full resync/, 'full-resync-started'],
  [/^completes a full resync/, 'full-resync-done'],
];

function isTrueClaim(truth, sentence, checked = new Set()) {
  const [pattern, check] = CLAIMS.find(([each]) => each.test(sentence)) ?? [];
  if (pattern !== undefined) checked.add(pattern);
  return check?.(truth, ...pattern.exec(sentence).slice(1)) === true;
}

function isTrueStep(truth: Truth, { at, node, what, numbers }: Finding['steps'][number]): boolean {
  if (numbers.lengthMs !== undefined)
    return isTrueClaim({ ...truth, finding: { ...truth.finding, at, until: at + numbers.lengthMs } }, what);
  if (what.startsWith('starts again'))
    return truth.events(node, 'ready').some(({ t }) => t > at && t < at + 1000);
  if (what.startsWith('needs a full resync')) return needsFullResync(truth, node, at);
  if (what === 'is no longer in sync')
    return syncsOf(truth, node, at + TOLERANCE_MS, at + numbers.beforePromotionMs).length === 0;
  if (what === 'is probably no longer in sync') return truth.events(null, '+sdown', node).some(isAt(at));
  if (at === null || node === null) return true;
  // These are states of the history, which history.slow.test.ts compares with the run.
  if (truth.finding.kind === 'period' || /^(?:follows|has quorum) /.test(what)) return true;
  const { lines } = truth.run.logs.find((log) => log.node === truth.run.nodeOf(node)) ?? { lines: [] };
  const quote = /^logs "([^"…]*)/.exec(what)?.[1];
  if (quote !== undefined) return lines.some(({ text }) => text.includes(quote));
  // A run has events for these only in a coordinated failover.
  if (what.startsWith('receives the FAILOVER'))
    return lines.some(({ text }) => /FAILOVER requested/.test(text));
  if (what.startsWith('aborts the FAILOVER'))
    return lines.some(({ text }) => /FAILOVER .* aborted/.test(text));
  // The detailed story of complete logs shares its wording with simulated runs, which have their own tests.
  if (/after (the first SDOWN|a manual command)/.test(truth.finding.title))
    return truth.events(node, '').some(isAt(at));
  return STEPS.some(([pattern, event]) => {
    const words = pattern
      .exec(what)
      ?.slice(1)
      .map((word) => (word === 'itself' ? node : word));
    // The run result leaves out a reconnection at once, which is below its log level.
    const isReconnection =
      event === 'replica-connecting' && truth.events(node, 'replica-link-lost').some(isAt(at));
    return words !== undefined && (isReconnection || truth.events(node, event, ...words).some(isAt(at)));
  });
}

/** No run of this test has a wrong password, right or certificate. */
const IMPOSSIBLE_CAUSES = new Set(Object.values(accessCauses).map(({ id }) => id));
IMPOSSIBLE_CAUSES.delete(accessCauses.nodeUnreachable.id);

/** The sentences that the full run contradicts. `checked` collects the patterns that were put to the test. */
export function contradictions(
  explanation: Explanation,
  run: FullRun,
  checked = new Set<RegExp>(),
): string[] {
  const shiftMs = run.zeroMs - explanation.logs!.zeroLocalMs!;
  const all = run.events.map((each) => ({ ...each, t: each.t + shiftMs }));
  const events: Truth['events'] = (node, event, ...about) =>
    all.filter(
      (each) =>
        (event === '' || each.event === event) &&
        (node === null || each.node === run.nodeOf(node)) &&
        about.every((word) => each.message.split(' ').map(run.nodeOf).includes(run.nodeOf(word))),
    );
  return explanation.findings.flatMap((finding) => {
    const truth = { run, finding, events };
    const falseSteps = finding.steps.filter((step) => !isTrueStep(truth, step)).map(stepSentence);
    if (finding.kind === 'cause') {
      const isImpossible = finding.causes?.every((id) => IMPOSSIBLE_CAUSES.has(id));
      return [...(isImpossible ? [finding.title] : []), ...falseSteps];
    }
    const titles = finding.kind === 'failover' ? finding.title.split('. ') : [finding.title];
    const falseClaims = [...titles, ...(finding.follows ?? [])].filter(
      (each) => !isTrueClaim(truth, each, checked),
    );
    const blamesTheEnd = JSON.stringify(finding).match(/(?:run|log|excerpt) ends/) ?? [];
    return [...falseClaims, ...falseSteps, ...blamesTheEnd];
  });
}
