/** A queue cannot be used as asked; the text says what to do. */
export class QueueError extends Error {
  override readonly name = 'QueueError';
}
