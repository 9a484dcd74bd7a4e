/** Compares the outages and lost writes of applications with real client libraries against the simulation. */
import { LIBRARY_SCENARIOS } from './recordings.ts';
import { defineOutageTests } from './scenarioTests.ts';

defineOutageTests(LIBRARY_SCENARIOS);
