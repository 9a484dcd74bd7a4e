import { describe, expect, test } from 'vitest';
import { copiedBytes } from '../../../models/redis/copyOnWrite.ts';
import { RedisLab } from '../../support/redisLab.ts';

/** A server in the middle of BGSAVE, with values of 100 bytes. */
function saving(keys: number): RedisLab {
  const dataset = { keys, valueBytes: 100 };
  const lab = new RedisLab({ r1: ['save ""'] }, { dataset, machine: { rdbBytesPerSecond: 1_000_000 } });
  lab.ask('r1', 'BGSAVE');
  return lab;
}

describe('copy-on-write', () => {
  /** `rdb_last_cow_size` of a real 7.0.15 after so many SETs of random keys during the save. */
  test.each([
    [100_000, 100, 1_769_472],
    [100_000, 1000, 8_605_696],
    [100_000, 5000, 16_416_768],
    [100_000, 30_000, 18_186_240],
    [500_000, 1000, 11_825_152],
    [500_000, 10_000, 59_650_048],
  ])(
    '1 master with %i keys, of which %i change during a save: about as much is copied as in Redis',
    (keys, changes, real) => {
      const { persistence, child, ...state } = saving(keys).state('r1');
      const changed = { ...persistence, dirty: child!.dirtyAtFork + changes };
      const copied = copiedBytes({ ...state, child, persistence: changed }, child!);
      expect(Math.abs(copied / real - 1)).toBeLessThan(1 / 4);
    },
  );

  test('1 master: what a save has cost stays known, and the next one counts anew', () => {
    const lab = saving(10_000);
    lab.world.logs = [];
    for (let key = 0; key < 500; key++) lab.ask('r1', `SET key:${key} x`);
    const { child } = lab.state('r1');
    const during = copiedBytes(lab.state('r1'), child!);
    lab.run(3);
    expect(lab.state('r1').child).toBeNull();
    expect(lab.state('r1').persistence.rdbCopiedBytes).toBe(during);
    lab.ask('r1', 'BGSAVE');
    lab.run(3);
    expect(lab.state('r1').persistence.rdbCopiedBytes).toBe(262_144);
    expect(lab.state('r1').persistence.aofCopiedBytes).toBe(0);
  });
});
