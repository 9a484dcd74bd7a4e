/** Reads the mounts of a service: volumes, tmpfs, configs and secrets. */

import { posix } from 'node:path';
import { MISSING_SECRET_VALUE } from '../../../domain/deployment/missingSecret.ts';
import type { Mount } from '../../../platforms/containers/containerFiles.ts';
import { addError, addLimit, addNote, addWarning, CHOICE_RULE } from '../../../util/parsing/problems.ts';
import { pathKind } from '../../../util/parsing/readFiles.ts';
import {
  child,
  entriesOf,
  itemsOf,
  type YamlMapping,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import { setVariableHint } from './dotEnv.ts';
import { parseSizeBytes } from './memoryLimit.ts';
import type { ServiceContext } from './serviceContext.ts';
import { isTrue, textOf, textOrNull } from './yamlNodes.ts';

function normalizeTarget(target: string): string {
  const path = posix.normalize(target);
  return path.length > 1 ? path.replace(/\/$/, '') : path;
}

function definitionOf(
  node: YamlNode,
  section: string,
  name: string,
  { model, problems }: ServiceContext,
): YamlNode | null {
  const definition = child(child(model, section), name);
  if (definition !== undefined) return definition;
  addError(problems, node.at, `${name} is not defined in the top-level ${section} section`, {
    code: 'undefined-reference',
    shown: name,
    hint: `add ${name}: to the top-level ${section} section`,
  });
  return null;
}

/** The host folder that a named volume binds through `driver_opts`. Null for an ordinary volume. */
function deviceOf(node: YamlNode, name: string, context: ServiceContext): string | null {
  const options = child(definitionOf(node, 'volumes', name, context) ?? undefined, 'driver_opts');
  const device = child(options, 'device');
  if (device === undefined || !/\bbind\b/.test(textOf(child(options, 'o')))) return null;
  if (pathKind(textOf(device)) === 'missing') {
    addWarning(
      context.serviceProblems,
      device.at,
      `the folder of the volume ${name} does not exist, and Docker does not create it`,
      {
        hint: 'create the folder before you start the containers',
      },
    );
  }
  return textOrNull(device);
}

/** Reports a missing bind source if `create_host_path` is false. Otherwise Docker creates the folder. */
function checkSource(node: YamlNode, source: string, { serviceProblems }: ServiceContext): void {
  const creates = textOf(child(child(node, 'bind'), 'create_host_path')) !== 'false';
  if (creates || pathKind(source) !== 'missing') return;
  addError(serviceProblems, node.at, 'the mount source does not exist, and create_host_path is false', {
    shown: source,
  });
}

/**
 * Whether a volume stays owned by root: Docker creates it, and no service that mounts it runs chown or chmod.
 */
function isRootOwned(name: string | null, { model }: ServiceContext): boolean {
  const definition = child(child(model, 'volumes'), name ?? '');
  if (isTrue(child(definition, 'external'))) return false;
  return !entriesOf(child(model, 'services')).some(([, { value }]) => {
    const isShared = itemsOf(child(value, 'volumes')).some((each) => textOf(child(each, 'source')) === name);
    const words = ['entrypoint', 'command'].flatMap((key) => itemsOf(child(value, key)));
    return isShared && words.some((word) => /\bch(?:own|mod)\b/.test(textOf(word)));
  });
}

/** `options` are those of `mount`, such as `size=64m,mode=1777`. */
function tmpfsFields(options: string): Pick<Mount, 'isInMemory' | 'sizeBytes'> {
  const sizeBytes = parseSizeBytes(/\bsize=([^,]*)/.exec(options)?.[1] ?? '');
  return { isInMemory: true, ...(sizeBytes > 0 && { sizeBytes }) };
}

function volumeMount(node: YamlNode, context: ServiceContext): Mount {
  const type = textOf(child(node, 'type'));
  const source = textOrNull(child(node, 'source'));
  const target = normalizeTarget(textOf(child(node, 'target')));
  if (!target.startsWith('/')) {
    addError(context.serviceProblems, node.at, 'the mount target must be an absolute path', {
      shown: target,
      expected: '/...',
    });
  }
  const isNamed = type === 'volume' && source !== null;
  if (type === 'bind' && source !== null) checkSource(node, source, context);
  const folder = type === 'bind' ? source : isNamed ? deviceOf(node, source, context) : null;
  const driver = isNamed ? child(child(child(context.model, 'volumes'), source), 'driver_opts') : undefined;
  return {
    ...(type === 'tmpfs' && tmpfsFields(`size=${textOf(child(child(node, 'tmpfs'), 'size'))}`)),
    ...(textOf(child(driver, 'type')) === 'tmpfs' && tmpfsFields(textOf(child(driver, 'o')))),
    target,
    source: folder,
    content: null,
    readOnly: isTrue(child(node, 'read_only')),
    ...(type === 'volume' && folder === null && isRootOwned(source, context) ? { isRootOwned: true } : {}),
    at: node.at,
  };
}

/** Base folders for configs and secrets without an absolute target. */
const BASE_FOLDERS = { configs: '/', secrets: '/run/secrets' } as const;

const SETTINGS_NAME = /(?:^|[._/-])(?:conf|config|cfg|acl|sh|env)(?:[._-]v?\d+)?$/i;

function contentOf(
  node: YamlNode,
  definition: YamlNode,
  { variables, folder, serviceProblems }: ServiceContext,
): string | null {
  const content = child(definition, 'content');
  if (content !== undefined) return textOf(content);
  const name = textOrNull(child(definition, 'environment'));
  if (name === null) return null;
  const value = variables.get(name);
  if (value === undefined) {
    addError(serviceProblems, node.at, `the variable ${name} is not set`, {
      shown: name,
      hint: setVariableHint(name, folder),
    });
  }
  return value ?? '';
}

/** Only a swarm supplies an external config or secret. A password can be assumed, but not a file of settings. */
function externalContentOf(
  name: string,
  target: string,
  { at }: YamlNode,
  section: keyof typeof BASE_FOLDERS,
  { serviceProblems }: ServiceContext,
): string {
  if (section === 'configs' || [name, target].some((each) => SETTINGS_NAME.test(each)))
    addLimit(
      serviceProblems,
      at,
      `the external ${section.slice(0, -1)} ${name}`,
      'only the swarm has its content',
      {
        hint: `add a Compose file with ${section}: { ${name}: !override { file: ./${name} } }, and pass it with -f`,
      },
    );
  else
    addNote(
      serviceProblems,
      at,
      `the swarm supplies the secret ${name}, so its value is assumed to be right`,
      {
        rule: CHOICE_RULE,
      },
    );
  return MISSING_SECRET_VALUE;
}

/**
 * The mount of a config or secret. A file is mounted read-only; inline content is copied into the container.
 */
function fileMount(
  node: YamlNode,
  section: keyof typeof BASE_FOLDERS,
  context: ServiceContext,
): Mount | null {
  const name = textOf(child(node, 'source'));
  const definition = definitionOf(node, section, name, context);
  if (definition === null) return null;
  const target = normalizeTarget(posix.resolve(BASE_FOLDERS[section], textOf(child(node, 'target')) || name));
  const isExternal =
    isTrue(child(definition, 'external')) || child(definition, 'external')?.kind === 'mapping';
  const content =
    contentOf(node, definition, context) ??
    (isExternal ? externalContentOf(name, target, definition, section, context) : null);
  const source = textOrNull(child(definition, 'file'));
  if (source === null && content === null) {
    addError(
      context.serviceProblems,
      node.at,
      `Docker Compose cannot mount ${name}, because it has no local source`,
      {
        shown: name,
        expected: `${name} with file, content or environment`,
        code: 'refused-by-docker',
      },
    );
  } else if (source !== null && pathKind(source) === 'missing') {
    const at = child(definition, 'file')!.at;
    addError(context.serviceProblems, at, `${name} cannot be mounted, because its file does not exist`, {
      shown: source,
    });
  }
  return { target, source, content, readOnly: content === null, at: node.at };
}

function tmpfsMount(node: YamlNode): Mount {
  const target = normalizeTarget(textOf(node).split(':', 1)[0]!);
  return { target, source: null, content: null, readOnly: false, ...tmpfsFields(textOf(node)), at: node.at };
}

/** The volumes of a service, plus those inherited through `volumes_from` whose target is still free. */
function volumesOf(service: YamlMapping, { model }: ServiceContext): readonly YamlNode[] {
  const services = new Set<YamlNode>([service]);
  for (const each of services) {
    for (const item of itemsOf(child(each, 'volumes_from'))) {
      const other = child(child(model, 'services'), textOf(item).split(':')[0]!);
      if (other !== undefined) services.add(other);
    }
  }
  const volumes = new Map<string, YamlNode>();
  for (const node of [...services].flatMap((each) => itemsOf(child(each, 'volumes')))) {
    const target = normalizeTarget(textOf(child(node, 'target')));
    if (!volumes.has(target)) volumes.set(target, node);
  }
  return [...volumes.values()];
}

export function readMounts(service: YamlMapping, context: ServiceContext): readonly Mount[] {
  const files = (section: keyof typeof BASE_FOLDERS) =>
    itemsOf(child(service, section)).map((node) => fileMount(node, section, context));
  const mounts = [
    ...volumesOf(service, context).map((node) => volumeMount(node, context)),
    ...itemsOf(child(service, 'tmpfs')).map(tmpfsMount),
    ...files('configs'),
    ...files('secrets'),
  ];
  return mounts.filter((mount) => mount !== null);
}

/** Maps the mount path of each named volume to the volume's name. */
export function readVolumeNames(service: YamlMapping, context: ServiceContext): ReadonlyMap<string, string> {
  const volumes = volumesOf(service, context).filter((node) => textOf(child(node, 'type')) === 'volume');
  return new Map(
    volumes.flatMap((node) => {
      const name = textOf(child(node, 'source'));
      return name === '' ? [] : [[normalizeTarget(textOf(child(node, 'target'))), name] as const];
    }),
  );
}
