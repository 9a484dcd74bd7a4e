import { findClientsWithDefaults } from '../clientLibraries.ts';
import type { SimulatedRule } from '../rule.ts';

export const clientDefaults: SimulatedRule = {
  id: 'client-defaults',
  severity: 'warning',
  when: 'An application is built with a client library that waits for a dead master unless it is told otherwise, and its code does not do so.',
  costs:
    'Sentinel names another master after seconds, and the application stays with the dead one for minutes.',
  fix: 'Time-outs for connections and commands.',
  source: 'docs/clients.md, recorded and simulated',
  find: findClientsWithDefaults,
};
