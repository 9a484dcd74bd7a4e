/**
 * The faults that a small cluster sees in a year, each with its rate, its duration and the source of both.
 */

import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { SECOND_MS } from '../../util/time.ts';
import type { DurationDistribution } from './durationDistributions.ts';

/** The fault kinds of a study (the `explore` command). `studyInjections.ts` maps them to actions. */
export const STUDY_FAULT_KINDS = [
  'crash',
  'death',
  'power-off',
  'pause',
  'isolate',
  'cut',
  'loss',
  'upgrade',
  'disk-full',
] as const;
/** `drill`: the fault is the timeline of a scenario file. */
export type StudyFaultKind = (typeof STUDY_FAULT_KINDS)[number] | 'drill';

/** The unit that a rate refers to. `machine` includes all nodes on the machine; `pair` is two machines. */
export const RATE_SCOPES = ['server', 'master', 'machine', 'pair', 'cluster'] as const;
export type RateScope = (typeof RATE_SCOPES)[number];

export interface YearlyFault {
  readonly name: string;
  readonly about: string;
  readonly mishap: StudyFaultKind;
  readonly per: RateScope;
  readonly perYear: number;
  readonly length: DurationDistribution;
  readonly source: string;
  readonly basis: 'measured' | 'derived' | 'assumed' | 'yours';
  /**
   * Set if the fault affects all compared configurations equally. It is then reported separately from the
   * comparison.
   */
  readonly isApart?: true;
  /** The actions of a `drill` fault, taken from its scenario file. */
  readonly timeline?: readonly TimelineEntry[];
}

const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;

const lognormal = (medianMs: number, sigma: number): DurationDistribution => ({
  kind: 'lognormal',
  medianMs,
  sigma,
});

/**
 * Rates for virtual machines in a cloud. Most sources are studies by very large operators from 2006 to 2018.
 */
const CLOUD_VM: readonly YearlyFault[] = [
  {
    name: 'crash',
    about: 'a server dies by itself or is killed for memory, and is started again at once',
    mishap: 'crash',
    per: 'server',
    perYear: 0.3,
    length: { kind: 'uniform', fromMs: 100, toMs: 2 * SECOND_MS },
    source:
      'no study counts it; Google’s lock service had 2 long outages by software in 700 cell-days (Burrows 2006), public incidents of GitLab 2 by memory in some 60 node-years',
    basis: 'assumed',
  },
  {
    name: 'reboot',
    about: 'a machine goes down unplanned and comes back',
    mishap: 'power-off',
    per: 'machine',
    perYear: 0.25,
    length: lognormal(3 * MINUTE_MS, 0.7),
    source: 'Ford et al. 2010 (0.29), Birke et al. 2014 (0.16); length: Google Compute Engine, host events',
    basis: 'derived',
  },
  {
    name: 'lost',
    about: 'a machine is gone for good and has to be replaced',
    mishap: 'power-off',
    per: 'machine',
    perYear: 0.03,
    length: lognormal(30 * MINUTE_MS, 1.2),
    source:
      'Amazon (over 5 of 64,000 servers a day), Vishwanath and Nagappan 2010 (8 % with disks); length assumed',
    basis: 'derived',
  },
  {
    name: 'stall',
    about: 'the master answers nobody for 1 s or more: slow commands, forks, a busy disk',
    mishap: 'pause',
    per: 'master',
    perYear: 20,
    length: { kind: 'pareto', leastMs: SECOND_MS, slope: 1.5, mostMs: 2 * MINUTE_MS },
    source:
      '27 short outages a cell and year in Google’s lock service (Burrows 2006); single systems have thousands; slope: sync times of etcd’s disks as users report them',
    basis: 'derived',
  },
  {
    name: 'cut',
    about: 'two machines lose each other, and both stay up',
    mishap: 'cut',
    per: 'pair',
    perYear: 0.1,
    length: lognormal(MINUTE_MS, 1.8),
    source:
      'a third of the machines that are cut off; length between Turner et al. 2010 and Gill et al. 2011',
    basis: 'assumed',
  },
  {
    name: 'isolated',
    about: 'a machine is cut off from all others and runs on',
    mishap: 'isolate',
    per: 'machine',
    perYear: 0.3,
    length: lognormal(MINUTE_MS, 1.8),
    source: 'between a rack’s failures in Ford et al. 2010 (0.1) and network outages in Burrows 2006 (0.6)',
    basis: 'derived',
  },
  {
    name: 'zone',
    about: 'the zone, rack or power feed of a machine is gone',
    mishap: 'power-off',
    per: 'machine',
    perYear: 0.05,
    length: lognormal(2 * HOUR_MS, 1),
    source: 'half of the rate of racks in Ford et al. 2010; known losses of zones lasted 1.5 to 6 h (AWS)',
    basis: 'assumed',
  },
  {
    name: 'loss',
    about: 'the network of a machine loses 7 % of the packets',
    mishap: 'loss',
    per: 'machine',
    perYear: 0.2,
    length: lognormal(30 * MINUTE_MS, 0.95),
    source: 'Dean 2009; length: Govindan et al. 2016, 80 % of incidents last 10 to 100 min',
    basis: 'derived',
    isApart: true,
  },
  {
    name: 'upgrade',
    about: 'all machines restart one by one, the master’s last and after SENTINEL FAILOVER',
    mishap: 'upgrade',
    per: 'cluster',
    perYear: 6,
    length: lognormal(MINUTE_MS, 0.5),
    source: 'Ford et al. 2010: 5.1 planned reboots a machine; length of a reboot assumed',
    basis: 'derived',
  },
  {
    name: 'disk',
    about: 'the disks of all servers are full until somebody acts',
    mishap: 'disk-full',
    per: 'cluster',
    perYear: 0.05,
    length: lognormal(HOUR_MS, 1.2),
    source: 'nothing is published; a guess for clusters whose free space somebody watches',
    basis: 'assumed',
    isApart: true,
  },
  {
    name: 'all',
    about: 'everything is down at once: a region, or a tool that stops all nodes',
    mishap: 'power-off',
    per: 'cluster',
    perYear: 0.05,
    length: lognormal(HOUR_MS, 1),
    source: 'GitLab 2021: one configuration run shut down all nodes, once in some 20 cluster-years',
    basis: 'derived',
    isApart: true,
  },
];

/** The `cloud-vm` faults with overridden rates and durations. */
function withOverrides(overrides: Readonly<Record<string, Partial<YearlyFault>>>): readonly YearlyFault[] {
  return CLOUD_VM.map((fault) => ({ ...fault, ...overrides[fault.name] }));
}

const POD_RESTART_SOURCE = 'Verma et al. 2015: a production task moves 15 times a year';

export const PRESETS: Readonly<Record<string, readonly YearlyFault[]>> = {
  'cloud-vm': CLOUD_VM,
  kubernetes: withOverrides({
    crash: { perYear: 0.5 },
    reboot: { length: lognormal(4 * MINUTE_MS, 0.7) },
    stall: { perYear: 40, basis: 'assumed', source: 'twice that of a virtual machine: limits, neighbours' },
    cut: { perYear: 0.2 },
    isolated: { perYear: 0.5, basis: 'assumed', source: 'one more layer of network than virtual machines' },
    loss: { perYear: 0.3 },
    upgrade: { perYear: 15, length: lognormal(MINUTE_MS, 0.7), source: POD_RESTART_SOURCE },
  }),
  'own-metal': withOverrides({
    reboot: { perYear: 0.3, length: lognormal(19 * MINUTE_MS, 0.6) },
    lost: { perYear: 0.05, length: lognormal(8 * HOUR_MS, 2.1) },
    stall: { perYear: 10, basis: 'assumed', source: 'half that of a virtual machine: no hypervisor' },
    cut: { perYear: 0.05 },
    isolated: { perYear: 0.2 },
    zone: { perYear: 0.1 },
    loss: { perYear: 0.1 },
    upgrade: { perYear: 4, length: lognormal(12 * MINUTE_MS, 0.6) },
  }),
};

export const DEFAULT_PRESET = 'cloud-vm';
