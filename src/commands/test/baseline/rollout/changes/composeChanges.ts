/** Judges the changes of Compose services, and of the volumes and networks of the nodes. */

import { relative, resolve } from 'node:path';
import { SCRIPT_ITEM, whyNotChecked } from '../../../../../domain/deployment/coverage.ts';
import { isSetUpByJob } from '../../../../../experiment/runner/operationRuns.ts';
import { COMPOSE_COVERAGE } from '../../../../../input/compose/composeCoverage.ts';
import type { ComposeService } from '../../../../../input/compose/composeProject.ts';
import type { NodeOrigin } from '../../../../../input/compose/containerNodes.ts';
import { mayChangeRedis } from '../../../../../input/compose/jobCommands.ts';
import { serviceArgs } from '../../../../../input/compose/serviceArgs.ts';
import { field, type ManifestField } from '../../../../../input/kubernetes/fields.ts';
import { isInside } from '../../../../../platforms/containers/containerFiles.ts';
import { toPlain } from '../../../../../util/parsing/yamlTree.ts';
import { hashedValueOf } from '../composeReplacement.ts';
import {
  changeOf,
  REASONS,
  type RolloutComparison,
  type UncheckedChange,
  whyApplicationVariable,
} from './comparison.ts';
import { serviceFileChanges } from './fileChanges.ts';
import { type TreeEdit, treeEditsOf } from './treeEdits.ts';

/** A value that suits a new cluster suits a rollout too. Memory limits and the places of files are compared for each node. */
const STATELESS_KEY =
  /^(?:mem\w+|oom_kill_disable|cpus|pids_limit|(?:deploy\.resources|ulimits|mount)\..*|cap_\w+|group_add|ipc|security_opt|sysctls|logging|runtime|isolation|stop_signal|volumes_from|volume\.name)$/;
/** Any other default changes the hash of a network when it is spelt out, `driver: bridge` too. */
const DEFAULT_VALUE =
  /^(?:volume\.driver=local|network\.(?:attachable|internal|external)=false|deploy\.mode=replicated)$/;
/** Patterns of `key=value`. These change the address behind a name, the order of an update, or what a host must have. */
const RISKY_VALUE =
  /^(?:pull_policy=never$|use_api_socket=true$|(?:external_links|attachment\.priority|deploy\.(?:endpoint_mode|update_config|placement\.max_replicas_per_node))=)/;
const JOB_KEY = /^(?:command|entrypoint|user|working_dir|volumes_from|volumes\.(?:target|read_only))$/;

/** The keys of an edit as `COMPOSE_COVERAGE` spells them. */
function tableKeysOf({ keys }: TreeEdit): readonly string[] {
  if (keys[0] === 'volumes' && keys.length > 1) return ['mount', ...keys.slice(1)];
  return keys[0] === 'networks' && keys.length > 2 ? ['attachment', ...keys.slice(2)] : keys;
}

function keyChange(
  keys: readonly string[],
  { before, after, at }: TreeEdit,
  { old, next, uncheckedItems }: RolloutComparison,
): UncheckedChange[] {
  // Loading has resolved it against the folder of each version.
  if (
    keys.at(-1) === 'device' &&
    before &&
    after &&
    relative(old.compose!.project.folder, before) === relative(next.compose!.project.folder, after)
  )
    return [];
  const paths = keys.map((_, index) => keys.slice(0, index + 1).join('.'));
  const key = paths.findLast((path) => COMPOSE_COVERAGE.has(path)) ?? paths.at(-1)!;
  const isDefault = [before, after].every(
    (value) => value === undefined || DEFAULT_VALUE.test(`${key}=${value}`),
  );
  if (
    isDefault ||
    keys.some((each) => each.startsWith('x-')) ||
    (key === 'healthcheck' && keys[1] !== 'test')
  )
    return [];
  const why = whyNotChecked(COMPOSE_COVERAGE, key);
  if (uncheckedItems.has(key) && key !== 'user') return changeOf(key, why ?? REASONS.unknown, at);
  if (/^(?:command|entrypoint)$/.test(key) && uncheckedItems.has(SCRIPT_ITEM))
    return changeOf(key, REASONS.script, at);
  if (RISKY_VALUE.test(`${key}=${after}`)) return changeOf(key, REASONS.unknown, at);
  if (key.startsWith('network.'))
    return changeOf(key, 'Compose stops all its containers to create the network again', at);
  if (key === 'volume.labels')
    return changeOf(key, 'Compose offers to delete the volume, which up -y accepts', at);
  if (key.startsWith('volume.driver'))
    return changeOf(key, 'that takes a new volume, without the present data', at);
  return why === null || STATELESS_KEY.test(key) ? [] : changeOf(key, REASONS.unknown, at);
}

function userOf({ server, instance, image }: NodeOrigin): string {
  const [user = ''] = (instance.service.user ?? image.user).split(':');
  return server.isRoot ? 'root' : user.replace(/^(?:|0|root|redis|valkey)$/, '999');
}

const labelsOf = (definition: ManifestField): string =>
  String(hashedValueOf('labels', Object(definition && toPlain(definition)).labels));

function nodeServiceChanges(
  old: NodeOrigin,
  next: NodeOrigin,
  comparison: RolloutComparison,
): UncheckedChange[] {
  const [before, after] = [old.instance.service, next.instance.service];
  const placeOf = (key: string): TreeEdit['at'] =>
    (field(after.yaml, key) ?? field(before.yaml, key) ?? after).at;
  const definitions = (kind: string, namesOf: (service: ComposeService) => string[]): UncheckedChange[] =>
    namesOf(after)
      .filter((name) => namesOf(before).includes(name))
      .flatMap((name) => {
        const [was, is] = [before, after].map((service) => field(service.definitions, `${kind}s`, name));
        return treeEditsOf(was, is).filter(
          ({ keys }) => keys[0] !== 'labels' || labelsOf(was) !== labelsOf(is),
        );
      })
      .flatMap((edit) => keyChange([kind, ...edit.keys], edit, comparison));
  // Root can use any file, and an entry point that starts as root hands the files over.
  const keepsAccess = userOf(old) === userOf(next) || next.server.isRoot || Boolean(next.server.owned);
  const losesModules = old.image.name.includes('redis-stack') && !next.image.name.includes('redis-stack');
  return [
    ...changeOf('user', keepsAccess ? null : REASONS.owner, placeOf('user')),
    ...changeOf('image', losesModules ? 'the present data may need its modules' : null, placeOf('image')),
    ...treeEditsOf(before.yaml, after.yaml).flatMap((edit) => keyChange(tableKeysOf(edit), edit, comparison)),
    ...definitions('volume', ({ volumes }) => [...volumes.values()]),
    ...definitions('network', ({ networks }) => networks.map(({ network }) => network)),
  ];
}

const writableStoresOf = ({ mounts, volumes }: ComposeService): string[] =>
  mounts.flatMap(({ source, target, readOnly }) => (readOnly ? [] : (source ?? volumes.get(target) ?? [])));

/** Whether a service without a node sends commands to one, or can write its files. */
function isJob(service: ComposeService, { next, uncheckedItems }: RolloutComparison): boolean {
  const stores = [...next.compose!.origins.values()].flatMap(({ instance }) =>
    writableStoresOf(instance.service),
  );
  // An application often mounts the whole project for its source code.
  const own = writableStoresOf(service).filter(
    (store) => !isInside(resolve(next.compose!.project.folder), resolve(store)),
  );
  return (
    uncheckedItems.has(service.name) ||
    (isSetUpByJob(next.deployment) && mayChangeRedis(serviceArgs(service).join(' '))) ||
    own.some((folder) => stores.some((store) => isInside(store, folder)))
  );
}

function serviceChanges(after: ComposeService, comparison: RolloutComparison): UncheckedChange[] {
  const { old, next, uncheckedItems } = comparison;
  const before = old.compose!.project.services.find(({ name }) => name === after.name);
  const [former, origin] = [old, next].map(({ compose }) =>
    [...compose!.origins.values()].find(({ instance }) => instance.service.name === after.name),
  );
  const runsJob = origin === undefined && isJob(after, comparison);
  const subject = `the service ${after.name}`;
  if (before === undefined)
    return runsJob ? [{ text: `${subject} is new, and ${REASONS.job}`, at: [after.at] }] : [];
  const [was, is] = [
    former?.container.call.environment ?? before.environment,
    origin?.container.call.environment ?? after.environment,
  ];
  const whyVariable = (name: string): string | null => {
    if (was.get(name) === is.get(name) || /^(?:TZ|HOSTNAME)$|_VERSION$/.test(name)) return null;
    if (origin === undefined)
      return runsJob ? REASONS.job : whyApplicationVariable(name, was.get(name), is.get(name), comparison);
    if (uncheckedItems.has(name)) return REASONS.unknown;
    return uncheckedItems.has(SCRIPT_ITEM) ? REASONS.script : null;
  };
  const variables = [...new Set([...is.keys(), ...was.keys()])].flatMap((name) => {
    const { at } = field(after.yaml, 'environment', name) ?? field(before.yaml, 'environment', name) ?? after;
    return changeOf(`the variable ${name}`, whyVariable(name), at);
  });
  if (origin === undefined && !runsJob) return variables;
  const keys =
    former && origin
      ? nodeServiceChanges(former, origin, comparison)
      : treeEditsOf(before.yaml, after.yaml).flatMap(({ path, at }) =>
          changeOf(subject, JOB_KEY.test(path) ? REASONS.job : null, at),
        );
  return [...keys, ...variables, ...serviceFileChanges(before, after, runsJob, comparison)];
}

export function composeChanges(comparison: RolloutComparison): UncheckedChange[] {
  const { old, next } = comparison;
  return old.compose && next.compose
    ? next.compose.project.services.flatMap((service) => serviceChanges(service, comparison))
    : [];
}
