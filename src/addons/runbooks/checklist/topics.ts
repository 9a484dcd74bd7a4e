/**
 * The topics recognised in checklist items and prose claims, each with a pattern and a function that checks
 * it.
 */
import { writeDowntimeOf } from '../../../domain/metrics/writeOutage.ts';
import { asLowerBound, formatList, formatRoughTime, pluralize } from '../../../util/text/format.ts';
import { type ChecklistEvidence, countLostWrites } from './evidence.ts';

export interface TopicAnswer {
  /**
   * Whether the statement is true. Null if a simulation cannot decide.
   */
  readonly holds: boolean | null;
  /** The evidence for the answer, as text. The name is a key of the JSON output. */
  readonly what: string;
}

interface Topic {
  /** Stands for the statement in a report. */
  readonly subject: string;
  readonly pattern: RegExp;
  /** Set if the topic is also checked in prose, not only in checklist items. */
  readonly isClaim?: true;
  /** Set if no step can make the claim true, so that it is also checked in the text around a step. */
  readonly isGeneral?: true;
  answer(evidence: ChecklistEvidence, text: string): TopicAnswer;
}

const definiteAnswer = (holds: boolean, what: string): TopicAnswer => ({ holds, what });

/** Parses a time limit such as `<10s`, `within 10 seconds` or `under 1 min`. Null if the text has none. */
function parseLimitMs(text: string): number | null {
  const [, amount, unit = 's'] =
    /(?:<|≤|under|within|below|less than|in|unter|en menos de)\s*~?(\d+(?:\.\d+)?)\s*(ms|s|sec|seconds?|min|minutes?|Sekunden|segundos)\b/i.exec(
      text,
    ) ?? [];
  if (amount === undefined) return null;
  return Number(amount) * (unit === 'ms' ? 1 : /^min/i.test(unit) ? 60_000 : 1000);
}

const TOPICS: readonly Topic[] = [
  {
    subject: 'synchronous replication',
    pattern:
      /\bsynchronous(?:ly)? replicat|\breplication is synchronous|\bbefore (?:the )?ACK\b|\bsynchrone Replikation/i,
    isClaim: true,
    isGeneral: true,
    answer(evidence) {
      const lost = countLostWrites(evidence.partition());
      const cost =
        lost === 0
          ? ''
          : `; ${pluralize(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} lost when the master is partitioned for 30 s with a client on its side`;
      return definiteAnswer(false, `Redis acknowledges a write without waiting for replicas${cost}`);
    },
  },
  {
    subject: 'no downtime',
    pattern: /\b(?:zero|no|without) downtime\b|\bohne Ausfall/i,
    isClaim: true,
    answer(evidence) {
      const { document, tests } = evidence.crash();
      const failedTest = tests.find(({ heir }) => heir === null);
      return definiteAnswer(
        false,
        failedTest === undefined
          ? `a master crash causes ${asLowerBound(formatRoughTime(writeDowntimeOf(document)?.ms ?? 0), writeDowntimeOf(document)?.isOpen)} of write downtime`
          : `no failover happens when ${failedTest.master} crashes`,
      );
    },
  },
  {
    subject: 'no data loss',
    pattern: /\bdata (?:integrity|loss|intact)|\bno (?:data|writes?) (?:is |are )?lost|Datenverlust/i,
    isClaim: true,
    answer(evidence) {
      const lost =
        countLostWrites(evidence.crash()) +
        evidence.crash().tests.reduce((sum, { missing }) => sum + missing, 0);
      return definiteAnswer(
        lost === 0,
        lost === 0
          ? 'no acknowledged write is lost when the master crashes'
          : `${pluralize(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} lost when the master crashes`,
      );
    },
  },
  {
    subject: 'failover',
    pattern: /\bfail-?over\b|\btakes? over\b|Ausfalltest|Umschalt/i,
    isClaim: true,
    answer(evidence, text) {
      const { tests } = evidence.crash();
      const failedTest = tests.find(({ heir }) => heir === null);
      if (failedTest !== undefined)
        return definiteAnswer(false, `no failover happens when ${failedTest.master} crashes`);
      const tookMs = Math.max(...tests.map((test) => test.tookMs ?? 0));
      const limit = parseLimitMs(text);
      return definiteAnswer(
        limit === null || tookMs <= limit,
        `failover to ${formatList(tests.map(({ heir }) => heir!))} takes ${tests.length === 1 ? '' : 'up to '}${formatRoughTime(tookMs)}`,
      );
    },
  },
  {
    subject: 'running containers',
    pattern:
      /\bcontainers?\b.*\b(?:healthy|run|running|up|started)\b|\ball (?:nodes|services)\b.*\b(?:up|running|healthy)\b|Container laufen/i,
    answer({ start, unhealthy }) {
      const nodes = [...start.nodes.values()];
      const up = nodes.filter(({ isUp }) => isUp).length;
      if (unhealthy.length > 0)
        return definiteAnswer(
          false,
          `${formatList(unhealthy)} ${unhealthy.length === 1 ? 'is' : 'are'} unhealthy`,
        );
      return definiteAnswer(up === nodes.length, `${up} of ${pluralize(nodes.length, 'node')} running`);
    },
  },
  {
    subject: 'replicas in sync',
    pattern:
      /\breplication (?:lag|delay)|\breplicas? (?:are |is )?(?:in sync|connected|synced|healthy)|\blag\b/i,
    answer({ start }) {
      const replicas = [...start.nodes.values()].filter(({ role }) => role === 'replica');
      const linked = replicas.filter(({ link }) => link === 'up').length;
      return definiteAnswer(
        linked === replicas.length,
        `${linked} of ${pluralize(replicas.length, 'replica')} ${linked === 1 ? 'is' : 'are'} in sync`,
      );
    },
  },
  {
    subject: 'running Sentinels',
    pattern:
      /\bsentinels?\b.*\b(?:detect|monitor|agree|see|know|watch|connected)|Sentinels? (?:kennen|sehen)/i,
    answer({ deployment, start }) {
      const up = deployment.sentinels.filter(({ name }) => start.nodes.get(name)?.isUp === true).length;
      const masters = [...start.masters.values()];
      return definiteAnswer(
        masters.length > 0 && up === deployment.sentinels.length,
        `${up} of ${pluralize(deployment.sentinels.length, 'Sentinel')} running, monitoring ${formatList(masters) || 'no master'}`,
      );
    },
  },
  {
    subject: 'published ports',
    pattern:
      /\b(?:external|exposed|published) ports?\b|\bnetwork isolat|\bonly internal|keine offenen Ports/i,
    answer: ({ published }) =>
      definiteAnswer(
        published.length === 0,
        published.length === 0
          ? 'no Redis or Sentinel port is published'
          : `ports published on the host: ${formatList(published)}`,
      ),
  },
  {
    subject: 'passwords',
    pattern: /\bpasswords?\b|\bauthenticat|\bPasswort|contraseña/i,
    answer({ deployment, text }) {
      const unprotected = deployment.redis.find(
        ({ config }) => config.requirepass === '' && config.users.length === 0,
      );
      if (unprotected !== undefined) return definiteAnswer(false, `${unprotected.name} requires no password`);
      const isPasswordInText = deployment.redis.some(
        ({ config }) => config.requirepass !== '' && text.includes(config.requirepass),
      );
      return isPasswordInText
        ? definiteAnswer(false, 'the password appears in this document')
        : { holds: null, what: 'authentication is configured; a simulation cannot check more' };
    },
  },
  {
    subject: 'persistence',
    pattern: /\bbackups?\b|\bpersisten|\bRDB\b|\bAOF\b|Sicherung/i,
    answer({ deployment }, text) {
      const masters = deployment.redis.filter(({ config }) => config.replicaof === null);
      const rdb = masters.every(({ config }) => config.save.length > 0);
      const aof = masters.every(({ config }) => config.appendonly);
      const holds = (rdb || !/\bRDB\b/.test(text)) && (aof || !/\bAOF\b/.test(text)) && (rdb || aof);
      const persistenceModes = [...(rdb ? ['RDB'] : []), ...(aof ? ['AOF'] : [])];
      return definiteAnswer(
        holds,
        `${formatList(masters.map(({ name }) => name))} ${masters.length === 1 ? 'writes' : 'write'} ${persistenceModes.length === 0 ? 'neither RDB nor AOF' : formatList(persistenceModes)}`,
      );
    },
  },
  {
    subject: 'quorum',
    pattern: /\bquorum\b/i,
    answer({ deployment }, text) {
      const quorum = deployment.sentinels[0]?.config.masters[0]?.quorum ?? 0;
      const statedQuorum = /quorum\D{0,12}(\d+)/i.exec(text)?.[1];
      const isAttainable = quorum <= deployment.sentinels.length;
      return definiteAnswer(
        isAttainable && (statedQuorum === undefined || Number(statedQuorum) === quorum),
        `quorum is ${quorum}, with ${pluralize(deployment.sentinels.length, 'Sentinel')}`,
      );
    },
  },
];

export function findTopic(text: string): Topic | undefined {
  return TOPICS.find(({ pattern }) => pattern.test(text));
}
