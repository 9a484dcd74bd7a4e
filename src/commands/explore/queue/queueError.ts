/** The job queue cannot be used. The message tells the user how to fix the problem. */
export class QueueError extends Error {
  override readonly name = 'QueueError';
}

/** The user stopped the command before the queue answered. */
export class QueueInterruptedError extends QueueError {}
