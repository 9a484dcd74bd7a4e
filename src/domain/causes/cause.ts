/** An entry in the table of known causes, which serves real logs and simulated runs alike. */

import { withoutFullStop } from '../../util/text/format.ts';
import type { FactKind } from './facts.ts';
import type { ManualRepair } from './manualRepairs.ts';
import type { SymptomId } from './symptoms.ts';

export interface Cause {
  readonly id: string;
  /** A clause that names the cause. */
  readonly title: string;
  /** What happens, and what it can and cannot explain. */
  readonly meaning: string;
  /** May contain the placeholders of `withNames`. */
  readonly fix: string;
  /** Replaces a `fix` that can destroy data or state, until the evidence proves the cause. */
  readonly cautiousFix?: string;
  /** The commands that `fix` and `cautiousFix` advise. */
  readonly repair?: ManualRepair;
  readonly cautiousRepair?: ManualRepair;
  /** What to change in the files, if `fix` is about a cluster that has already failed. */
  readonly prevention?: string;
  /** The symptoms for which it is a candidate. */
  readonly symptoms?: readonly SymptomId[];
  /** Symptoms that it explains once it is confirmed, but that rarely are all it shows. */
  readonly sideEffects?: readonly SymptomId[];
  /** Together with a symptom, each of these facts proves it. */
  readonly confirmedBy?: readonly FactKind[];
  /** All facts of one of these lists together make it likely. */
  readonly likelyIf?: readonly (readonly FactKind[])[];
  /** The answers that it usually gives. Other causes give them too. */
  readonly typicalFacts?: readonly FactKind[];
  /** With any of these facts, it does not explain the symptom. */
  readonly excludedBy?: readonly FactKind[];
  /** Set if it is listed before the other candidates. */
  readonly isCommon?: true;
  /** Why there is no scenario `examples/causes/<id>.yaml`. Absent if there is one. */
  readonly notSimulated?: string;
}

/** The values for the placeholders in a fix or a question. */
export interface CauseNames {
  /** The name under which the Sentinels monitor the master. */
  readonly name?: string | undefined;
  /** The node that is master. */
  readonly master?: string | undefined;
  /** The node that noticed the problem. */
  readonly observer?: string | undefined;
  readonly host?: string | undefined;
  readonly port?: string | undefined;
}

const UNKNOWN_NAMES = {
  name: 'NAME',
  master: 'the master',
  observer: 'the node',
  host: 'HOST',
  port: 'PORT',
};

/** Fills in placeholders such as `<master>`. An unknown value becomes a general word. */
export function withNames(text: string, names: CauseNames = {}): string {
  return text.replaceAll(
    /<(name|master|observer|host|port)>/g,
    (_, key: keyof CauseNames) => names[key] || UNKNOWN_NAMES[key],
  );
}

/** The fix as a clause: in lower case and without its full stop. */
export function fixClauseOf({ fix }: Pick<Cause, 'fix'>): string {
  return withNames(withoutFullStop(fix[0]!.toLowerCase() + fix.slice(1)));
}
