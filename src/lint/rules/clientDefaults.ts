import { findClientsWithDefaults } from '../clientLibraries.ts';
import type { SimulatedRule } from '../rule.ts';

export const clientDefaults: SimulatedRule = {
  id: 'client-defaults',
  severity: 'warning',
  when: 'An application keeps the default options of a library that waits for an unreachable master.',
  costs: 'Write downtime lasts for minutes after the failover.',
  fix: 'Set connect and command timeouts.',
  source: 'docs/reference/clients.md, recorded and simulated',
  find: findClientsWithDefaults,
};
