/** The analysis of what nodes say about themselves. Pasted replies and snapshots share it. */

import { majority } from '../../../../models/sentinel/quorum.ts';
import { masterMarkedDown } from '../../../domain/causes/clientCauses.ts';
import type { AclDenial, SlowLogEntry } from '../../../domain/liveState/liveState.ts';
import {
  addressIn,
  type Fields,
  hasFlag,
  type LiveState,
  type NodeState,
  numberedLines,
  numberIn,
  upstreamOf,
  versionOf,
} from '../../../domain/liveState/liveState.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatList, formatMs, pluralize } from '../../../util/text/format.ts';
import { type Diagnosis, step } from '../../explanation.ts';
import { entryLabel } from '../diagnosis/entries.ts';
import type { Facts } from '../diagnosis/fact.ts';
import { shortList, symptomNotes } from '../diagnosis/notes.ts';
import { replyFacts } from '../diagnosis/replyFacts.ts';
import { ask, type DraftFinding, type OpenPoint } from '../diagnosis/requests.ts';
import { clientFindings } from './clientFindings.ts';
import { errorFindings } from './errorFindings.ts';
import { masterFindings } from './masterFindings.ts';
import { peerFindings } from './peerFindings.ts';
import { remarkFindings } from './remarkFindings.ts';
import { replicaFindings } from './replicaFindings.ts';
import { serverFindings } from './serverFindings.ts';
import { settingFindings } from './settingFindings.ts';
import { type SentinelMasterView, type StateFinding, shownBy, viewsOf } from './stateFinding.ts';
import { addressesOf, latestOf, topologyFindings } from './topologyFindings.ts';

const SEVERITIES = ['error', 'warning', 'note'];
/** The steps that the first screen may show, so that the fix fits too. */
const DECISIVE_STEPS = 3;

/** It explains the error of an application, but is itself the effect of what prevents a failover. */
const isMasterMarkedDown = (diagnosis: Diagnosis | undefined) =>
  diagnosis?.isConfirmed === true && diagnosis.candidates[0] === masterMarkedDown.id;

function evaluated(finding: StateFinding, allFacts: Facts): StateFinding {
  const { symptom, shown, follows = [], unknown = [], fixes = [] } = finding;
  if (symptom === undefined) return finding;
  const notes = symptomNotes(symptom, allFacts);
  const others = notes.steps
    .map(({ node, what }) => ({ node: node ?? '', text: what }))
    .filter(({ node }) => shown.every((each) => each.node !== node));
  return {
    ...finding,
    shown: [...shown, ...others],
    causes: notes.diagnosis.candidates,
    diagnosis: notes.diagnosis,
    ...(notes.verdict === null
      ? {
          follows: [...follows, ...notes.follows],
          unknown:
            notes.diagnosis.question === null
              ? [...unknown, ...notes.unknown]
              : [...notes.unknown, ...unknown],
        }
      : { title: `${notes.verdict}. ${finding.title}`, follows: [...follows, ...notes.follows] }),
    ...(isMasterMarkedDown(notes.diagnosis) && {
      unknown: [ask('why there is no failover', 'The log of a Sentinel', 'Sentinel log')],
    }),
    fixes: [...fixes, ...notes.fixes],
  };
}

/** The problems that the replies show, the most severe first. */
export function stateFindings(state: LiveState, allFacts: Facts = replyFacts(state)): StateFinding[] {
  const latest = latestOf(state);
  const answered = new Set(
    state.nodes.flatMap((node) => (node.info.role === undefined ? [] : addressesOf(node, state))),
  );
  const views = viewsOf(state.nodes);
  const ofMasters = views.flatMap(masterFindings);
  const downMasters = new Set(
    views.filter(({ master }) => hasFlag(master, 's_down')).map(({ master }) => addressIn(master)),
  );
  const hasCauses = ({ causes, symptom }: StateFinding) =>
    causes !== undefined || (symptom !== undefined && symptom.id !== 'no-agreement');
  const all = [
    ...topologyFindings(latest),
    ...ofMasters.filter(hasCauses),
    // What prevents a failover comes before the mere fact that the master needs one.
    ...views.flatMap((view) => [...peerFindings(view, state), ...replicaFindings(view, answered)]),
    ...state.nodes.flatMap((node) => serverFindings(node, state.takenAt !== null, downMasters)),
    ...ofMasters.filter((each) => !hasCauses(each)),
    ...state.nodes.flatMap((node) => errorFindings(node, state)),
    ...clientFindings(state),
    ...settingFindings(latest),
  ];
  return merged(all, allFacts);
}

function merged(all: StateFinding[], allFacts: Facts): StateFinding[] {
  const rankOf = ({ severity }: StateFinding) => SEVERITIES.indexOf(severity);
  const sorted = all.sort((a, b) => rankOf(a) - rankOf(b));
  return [...groupBy(sorted, ({ title }) => title).values()]
    .map((group) => ({
      ...group[0]!,
      ...(group.some((each) => each.isApplicationError) && { isApplicationError: true as const }),
      shown: [
        ...groupBy(
          group.flatMap(({ shown }) => shown),
          ({ node, text }) => `${node} ${text}`,
        ).values(),
      ].map(([first]) => first!),
    }))
    .map((finding) => evaluated(finding, allFacts));
}

function viewText({ label, master, replicas, sentinels, quorumCheck, isCutOff }: SentinelMasterView): string {
  const others = numberIn(master, 'num-other-sentinels');
  const replicaCount = numberIn(master, 'num-slaves');
  const listText = (entries: readonly Fields[], count: number | null) => {
    const isPartial = count === null ? isCutOff : count !== entries.length;
    return `${shortList(entries.map(entryLabel))}${isPartial ? ` (${count === null ? 'the list is cut off' : `of ${count}`})` : ''}`;
  };
  const facts = [
    ...(master === null
      ? []
      : [
          `${(addressIn(master) ?? master.ip) === undefined ? 'no address' : `the master ${addressIn(master) ?? master.ip}`}${hasFlag(master, 's_down') ? ' (down)' : ''}`,
        ]),
    ...(replicas?.length
      ? [`the replicas ${listText(replicas, replicaCount)}`]
      : replicaCount === null
        ? []
        : [pluralize(replicaCount, 'replica')]),
    ...(sentinels?.length
      ? [`the other Sentinels ${listText(sentinels, others)}`]
      : others === null
        ? []
        : [`${pluralize(others + 1, 'Sentinel')} with itself (majority ${majority(others + 1)})`]),
    ...(master?.quorum === undefined ? [] : [`quorum ${master.quorum}`]),
    ...(quorumCheck === null ? [] : [`CKQUORUM ${quorumCheck.replace(/(?<=Sentinels)\..*/, '')}`]),
  ];
  return `has for ${label}: ${facts.join('; ')}`;
}

function slowlogText(commands: readonly SlowLogEntry[]): string {
  const [slowest] = commands.toSorted((a, b) => b.durationUs - a.durationUs);
  if (slowest === undefined) return 'has an empty slow log';
  return `has ${slowest.command.toUpperCase()} with ${formatMs(slowest.durationUs / 1000)} as the slowest command in its slow log`;
}

function aclLogText(denials: readonly AclDenial[]): string {
  const items = new Set(
    denials.map(({ reason, object }) => (reason === 'auth' ? 'a login' : object || `a ${reason}`)),
  );
  return items.size === 0 ? 'has nothing of note in ACL LOG' : `has denied ${shortList([...items])}`;
}

function nodeTexts(node: NodeState): string[] {
  const { info, kind } = node;
  if (node.masters.length > 0) return viewsOf([node]).map(viewText);
  if (info.sentinel_masters === '0') return ['is a Sentinel that monitors no master'];
  const replicas = numberedLines(info, 'slave').map(entryLabel);
  if (info.role === 'master')
    return [`is a master${replicas.length === 0 ? '' : `, followed by ${shortList(replicas)}`}`];
  if (info.role === 'slave')
    return [
      `is a replica of ${upstreamOf(node) ?? 'another server'}${info.master_link_status === 'up' ? ', with its link up' : ''}${info.slave_priority === '0' ? ', and has priority 0, so Sentinel never promotes it' : ''}`,
    ];
  if (node.slowlog !== undefined) return [slowlogText(node.slowlog)];
  if (node.aclLog !== undefined) return [aclLogText(node.aclLog)];
  if (node.pong) return ['replies PONG'];
  if (kind === 'unknown' && versionOf(node) === null) return [];
  return [
    `is a ${{ sentinel: 'Sentinel', server: 'server', unknown: 'node' }[kind]}${versionOf(node) === null ? '' : ` with ${versionOf(node)}`}`,
  ];
}

/** The replies that a paste lacks, and what only they would show. */
function missingReplies(state: LiveState): OpenPoint[] {
  if (state.takenAt !== null)
    return [
      'what happens when a node restarts. sentinelsim check on the real Compose or config files would settle it',
    ];
  const views = viewsOf(state.nodes);
  const name = views[0]?.argument ?? 'NAME';
  const lacking = [
    ...(views.some(({ master }) => master?.quorum)
      ? []
      : [['how Sentinel sees the master', `SENTINEL MASTER ${name}`]]),
    ...(views.some(({ sentinels, isCutOff }) => sentinels && !isCutOff)
      ? []
      : [['whether Sentinel entries are down or stale', `SENTINEL SENTINELS ${name}`]]),
    ...(views.some(({ replicas, isCutOff }) => replicas && !isCutOff)
      ? []
      : [['whether a replica is fit for promotion', `SENTINEL REPLICAS ${name}`]]),
  ];
  return [
    ...lacking.map(([question, command]) => `${question}. ${command} would settle it`),
    ask(
      'what happened earlier, and what other nodes say',
      'The Sentinel logs, or sentinelsim snapshot redis://HOST:26379,',
      'Sentinel log',
    ),
  ];
}

/** What the input was checked for, so that silence about anything else is not taken for health. */
function checkedNotes({ nodes }: LiveState): string[] {
  const views = viewsOf(nodes);
  const hasInfo = (key: string) => nodes.some(({ info }) => key in info);
  const checks: readonly (readonly [boolean, string])[] = [
    [views.some(({ master }) => master?.flags), 'Sentinel’s view of the master'],
    [views.some(({ replicas }) => replicas), 'the replicas’ fitness for promotion'],
    [views.some(({ sentinels, quorumCheck }) => sentinels ?? quorumCheck), 'the votes for a failover'],
    [hasInfo('sentinel_tilt'), 'TILT mode'],
    [hasInfo('role'), 'roles and replication links'],
    [hasInfo('rdb_last_bgsave_status'), 'failed saves'],
    [hasInfo('maxmemory'), 'memory limits'],
  ];
  const checked = checks.flatMap(([isDone, what]) => (isDone ? [what] : []));
  return checked.length === 0 ? [] : [`Checked: ${formatList(checked)}. Nothing else was`];
}

function summaryOf(state: LiveState, hasProblems: boolean): StateFinding {
  const source = state.takenAt === null ? 'replies' : 'nodes';
  const isIncomplete = viewsOf(state.nodes).some(
    ({ isCutOff, master, replicas, sentinels }) =>
      isCutOff ||
      [master, ...(replicas ?? []), ...(sentinels ?? [])].some(
        (entry) => entry !== null && entry.flags === undefined,
      ),
  );
  const verdict = isIncomplete
    ? 'are too incomplete to rule out a problem'
    : 'match none of the problems that were checked';
  return {
    severity: 'note',
    topic: 'sentinels',
    title: hasProblems ? `What the ${source} report` : `These ${source} ${verdict}`,
    shown: state.nodes.flatMap((node) => shownBy(node, ...nodeTexts(node))),
    follows: hasProblems ? [] : checkedNotes(state),
    unknown: missingReplies(state),
  };
}

function toFinding({
  severity,
  title,
  shown,
  follows = [],
  unknown = [],
  fixes = [],
  causes,
  diagnosis,
  isApplicationError,
}: StateFinding): DraftFinding {
  return {
    kind: severity === 'note' ? 'observation' : 'state',
    subject: shown[0]?.node ?? '',
    title,
    at: 0,
    until: null,
    steps: shown.map(({ node, text }, index) =>
      step(null, node || null, text, { importance: index < DECISIVE_STEPS ? 'high' : 'low' }),
    ),
    ahead: null,
    ...(causes && { causes }),
    ...(diagnosis && { diagnosis }),
    ...(isApplicationError && { isApplicationError }),
    follows,
    toChange: fixes,
    unknown,
  };
}

/** The problems, and then what the nodes report. `hasLogs` says that logs came with the replies, and `others` are the facts that their findings used. */
export function replyFindings(
  state: LiveState,
  allFacts: Facts,
  hasLogs: boolean,
  others: Diagnosis['facts'],
): DraftFinding[] {
  const all = stateFindings(state, allFacts);
  const used = new Set(
    others
      .concat(all.flatMap(({ diagnosis }) => diagnosis?.facts ?? []))
      .map(({ source }) => `${source?.file}:${source?.line}`),
  );
  // The error that a question asked for is its answer, and no problem of its own.
  const isAnswer = ({ topic, symptom, shown }: StateFinding) =>
    topic === 'access' &&
    symptom === undefined &&
    shown.every(({ node }) => {
      const source = state.nodes.find(({ name }) => name === node)?.sources?.error;
      return source !== undefined && used.has(`${source.file}:${source.line}`);
    });
  const isLastingLinkFailure = ({ symptom }: StateFinding) =>
    symptom?.id === 'no-link' && !allFacts.facts.some(({ kind }) => kind === 'master-is-down');
  const problems = all.filter((each) => !isAnswer(each));
  const summary = summaryOf(state, problems.length > 0 || hasLogs);
  return [...problems, ...(summary.shown.length === 0 ? [] : [summary])].map((each) => ({
    ...toFinding(each),
    ...(hasLogs && isMasterMarkedDown(each.diagnosis) && { isMinor: true }),
    // Logs tell more about an incident than a warning about one moment.
    ...(hasLogs && each.severity === 'warning' && !isLastingLinkFailure(each) && { isMinor: true }),
  }));
}

/** The errors of other programs rank below any problem that the nodes themselves show. */
export function textFindings({ remarks = [] }: LiveState, allFacts: Facts): DraftFinding[] {
  return merged(remarkFindings(remarks), allFacts).map((each) => ({
    ...toFinding(each),
    ...(each.severity === 'warning' && { isMinor: true }),
  }));
}

/** The `scenario` and `source` of an explanation without logs. */
export function originOf(takenAt: string | null) {
  return { scenario: takenAt === null ? 'pasted replies' : 'snapshot', source: 'replies of real nodes' };
}
