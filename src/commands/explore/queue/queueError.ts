import { EnvironmentError } from '../../../util/environmentError.ts';

/** The job queue cannot be used. The message tells the user how to fix the problem. */
export class QueueError extends EnvironmentError {
  override readonly name = 'QueueError';
}
