/**
 * A condition under which a property is checked. A check may skip a case only through a precondition that its
 * property declares.
 */

export interface PreconditionText {
  /** Identifier in kebab-case. */
  readonly name: string;
  /** One or more whole sentences. */
  readonly text: string;
}

export interface Precondition<Subject extends unknown[]> extends PreconditionText {
  holds(...subject: Subject): boolean;
}

/** A precondition of a time limit. The limit counts only from when the precondition began to hold. */
export interface TimedPrecondition<Subject extends unknown[]> extends PreconditionText {
  /**
   * When it began to hold, in milliseconds after time zero. Infinite, or in the future, while it does not
   * hold.
   */
  sinceMs(...subject: Subject): number;
}
