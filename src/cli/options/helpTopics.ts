/** Sections that the help of several commands shares. */
import { SETTINGS } from '../../domain/deployment/changes/settingTable.ts';
import { LISTED_FAULTS } from '../../domain/scenario/faultTable.ts';
import { EXAMPLE_DEPLOYMENTS } from '../../util/parsing/examples.ts';
import { groupBy } from '../../util/sorted.ts';
import { PAGE_WIDTH, withLabelColumn, wrapItems } from '../../util/text/wrap.ts';

export const TARGETS_HELP = `Built-in targets, which need no files:
${Object.entries(EXAMPLE_DEPLOYMENTS)
  .flatMap(([name, about]) => withLabelColumn(`  example:${name}`, about.split('\n'), 23))
  .join('\n')}
  example:partition    a scenario; example:scenarios and example:studies list more files`;

/** `flags` names the options that take the settings. */
export const settingsHelp = (flags = '--change') => `Settings for ${flags}:
${[...groupBy(Object.entries(SETTINGS), ([, { group }]) => group)]
  .map(
    ([group, rows]) =>
      `  ${group.padEnd(12)}${rows.map(([name, { example }]) => `${name}=${example}`).join('  ')}`,
  )
  .join('\n')}
  other       any directive of redis.conf
A setting applies to all nodes, unless it names a node or a role: redis-3.replica-priority=0,
@replicas.appendonly=no. By default each host runs one server and one Sentinel.`;

export const FAULT_HELP = `Faults for --fault: "KIND TARGET [at TIME] [for TIME]". Without "for", the fault never ends.
${withLabelColumn(
  '  KIND',
  wrapItems(
    LISTED_FAULTS.map(([name, summary]) => `${name} (${summary})`),
    PAGE_WIDTH - 10,
  ),
  10,
).join('\n')}
  TARGET  @master, @replicas, @sentinels, a node, host-1, site-1, or several with commas
  "partition redis-1 from redis-2,redis-3" cuts only those links. For a sequence, repeat --fault.
  With a value: "packet-loss @master 30% for 1m", "network redis-2 latency=200ms",
  "command @sentinels SENTINEL SET mymaster quorum 3 at 10s". What cannot be undone takes no "for".
  Any timeline entry works too: "restore: { node: redis-2, backup: 1 } at 5s"`;

export const THRESHOLD_HELP = `Thresholds for --require:
  downtime within 15s        longest time without an acknowledged write
  lostWrites atMost 0        acknowledged writes that the final master does not have
  failover within 10s        from the start of the outage until a replica is promoted
  no full resync             every replica continues from the backlog
  in sync within 2m          from the end of a fault until all replicas have caught up
  no failover when pause @master for 2s    only under this fault, written as for --fault`;
