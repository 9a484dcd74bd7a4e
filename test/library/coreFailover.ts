/** A program that uses only the core. It crashes the master, and prints the Sentinels' switch-master events. */
import { basicCluster } from '../../src/library/basicCluster.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';

const simulation = new Simulation(basicCluster(), 1);
simulation.runTo();
process.stdout.write(
  JSON.stringify(simulation.document().events.filter(({ event }) => event === '+switch-master')),
);
