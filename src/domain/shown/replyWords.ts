/** The words of Redis's replies, such as those that a proxy's health check expects. */

import { isRedisWord } from './commandSyntax.ts';

const REPLY_WORDS: ReadonlySet<string> = new Set(
  `ok pong err noauth wrongpass masterdown loading master masters slave slaves primary replica replicas sentinel
  sentinels role link status up down connected connecting disconnected online offline state offset lag host ip port
  sync in progress last io seconds ago repl rdb aof bgsave enabled flags name runid uptime version mode standalone
  usable reached reachable quorum noquorum nogoodslave inprog true false none yes no`.split(/\s+/),
);

export const isReplyWord = (word: string): boolean =>
  REPLY_WORDS.has(word.toLowerCase()) || isRedisWord(word);
