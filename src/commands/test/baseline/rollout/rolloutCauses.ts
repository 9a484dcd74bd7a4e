/** Why a rollout went wrong, from the state at its end, and the steps that may prevent that. */

import { needsNoAuth } from '../../../../../models/acl/access.ts';
import type { Credentials } from '../../../../../models/client/libraries/credentials.ts';
import type { Instance } from '../../../../../models/sentinel/state.ts';
import { canLoadRdb, savedRdbFormat } from '../../../../../models/serverTraits.ts';
import {
  applicationCredentials,
  operatorCredentials,
  refusesLogin,
} from '../../../../domain/deployment/credentials.ts';
import { type Deployment, nodeIn } from '../../../../domain/deployment/deployment.ts';
import { chosenAddressesOf } from '../../../../domain/deployment/placement.ts';
import { serverTraitsOf } from '../../../../domain/deployment/versions/versions.ts';
import type { Replacement } from '../../../../domain/scenario/nextVersion.ts';
import { platformOf } from '../../../../domain/scenario/operations.ts';
import type { BadOutcome } from '../../../../domain/verdict/outcomes.ts';
import type { OperatorStep } from '../../../../experiment/runner/operationOutcome.ts';
import { isFormerAddress } from '../../../../simulation/run/addressResolution.ts';
import type { Cluster } from '../../../../simulation/run/cluster.ts';
import { masterGroupsOf } from '../../../../simulation/run/masterGroups.ts';
import { replaceClients } from '../../../../simulation/run/nextClients.ts';
import {
  currentMaster,
  isPresent,
  runningRedis,
  runningSentinels,
  singleMaster,
} from '../../../../simulation/run/nodeRoles.ts';
import { nodeViewsOf } from '../../../../simulation/run/nodeViews.ts';
import { formatList } from '../../../../util/text/format.ts';
import {
  followMaster,
  monitorAgain,
  RESET_PAUSE_SEC,
  resetSentinels,
  setPassword,
  setQuorum,
  turnOnAof,
} from './operatorSteps.ts';
import type { RolloutPlan } from './rolloutPlan.ts';

export interface RolloutRemedy {
  /** Whole sentences. */
  readonly text: string;
  readonly before?: OperatorStep;
  readonly after?: OperatorStep;
  /** Changes how a node is replaced. `unchanged` is how it would be without the change. */
  readonly replace?: (own: Replacement, unchanged: Replacement) => Replacement;
}

export interface RolloutCause {
  readonly code: keyof typeof DIAGNOSES;
  /** A sentence. */
  readonly text: string;
  readonly remedy?: RolloutRemedy;
}

export interface RolloutEnd {
  readonly plan: RolloutPlan;
  readonly cluster: Cluster;
  /** Node → the changed settings that keep their old value. */
  readonly unapplied: ReadonlyMap<string, readonly string[]>;
  /** Undefined if the rollout only took long. */
  readonly outcome: BadOutcome | undefined;
}

type RolloutDiagnosis = { readonly text: string; readonly remedy?: RolloutRemedy } | false;
type Versions = Pick<RolloutPlan, 'old' | 'next'>;

const namesText = (nodes: readonly { readonly name: string }[]): string =>
  formatList([...new Set(nodes.map(({ name }) => name))]);

/** What each running Sentinel knows of each master. */
const watchedBy = (cluster: Cluster): { readonly name: string; readonly master: Instance }[] =>
  runningSentinels(cluster).flatMap(({ name, state }) =>
    state.masterIds.map((id) => ({ name, master: state.instances[id]! })),
  );

export function newAof({ old, next }: Versions): RolloutDiagnosis {
  const hasAof = (name: string): boolean =>
    (next.redis.find((each) => each.name === name) ?? next.redis[0]!).config.appendonly;
  const servers = old.redis.flatMap(({ name, config }) => (!config.appendonly && hasAof(name) ? name : []));
  return (
    servers.length > 0 && {
      text: 'A server with appendonly yes does not load its RDB file.',
      remedy: {
        text: 'First run CONFIG SET appendonly yes on every server, and deploy once INFO persistence shows aof_rewrite_in_progress:0.',
        before: turnOnAof(servers),
      },
    }
  );
}

export function downgrade({ old, next }: Versions): RolloutDiagnosis {
  const formats = old.redis.map((node) => savedRdbFormat(serverTraitsOf(node)));
  return (
    next.redis.some((node) => formats.some((format) => !canLoadRdb(serverTraitsOf(node).rdb, format))) && {
      text: 'The new version cannot read the RDB format of the old one, so it needs a new cluster and a copy of the keys.',
    }
  );
}

function newStorage({ plan: { old, replacements }, outcome }: RolloutEnd): RolloutDiagnosis {
  const servers = old.redis.filter(({ name }) => replacements[name]?.losesData);
  return (
    outcome === 'data-lost' &&
    servers.length > 0 && {
      text: `The data files of ${namesText(servers)} stay behind: the volume, folder or file name is not the same afterwards.`,
      remedy: {
        text: 'Keep the old volumes and folders (name: gives a renamed volume its old name), or copy their files while the node is stopped.',
        replace: (_, unchanged) => unchanged,
      },
    }
  );
}

function newPassword({ plan: { old, next }, cluster, outcome, unapplied }: RolloutEnd): RolloutDiagnosis {
  const loginOf = (version: Deployment, name: string): Credentials =>
    operatorCredentials(nodeIn(version, name)!);
  const changed = [...runningRedis(cluster), ...runningSentinels(cluster)].filter(
    ({ name }) => loginOf(old, name).password !== loginOf(next, name).password,
  );
  const rejecting = changed.filter(({ name, state }) => {
    const [accounts, login] = ['masterIds' in state ? state : state.config, loginOf(next, name)];
    return refusesLogin(accounts, login) || (login.password !== null && needsNoAuth(accounts));
  });
  const sending = [...unapplied].flatMap(([name, settings]) =>
    settings.some((each) => /auth-pass|masterauth/.test(each)) ? { name } : [],
  );
  const text =
    rejecting.length > 0
      ? `The new password is rejected by ${namesText(rejecting)}: the saved config keeps the old login.`
      : sending.length > 0
        ? `The servers get the new password, but the old one stays in the saved config of ${namesText(sending)}.`
        : outcome === undefined &&
          'Nodes and clients with the old and the new password reject each other until all are replaced.';
  return (
    changed.length > 0 &&
    text !== false && {
      text,
      remedy:
        platformOf(next) === 'containers'
          ? {
              text: 'Stop the nodes. In the saved config of each, replace the password and delete a "user default" line that Redis has added. Then deploy.',
              replace: ({ keepsContainer: _, ...own }) => ({ ...own, editsSavedConfig: true }),
            }
          : {
              text: 'First run CONFIG SET for masterauth and requirepass, and CONFIG REWRITE, on each server. At once run SENTINEL SET with auth-pass on each Sentinel, and give the applications the password. Then deploy.',
              before(experiment) {
                setPassword(next)(experiment);
                replaceClients(experiment.simulation.cluster.world);
              },
            },
    }
  );
}

function staleUser({ plan: { next }, cluster, outcome }: RolloutEnd): RolloutDiagnosis {
  const loginOf = (name: string): Credentials => applicationCredentials(nodeIn(next, name)!.config, next);
  const stale = runningRedis(cluster).filter(
    ({ name, state }) => loginOf(name).user !== null && refusesLogin(state.config, loginOf(name)),
  );
  return (
    outcome === 'writes-stop' &&
    stale.length > 0 && {
      text: `The application's new login as ${loginOf(stale[0]!.name).user} is refused by ${namesText(stale)}: the former users are still in force there.`,
    }
  );
}

const MONITOR_AGAIN =
  "run SENTINEL REMOVE on all Sentinels, and then SENTINEL MONITOR with the master's present name and address, and SENTINEL SET for its settings. Writes stop until then.";

function unknownMasterName({ plan: { old, next }, cluster }: RolloutEnd): RolloutDiagnosis {
  const names = masterGroupsOf(next).map(({ name }) => name);
  const stale = watchedBy(cluster).filter(({ master }) => !names.includes(master.name));
  return (
    stale.length > 0 && {
      text: `The master name ${formatList(names)} is unknown to ${namesText(stale)}: the saved config still says ${stale[0]!.master.name}.`,
      remedy: { text: `Right after the rollout, ${MONITOR_AGAIN}`, after: monitorAgain(old, next) },
    }
  );
}

function staleAddresses({ plan: { old, next }, cluster }: RolloutEnd): RolloutDiagnosis {
  const [before, after] = [chosenAddressesOf(old), chosenAddressesOf(next)];
  const moved = next.redis.filter(({ name }) => before.get(name) !== after.get(name));
  const stale = runningSentinels(cluster).filter(({ state }) =>
    state.instances.some(
      (each) => each && isFormerAddress(cluster, { host: each.address.ip, port: each.address.port }),
    ),
  );
  return (
    moved.length > 0 &&
    stale.length > 0 && {
      text: `The address of ${namesText(moved)} changes, but the old one stays in the saved config of ${namesText(stale)}.`,
      remedy: {
        text: `Right after the rollout, run REPLICAOF with the master's address and CONFIG REWRITE on each replica. Then ${MONITOR_AGAIN}`,
        after(experiment) {
          followMaster(next.redis)(experiment);
          monitorAgain(old, next)(experiment);
        },
      },
    }
  );
}

function monitoredReplica({ plan: { old, next }, cluster }: RolloutEnd): RolloutDiagnosis {
  const isNew = (name: string): boolean => masterGroupsOf(old).every((each) => each.name !== name);
  const group = masterGroupsOf(next).find(
    ({ name, master }) =>
      isNew(name) &&
      ![master, null].includes(singleMaster(cluster, master)) &&
      currentMaster(cluster, name) === master,
  );
  return (
    group !== undefined && {
      text: `The new monitor line of ${group.name} names ${group.master}, which is a replica after a failover.`,
      remedy: { text: `Right after the rollout, ${MONITOR_AGAIN}`, after: monitorAgain(old, next) },
    }
  );
}

function staleQuorum({ plan: { next }, cluster, outcome }: RolloutEnd): RolloutDiagnosis {
  const wanted = next.sentinels.flatMap(({ name, config }) =>
    config.masters.map((master) => ({ name, master })),
  );
  const stale = watchedBy(cluster).flatMap(({ name, master }) => {
    const quorum = wanted.find((each) => each.name === name && each.master.name === master.name)?.master
      .quorum;
    return quorum !== undefined && quorum < master.quorum ? { master, quorum } : [];
  });
  const commands = new Set(stale.map(({ master, quorum }) => `SENTINEL SET ${master.name} quorum ${quorum}`));
  return (
    outcome === 'writes-stop' &&
    stale.length > 0 && {
      text: `The saved config of the Sentinels keeps the quorum of ${stale[0]!.master.quorum}.`,
      remedy: { text: `Run ${formatList([...commands])} on each Sentinel.`, after: setQuorum(next) },
    }
  );
}

function staleVoters({ plan: { next }, cluster, outcome }: RolloutEnd): RolloutDiagnosis {
  const count = next.sentinels.filter(({ name }) => isPresent(cluster, name)).length;
  const known = Math.max(...watchedBy(cluster).map(({ master }) => master.sentinelIds.length + 1));
  return (
    outcome === 'writes-stop' &&
    known > count && {
      text: `Sentinels that are gone still count toward the majority: ${count} run, but ${known} are known, so a leader needs ${Math.floor(known / 2) + 1} votes.`,
      remedy: {
        text: `After the rollout, run SENTINEL RESET "*" on each Sentinel in turn, ${RESET_PAUSE_SEC} s apart.`,
        after: resetSentinels(next),
      },
    }
  );
}

function strayReplica({ plan: { next, replacements }, cluster }: RolloutEnd): RolloutDiagnosis {
  const strays = next.redis.filter(({ name }) => {
    const [view] = nodeViewsOf(cluster, name);
    return (
      replacements[name]?.isAdded &&
      'link' in view! &&
      view.link === 'up' &&
      view.master !== singleMaster(cluster, name)
    );
  });
  return (
    strays.length > 0 && {
      text: 'A new replica follows the server that its config names. Once that is no longer the master, no Sentinel finds the replica.',
      remedy: {
        text: `Run REPLICAOF with the current master's address, and CONFIG REWRITE, on ${namesText(strays)}.`,
        after: followMaster(strays),
      },
    }
  );
}

/** In the order of their steps. */
const DIAGNOSES = {
  newAof: ({ plan, outcome }: RolloutEnd): RolloutDiagnosis => outcome === 'data-lost' && newAof(plan),
  downgrade: ({ plan }: RolloutEnd): RolloutDiagnosis => downgrade(plan),
  newStorage,
  newPassword,
  staleUser,
  unknownMasterName,
  monitoredReplica,
  staleAddresses,
  strayReplica,
  staleQuorum,
  staleVoters,
};

export function rolloutCausesOf(end: RolloutEnd): RolloutCause[] {
  return Object.entries(DIAGNOSES).flatMap(([code, diagnose]) => {
    const found = diagnose(end);
    return found ? { code: code as RolloutCause['code'], ...found } : [];
  });
}
