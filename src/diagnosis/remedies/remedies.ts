/** Changes that may cure a failed run or operation. They act in memory, so they can be tried on any kind of input. */

import { commandsText, ENABLE_AOF } from '../../domain/causes/manualRepairs.ts';
import { saferAlternativeTo } from '../../domain/deployment/changes/tradeOffs.ts';
import { withNodeSettings } from '../../domain/deployment/config/nodeSettings.ts';
import type { Deployment, DeploymentNode } from '../../domain/deployment/deployment.ts';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addressPoolsOf } from '../../domain/deployment/placement.ts';
import type { Kubernetes } from '../../domain/deployment/platforms/kubernetes.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { configPersistenceOf } from '../../lint/configPersistence.ts';
import { type LintContext, nameOf } from '../../lint/lintContext.ts';
import { podConfigFile, podDataFolder } from '../../lint/podDetails.ts';
import {
  nodeDraftsOf,
  type Repair,
  type RepairCandidate,
  type RepairId,
  withRepair,
} from '../../lint/repairs/repair.ts';
import { outlierRepairs, revertRepairs } from '../../lint/repairs/reverts.ts';
import { tableRepairs } from '../../lint/repairs/table.ts';
import { isScriptedNode } from '../../simulation/run/scriptedNodes.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';

/** A part of the world that is made ideal. No edit of the files has exactly that effect. */
export interface IdealWorld {
  readonly id:
    | 'disk'
    | 'memory'
    | 'links'
    | 'logins'
    | 'versions'
    | 'probes'
    | 'proxy'
    | 'client'
    | 'monitors'
    | 'dns'
    | 'addresses'
    | 'start-order'
    | 'grace'
    | 'wait';
  /** A phrase such as "with unlimited disk space". */
  readonly condition: string;
  /** The rules of `check` that know more about this part. */
  readonly rules: readonly string[];
  /** The settings that belong to it. */
  readonly settings?: RegExp;
}

export interface Remedy extends Pick<Repair, 'text' | 'cause' | 'at' | 'steps' | 'move'> {
  /** The repairs with which `--fix` writes it, where the files allow that. */
  readonly repairs: readonly RepairCandidate[];
  /** Set if `apply` has only a part of their effect: the rules of `check` for which that is enough. */
  readonly rules?: readonly string[];
  /** If set, `apply` makes the world ideal, and `text` is advice that has not been tried. */
  readonly ideal?: IdealWorld;
  /** The one setting that it changes. */
  readonly setting?: string;
  /** Edits the file of `at`, before it is read again. */
  readonly editFile?: (text: string) => string;
  apply(deployment: Deployment): Deployment;
}

function withNodes(
  deployment: Deployment,
  names: readonly string[],
  change: (node: DeploymentNode) => Partial<Pick<DeploymentNode, 'configFile' | 'lifecycle'>>,
): Deployment {
  const edit = <Each extends DeploymentNode>(node: Each): Each =>
    names.includes(node.name) ? { ...node, ...change(node) } : node;
  return { ...deployment, redis: deployment.redis.map(edit), sentinels: deployment.sentinels.map(edit) };
}

/** The nodes start without their scripts, from what they have saved. */
function withKeptConfig(deployment: Deployment, names: readonly string[]): Deployment {
  const { containerSetup: setup } = deployment;
  const kept = withNodes(deployment, names, ({ lifecycle }) => ({
    configFile: 'writable',
    lifecycle: { ...lifecycle, losesConfig: undefined },
  }));
  return {
    ...kept,
    redis: kept.redis.map(({ told, ...node }) =>
      told === undefined || names.includes(node.name) ? node : { ...node, told },
    ),
    ...(setup && {
      containerSetup: { ...setup, containers: setup.containers.filter(({ name }) => !names.includes(name)) },
    }),
  };
}

function withClaims(deployment: Deployment, names: readonly (string | undefined)[]): Deployment {
  const setup = deployment.containerSetup!;
  const volumes = setup.volumes.map((each) =>
    names.includes(each.name) ? { ...each, kind: 'persistent' as const } : each,
  );
  return { ...deployment, containerSetup: { ...setup, volumes } };
}

function commandPositionOf({ compose }: LintContext, { node }: NodeDraft): Remedy['at'] {
  const service = compose?.origins.get(node.name)?.instance.service;
  return (service?.command ?? service?.entrypoint ?? node).at;
}

function configLossOf(context: LintContext, draft: NodeDraft): Pick<Remedy, 'cause' | 'at'> | null {
  const { name, configFile, lifecycle, at: nodeAt } = draft.node;
  const { loss, at } = configPersistenceOf(context, draft);
  const service = context.compose?.origins.get(name)?.instance.service;
  if (loss === 'written-anew')
    return {
      cause: `each start overwrites the config file of ${name}`,
      at: commandPositionOf(context, draft),
    };
  if (loss === 'command-line') return { cause: `the command line resets the role of ${name}`, at };
  if (loss !== null || configFile !== 'writable')
    return { cause: `${name} cannot save a failover in a config file`, at };
  if (lifecycle?.losesConfig === undefined) return null;
  return lifecycle.losesConfig === 'to-job'
    ? {
        cause: `each docker compose up runs the job that overwrites the config file of ${name}`,
        at: child(service?.yaml, 'depends_on')?.at ?? nodeAt,
      }
    : { cause: `the config file of ${name} is in no named volume`, at: nodeAt };
}

function keptConfig(context: LintContext, drafts: readonly NodeDraft[], id: RepairId): Remedy[] {
  const lossy = drafts.filter((each) => configLossOf(context, each) !== null);
  const names = lossy.map(nameOf);
  return lossy.slice(0, 1).map((first) => ({
    ...configLossOf(context, first)!,
    text: `Give ${formatList(names)} a writable config file in a named volume, created at the first start only`,
    repairs: tableRepairs(context, [id, 'lasting-config']),
    apply: (deployment) => withKeptConfig(deployment, names),
  }));
}

function dataVolumes(context: LintContext): Remedy[] {
  const { redis, kubernetes } = context.draft;
  const repairs = tableRepairs(context, ['data-volumes']);
  const volumes = redis.map((each) => podDataFolder(context, each)?.mount?.volume);
  const apply = (deployment: Deployment): Deployment =>
    kubernetes === undefined
      ? withNodes(deployment, redis.map(nameOf), ({ lifecycle }) => ({
          lifecycle: { ...lifecycle, losesData: undefined },
        }))
      : withClaims(deployment, volumes);
  return repairs
    .flatMap(({ plan }) => plan(context) ?? [])
    .slice(0, 1)
    .map((repair) => ({ ...repair, repairs, apply }));
}

function restartPolicyRepairOf(context: LintContext): Repair | null {
  const manual = nodeDraftsOf(context).filter(({ node }) => node.lifecycle?.needsManualStart);
  const nodes = manual.map(nameOf);
  if (nodes.length === 0) return null;
  const lacksAof = manual.some(({ node }) => node.kind === 'redis' && !node.config.appendonly);
  const precaution = `, but enable the AOF first (with ${commandsText(ENABLE_AOF)}), as a master that restarts at once can empty its replicas`;
  return {
    cause: `Docker does not start ${nodes[0]} after a reboot`,
    text: `Set restart: unless-stopped on ${formatList(nodes)}${lacksAof ? precaution : ''}`,
    at: manual[0]!.node.at,
    operations: [{ do: 'restart-policy', nodes }],
  };
}

function restartPolicies(context: LintContext): Remedy[] {
  const repair = restartPolicyRepairOf(context);
  if (repair === null) return [];
  const { cause, text, at } = repair;
  const needs = tableRepairs(context, ['enable-aof']);
  const names = nodeDraftsOf(context).flatMap((each) =>
    each.node.lifecycle?.needsManualStart ? nameOf(each) : [],
  );
  const apply = (deployment: Deployment) =>
    withNodes(deployment, names, ({ lifecycle }) => ({
      lifecycle: { ...lifecycle, needsManualStart: undefined, isRestarted: true },
    }));
  const candidate = { key: 'restart-policy', plan: restartPolicyRepairOf, needs, isTradeOff: false };
  return [{ cause, text, at, repairs: [candidate], apply }];
}

function fixedAddresses(context: LintContext, deployment: Deployment): Remedy[] {
  const dynamic = addressPoolsOf(deployment).flat(2);
  return nodeDraftsOf(context)
    .filter((each) => dynamic.includes(nameOf(each)))
    .slice(0, 1)
    .map(({ node: { name, at } }) => ({
      cause: `${name} gets another IP address when it starts`,
      text: 'Give the containers fixed IP addresses',
      at,
      repairs: tableRepairs(context, ['fixed-addresses']),
      rules: ['saved-addresses'],
      apply: (each) => ({ ...each, wiring: { ...each.wiring, dynamicAddresses: new Map() } }),
    }));
}

function roleFreeHealthChecks(context: LintContext): Remedy[] {
  const drafts = nodeDraftsOf(context);
  const needsOf = ({ lifecycle }: DeploymentNode) => Object.entries(lifecycle?.dependsOn ?? {});
  const relax = (node: DeploymentNode) => ({
    lifecycle: {
      ...node.lifecycle,
      dependsOn: Object.fromEntries(needsOf(node).map(([name]) => [name, 'running' as const])),
    },
  });
  const roles = drafts.flatMap(({ node }) =>
    needsOf(node).flatMap(([name, role]) =>
      role === 'master' || role === 'replica' ? { node, name, role } : [],
    ),
  );
  return roles.slice(0, 1).map(({ node, name, role }) => ({
    cause: `${node.name} waits for ${name}, which is healthy only as a ${role}`,
    text: 'Let the health checks pass in either role, as PING does',
    at: (child(context.compose?.origins.get(name)?.instance.service.yaml, 'healthcheck') ?? node).at,
    repairs: [],
    apply: (deployment) => withNodes(deployment, drafts.map(nameOf), relax),
  }));
}

const changing = (change: Partial<Kubernetes>): Pick<Remedy, 'repairs' | 'apply'> => ({
  repairs: [],
  apply: ({ kubernetes, ...rest }) => ({ ...rest, kubernetes: { ...kubernetes!, ...change } }),
});

export function unreadyNamesOf({ draft }: LintContext): Remedy[] {
  const { services = [] } = draft.kubernetes ?? {};
  const hidden = services.filter((each) => each.clusterIp === null && !each.publishNotReadyAddresses);
  return hidden.slice(0, 1).map(({ name, at }) => ({
    cause: 'a pod has no hostname until it is ready',
    text: `Set publishNotReadyAddresses: true on the Service ${name}`,
    at,
    ...changing({
      services: services.map((each) =>
        hidden.includes(each) ? { ...each, publishNotReadyAddresses: true } : each,
      ),
    }),
  }));
}

/** A server that announces no hostname is known by its IP address, and after a failover by both. */
export function announcedNamesOf(deployment: Deployment): Remedy[] {
  const podNameOf = ({ name }: DeploymentNode) => podOfNode(deployment, name)?.pod.name;
  const host = deployment.sentinels[0]?.config.masters[0]?.host ?? '';
  const first = deployment.redis.map(podNameOf).find((pod) => pod && host.startsWith(`${pod}.`));
  const unnamed = deployment.redis.filter((node) => podNameOf(node) && !node.config.replicaAnnounceIp);
  if (first === undefined) return [];
  const settings = unnamed.map((node) => ({
    node: node.name,
    name: 'replica-announce-ip',
    value: podNameOf(node) + host.slice(first.length),
  }));
  return unnamed.slice(0, 1).map(({ at }) => ({
    cause: "the Sentinels know the master by its hostname, but the replicas by their pods' IP addresses",
    text: `Set replica-announce-ip to the hostname of its pod on every server, such as ${settings[0]!.value}`,
    at,
    repairs: [],
    apply: (each) => ({ ...each, redis: each.redis.map((node) => withNodeSettings(node, settings)) }),
  }));
}

function podRemedies(context: LintContext, { workloads }: Kubernetes): Remedy[] {
  const { chart, sentinels } = context.draft;
  // The scripts of the chart rely on these settings.
  if (chart !== undefined) return [];
  const ordered = workloads.filter(
    ({ kind, podManagement }) => kind === 'StatefulSet' && podManagement === 'OrderedReady',
  );
  const mounts = sentinels
    .map((each) => podConfigFile(context, each))
    .flatMap((file) => (file?.kind === 'emptyDir' ? file.mount! : []));
  return [
    ...ordered.slice(0, 1).map(({ name, at }) => ({
      cause: `with OrderedReady, the other pods wait for ${name}-0, which need not be the master`,
      text: 'Set podManagementPolicy: Parallel in a new StatefulSet, and test again, as the first start changes too. Before Kubernetes 1.34, minReadySeconds then has no effect',
      at,
      ...changing({ workloads: workloads.map((each) => ({ ...each, podManagement: 'Parallel' })) }),
    })),
    ...unreadyNamesOf(context),
    ...mounts.slice(0, 1).map(({ target, at }) => ({
      cause: 'the Sentinels keep their config in an emptyDir',
      text: `Mount a volume from volumeClaimTemplates at ${target}`,
      at,
      repairs: [],
      apply: (deployment: Deployment) =>
        withClaims(
          deployment,
          mounts.map(({ volume }) => volume),
        ),
    })),
  ];
}

function settingRemedies(context: LintContext, candidates: readonly RepairCandidate[]): Remedy[] {
  return candidates.flatMap((candidate) => {
    const repair = candidate.plan(context);
    return repair?.operations.every((each) => each.do === 'set')
      ? { ...repair, repairs: [candidate], apply: (each: Deployment) => withRepair(each, repair)! }
      : [];
  });
}

/** Gives one node the value of its peers. A safety setting is no cause merely because the others lack it. */
export const outlierRemediesOf = (context: LintContext): Remedy[] =>
  outlierRepairs(context).flatMap(({ setting, contrast, candidate }) =>
    settingRemedies(context, [candidate])
      .filter(({ move }) => saferAlternativeTo(move) === undefined)
      .map((each) => ({ ...each, setting, cause: `${each.cause}, ${contrast}` })),
  );

/** The changes of volumes, addresses and start conditions. The likeliest cause comes first. */
function structuralRemediesOf(context: LintContext, deployment: Deployment): Remedy[] {
  const { redis, sentinels, kubernetes } = context.draft;
  return [
    ...dataVolumes(context),
    ...(kubernetes === undefined
      ? [
          ...roleFreeHealthChecks(context),
          ...keptConfig(context, sentinels, 'sentinel-config-volumes'),
          ...keptConfig(context, redis, 'server-config-volumes'),
          ...fixedAddresses(context, deployment),
          ...restartPolicies(context),
        ]
      : podRemedies(context, kubernetes)),
  ];
}

/** These do no harm together. */
export function plainRemediesOf(context: LintContext, deployment: Deployment): Remedy[] {
  return [
    ...structuralRemediesOf(context, deployment),
    ...settingRemedies(
      context,
      tableRepairs(context).filter(({ isTradeOff }) => !isTradeOff),
    ),
  ];
}

/** A Compose script can undo or block a restart in ways that no rule knows. */
function withoutScripts(
  context: LintContext,
  deployment: Deployment,
  drafts: readonly NodeDraft[],
): Remedy[] {
  const scripted = drafts.filter((each) => isScriptedNode(deployment, nameOf(each)));
  const names = scripted.map(nameOf);
  return scripted.slice(0, 1).map((first) => ({
    cause: `the start script of ${nameOf(first)} does not start it as it was`,
    text: `After the first start, let ${formatList(names)} start at once from the saved files`,
    at: commandPositionOf(context, first),
    repairs: [],
    apply: (each) => withKeptConfig(each, names),
  }));
}

/** Each gives up something that the user has chosen, so it is tried by itself. */
export function revertRemediesOf(context: LintContext, deployment: Deployment): Remedy[] {
  const { sentinels, redis } = context.draft;
  return [
    ...[sentinels, redis, nodeDraftsOf(context)].flatMap((drafts) =>
      withoutScripts(context, deployment, drafts),
    ),
    ...settingRemedies(context, revertRepairs(context)),
  ];
}
