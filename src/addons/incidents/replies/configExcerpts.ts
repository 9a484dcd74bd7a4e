/** Finds config files, or parts of them, and command lines of servers in a text. */

import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import { introducedIn, toRedisDirectiveName } from '../../../domain/deployment/versions/versionSupport.ts';
import type { ConfigDirective, ConfigExcerpt } from '../../../domain/liveState/liveState.ts';
import { LIMITS } from '../../../util/limits.ts';

const SENTINEL_DIRECTIVE =
  /^sentinel +(?:monitor +\S+ +\S+ +\S+ +\S+|myid +[\da-f]{40}|(?:known-\w+|rename-command) .*|[a-z]+(?:-[a-z]+)+(?: +\S+){1,2})$/i;
/** Directives that are also words with which a sentence or a command begins. */
const STRICT_ARGUMENTS: Readonly<Record<string, RegExp>> = {
  port: /^\S*\d+\S*$/,
  bind: /^(?:(?:\S*[\d.:*$]\S*|localhost) ?)+$/,
  save: /^(?:""|''|[\d ]+)$/,
  replicaof: /^\S+ \S*[\d$]\S*$/,
  slaveof: /^\S+ \S*[\d$]\S*$/,
  user: /^\S+ (?:on|off)\b/,
  'client-output-buffer-limit': /./,
  'latency-tracking-info-percentiles': /./,
  'oom-score-adj-values': /./,
  loadmodule: /./,
  'rename-command': /^\S+ \S+$/,
};
const COMMAND_LINE = /\b(?:redis|valkey)-(?:server|sentinel)\b.*? (--[a-z].*)/;

const wordsOf = (text: string) => text.split(/\s+/).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));

function isDirective(text: string): boolean {
  const [, first = '', rest = ''] = /^([a-zA-Z][\w-]+)\s+(.*)$/.exec(text) ?? [];
  const name = first.toLowerCase();
  if (name === 'sentinel') return SENTINEL_DIRECTIVE.test(text);
  if (Object.hasOwn(STRICT_ARGUMENTS, name)) return STRICT_ARGUMENTS[name]!.test(rest);
  const isKnown = canonicalDirective(name) !== null || introducedIn('redis.conf', name) !== null;
  return isKnown && /^(?:\S+|".*"|<.*>)$/.test(rest);
}

export class ConfigReader {
  private readonly blocks: { readonly file: string; readonly directives: ConfigDirective[] }[] = [];
  private isOpen = false;
  private count = 0;

  /** Whether the line is a directive, or a comment between directives. */
  read(text: string, file: string, line: number): boolean {
    const options = COMMAND_LINE.exec(text)?.[1]?.replace(/["'\]]+$/, '');
    const directives = (options?.split(/(?:^| )--/) ?? [text]).filter(isDirective);
    if (directives.length === 0) {
      this.isOpen &&= text.startsWith('#') && !/\.conf\W*$/.test(text);
      return this.isOpen;
    }
    if (this.count++ > LIMITS.confLines) return true;
    const last = this.blocks.at(-1);
    const isNextFile = /^port /.test(text) && last?.directives.some(({ words }) => words[0] === 'port');
    // A .conf file is one configuration, whatever unknown lines it has.
    if (
      !(this.isOpen || file.endsWith('.conf')) ||
      last?.file !== file ||
      isNextFile ||
      options !== undefined
    )
      this.blocks.push({ file, directives: [] });
    for (const directive of directives) {
      const [first, ...rest] = wordsOf(directive.trim());
      const name = toRedisDirectiveName(first!.toLowerCase());
      const words =
        name === 'sentinel'
          ? [`sentinel ${toRedisDirectiveName(rest[0]!.toLowerCase())}`, ...rest.slice(1)]
          : [name, ...rest];
      this.blocks.at(-1)!.directives.push({ words, line });
    }
    this.isOpen = options === undefined;
    return true;
  }

  excerpts(): ConfigExcerpt[] {
    return this.blocks.map(({ file, directives }) => ({
      file,
      directives,
      isSentinel: directives.some(({ words }) => /^sentinel |^port 26379$/.test(words.join(' '))),
    }));
  }
}
