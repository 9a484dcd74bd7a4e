import { about, oncePerMessage, saidOf } from '../reading.ts';
import type { PlayedRule } from '../rule.ts';
import { missing, refusedIn } from '../starting.ts';

export const badDirective: PlayedRule = {
  id: 'bad-directive',
  severity: 'error',
  when: 'A line that the server refuses: an unknown word, a wrong unit, a comment after a value.',
  costs: 'The server does not start.',
  fix: 'Write the line as the server wants it.',
  source: 'loadServerConfigFromString, sentinelHandleConfiguration',
  find: (context) =>
    about(oncePerMessage(saidOf(context, 'bad-directive')), missing(context, refusedIn(context))),
};
