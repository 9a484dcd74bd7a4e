/** Keeps a pool's processes for the next search, because a new process needs seconds to warm up. */

import type { ProcessPool } from './processPool.ts';

/** Long enough for the work that a command does between two searches. */
const IDLE_TIMEOUT_MS = 30_000;

let idle: { readonly pool: ProcessPool; readonly timer: NodeJS.Timeout } | null = null;

function take(): ProcessPool | null {
  if (idle === null) return null;
  const { pool, timer } = idle;
  idle = null;
  clearTimeout(timer);
  process.off('exit', closeIdlePool);
  return pool;
}

function closeIdlePool(): void {
  take()?.close();
}

/** The pool is closed if nothing takes it in time, and when this process exits. */
export function keepIdlePool(pool: ProcessPool): void {
  closeIdlePool();
  pool.unref();
  idle = { pool, timer: setTimeout(closeIdlePool, IDLE_TIMEOUT_MS).unref() };
  process.on('exit', closeIdlePool);
}

/** Null unless the idle pool has this module and size. */
export function takeIdlePool(module: URL, maxProcesses: number): ProcessPool | null {
  if (idle?.pool.module.href !== module.href || idle.pool.maxProcesses !== maxProcesses) return null;
  idle.pool.ref();
  return take();
}
