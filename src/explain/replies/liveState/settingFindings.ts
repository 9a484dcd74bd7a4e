/** Settings that differ between nodes that should have the same. */

import { replicaPassword } from '../../../domain/causes/accessCauses.ts';
import { fixClauseOf } from '../../../domain/causes/cause.ts';
import { commandsText, SET_ON_SENTINELS } from '../../../domain/causes/manualRepairs.ts';
import {
  type Fields,
  type LiveState,
  type NodeState,
  settingsInInfo,
  upstreamOf,
  versionOf,
} from '../../../domain/liveState/liveState.ts';
import { SECRET_SETTINGS, SENTINEL_SETTINGS } from '../../../domain/liveState/replyFields.ts';
import { groupBy } from '../../../util/sorted.ts';
import { shortList } from '../diagnosis/notes.ts';
import { ifSimultaneous, type StateFinding, shownBy, viewsOf } from './stateFinding.ts';
import { serverGroups } from './topologyFindings.ts';

/** Settings that belong to one node, and logins, which `loginFindings` compares. */
const OWN_SETTINGS = ['replica-priority', 'replica-announced', 'masteruser', ...SECRET_SETTINGS];

function serverSettings(node: NodeState): Fields {
  const version = versionOf(node);
  const all = { ...(version !== null && { version }), ...settingsInInfo(node), ...node.config };
  return Object.fromEntries(Object.entries(all).filter(([key]) => !OWN_SETTINGS.includes(key)));
}

/** Every server can become a replica of every other one. */
function loginFindings(servers: readonly NodeState[]): StateFinding[] {
  const known = servers.filter(
    ({ config }) => config?.masterauth !== undefined && config.requirepass !== undefined,
  );
  const shown = known.flatMap((node) => {
    const { masterauth, masteruser } = node.config!;
    const follows = (other: NodeState) =>
      node.info.master_link_status === 'up' && other.addresses.includes(upstreamOf(node) ?? '');
    const others = known.filter(
      (other) =>
        other !== node &&
        !follows(other) &&
        other.config!.requirepass !== '' &&
        other.config!.requirepass !== masterauth,
    );
    if (masteruser || others.length === 0) return [];
    const names = shortList(others.map(({ name }) => name));
    return shownBy(
      node,
      masterauth === ''
        ? `has no masterauth, and requirepass is set on ${names}`
        : `has a masterauth that differs from requirepass on ${names}`,
    );
  });
  if (shown.length === 0) return [];
  return [
    {
      severity: 'warning',
      topic: 'settings',
      title: 'The masterauth of a server does not match the password of another',
      shown,
      follows: ['It cannot replicate from that server, now or after a failover'],
      unknown: [
        'whether an ACL rule accepts it all the same. ACL GETUSER default on the other server would settle it',
      ],
      fixes: [fixClauseOf(replicaPassword)],
    },
  ];
}

function differences(members: readonly { readonly node: NodeState; readonly settings: Fields }[]) {
  const keys = [...new Set(members.flatMap(({ settings }) => Object.keys(settings)))].filter(
    (key) => new Set(members.flatMap(({ settings }) => settings[key] ?? [])).size > 1,
  );
  const shown = members.flatMap(({ node, settings }) => {
    const values = keys.flatMap((key) => (key in settings ? [`${key} ${settings[key] || '""'}`] : []));
    return values.length === 0 ? [] : shownBy(node, `has ${values.join(', ')}`);
  });
  return keys.length === 0 ? [] : [{ keys, shown }];
}

export function settingFindings(state: LiveState): StateFinding[] {
  const base = { severity: 'warning', topic: 'settings' } as const;
  const ofSentinels = [...groupBy(viewsOf(state.nodes), ({ name }) => name)].flatMap(([name, views]) => {
    const members = views.map(({ node, master }) => ({
      node,
      settings: Object.fromEntries(
        Object.entries(master ?? {}).filter(([key]) => key === 'quorum' || SENTINEL_SETTINGS.includes(key)),
      ),
    }));
    return differences(name === '' ? [] : members).map(({ keys, shown }) => ({
      ...base,
      title: `Settings differ between the Sentinels of ${name}: ${shortList(keys)}`,
      shown,
      follows: ['Sentinels do not share these settings. Each acts on its own values'],
      unknown: ifSimultaneous(state, `SENTINEL MASTER ${name}`),
      fixes: [`run ${commandsText(SET_ON_SENTINELS)} ${name} with the same values on every Sentinel`],
    }));
  });
  const ofServers = serverGroups(state).flatMap((servers) =>
    differences(servers.map((node) => ({ node, settings: serverSettings(node) }))).map(({ keys, shown }) => ({
      ...base,
      title: `Settings differ between the servers: ${shortList(keys)}`,
      shown,
      follows: ['After a failover, the settings of the promoted replica apply'],
      unknown: ifSimultaneous(state, 'INFO'),
      fixes: ['unless the difference is intended, give every server the same settings'],
    })),
  );
  return [...serverGroups(state).flatMap(loginFindings), ...ofSentinels, ...ofServers];
}
