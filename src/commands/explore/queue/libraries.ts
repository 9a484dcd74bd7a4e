/**
 * Loads BullMQ and ioredis on demand, so that only users of the queue need them. The ranges in package.json
 * also accept older majors, because npm refuses to install a package beside an optional peer that is out of range.
 */
import { createRequire } from 'node:module';
import type { Redis as RedisClient } from 'ioredis';
import { QueueError } from './queueError.ts';

const PACKAGES = ['bullmq', 'ioredis'];
const OLDEST_MAJOR = 5;

/** Null if the package does not show its version, or is not installed. */
function installedVersion(name: string): string | null {
  try {
    return createRequire(import.meta.url)(`${name}/package.json`).version;
  } catch {
    return null;
  }
}

export async function importQueueLibraries() {
  for (const name of PACKAGES) {
    const version = installedVersion(name);
    if (version === null || Number.parseInt(version, 10) >= OLDEST_MAJOR) continue;
    throw new QueueError(
      `A study on several hosts needs ${name} ${OLDEST_MAJOR} or newer, but ${version} is installed.\n` +
        `Fix: upgrade ${name}, or install sentinelsim in a folder of its own.`,
    );
  }
  try {
    // Early releases of ioredis 5 have only the default export.
    const Redis = (await import('ioredis')).default as unknown as typeof RedisClient;
    return { bullmq: await import('bullmq'), Redis };
  } catch {
    throw new QueueError(
      `A study on several hosts needs two more packages:\n  npm install ${PACKAGES.join(' ')}`,
    );
  }
}
