/** Turns the replies of a cluster into a folder of config files, and writes it. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { isNumeric } from '../../../models/network/address.ts';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { setDirective } from '../../../models/redis/config/directives.ts';
import { formatLine } from '../../domain/deployment/config/formatConf.ts';
import {
  type Fields,
  isAtLeast,
  type LiveState,
  type NodeState,
  settingsInInfo,
  versionOf,
} from '../../domain/liveState/liveState.ts';
import { SENTINEL_SETTINGS, SERVER_SETTINGS } from '../../domain/liveState/replyFields.ts';
import { type LiveSnapshot, RESTARTS_UNSEEN, type SnapshotFile } from '../../domain/liveState/snapshot.ts';
import { writeError } from '../../util/environmentError.ts';
import { assertWritableFolder, makeFolder } from '../../util/files/folders.ts';
import { writeFile } from '../../util/files/writeFiles.ts';
import { listFolder } from '../../util/parsing/readFiles.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import { layoutOf, type SnapshotLayout } from './simulatedLayout.ts';
import { readSnapshot, SNAPSHOT_FILE, snapshotJson } from './snapshotFile.ts';

export interface SnapshotFolder {
  readonly snapshot: LiveSnapshot;
  /** The text of each config file, by its name with `.conf`. */
  readonly texts: ReadonlyMap<string, string>;
}

const DEFAULT_QUORUM = 2;

function settingLines(settings: Fields): string[] {
  return SERVER_SETTINGS.flatMap((key) => {
    const value = settings[key];
    if (value === undefined || key === 'masteruser') return [];
    const words = value.split(' ');
    // Of the three classes of output buffers, the second is that of replicas.
    const args = key === 'client-output-buffer-limit' ? ['replica', ...words.slice(5, 8)] : words;
    // A value that only a newer version accepts must not make the folder unreadable.
    return `${setDirective(defaultRedisConfig(), key, args) === null ? '' : '# Not simulated: '}${formatLine(key, ...args)}`;
  });
}

/** The server whose settings stand in for those of a server that did not tell its own. */
function modelOf(node: NodeState, { groups }: SnapshotLayout): NodeState | undefined {
  const { master, replicas } = groups.find(
    (group) => group.master === node || group.replicas.includes(node),
  )!;
  return [...replicas, master].find(({ config }) => config !== null);
}

function serverLines(node: NodeState, layout: SnapshotLayout): string[] {
  const upstream = layout.upstreams.get(node);
  const priority = layout.entriesOf(node).find((entry) => entry.runid && entry['slave-priority'])?.[
    'slave-priority'
  ];
  const settings = node.config ?? {
    ...modelOf(node, layout)?.config,
    'replica-announced': 'yes',
    'replica-priority': priority ?? '100',
    ...settingsInInfo(node),
  };
  const hasDefault = ([key, value]: [string, string]) => key === 'replica-announced' && value === 'yes';
  return [
    ...(upstream === undefined
      ? []
      : [formatLine('replicaof', layout.endpointOf(upstream).host, layout.endpointOf(upstream).port)]),
    ...settingLines(Object.fromEntries(Object.entries(settings).filter((pair) => !hasDefault(pair)))),
  ];
}

function sentinelLines(node: NodeState, layout: SnapshotLayout): string[] {
  const groups = layout.groups.filter(({ monitors }) => monitors.has(node));
  const hasNames = groups.some(({ master }) => !isNumeric(layout.endpointOf(master).host));
  return [
    ...(hasNames && isAtLeast(node.info, '6.2') ? ['sentinel resolve-hostnames yes'] : []),
    ...groups.flatMap(({ name, master, monitors }) => {
      const { entry, absent } = monitors.get(node)!;
      const { host, port } = layout.endpointOf(master);
      return [
        formatLine('sentinel', 'monitor', name, host, port, entry.quorum ?? DEFAULT_QUORUM),
        ...SENTINEL_SETTINGS.flatMap((key) =>
          key in entry ? [formatLine('sentinel', key, name, entry[key]!)] : [],
        ),
        ...absent.flatMap((peer) => {
          const endpoint = layout.absentEndpointOf(peer);
          return [
            `# Stands for ${peer.ip} ${peer.port}, which is down or stale.`,
            formatLine(
              'sentinel',
              'known-sentinel',
              name,
              endpoint.host,
              endpoint.port,
              peer.runid || '0'.repeat(40),
            ),
          ];
        }),
      ];
    }),
  ];
}

/** What stands in for the settings that a node did not tell, as the end of a sentence. Null if it told all. */
function assumptionFor(node: NodeState, layout: SnapshotLayout): string | null {
  const refused = [...new Set(node.errors.map(({ command }) => command))];
  if (node.kind === 'sentinel') {
    if (node.failure !== undefined) return 'no reply; assumed to run with the settings of another Sentinel';
    if (refused.includes('SENTINEL MASTERS'))
      return `${formatList(refused)} refused; quorum ${DEFAULT_QUORUM} and default settings are assumed`;
    return refused.length === 0 ? null : `${formatList(refused)} refused; what those replies list is missing`;
  }
  if (node.config !== null) return null;
  const model = modelOf(node, layout);
  const settings = model === undefined ? 'default settings' : `the settings of ${model.name}`;
  return node.failure === undefined
    ? `CONFIG GET refused; ${settings} are assumed where INFO is silent`
    : `no reply; assumed to run with ${settings}`;
}

export function snapshotFolderOf(state: LiveState): SnapshotFolder {
  const layout = layoutOf(state);
  const byAddress = (a: NodeState, b: NodeState) => a.name.localeCompare(b.name, 'en', { numeric: true });
  const servers = [
    ...new Set(layout.groups.flatMap(({ master, replicas }) => [master, ...replicas.toSorted(byAddress)])),
  ];
  const sentinels = [...new Set(layout.groups.flatMap(({ monitors }) => [...monitors.keys()]))].sort(
    byAddress,
  );
  // In a simulation, the name of a node is also a hostname.
  const isTaken = [...servers, ...sentinels].some((node) =>
    /^(?:redis|sentinel)-\d+$/i.test(layout.endpointOf(node).host),
  );
  const texts = new Map<string, string>();
  const fileOf = (node: NodeState, index: number): SnapshotFile => {
    const name = `${node.kind === 'sentinel' ? 'sentinel' : 'redis'}-${isTaken ? 'node-' : ''}${index + 1}`;
    const { host, port } = layout.endpointOf(node);
    const assumption = assumptionFor(node, layout);
    const lines = [
      `# ${node.name}, from sentinelsim snapshot. For simulations only: it has no passwords, users, bind or TLS.`,
      ...(assumption === null ? [] : [`# Assumed: ${assumption}.`]),
      `port ${port}`,
      'protected-mode no',
      ...(node.kind === 'sentinel' ? sentinelLines(node, layout) : serverLines(node, layout)),
    ];
    texts.set(`${name}.conf`, `${lines.join('\n')}\n`);
    const isAssumed =
      node.kind === 'sentinel'
        ? node.masters.every(({ master }) => master?.quorum === undefined)
        : node.config === null;
    return { name, node: node.name, host, server: versionOf(node)?.replace(' ', ':') ?? null, isAssumed };
  };
  const files = [...servers.map(fileOf), ...sentinels.map(fileOf)];
  const assumed = [...groupBy([...servers, ...sentinels], (node) => assumptionFor(node, layout))].flatMap(
    ([text, nodes]) => (text === null ? [] : [`${formatList(nodes.map(({ name }) => name))}: ${text}`]),
  );
  const assumptions = [
    RESTARTS_UNSEEN,
    ...assumed,
    ...state.assumptions,
    ...layout.assumptions,
    'simulations assume one host per address, valid logins, and files that survive a restart',
  ];
  return { snapshot: { ...state, takenAt: state.takenAt!, assumptions, files }, texts };
}

/** Throws unless a snapshot can go into the folder without replacing or joining files of the user. */
export function assertSnapshotDestination(folder: string, option: string, mayLackParents = false): void {
  assertWritableFolder(folder, option, { mayLackParents });
  const earlier = readSnapshot(folder);
  const own = earlier === null ? [] : [SNAPSHOT_FILE, ...earlier.files.map(({ name }) => `${name}.conf`)];
  const other = listFolder(folder).find(
    (name) =>
      !own.includes(name) && (name === SNAPSHOT_FILE || /\.conf$|(?:compose|values).*\.ya?ml$/.test(name)),
  );
  if (other !== undefined)
    throw writeError(
      `${option} ${folder}`,
      `it has ${other}, which is not part of a snapshot\nFix: Name a new folder.`,
    );
}

/** Replaces an earlier snapshot in the folder. A failed write leaves no part of either. */
export function writeSnapshotFolder(
  folder: string,
  { snapshot, texts }: SnapshotFolder,
  option: string,
): void {
  const earlier = readSnapshot(folder)?.files.map(({ name }) => `${name}.conf`) ?? [];
  const remove = (names: readonly string[]) => {
    for (const name of names) rmSync(join(folder, name), { force: true });
  };
  makeFolder(folder, option);
  try {
    for (const [name, text] of [...texts, [SNAPSHOT_FILE, snapshotJson(snapshot)] as const])
      writeFile(join(folder, name), text);
  } catch (error) {
    remove([...earlier, ...texts.keys(), SNAPSHOT_FILE]);
    throw error;
  }
  remove(earlier.filter((name) => !texts.has(name)));
}
