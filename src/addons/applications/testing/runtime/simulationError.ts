/** The errors that end a run because of how the test is written. */

/** The test did something that a simulation cannot do, or did not finish. */
export class SimulationError extends Error {
  override readonly name = 'SimulationError';
}

/** The first frames are this package's and Node's, so the default of ten may not reach the caller. */
function errorWithLongStack(message: string): SimulationError {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 30;
  const error = new SimulationError(message);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** Create it where the work starts, so that its stack leads to the caller. */
export function realWorkError(work: string, note = ''): SimulationError {
  return errorWithLongStack(
    `Simulated code started real work, which would race the virtual clock: ${work}.\n` +
      `Fix: wrap the call in cluster.outside(() => ...), which stops the clock until it is done.${note}`,
  );
}

/** Real work asked for a server that listens only in the simulation. */
export function simulatedServerError(target: string): SimulationError {
  return errorWithLongStack(
    `${target} is a server that the body started, so it listens only in the simulation.\n` +
      'Fix: send the request from the body, without cluster.outside().',
  );
}

/** Code with real sockets asked for a simulated node. `run` is the test that the code belongs to, if any. */
export function outsideAccessError(target: string, run?: { readonly isOver: boolean }): SimulationError {
  const error = (reason: string, fix: string) =>
    errorWithLongStack(`${target} is the address of a simulated node, but ${reason}.\nFix: ${fix}.`);
  if (run === undefined)
    return error(
      'this code runs outside the simulation',
      'create and use the client inside the withCluster() body, or import its module with cluster.load()',
    );
  if (run.isOver)
    return error(
      'this client belongs to a simulation that has ended',
      'create and use a client inside each withCluster() body',
    );
  return error(
    'a client cannot connect or reconnect in cluster.outside(), where the network is real',
    'await a command, such as PING, before cluster.outside(), or call that code directly from the body',
  );
}

const RUNTIME_FRAME = /node:|<anonymous>\)?$|node_modules[\\/](@?vitest|vite|birpc|@?jest|tsx)/;

/**
 * Call it in an `init` hook. Null if only Node or the test runner is at work: they pass on console output in the
 * context of the code that wrote it.
 */
export function wokenError(): SimulationError | null {
  const error = errorWithLongStack(
    'Simulated code awaited something outside the simulation, while the virtual clock went on.\n' +
      'Fix: await it inside cluster.outside(() => ...); for import(), use cluster.load(() => import(...)).',
  );
  const frames = (error.stack ?? '').split('\n');
  const callers = frames.slice(frames.findIndex((frame) => frame.includes('node:internal')));
  return callers.every((frame) => RUNTIME_FRAME.test(frame) || frame.includes('at async ')) ? null : error;
}
