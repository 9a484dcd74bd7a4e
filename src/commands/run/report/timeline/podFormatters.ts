/** Timeline formatters for the events of Kubernetes pods. */
import type { PodEventName } from '../../../../../models/events.ts';
import { podEventText } from '../../../../domain/runResult/podEvents.ts';
import type { EventFormatter } from './eventFormatter.ts';
import type { Tone } from './timelineRows.ts';

function podRow(cell: string, tone: Tone): EventFormatter {
  return (_context, event) => ({
    cell,
    tone,
    key: `${event.event}:${event.message}`,
    windowMs: 100,
    text: podEventText(event),
  });
}

const terminating = podRow('ending', 'bad');

export const POD_FORMATTERS: Record<PodEventName, EventFormatter> = {
  // The row of the action already says that the pod is deleted.
  'pod-terminating': (context, event) => (event.message === 'deleted' ? null : terminating(context, event)),
  'pod-evicted': podRow('evicted', 'bad'),
  'eviction-blocked': podRow('stays', 'warn'),
  'pod-removed': podRow('gone', 'warn'),
  'pod-waiting': podRow('waits', 'warn'),
  'pod-created': podRow('new pod', 'plain'),
  'pod-started': podRow('new IP', 'plain'),
  'pod-ready': podRow('Ready', 'good'),
  'pod-unready': podRow('unready', 'warn'),
  'probe-failed': podRow('probe', 'bad'),
  'hook-failed': podRow('hook', 'bad'),
  'container-killed': podRow('SIGKILL', 'bad'),
  'container-back-off': podRow('backoff', 'bad'),
  'container-restarted': podRow('restart', 'warn'),
};
