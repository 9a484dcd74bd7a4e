import { existsSync, readFileSync } from 'node:fs';

const STAT_FILE = '/proc/self/stat';
const TICKS_PER_SECOND = 100;

/** The processor time of this process. On Linux it includes the child processes that have ended. */
export function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  const ownSeconds = (user + system) / 1e6;
  if (!existsSync(STAT_FILE)) return ownSeconds;
  // The name of the process, in parentheses, may contain spaces. See proc_pid_stat(5) for the fields after it.
  const fields = readFileSync(STAT_FILE, 'utf8').split(') ').at(-1).split(' ');
  const [childUserTicks, childSystemTicks] = fields.slice(13, 15).map(Number);
  return ownSeconds + (childUserTicks + childSystemTicks) / TICKS_PER_SECOND;
}
