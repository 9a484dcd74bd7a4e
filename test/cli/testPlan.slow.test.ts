import { describe, expect, it } from 'vitest';
import { buildSearchPlan } from '../../src/cli/testPlan.ts';
import type { TestRequest } from '../../src/commands/test/arguments.ts';
import { FAULT_KINDS } from '../../src/experiment/arbitraries/faultKinds.ts';
import { prepare } from '../../src/load/prepare.ts';
import { parseArguments } from '../../src/main.ts';

const base = prepare('examples/redis-ha');

function planFor(...args: string[]) {
  return buildSearchPlan(parseArguments(['test', base.path, ...args]) as TestRequest, base);
}

function kindsFor(...args: string[]): readonly string[] {
  const { space } = planFor(...args);
  return space.kind === 'around' ? space.kinds : [];
}

const propertiesFor = (...args: string[]) => planFor(...args).properties.map(({ name }) => name);

describe('the faults of a search', () => {
  it('are single faults unless --all-properties, --faults or --max-faults is given', () => {
    expect(planFor().space.kind).toBe('single');
    expect(planFor('--require', 'failover within 10s').space.kind).toBe('single');
    for (const args of [['--all-properties'], ['--faults', 'crash'], ['--max-faults', '2']]) {
      expect(planFor(...args).space.kind).toBe('around');
    }
  });

  it('include operator commands for protocol properties, but not for a deployment', () => {
    expect(kindsFor('--all-properties')).toEqual(FAULT_KINDS);
    const accidents = kindsFor('--max-faults', '2');
    expect(accidents).toEqual(expect.arrayContaining(['kill-master', 'pause', 'isolate', 'clock', 'disk']));
    for (const operatorKind of kindsFor('--faults', 'operator'))
      expect(accidents).not.toContain(operatorKind);
    expect(accidents).not.toContain('failover');
  });

  it('are the kinds given with --faults, without duplicates', () => {
    expect(kindsFor('--faults', 'pause, crash,kill')).toEqual(['pause', 'kill-master', 'kill', 'power-off']);
    expect(kindsFor('--faults', 'none')).toEqual([]);
  });

  it.each(FAULT_KINDS)('can be limited to %s', (kind) => {
    expect(kindsFor('--faults', kind)).toEqual([kind]);
  });
});

describe('the properties of a search', () => {
  it('are those of the four subjects by default, all that Sentinel satisfies with --all-properties, and the named ones with --property', () => {
    expect(propertiesFor()).toContain('one-leader-an-epoch');
    expect(propertiesFor()).not.toContain('convergence');
    expect(planFor().questions).toContain('takes-over');
    expect(planFor('--all-properties').questions).toEqual([]);
    expect(propertiesFor('--all-properties')).toContain('one-leader-an-epoch');
    expect(propertiesFor('--all-properties')).not.toContain('no-lost-write');
    expect(propertiesFor('--property', 'no-lost-write')).toEqual(['no-lost-write']);
    expect(propertiesFor('--require', 'no failover')).toEqual(propertiesFor());
  });

  it('are deduplicated, as are the requirements', () => {
    const twice = ['--require', 'no failover', '--require', 'no failover', '--property', 'epochs-grow'];
    const plan = planFor(...twice, '--property', 'epochs-grow');
    expect(plan.requirements).toHaveLength(1);
    expect(plan.properties).toHaveLength(1);
  });
});
