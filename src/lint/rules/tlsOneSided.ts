import { handshakeWith, isTlsPort, listensOn, outgoingTransportOf } from '../../../models/tls.ts';
import { tlsMismatch } from '../../domain/causes/accessCauses.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import { effectOf, linksOf, type NodeLink, outcomeOf } from '../nodeLinks.ts';
import type { SimulatedRule } from '../rule.ts';

/** Other rules report a port on which nothing listens. */
function isMismatched({ from, to: { node }, port }: NodeLink): boolean {
  if (port === 0) return isTlsPort(node.config, node.config.port);
  return (
    listensOn(node.config, port) &&
    handshakeWith(node.config, port, outgoingTransportOf(from.node.config)) !== 'accepted'
  );
}

function causeOf({ from, to, port }: NodeLink): string {
  if (port === 0)
    return `${nameOf(to)} accepts only TLS, and announces port 0 because it lacks tls-replication yes`;
  return isTlsPort(to.node.config, port)
    ? `${nameOf(to)} accepts only TLS on port ${port}, but ${nameOf(from)} lacks tls-replication yes`
    : `${nameOf(from)} connects with TLS, but ${nameOf(to)} does not use it on port ${port}`;
}

export const tlsOneSided: SimulatedRule = {
  id: 'tls-one-sided',
  severity: 'warning',
  when: 'Only one side of a connection between two nodes uses TLS.',
  costs: 'Sentinel marks a healthy node as down, or replicas cannot sync.',
  cause: tlsMismatch,
  source: 'instanceLinkNegotiateTLS',
  find: (context) =>
    context.groups.flatMap((group) => {
      const broken = linksOf(context, group).filter(isMismatched);
      const [first] = broken;
      if (first === undefined) return [];
      return {
        at: directivePosition(first.port === 0 ? first.to : first.from, 'tls-replication', 'tls-port'),
        message: `${causeOf(first)}, so ${effectOf(first)}.`,
        ...outcomeOf(broken, group),
      };
    }),
};
