import type { RedisState } from '../../../models/redis/state.ts';
import type { PropertyScope } from '../../definition/defineProperty.ts';
import { type ServerRecord, serverRecordsOf } from '../../records/serverRecord.ts';

/** Null while the server is down or starting. */
export const stateOf = ({ process }: ServerRecord): RedisState | null => process.state as RedisState | null;

/**
 * Combines checks into one that calls each of them once for each server, so that they can keep per-server
 * state in local variables.
 */
export function onEachServer(
  ...checks: readonly ((scope: PropertyScope, server: ServerRecord) => void)[]
): (scope: PropertyScope) => void {
  return (scope) => {
    for (const server of serverRecordsOf(scope)) for (const check of checks) check(scope, server);
  };
}
