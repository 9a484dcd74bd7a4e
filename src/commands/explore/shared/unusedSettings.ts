/** Finds the varied settings whose values all give the same runs, and says when each would matter. */

import { isEqual, maxBy } from 'es-toolkit';
import { lookUp } from '../../../../models/lookUp.ts';
import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import { withoutScope } from '../../../domain/deployment/changeScope.ts';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import { conditionsGovernedBy } from '../../../simulation/conditions/writeConditions.ts';
import { groupBy } from '../../../util/sorted.ts';

const RESTART = 'a server restarts and loads its data from disk';
const FULL_RESYNC = 'a replica needs a full resync';

/** For the settings that govern no condition for a write. */
const SITUATIONS: Readonly<Record<string, string>> = {
  'repl-backlog-size':
    'a replica reconnects, as after a restart or a partition longer than repl-timeout, and has missed more than the backlog holds',
  'repl-backlog-ttl': 'a master has had no replica for that long, and one reconnects',
  'repl-timeout': 'a replication link is silent for that long',
  'client-output-buffer-limit': 'writes pile up for a connected replica, as during a full resync under load',
  'repl-diskless-sync': FULL_RESYNC,
  'repl-diskless-load': FULL_RESYNC,
  appendonly: RESTART,
  save: RESTART,
  appendfsync: 'a host loses power, and its server then loads the AOF',
  'stop-writes-on-bgsave-error': 'a snapshot fails, as on a full disk',
  'master-reboot-down-after-period': 'a master restarts before the Sentinels find it down',
  wait: 'a master is lost with writes that no replica has',
  'pod-start': 'a pod is replaced',
  'dns-cache': 'a pod gets a new address',
  'old-address': 'a pod gets a new address',
};

function situationsOf(scopedName: string): string[] {
  const name = canonicalDirective(withoutScope(scopedName)) ?? withoutScope(scopedName);
  const own = lookUp(SITUATIONS, name);
  return own === undefined ? conditionsGovernedBy(name).map(({ text }) => text) : [own];
}

/** Says when the setting plays a part. Empty if that is not known. */
export function situationSentences(name: string): string[] {
  const situations = situationsOf(name).slice(0, 2);
  return situations.length === 0 ? [] : [`It would matter when ${situations.join(', or when ')}.`];
}

export function sameRunsText(name: string): string {
  return [
    `The setting ${name} played no part: these runs end the same with each value.`,
    ...situationSentences(name),
  ].join(' ');
}

export interface ComparedRuns {
  /** The path of its deployment. */
  readonly path: string;
  readonly settings: readonly Change[];
  /** Lists of figures by seed. Some variants have more seeds than others. */
  readonly series: readonly (readonly unknown[])[];
}

function haveSameRuns(variants: readonly ComparedRuns[]): boolean {
  return variants[0]!.series.every((_, index) => {
    const lists = variants.map(({ series }) => series[index]!);
    const longest = maxBy(lists, ({ length }) => length)!;
    return lists.every((list) => list.every((each, run) => isEqual(each, longest[run])));
  });
}

/** Only variants that differ in nothing else show what a setting does. */
export function unusedSettingsOf(variants: readonly ComparedRuns[]): string[] {
  const names = new Set(variants.flatMap(({ settings }) => settings.map(({ name }) => name)));
  return [...names].filter((name) => {
    const othersOf = ({ path, settings }: ComparedRuns): string =>
      JSON.stringify([
        path,
        settings.filter((each) => each.name !== name).map((each) => [each.name, each.value]),
      ]);
    const valueIn = ({ settings }: ComparedRuns) => settings.findLast((each) => each.name === name)?.value;
    const groups = [...groupBy(variants, othersOf).values()].filter(
      (all) => new Set(all.map(valueIn)).size > 1,
    );
    return groups.length > 0 && groups.every(haveSameRuns);
  });
}
