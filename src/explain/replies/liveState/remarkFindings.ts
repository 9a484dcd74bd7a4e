/** What the output of programs around Redis points to. */

import type { Remark } from '../../../domain/liveState/liveState.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { shorten } from '../diagnosis/quotes.ts';
import { ask } from '../diagnosis/requests.ts';
import type { StateFinding } from './stateFinding.ts';

type RemarkMeaning = Omit<StateFinding, 'shown' | 'topic' | 'severity'>;

const MEANINGS: Readonly<Record<Remark['kind'], RemarkMeaning>> = {
  'operator-finds-no-master': {
    title: 'An operator does not find exactly one master',
    follows: [
      'That of OT-CONTAINER-KIT promotes no server if none is a master, and that of spotahome stops if several are',
    ],
    unknown: [ask('which server follows which', 'INFO replication on each server', 'INFO', 2)],
  },
  'probe-kill': {
    title: 'Kubernetes restarts a container, because its probe fails',
    unknown: [ask('why it does not answer in time', 'Its log (kubectl logs --previous)', 'server log')],
    fixes: ['if it is still starting or loading its data: allow more time with a startup probe'],
  },
  'no-permission': {
    title: 'A start script may not read or write a file',
    unknown: [ask('whether that stops the start', 'The rest of that container’s log', 'server log')],
    fixes: [
      'give the file and its folder to the user of the container, with chown or fsGroup. Copy a read-only file before changing it',
    ],
  },
  'crash-loop': {
    title: 'A container exits again and again',
    unknown: [ask('why', 'Its log (kubectl logs --previous)', 'server log')],
  },
  'no-backend': {
    title: 'No server passes the health check of an HAProxy backend',
    follows: [
      'That is normal during a failover, and for a backend that checks whether one given server is the master',
    ],
    unknown: [
      ask(
        'whether there is a master',
        'INFO replication on each server, with the login of the check,',
        'INFO',
        2,
      ),
    ],
  },
  'unknown-error': {
    title: 'These warnings and errors match no known cause',
    unknown: [
      ask('what Redis did at that time', 'The logs of the Sentinels and of the master', 'Sentinel log'),
    ],
  },
};

export function remarkFindings(remarks: readonly Remark[]): StateFinding[] {
  return remarks.map(({ kind, text, file, line }) => ({
    ...MEANINGS[kind],
    severity: kind === 'unknown-error' ? 'note' : 'warning',
    topic: 'sentinels',
    shown: [
      {
        node: `${file}:${line}`,
        text: text === OMITTED ? 'has an unknown message' : `has "${shorten(text)}"`,
      },
    ],
  }));
}
