/** Validates the keys and value types of a compose file. Compose rejects anything that is not listed here. */

import { basename, dirname } from 'node:path';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { intendedWord, typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import {
  child,
  entriesOf,
  type YamlEntry,
  type YamlMapping,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import { shownValue } from '../../../util/text/shownWords.ts';
import { listRedisComposeFiles } from './findFiles.ts';
import { isNull } from './yamlNodes.ts';

type SchemaKind = 'text' | 'list' | 'mapping' | 'nothing';

/** Maps each allowed key to its allowed value kinds. */
type Schema = ReadonlyMap<string, readonly SchemaKind[]>;

/**
 * Builds a schema from entries such as `'text list': 'dns tmpfs'`, which give value kinds and the keys that
 * allow them.
 */
function schema(kinds: Readonly<Record<string, string>>): Schema {
  return new Map(
    Object.entries(kinds).flatMap(([allowed, keys]) =>
      keys
        .trim()
        .split(/\s+/)
        .map((key) => [key, allowed.split(' ') as SchemaKind[]] as const),
    ),
  );
}

const TOP_LEVEL = schema({
  text: 'name version',
  list: 'include',
  mapping: 'configs models networks secrets services volumes',
});

const SERVICE = schema({
  text: `attach cgroup cgroup_parent container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period
    cpu_rt_runtime cpu_shares cpus cpuset domainname hostname image init ipc isolation mac_address mem_limit
    mem_reservation mem_swappiness memswap_limit network_mode oom_kill_disable oom_score_adj pids_limit platform
    privileged pull_policy pull_refresh_after read_only restart runtime scale shm_size stdin_open stop_grace_period
    stop_signal tty use_api_socket user userns_mode uts working_dir`,
  'text nothing': 'pid',
  'text list': 'dns dns_search env_file gpus label_file tmpfs',
  'text list nothing': 'command entrypoint',
  list: `cap_add cap_drop configs device_cgroup_rules devices dns_opt expose external_links group_add links ports
    post_start pre_start pre_stop profiles secrets security_opt volumes volumes_from`,
  'list mapping': 'annotations depends_on environment extra_hosts labels models networks sysctls',
  mapping: 'blkio_config build credential_spec healthcheck logging provider storage_opt ulimits',
  'mapping nothing': 'deploy develop',
});

const BUILD = schema({
  text: 'context dockerfile dockerfile_inline isolation network no_cache privileged provenance pull sbom shm_size target',
  'text list': 'no_cache_filter',
  list: 'cache_from cache_to entitlements platforms secrets tags',
  'list mapping': 'additional_contexts args extra_hosts labels ssh',
  mapping: 'ulimits',
});

const ATTACHMENT = schema({
  text: 'gw_priority interface_name ipv4_address ipv6_address mac_address priority',
  list: 'aliases link_local_ips',
  mapping: 'driver_opts',
});

const NETWORK = schema({
  text: 'attachable driver enable_ipv4 enable_ipv6 internal name',
  'text mapping': 'external',
  'list mapping': 'labels',
  mapping: 'driver_opts ipam',
});

const VOLUME = schema({
  text: 'driver name',
  'text mapping': 'external',
  'list mapping': 'labels',
  mapping: 'driver_opts',
});

const FILE = schema({
  text: 'content driver environment file name template_driver',
  'text mapping': 'external',
  'list mapping': 'labels',
  mapping: 'driver_opts',
});

const VOLUME_ITEM = schema({
  text: 'consistency read_only source target type',
  mapping: 'bind image tmpfs volume',
});

/** The schemas of the sections that touch a container, by the prefix of their keys in the table of coverage. */
export const SECTION_SCHEMAS = {
  '': SERVICE,
  'attachment.': ATTACHMENT,
  'network.': NETWORK,
  'volume.': VOLUME,
  'mount.': VOLUME_ITEM,
};

const PORT_ITEM = schema({ text: 'app_protocol host_ip mode name protocol published target' });

const FILE_ITEM = schema({ text: 'gid mode source target uid' });

/**
 * Item schemas of the service lists that may hold mappings; null means unchecked. All other lists hold only
 * scalars.
 */
const ITEMS: ReadonlyMap<string, Schema | null> = new Map([
  ['configs', FILE_ITEM],
  ['devices', null],
  ['env_file', null],
  ['gpus', null],
  ['ports', PORT_ITEM],
  ['post_start', null],
  ['pre_start', null],
  ['pre_stop', null],
  ['secrets', FILE_ITEM],
  ['volumes', VOLUME_ITEM],
]);

function kindOf(node: YamlNode): SchemaKind {
  if (isNull(node)) return 'nothing';
  return node.kind === 'scalar' ? 'text' : node.kind;
}

const nameOfKind = (kind: SchemaKind) => (kind === 'text' ? 'string' : kind);

function checkValue(
  key: string,
  { value }: YamlEntry,
  allowed: readonly SchemaKind[],
  problems: Problems,
): void {
  const kind = kindOf(value);
  if (allowed.includes(kind)) return;
  const expected = `a ${allowed
    .filter((each) => each !== 'nothing')
    .map(nameOfKind)
    .join(' or a ')}`;
  if (kind === 'nothing') {
    addWarning(problems, value.at, `${key} is empty, which Docker Compose 2.24 and later refuses`, {
      expected,
      hint: `remove the line ${key}:`,
    });
  } else {
    const found = value.kind === 'scalar' ? value.text : '';
    addError(problems, value.at, `${key} cannot be a ${nameOfKind(kind)}`, { found, expected });
  }
}

/** The keys without which a server would be misread. */
const DECISIVE_KEY =
  /command|entrypoint|env|volumes|configs|image|build|network|ports|deploy|scale|extends|services/;

function checkKeys(node: YamlNode | undefined, where: string, known: Schema, problems: Problems): void {
  if (node?.kind !== 'mapping') return;
  for (const [key, entry] of node.entries) {
    const allowed = known.get(key);
    if (allowed !== undefined) checkValue(key, entry, allowed, problems);
    else if (!key.startsWith('x-')) {
      const intended = known === SERVICE ? intendedWord(key, [...known.keys()]) : null;
      addError(problems, entry.keyAt, `unknown key ${shownValue(key, [...known.keys()])} in ${where}`, {
        code: intended === null || DECISIVE_KEY.test(intended) ? undefined : 'stray-key',
        found: key,
        keywords: [...known.keys()],
        expected: `a key that Docker Compose allows in ${where}`,
        hint: typoSuggestion(key, [...known.keys()]),
      });
    }
  }
}

export function reportNonScalarItem(item: YamlNode, problems: Problems): void {
  addError(problems, item.at, `a ${item.kind} is not allowed in this list`, {
    expected: 'a string',
    hint: 'quote the item, or remove the space after the colon',
  });
}

/**
 * Checks list items. Catches `- ./conf: /conf`, which YAML reads as a mapping, written for `- ./conf:/conf`.
 */
function checkItems(service: YamlNode, problems: Problems): void {
  if (service.kind !== 'mapping') return;
  for (const [key, { value }] of service.entries) {
    const known = ITEMS.get(key);
    if (value.kind !== 'list' || key.startsWith('x-') || known === null) continue;
    for (const item of value.items) {
      if (item.kind === 'scalar') continue;
      const isLong = item.kind === 'mapping' && [...item.entries.keys()].some((name) => known?.has(name));
      if (isLong) checkKeys(item, `an item of ${key}`, known!, problems);
      else reportNonScalarItem(item, problems);
    }
  }
}

function checkEach(node: YamlNode | undefined, what: string, known: Schema, problems: Problems): void {
  if (node?.kind !== 'mapping') return;
  for (const [name, { value }] of node.entries) checkKeys(value, `the ${what} ${name}`, known, problems);
}

/**
 * Whether a file uses Compose format version 1, which has the services at the top level instead of under
 * `services:`.
 */
export function isVersion1Format(model: YamlNode): boolean {
  const looksLikeService = ({ value }: YamlEntry) =>
    child(value, 'image') !== undefined || child(value, 'build') !== undefined;
  if (model.kind !== 'mapping') return false;
  return !model.entries.has('services') && [...model.entries.values()].some(looksLikeService);
}

/** Values of charts also have `services`, or keys with an `image`. Their name and most of their keys tell them apart. */
export function onlyResemblesCompose(root: YamlNode): boolean {
  if (/compose/i.test(basename(root.at.file))) return false;
  const services = isVersion1Format(root) ? root : child(root, 'services');
  if (services === undefined) return false;
  const areKnown = (node: YamlNode, known: Schema): boolean[] =>
    entriesOf(node)
      .filter(([key]) => !key.startsWith('x-'))
      .map(([key, { value }]) => known.has(key) && (key !== 'image' || value.kind === 'scalar'));
  const keys = [
    ...(services === root ? [] : areKnown(root, TOP_LEVEL)),
    ...entriesOf(services).flatMap(([, { value }]) =>
      value.kind === 'mapping' ? areKnown(value, SERVICE) : isNull(value),
    ),
  ];
  return keys.filter(Boolean).length < (keys.length * 2) / 3;
}

export function reportVersion1Format(at: Position, problems: Problems): void {
  addError(problems, at, 'this file uses Compose file format 1, which Docker Compose no longer supports', {
    code: 'compose-format-1',
    expected: 'a top-level services key',
    hint: 'add services: as the first line and indent the rest',
  });
}

/** Validates the merged files, which must be in long syntax. */
export function validateComposeSchema(model: YamlMapping, problems: Problems): void {
  if (!model.entries.has('services')) {
    const { file } = model.at;
    const [other] = listRedisComposeFiles(dirname(file)).filter((each) => each !== file);
    addError(problems, model.at, 'the file has no services', {
      code: 'no-deployment',
      expected: 'a mapping under services:',
      hint: other === undefined ? '' : `pass ${other}, which defines services`,
    });
    return;
  }
  checkKeys(model, 'a Compose file', TOP_LEVEL, problems);
  const services = child(model, 'services');
  checkEach(services, 'service', SERVICE, problems);
  for (const { value } of services?.kind === 'mapping' ? services.entries.values() : []) {
    checkItems(value, problems);
    checkKeys(child(value, 'build'), 'build', BUILD, problems);
    checkEach(child(value, 'networks'), 'network', ATTACHMENT, problems);
  }
  checkEach(child(model, 'networks'), 'network', NETWORK, problems);
  checkEach(child(model, 'volumes'), 'volume', VOLUME, problems);
  checkEach(child(model, 'configs'), 'config', FILE, problems);
  checkEach(child(model, 'secrets'), 'secret', FILE, problems);
}
