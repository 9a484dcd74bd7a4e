/** Applies the rules that need no hosts or networks to pasted config files, as if they were of one group. */

import { defaultRedisConfig } from '../../models/redis/config/config.ts';
import * as access from '../domain/causes/accessCauses.ts';
import type { Cause } from '../domain/causes/cause.ts';
import type { FactKind } from '../domain/causes/facts.ts';
import type { ConfLine } from '../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../domain/deployment/config/sentinelConf.ts';
import { FLAT_NETWORK } from '../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import type { ConfigExcerpt } from '../domain/liveState/liveState.ts';
import { createLintContext, directivePosition } from './lintContext.ts';
import { findPeerLoginFailures } from './logins.ts';
import { ACCESS_RESTRICTIONS, findLoopbackFirst } from './reachability.ts';
import { findRenamedCommands } from './renamedCommands.ts';
import type { Hit } from './rule.ts';
import { fullMessageOf } from './rule.ts';
import { masterWithoutMasterauth } from './rules/masterWithoutMasterauth.ts';
import { missingAuthPass } from './rules/missingAuthPass.ts';
import { passwordsDiffer } from './rules/passwordsDiffer.ts';
import { priorityZero } from './rules/priorityZero.ts';
import { tlsOneSided } from './rules/tlsOneSided.ts';

/** A variable, or what a reporter puts in the place of a password. Two of them may be equal or not. */
const HIDDEN = /^[$<{[]|^\W+$|xxx|\*\*|redacted|hidden/i;
const PASSWORD = /^(?:requirepass|masterauth|sentinel \w+-pass)$/;

function draftOf(excerpts: readonly ConfigExcerpt[], hidesPasswords: boolean): DeploymentDraft {
  const [redis, sentinels]: [RedisDraft[], SentinelDraft[]] = [[], []];
  for (const { file, directives, isSentinel } of excerpts) {
    const lines = directives
      .filter(({ words }) => words[0] !== 'user' && words[0] !== 'aclfile')
      .map(({ words: [name, ...rest], line }): ConfLine => {
        const at = { file, line, column: 1 };
        const words = [
          ...name!.split(' '),
          ...(hidesPasswords && rest.at(-1) && PASSWORD.test(name!) ? rest.with(-1, '***') : rest),
        ];
        return { at, text: words.join(' '), words: words.map((text) => ({ text, column: 1 })) };
      });
    const at = { file, line: directives[0]!.line, column: 1 };
    const base = { name: `${file}:${at.line}`, at, configFile: 'writable', stopGraceMs: 0 } as const;
    if (isSentinel) {
      const { config, places } = readSentinelLines(lines, []);
      sentinels.push({ node: { ...base, kind: 'sentinel', config }, places });
    } else {
      const config = defaultRedisConfig();
      redis.push({ places: applyRedisLines(config, lines, []), node: { ...base, kind: 'redis', config } });
    }
  }
  return {
    file: '',
    redis,
    sentinels,
    aliases: new Map(),
    addresses: new Map(),
    wiring: FLAT_NETWORK,
    problems: [],
  };
}

export interface ExcerptHit extends Pick<Hit, 'at' | 'message'> {
  readonly kind: FactKind;
  readonly isSentinel?: boolean;
}

export function checkExcerpts(excerpts: readonly ConfigExcerpt[]): ExcerptHit[] {
  const lines = excerpts.flatMap(({ directives }) => directives.map(({ words }) => words));
  const draft = draftOf(
    excerpts,
    lines.some((words) => PASSWORD.test(words[0]!) && HIDDEN.test(words.at(-1)!)),
  );
  const base = createLintContext(draft, new Map(), null);
  const replicas = draft.redis.filter(({ node }) => node.config.replicaof !== null);
  const master = draft.redis.find((each) => !replicas.includes(each)) ?? replicas[0];
  const monitors = base.monitorSets.length === 1 ? base.monitorSets[0]!.monitors : [];
  const context = { ...base, groups: master ? [{ master, replicas, monitors }] : [] };
  // An ACL user may have any other password. Redis itself writes a line for the default user.
  const hasUsers = lines.some(([name, user]) => /^aclfile$|user$/.test(name!) && user !== 'default');
  const logins = hasUsers
    ? []
    : master?.places.has('requirepass')
      ? passwordsDiffer.find(context)
      : findPeerLoginFailures(context);
  const as = (kind: FactKind, hits: readonly Hit[], cause?: Cause) =>
    hits
      .filter((hit) => !cause || hit.cause === cause)
      .map((hit) => ({ kind, at: hit.at, message: fullMessageOf(hit) }));
  // An excerpt does not say whose it is, so all of one kind must agree.
  const listeners = [draft.redis, draft.sentinels].flatMap((nodes) =>
    ACCESS_RESTRICTIONS.flatMap(({ directive, text, applies }): ExcerptHit | [] => {
      const stated = nodes.filter(({ places }) => places.has(directive));
      // Before Redis 7, a bind line turns protected mode off.
      const isOff = directive !== 'bind' && (hasUsers || nodes.some(({ places }) => places.has('bind')));
      if (!stated[0] || isOff || !stated.every(({ node }) => applies(node.config))) return [];
      return {
        kind: directive === 'bind' ? 'listens-locally' : 'protected',
        at: directivePosition(stated[0], directive),
        message: `${stated[0].node.name} accepts ${text}.`,
        isSentinel: nodes === draft.sentinels,
      };
    }),
  );
  return [
    ...listeners,
    ...as('sentinel-lacks-password', missingAuthPass.find(context)),
    ...as('sentinel-lacks-password', logins, access.sentinelPassword),
    ...as('replica-lacks-password', logins, access.replicaPassword),
    ...as('peer-passwords-differ', logins, access.peerPassword),
    ...as('master-lacks-masterauth', masterWithoutMasterauth.find(context)),
    ...as(
      'configured-priority-zero',
      priorityZero.find(context).filter(({ fault }) => fault !== null),
    ),
    ...as('tls-one-sided', master?.places.has('tls-port') ? tlsOneSided.find(context) : []),
    ...as('command-renamed', context.groups.flatMap(findRenamedCommands), access.renamedCommand),
    ...as('binds-loopback-first', draft.sentinels.flatMap(findLoopbackFirst)),
  ];
}
