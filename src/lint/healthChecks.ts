/**
 * Finds redis-cli health checks that are misconfigured or meaningless: redis-cli exits with 0 even on an
 * error reply.
 */

import { logIn, needsNoAuth } from '../../models/acl/access.ts';
import { REDIS_PORT } from '../../models/network/ports.ts';
import { isTlsPort, listensOn, tlsOf } from '../../models/tls.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import type { ComposeService } from '../input/compose/composeProject.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { child, itemsOf, type YamlNode } from '../util/parsing/yamlTree.ts';
import { oncePerLine } from './hits.ts';
import { type ComposeContext, nameOf } from './lintContext.ts';
import type { Hit } from './rule.ts';

/** Returns a service's health check if it uses redis-cli, otherwise null. */
export function findRedisCliHealthCheck({
  yaml,
}: ComposeService): { readonly text: string; readonly at: Position } | null {
  const check = child(yaml, 'healthcheck');
  const test = child(check, 'test');
  const args = itemsOf(test).map((item: YamlNode) => (item.kind === 'scalar' ? item.text : ''));
  const text = args.join(' ');
  return test !== undefined && /\b(?:redis|valkey)-cli\b/.test(text) ? { text, at: test.at } : null;
}

/**
 * Returns the value of a command-line option as written, which may be an unexpanded variable. Null if the
 * option is absent.
 */
function optionValue(text: string, option: RegExp): string | null {
  const match = new RegExp(`\\s(?:${option.source})[ =]?(?:'([^']*)'|"([^"]*)"|([^\\s|&;]+))`).exec(text);
  return match?.slice(1).find((group) => group !== undefined) ?? null;
}

/** Matches a variable that is expanded only inside the container and could hold any option. */
const UNKNOWN_OPTIONS = /(?:^|\s)[^\s-]\S*\s+\$\{?\w/;

/** Describes a TLS mismatch that makes redis-cli exit with 1 or hang. Null if the TLS settings agree. */
function describeTlsMismatch(port: number, text: string, draft: RedisDraft | SentinelDraft): string | null {
  const { name, config } = draft.node;
  const isEncrypted = isTlsPort(config, port);
  const speaksTls = /\s--tls\b/.test(text);
  if (isEncrypted && !speaksTls) return `without --tls, but ${name} accepts only TLS on that port`;
  if (!isEncrypted && speaksTls) return `with --tls, but ${name} does not use TLS on that port`;
  const wantsCertificate = isEncrypted && tlsOf(config)!.requiresCertificate;
  return wantsCertificate && !/\s--cert\b/.test(text)
    ? `without --cert and --key, but ${name} requires a client certificate (tls-auth-clients)`
    : null;
}

/**
 * Describes a check that uses a port the node does not listen on, or the wrong TLS settings. Null if both are
 * right.
 */
function describePortMismatch(text: string, draft: RedisDraft | SentinelDraft): string | null {
  const { node } = draft;
  const port = Number(optionValue(text, /-p/) ?? REDIS_PORT);
  if (Number.isNaN(port)) return null;
  if (!listensOn(node.config, port))
    return `connects to port ${port}, but ${node.name} listens on ${node.config.port}`;
  const tlsMismatch = UNKNOWN_OPTIONS.test(text) ? null : describeTlsMismatch(port, text, draft);
  return tlsMismatch === null ? null : `connects to port ${port} ${tlsMismatch}`;
}

type HealthCheckProblem = Pick<Hit, 'message' | 'detail' | 'severity'>;

function diagnoseHealthCheck(
  text: string,
  draft: RedisDraft | SentinelDraft,
  hasAuthVariable: boolean,
): HealthCheckProblem | null {
  const { node } = draft;
  // The check targets another host, a URI or a socket; a URI may hold all connection settings.
  if (/\s-(?:h|u|s)\b/.test(text)) return null;
  const checksReply = /\||PONG|\s-e\b|\btest\b|\[/.test(text);
  const wrongPort = describePortMismatch(text, draft);
  if (wrongPort !== null)
    return {
      message: `The health check ${wrongPort}.`,
      detail: `The container is always reported as unhealthy.`,
    };
  const password = optionValue(text, /-a|--pass/);
  const skipsLoginCheck = needsNoAuth(node.config) || hasAuthVariable || password?.includes('$') === true;
  const login = { kind: 'AUTH', user: optionValue(text, /--user/), password: password ?? '' } as const;
  if (!skipsLoginCheck && !('limits' in logIn(node.config, login))) {
    const cause = password === null ? 'sends no password' : 'sends the wrong credentials';
    const effect = checksReply
      ? 'The container is always reported as unhealthy'
      : 'redis-cli still exits with 0, so any node that replies is reported as healthy';
    return { message: `The health check ${cause} and gets an error.`, detail: `${effect}.` };
  }
  if (checksReply) return null;
  const message = 'The health check ignores the reply, and redis-cli exits with 0 on an error reply.';
  const detail = 'A node that is loading or cannot save is reported as healthy.';
  return { message, detail, severity: 'note' };
}

export function findBadHealthChecks(
  nodes: readonly (RedisDraft | SentinelDraft)[],
  compose: ComposeContext | null,
): readonly Hit[] {
  const hits = nodes.flatMap((draft): readonly Hit[] => {
    const service = compose?.origins.get(nameOf(draft))?.instance.service;
    const check = service === undefined ? null : findRedisCliHealthCheck(service);
    if (check === null) return [];
    const hasAuthVariable = service!.environment.has('REDISCLI_AUTH') || check.text.includes('REDISCLI_AUTH');
    const problem = diagnoseHealthCheck(check.text, draft, hasAuthVariable);
    return problem === null ? [] : [{ at: check.at, ...problem }];
  });
  return oncePerLine(hits);
}
