import { describe, expect, it } from 'vitest';
import { FAULT_KINDS } from '../../../src/experiment/arbitraries/kinds.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { readArguments } from '../../../src/ui/cli/arguments/arguments.ts';
import type { TestRequest } from '../../../src/ui/cli/arguments/testArguments.ts';
import { planOf } from '../../../src/ui/cli/testPlan.ts';

const base = prepare('examples/redis-ha');

function planFor(...words: string[]) {
  return planOf(readArguments(['test', base.path, ...words]) as TestRequest, base);
}

function kindsFor(...words: string[]): readonly string[] {
  const { space } = planFor(...words);
  return space.kind === 'around' ? space.kinds : [];
}

const lawsFor = (...words: string[]) => planFor(...words).properties.map(({ name }) => name);

describe('the faults of a search', () => {
  it('are single ones unless the search is for laws, or faults or their number are given', () => {
    expect(planFor().space.kind).toBe('single');
    expect(planFor('--require', 'failover within 10s').space.kind).toBe('single');
    for (const words of [['--laws'], ['--faults', 'crash'], ['--max-faults', '2']]) {
      expect(planFor(...words).space.kind).toBe('around');
    }
  });

  it('are of every kind for laws, and not those that operators type for a deployment', () => {
    expect(kindsFor('--laws')).toEqual(FAULT_KINDS);
    const accidents = kindsFor('--max-faults', '2');
    expect(accidents).toEqual(expect.arrayContaining(['kill-master', 'pause', 'isolate', 'clock', 'disk']));
    for (const typed of kindsFor('--faults', 'operator')) expect(accidents).not.toContain(typed);
    expect(accidents).not.toContain('failover');
  });

  it('are those that are named, each once', () => {
    expect(kindsFor('--faults', 'pause, crash,kill')).toEqual(['pause', 'kill-master', 'kill', 'power-off']);
    expect(kindsFor('--faults', 'none')).toEqual([]);
  });

  it.each(FAULT_KINDS)('can be %s alone', (kind) => {
    expect(kindsFor('--faults', kind)).toEqual([kind]);
  });
});

describe('the laws of a search', () => {
  it('are none unless they are asked for: then those that a real Sentinel keeps, or the named ones', () => {
    expect(lawsFor()).toEqual([]);
    expect(planFor().questions).toContain('takes-over');
    expect(planFor('--laws').questions).toEqual([]);
    expect(lawsFor('--laws')).toContain('one-leader-an-epoch');
    expect(lawsFor('--laws')).not.toContain('no-lost-write');
    expect(lawsFor('--property', 'no-lost-write')).toEqual(['no-lost-write']);
    expect(lawsFor('--require', 'no failover')).toEqual([]);
  });

  it('and the requirements are each judged once', () => {
    const twice = ['--require', 'no failover', '--require', 'no failover', '--property', 'epochs-grow'];
    const plan = planFor(...twice, '--property', 'epochs-grow');
    expect(plan.requirements).toHaveLength(1);
    expect(plan.properties).toHaveLength(1);
  });
});
