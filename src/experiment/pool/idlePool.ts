/** Keeps a pool's processes for the next search, because a new process needs seconds to warm up. */

import type { ProcessPool } from './processPool.ts';

/** Long enough for the work that a command does between two searches. */
const IDLE_TIMEOUT_MS = 30_000;

/** After `beforeExit`, Node still waits for the killed processes. `process.exit` emits only `exit`. */
const EXIT_EVENTS = ['beforeExit', 'exit'];

let idle: { readonly pool: ProcessPool; readonly timer: NodeJS.Timeout } | null = null;

function take(): ProcessPool | null {
  if (idle === null) return null;
  const { pool, timer } = idle;
  idle = null;
  clearTimeout(timer);
  for (const event of EXIT_EVENTS) process.off(event, closeIdlePool);
  pool.ref();
  return pool;
}

function closeIdlePool(): void {
  take()?.close();
}

/** The pool is closed if nothing takes it in time, and when this process exits. */
export function keepIdlePool(pool: ProcessPool): void {
  closeIdlePool();
  pool.dropQueuedTasks();
  pool.unref();
  idle = { pool, timer: setTimeout(closeIdlePool, IDLE_TIMEOUT_MS).unref() };
  for (const event of EXIT_EVENTS) process.on(event, closeIdlePool);
}

/** Null unless the idle pool has this module and size. */
export function takeIdlePool(module: URL, maxProcesses: number): ProcessPool | null {
  if (idle?.pool.module.href !== module.href || idle.pool.maxProcesses !== maxProcesses) return null;
  return take();
}
