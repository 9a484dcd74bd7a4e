/** Health checks by redis-cli that say nothing: its exit status is 0 for errors, too. */
import { logIn, needsNoAuth } from '../../../models/acl/access.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from '../compose/project.ts';
import { listensOn } from './exposure.ts';
import { oncePerLine } from './reading.ts';
import type { Hit } from './rule.ts';
import { type Compose, nameOf } from './site.ts';

/** The health check of a service, if it asks by redis-cli. */
export function redisCliCheckOf({
  yaml,
}: ComposeService): { readonly text: string; readonly at: Position } | null {
  const check = child(yaml, 'healthcheck');
  const test = child(check, 'test');
  const words = itemsOf(test).map((item: YamlNode) => (item.kind === 'scalar' ? item.text : ''));
  const text = words.join(' ');
  return test !== undefined && /\b(?:redis|valkey)-cli\b/.test(text) ? { text, at: test.at } : null;
}

/** The value of an option; null: it is not given, or a variable that only the container knows. */
function optionIn(text: string, option: RegExp): string | null {
  const found = new RegExp(`\\s(?:${option.source})[ =]?(?:'([^']*)'|"([^"]*)"|([^\\s|&;]+))`).exec(text);
  return found?.slice(1).find((group) => group !== undefined) ?? null;
}

/** A word that only the container knows, where it may hold any option. */
const UNKNOWN_OPTIONS = /(?:^|\s)[^\s-]\S*\s+\$\{?\w/;

const wordOf = ({ places }: RedisDraft | SentinelDraft, directive: string) =>
  places.get(directive)?.words[1]?.text.toLowerCase();

/** How redis-cli asks where it ends with 1, or waits for ever; null: they understand each other. */
function misheardOn(port: number, text: string, draft: RedisDraft | SentinelDraft): string | null {
  const { name } = draft.node;
  const isEncrypted = port === Number(wordOf(draft, 'tls-port'));
  const speaksTls = /\s--tls\b/.test(text);
  if (isEncrypted && !speaksTls) return `without --tls, and ${name} speaks only TLS there`;
  if (!isEncrypted && speaksTls) return `with --tls, and ${name} speaks no TLS there`;
  const wantsCertificate = isEncrypted && (wordOf(draft, 'tls-auth-clients') ?? 'yes') === 'yes';
  return wantsCertificate && !/\s--cert\b/.test(text)
    ? `without --cert and --key, and ${name} wants a certificate (tls-auth-clients)`
    : null;
}

/** A port where nobody listens, or not in this way. */
function wrongPortIn(text: string, draft: RedisDraft | SentinelDraft): string | null {
  const { node } = draft;
  const port = Number(optionIn(text, /-p/) ?? REDIS_PORT);
  if (Number.isNaN(port)) return null;
  if (!listensOn(node, port) && port !== Number(wordOf(draft, 'tls-port')))
    return `asks port ${port}, and ${node.name} listens on ${node.config.port}`;
  const misheard = UNKNOWN_OPTIONS.test(text) ? null : misheardOn(port, text, draft);
  return misheard === null ? null : `asks port ${port} ${misheard}`;
}

type Wrong = Pick<Hit, 'message' | 'severity'>;

function wrongIn(text: string, draft: RedisDraft | SentinelDraft, isGiven: boolean): Wrong | null {
  const { node } = draft;
  // Somebody else is asked, or at an address that holds all of it.
  if (/\s-(?:h|u|s)\b/.test(text)) return null;
  const looks = /\||PONG|\s-e\b|\btest\b|\[/.test(text);
  const wrongPort = wrongPortIn(text, draft);
  if (wrongPort !== null) return { message: `The health check ${wrongPort}: it counts as sick for ever.` };
  const password = optionIn(text, /-a|--pass/);
  const isOpen = needsNoAuth(node.config) || isGiven || password?.includes('$') === true;
  const login = { kind: 'AUTH', user: optionIn(text, /--user/), password: password ?? '' } as const;
  if (!isOpen && !('limits' in logIn(node.config, login))) {
    const what = password === null ? 'Without a password' : 'With that password';
    const then = looks
      ? 'every node counts as sick'
      : 'and redis-cli exits with 0 all the same: every node that answers counts as healthy';
    return { message: `${what} the health check gets an error, ${then}.` };
  }
  if (looks) return null;
  const message =
    'redis-cli exits with 0 for errors, too: a node that is loading or cannot save counts as healthy.';
  return { message, severity: 'note' };
}

export function wrongChecks(
  nodes: readonly (RedisDraft | SentinelDraft)[],
  compose: Compose | null,
): readonly Hit[] {
  const hits = nodes.flatMap((draft): readonly Hit[] => {
    const service = compose?.origins.get(nameOf(draft))?.place.service;
    const check = service === undefined ? null : redisCliCheckOf(service);
    if (check === null) return [];
    const isGiven = service!.environment.has('REDISCLI_AUTH') || check.text.includes('REDISCLI_AUTH');
    const wrong = wrongIn(check.text, draft, isGiven);
    return wrong === null ? [] : [{ at: check.at, ...wrong }];
  });
  return oncePerLine(hits).slice(0, 2);
}
