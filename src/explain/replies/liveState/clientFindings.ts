/** What the errors of an application show. */

import { leadsBack } from '../../../../models/network/address.ts';
import { clientPassword, tlsCertificate, tlsMismatch } from '../../../domain/causes/accessCauses.ts';
import type { Cause } from '../../../domain/causes/cause.ts';
import {
  clientMasterName,
  clientPasswordUnneeded,
  clientWrongPort,
} from '../../../domain/causes/clientCauses.ts';
import type { FactKind } from '../../../domain/causes/facts.ts';
import type { SymptomId } from '../../../domain/causes/symptoms.ts';
import { type ClientError, type LiveState, parseEndpoint } from '../../../domain/liveState/liveState.ts';
import { APPLICATION } from '../diagnosis/fact.ts';
import { shorten } from '../diagnosis/quotes.ts';
import { ask } from '../diagnosis/requests.ts';
import { type FindingMeaning, meaningOfError } from './errorFindings.ts';
import { certainCause, type StateFinding } from './stateFinding.ts';

/** The lines of one stack trace, with its causes. */
const TRACE_LINES = 80;

const isLookupFailure = ({ kind }: ClientError) =>
  /^(?:no-sentinel|no-master|no-replica|unknown-name)$/.test(kind);

/** Lettuce and Redisson are also "unable to connect" if a login fails. */
const isNetworkFailure = ({ kind, namesNetwork = false }: ClientError) =>
  kind === 'unresolved' || (kind === 'no-connection' && namesNetwork);

/** How much an error says about its reason. */
function detailOf(error: ClientError): number {
  if (error.kind === 'no-reason') return 0;
  return isNetworkFailure(error) ||
    !/^(?:no-sentinel|no-master|no-replica|no-connection|timeout|closed)$/.test(error.kind)
    ? 2
    : 1;
}

const certain = (cause: Cause): FindingMeaning => ({
  title: `Cause: ${cause.title}`,
  ...certainCause(cause),
});

/** `lookup` is the failure to get the master's address that the same stack trace has, if any. */
function meaningOf(
  error: ClientError,
  lookup: ClientError | undefined,
  mode: LiveState['clientMode'],
): FindingMeaning | null {
  const { kind, reply, address } = error;
  const isFromSentinel = lookup !== undefined || address?.endsWith(':26379') === true;

  const symptom = (id: SymptomId, facts: readonly FactKind[] = []) => ({
    symptom: { id, observer: APPLICATION, address, name: (lookup ?? error).name, facts },
  });
  const uses: FactKind[] = mode === undefined ? [] : [`client-uses-${mode}`];
  if (/^(?:NOAUTH|WRONGPASS)/.test(reply))
    return isFromSentinel
      ? certain(clientPassword)
      : { title: 'A node rejects the login of the application', ...symptom('client-login') };
  if (reply.startsWith('ERR AUTH')) return certain(clientPasswordUnneeded);
  if (reply.startsWith('ERR unknown'))
    return { ...certain(clientWrongPort), title: `Likely cause: ${clientWrongPort.title}` };
  if (reply === 'READONLY')
    return { title: 'The application writes to a replica', ...symptom('client-writes-to-replica', uses) };
  if (kind === 'reply') return meaningOfError(reply) ?? null;
  if (kind === 'unknown-name') return certain(clientMasterName);
  if (kind === 'no-peers')
    return {
      title: 'The application finds or reaches too few Sentinels',
      follows: ['Redisson counts only those that it reaches at the addresses in SENTINEL SENTINELS'],
      unknown: [ask('which Sentinels are listed', 'SENTINEL SENTINELS NAME', 'SENTINEL SENTINELS')],
      fixes: [
        'if the application cannot reach a listed address: set sentinel announce-ip and announce-port',
        'if none is listed: run three Sentinels, each with its own sentinel myid',
      ],
    };
  if (kind === 'no-replica')
    return {
      title: 'The application gets no replica from the Sentinels',
      ...symptom('client-finds-no-master'),
    };
  if (kind === 'no-reason' && !isFromSentinel)
    return {
      severity: 'warning',
      title: 'The application gets no connection, and this error does not say why',
      unknown: [
        'the reason. The innermost exception ("Caused by" or "--->") of the same stack trace would settle it',
      ],
    };
  if (kind === 'closed' && !isFromSentinel)
    return {
      severity: 'warning',
      title: 'A connection of the application was closed',
      ...symptom('client-disconnected'),
    };
  const host = parseEndpoint(address ?? '')?.host ?? '';
  if (kind === 'tls') return certain(error.namesCertificate ? tlsCertificate : tlsMismatch);
  if (isFromSentinel) {
    const isUnreachable = isNetworkFailure(error);
    const facts: FactKind[] = isUnreachable
      ? ['no-connection', 'no-handshake']
      : kind === 'no-master'
        ? []
        : ['no-sentinel-answered'];
    return {
      // Another Sentinel may have answered.
      ...(lookup === undefined && { severity: 'warning' }),
      title: isUnreachable
        ? 'The application cannot connect to a Sentinel'
        : 'The application gets no master from the Sentinels',
      follows: leadsBack(host) ? [`${host} is the application’s own host or container`] : [],
      ...symptom('client-finds-no-master', facts),
    };
  }
  if (kind === 'timeout')
    return {
      severity: 'warning',
      title: 'Commands of the application time out',
      ...symptom('client-times-out'),
    };
  if (error.givenAt !== undefined)
    return {
      title: `The application cannot reach ${address}, which Sentinel gave it as the master`,
      follows: [`Line ${error.givenAt} shows that Sentinel answered, and announced this address`],
      ...symptom('client-cannot-connect', ['client-uses-sentinel', 'is-named-master']),
    };
  return {
    title: `The application cannot ${kind === 'unresolved' ? 'resolve the name of' : 'connect to'} ${address ?? 'a server'}`,
    follows: leadsBack(host)
      ? [
          `${host} is the application’s own host or container. Libraries use it if they get no address, and Sentinel passes it on if it monitors that address`,
        ]
      : [],
    // A library that ignores its Sentinel settings falls back on its own host.
    ...symptom(
      'client-cannot-connect',
      mode === 'sentinel' && /^(?:localhost|127\.0\.0\.1):6379$/.test(address ?? '') ? [] : uses,
    ),
  };
}

export function clientFindings({ clientErrors: errors = [], clientMode }: LiveState): StateFinding[] {
  const mode = errors.some(({ isFromSentinel }) => isFromSentinel) ? 'sentinel' : clientMode;
  // An error with an address of its own is part of another only as its stated cause.
  const standsAlone = (each: ClientError) =>
    each.address !== undefined && !each.isFromSentinel && !each.address.endsWith(':26379') && !each.isCause;
  const isNear = (a: ClientError, b: ClientError) =>
    a.file === b.file &&
    Math.abs(a.line - b.line) < ([a, b].some(isLookupFailure) && [a, b].some(standsAlone) ? 1 : TRACE_LINES);

  // An error that wraps another one says less than it.
  const innermost = errors.filter(
    (error) => !errors.some((other) => detailOf(other) > detailOf(error) && isNear(error, other)),
  );
  return innermost.flatMap((error) => {
    const lookups = errors.filter((other) => isLookupFailure(other) && isNear(error, other));
    const lookup = lookups.find(({ name }) => name !== undefined) ?? lookups[0];
    const meaning = meaningOf(error, lookup, mode);
    const quoted = [...new Map([lookup ?? error, error].map((each) => [each.line, each])).values()];
    const shown = quoted.map(({ text, file, line }) => ({
      node: `${file}:${line}`,
      text: `has "${shorten(text)}"`,
    }));
    const { name, namedAt } = lookup ?? error;
    if (namedAt !== undefined)
      shown.push({ node: `${namedAt.file}:${namedAt.line}`, text: `has the master name ${name}` });
    if (meaning === null) return [];
    return [{ severity: 'error', topic: 'access', shown, ...meaning, isApplicationError: true }];
  });
}
