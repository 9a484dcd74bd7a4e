/** Notes on a run with Kubernetes pods. */
import { type EventContext, eventsOf } from '../../../analysis/explain/eventContext.ts';
import { POD_ADDRESS_ADVICE } from '../../../domain/deployment/addressAdvice.ts';
import { formatList } from '../../../util/text/format.ts';
import { type RunNote, warning } from './runNote.ts';

/** Reports the replicas and Sentinels whose master, at the end, is an address that a replaced pod once had. */
export function formerAddressNote(context: EventContext): RunNote | null {
  const { final } = context.document;
  for (const { node: pod, message: address } of eventsOf(context, 'pod-removed')) {
    const users = final.filter((view) => 'master' in view && view.master === address).map(({ node }) => node);
    if (users.length === 0) continue;
    return warning(
      `At the end, the master of ${formatList(users)} is ${address}, the former address of ${pod}. Nothing answers there. Fix: ${POD_ADDRESS_ADVICE}`,
    );
  }
  return null;
}
