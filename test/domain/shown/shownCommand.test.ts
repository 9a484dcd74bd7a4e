import { describe, expect, it } from 'vitest';
import { commandNames } from '../../../models/renaming.ts';
import { shownCliArgs } from '../../../src/domain/redis-cli/shownArgs.ts';
import { shownCommand, shownLine } from '../../../src/domain/shown/shownCommand.ts';
import { splitRedisArgs } from '../../../src/util/text/redisCliQuoting.ts';

const shown = (line: string): string => shownLine(shownCliArgs(splitRedisArgs(line)!));

describe('the shown form of a command', () => {
  it.each([
    'SENTINEL failover mymaster',
    'SENTINEL SET mymaster down-after-milliseconds 5000 quorum 2',
    'SENTINEL CONFIG SET resolve-hostnames yes',
    'SENTINEL MONITOR mymaster 10.0.0.1 6379 2',
    'CONFIG SET maxmemory 100mb appendonly yes save "60 1" masteruser app',
    'CONFIG SET requirepass ""',
    'CONFIG SET maxmemory-policy allkeys-lr',
    'CONFIG GET requirepass',
    'REPLICAOF NO ONE',
    'REPLICAOF redis-2 6379',
    'CLIENT KILL TYPE normal',
    'FAILOVER TO redis-2 6379 TIMEOUT 500',
    'ACL SETUSER app on ~cache:* +@read -config|set',
    'DEBUG SLEEP 30',
    'DEL a b',
    '-h redis-1 -p 26379 --raw INFO replication',
  ])('keeps %s', (line) => expect(shown(line)).toBe(line));

  it.each([
    ['AUTH plum', 'AUTH ******'],
    ['AUTH app master', 'AUTH app ******'],
    ['HELLO 3 AUTH app 4711', 'HELLO 3 AUTH app ******'],
    ['CONFIG SET requirepass 4711 maxmemory plum', 'CONFIG SET requirepass ****** maxmemory …'],
    ['CONFIG SET plum 4711', 'CONFIG SET …'],
    ['CONFIG SET proc-title-template plum', 'CONFIG SET proc-title-template …'],
    ['SENTINEL SET m rename-command CONFIG plum', 'SENTINEL SET m rename-command …'],
    ['ACL SETUSER app >plum pear +fig', 'ACL SETUSER app >****** ****** …'],
    ['SET token token EX 4711', 'SET token …'],
    ['MSET a plum b get', 'MSET a … b …'],
    ['EVAL plum 1 key 4711', 'EVAL … key …'],
    ['XREAD COUNT 2 STREAMS s 0', 'XREAD … s …'],
    ['PUBLISH news plum', 'PUBLISH news …'],
    ['AUHT plum', 'AUHT …'],
    ['sentinel failovr plum', 'sentinel failovr …'],
    ['CONFIG SET apendonly plum', 'CONFIG SET apendonly …'],
    ['ECHO plum', 'ECHO …'],
    ['GET plum pear', 'GET …'],
    ['plum 4711 /srv/pear', '…'],
    ['REPLICAOF plum pear', 'REPLICAOF …'],
    ['-a plum -u redis://app:p@ss@redis-1:6379 PING', '-a ****** -u redis://******@redis-1:6379 PING'],
    ['-u redis://app:plum PING', '-u … PING'],
    ['--plum pear GET fig', '…'],
    ['-p plum PING', '-p … PING'],
  ])('shows %s as %s', (line, expected) => expect(shown(line)).toBe(expected));

  it('gives a renamed command its original name', () => {
    const names = commandNames([['CONFIG', 'plum']]);
    expect(shownCommand(['plum', 'SET', 'masterauth', 'pear'], names)).toEqual([
      'CONFIG',
      'SET',
      'masterauth',
      '******',
    ]);
  });
});
