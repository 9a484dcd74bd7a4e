/** Why the master of an incident was marked as down, as far as the evidence tells. */

import { type Step, sortSteps } from '../../../../explain/explanation.ts';
import type { Facts } from '../../../../explain/replies/diagnosis/fact.ts';
import { factStep, symptomNotes } from '../../../../explain/replies/diagnosis/notes.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { capitalize } from '../../../../util/text/format.ts';
import type { LogIncident } from './episodes.ts';
import { eventStep } from './eventSteps.ts';
import type { LogView } from './logView.ts';

const MAX_LISTED = 3;
const DEMOTED_IS_DOWN =
  'Sentinel marks a master as down once it has reported the role of a replica for down-after-milliseconds plus 20 s';

/** Adds the reason or the open question to the finding of an incident. A confirmed or likely cause also gets a finding. */
export function withReasonForSdown(
  finding: DraftFinding,
  view: LogView,
  { master, host, episodes }: LogIncident,
  allFacts: Facts,
): DraftFinding[] {
  const down = episodes.flatMap(({ events }) => events).find(({ event }) => /^\+[so]down$/.test(event));
  if (down === undefined) return [finding];
  const address = view.logs.nodes.find(({ name }) => name === host)?.addresses[0] ?? host;
  const notes = symptomNotes(
    { id: 'master-down', observer: down.node, address, name: master, times: [down.t] },
    allFacts,
  );
  const { diagnosis, verdict, steps, follows, fixes, candidateTitles } = notes;
  // A shutdown that a failover makes up for is routine, so it is a step and no finding.
  const shutdown = notes.facts.find(({ kind }) => kind === 'shut-down');
  if (shutdown !== undefined && diagnosis.isConfirmed) {
    const isRepeated = ({ at, node, event }: Step) =>
      event === 'shutdown-requested' && at === shutdown.t && node === shutdown.node;
    const own = finding.steps.filter((each) => !isRepeated(each));
    const because = 'another program stopped it, which is no crash';
    const all = sortSteps([{ ...factStep(shutdown), because }, ...own]);
    return [{ diagnosis, ...finding, steps: all }];
  }
  if (notes.isToldElsewhere) return [{ diagnosis, ...finding }];
  if (verdict !== null) {
    const cause: DraftFinding = {
      kind: 'cause',
      subject: host,
      title: `${verdict} (about ${host})`,
      at: down.t,
      until: finding.until,
      steps: [eventStep(view, down)!, ...steps],
      ahead: null,
      causes: diagnosis.candidates,
      diagnosis,
      follows: diagnosis.facts.some(({ kind }) => kind === 'demoted')
        ? [DEMOTED_IS_DOWN, ...follows]
        : follows,
      toChange: fixes,
      unknown: [],
      // Why no failover followed matters more.
      ...(finding.kind !== 'failover' && finding.until === null && { isMinor: true }),
    };
    return [cause, finding.kind === 'failover' ? { diagnosis, ...finding } : finding];
  }
  const remaining =
    candidateTitles.length === 0 || (candidateTitles.length > MAX_LISTED && diagnosis.question !== null)
      ? ''
      : `. ${capitalize(candidateTitles.join('; or '))}; or it gave Sentinel only errors`;
  const request = diagnosis.question === null ? '' : `. To settle it, add ${diagnosis.question}`;
  const why = { text: `why ${host} was marked as down${remaining}${request}`, diagnosis };
  const unknown = finding.kind === 'failover' ? [why, ...finding.unknown] : [...finding.unknown, why];
  const hasEnded = ['log-ends', 'port-closed'].every((kind) =>
    diagnosis.facts.some((each) => each.kind === kind),
  );
  const ending = `${host} refused connections and logged no shutdown, so it was probably killed, unless its log is cut off`;
  return [
    {
      diagnosis,
      ...finding,
      steps: [...finding.steps, ...steps.filter(({ at }) => at === null)],
      ...(hasEnded && { follows: [ending, ...(finding.follows ?? [])] }),
      unknown,
    },
  ];
}
