/** Runs the command line in this process, so that a measurement pays for one warm-up only. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCli } from '../../../test/support/cli.ts';

export const scratch = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
process.on('exit', () => rmSync(scratch, { recursive: true }));

export async function timed(
  args: readonly string[],
): Promise<{ status: number; out: string; cpuMs: number }> {
  const start = process.cpuUsage();
  const { status, out, err } = await runCli([...args, '--workers', '1', '--out', join(scratch, 'found')]);
  if (status > 1) throw new Error(`${args.join(' ')}: ${err}`);
  return { status, out, cpuMs: process.cpuUsage(start).user / 1000 };
}

export const printRow = (...cells: readonly unknown[]): unknown =>
  process.stdout.write(`${cells.join(' | ')}\n`);

/** `SEEDS=1` gives a quicker measurement. */
export const SEED_COUNT = Number(process.env.SEEDS ?? 5);
