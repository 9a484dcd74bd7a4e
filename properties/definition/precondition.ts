/** What must be true for a property to be checked. A check may leave a case out only by asking one that its property declares. */

export interface PreconditionText {
  /** Identifier in kebab-case. */
  readonly name: string;
  /** One or more whole sentences. */
  readonly text: string;
}

export interface Precondition<Subject extends unknown[]> extends PreconditionText {
  holds(...subject: Subject): boolean;
}

/** For a time limit, which counts only from when the precondition began to hold. */
export interface TimedPrecondition<Subject extends unknown[]> extends PreconditionText {
  /** In milliseconds after time zero. Infinite, or in the future, while it does not hold. */
  sinceMs(...subject: Subject): number;
}
