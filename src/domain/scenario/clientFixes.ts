/** The changes to a client that may shorten its waits. */
import { mergeOptions } from '../clients/libraryChoice.ts';
import type { LibraryAdvice } from '../clients/libraryProfile.ts';
import { adviceFor, evidenceFor, formatLibraryOptions, recommendedFirst } from '../clients/optionFixes.ts';
import type { ClientPlan } from './scenario.ts';

interface ClientFix {
  readonly text: string;
  /** The client with the change applied. */
  readonly client: ClientPlan;
  /** Absent for the generic client, which stands for no real library. */
  readonly evidence?: LibraryAdvice['evidence'];
}

/**
 * Returns a copy of the client for each change that may shorten its waits, with a description of the change.
 */
export function clientFixesOf(client: ClientPlan): ClientFix[] {
  const { library, readsUs, task } = client;
  if (library === undefined) return builtInClientFixes(client);
  const advice = adviceFor(library);
  const command = readsUs === null ? (task?.command ?? 'SET') : 'GET';
  const fixes = advice.byCommand?.[command] ?? recommendedFirst(advice);
  return fixes.map((options) => ({
    text: formatLibraryOptions(library, options).join(', '),
    evidence: command === 'SET' ? evidenceFor(library, options) : 'read from source',
    client: { ...client, library: { ...library, options: mergeOptions(library.options, options) } },
  }));
}

/**
 * Returns the fixes for the simulator's built-in client. Its reply timeout starts only after BLPOP's own
 * timeout has passed, so the fix for `BLPOP key 0` sets both timeouts.
 */
function builtInClientFixes(client: ClientPlan): ClientFix[] {
  const { task, timeoutUs } = client;
  if (task?.command === 'BLPOP' && task.timeoutMs === 0) {
    const text = 'a 5 s BLPOP timeout and a 1 s reply timeout';
    return [{ text, client: { ...client, timeoutUs: 1_000_000, task: { ...task, timeoutMs: 5000 } } }];
  }
  const text = 'a 1 s reply timeout';
  return timeoutUs === null ? [{ text, client: { ...client, timeoutUs: 1_000_000 } }] : [];
}
