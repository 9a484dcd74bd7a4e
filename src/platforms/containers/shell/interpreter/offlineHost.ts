import type { Container } from '../../container.ts';
import { Jump } from '../common/shellErrors.ts';
import { FIRST_START_S } from '../durations.ts';
import { execResult } from '../execResult.ts';
import type { ScriptHost } from '../scriptHost.ts';
import { onStatement } from './interpreter.ts';

const MAX_STATEMENTS = 50_000;
const FIRST_JOB_PID = 100;

/** AclContext without a network, servers or time. A background job runs to its end at once. */
export function offlineHost(container: Container, unsimulated: ScriptHost['unsimulated']): ScriptHost {
  const statuses: number[] = [];
  let statements = 0;
  const stop = async (): Promise<never> => {
    await unsimulated('it loops without waiting');
    throw new Jump('exit', 1);
  };
  return {
    container,
    elapsedUs: 0,
    withFiles: async (use) => use(),
    sleep: async () => {},
    unixTimeUs: async () => FIRST_START_S * 1e6,
    addressesOf: async () => [],
    namesOf: async () => [],
    ownAddress: async () => container.address,
    ownFullName: async () => container.fullName,
    query: async () => ({ replies: [], failure: 'refused' }),
    serve: async () => execResult(),
    startJob: async (_, run) => FIRST_JOB_PID + statuses.push((await run()).exitCode) - 1,
    wait: async (_, pids) => execResult('', statuses[Number(pids.at(-1)) - FIRST_JOB_PID]),
    signal: async () => false,
    takeTerm: async () => false,
    endsLoop: () => false,
    log: () => {},
    unsimulated,
    watch: (interpreter) => onStatement(interpreter, () => (++statements > MAX_STATEMENTS ? stop() : null)),
  };
}
