/** Reads what tools of a host print: DNS lookups, and the OOM kills in the kernel's log or a container's state. */

import type { LiveState } from '../../../domain/liveState/liveState.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';

type NameLookup = NonNullable<LiveState['lookups']>[number];
type OomKill = NonNullable<LiveState['kernelLog']>['oomKills'][number];

const LOOKUP = /(?:^|[$#>] |-- |exec \S+ )(?:time )?(?:getent a?hosts\w*|nslookup) +([\w.-]+)$/;
const ADDRESS_LINE = /^(?:(?:\d+\.){3}\d+|[\da-f]*:[\da-f:]+) +\S|^Name:\s/;
/** As bash and BusyBox print it, and as zsh and GNU time do. */
const DURATION =
  /^real\s+(?:(\d+)m ?)?(\d+[.,]\d+)s?$|(?:\bcpu|system) (?:(\d+):)?(\d+[.,]\d+)(?: total$|elapsed)/;
const KERNEL_COMMAND = /(?:^|[$#] )(?:sudo )?(?:dmesg|journalctl -k)(?: +[-|].*)?$/;
const KERNEL_LINE = /^\[ *\d+\.\d{6}\] |^\[\w{3} \w{3} +\d+ [\d:]{8} \d{4}\] |\bkernel: /;
const OOM_KILL =
  /\bKill(?:ed)? process \d+ \(([\w.:/-]{1,15})\)?|\boom-kill:.*\btask=([\w.:/-]{1,15})|\bReason: +OOMKilled|"OOMKilled": true/;
const MAX_ITEMS = 100;
const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';
/** As dmesg -T and syslog, kubectl describe, and ISO 8601 write it. */
const DATES = [
  /(?<month>[A-Z][a-z]{2}) +(?<day>\d\d?) (?<time>\d\d:\d\d:\d\d)/,
  /(?<day>\d\d) (?<month>[A-Z][a-z]{2}) \d{4} (?<time>\d\d:\d\d:\d\d)/,
  /\d{4}-(?<month>\d\d)-(?<day>\d\d)[T ](?<time>\d\d:\d\d:\d\d)/,
];
/** The state of a container has the time of its end within this many lines after the reason. */
const STATE_LINES = 8;
const OTHER_END = /^Reason: +Error$|^"OOMKilled": false/;

function timeIn(text: string): string | null {
  const {
    month = '',
    day = '',
    time,
  } = DATES.map((pattern) => pattern.exec(text)?.groups).find(Boolean) ?? {};
  const number = Number(month) || MONTHS.indexOf(month) / 3 + 1;
  return time === undefined || !Number.isInteger(number)
    ? null
    : `${String(number).padStart(2, '0')}-${day.padStart(2, '0')}T${time}`;
}

export class HostOutputReader {
  readonly lookups: NameLookup[] = [];
  /** Null if there is no output of the kernel. */
  oomKills: OomKill[] | null = null;
  isConclusive = false;
  private isInLookup = false;

  /** Whether the line is such output, or the command for it. */
  read(text: string, file: string, line: number): boolean {
    const last = this.oomKills?.at(-1);
    if (last?.file === file && line - last.line < STATE_LINES && /^"?Finished(?:At")?:/.test(text)) {
      this.oomKills!.splice(-1, 1, { ...last, time: timeIn(text) });
      return true;
    }

    const kill = OOM_KILL.exec(text);
    if (kill !== null || KERNEL_COMMAND.test(text) || KERNEL_LINE.test(text) || OTHER_END.test(text))
      this.isConclusive = true;
    else if (text.startsWith('dmesg: ')) this.isConclusive = false;
    else if (!text.startsWith('Restart Count:')) return this.readLookup(text, file, line);
    this.oomKills ??= [];
    if (kill !== null && this.oomKills.length < MAX_ITEMS)
      this.oomKills.push({
        process: kill[1] ?? kill[2] ?? '',
        text: kill[0].replace(/(?<=^oom-kill:).*(?=task=)/, OMITTED),
        time: timeIn(text),
        file,
        line,
      });
    return true;
  }

  private readLookup(text: string, file: string, line: number): boolean {
    const host = LOOKUP.exec(text)?.[1];
    const duration = DURATION.exec(text);
    // The output of `time` alone is the answer to the question for it.
    const isBare = !this.isInLookup && duration !== null && line <= 3;
    if ((host !== undefined || isBare) && this.lookups.length < MAX_ITEMS) {
      this.lookups.push({
        host: host ?? 'the name',
        isResolved: isBare && line > 2,
        durationMs: null,
        file,
        line,
      });
      this.isInLookup = true;
    }
    if (!this.isInLookup) return false;
    const last = this.lookups.length - 1;
    if (duration !== null) {
      const [minutes = '0', seconds = '0'] =
        duration[2] === undefined ? duration.slice(3) : duration.slice(1);
      const durationMs = Math.round((Number(minutes) * 60 + Number(seconds.replace(',', '.'))) * 1000);
      this.lookups[last] = { ...this.lookups[last]!, durationMs };
    } else if (ADDRESS_LINE.test(text)) this.lookups[last] = { ...this.lookups[last]!, isResolved: true };
    else
      this.isInLookup = host !== undefined || /^(?:user|sys|Server:|Address|Non-auth|\*\* server)/.test(text);
    return this.isInLookup;
  }
}
