/** Reads and validates one service of the merged compose files. */

import { basename, dirname, isAbsolute, join } from 'node:path';
import type { RestartPolicy } from '../../../domain/deployment/deployment.ts';
import type { BuildConfig } from '../../../platforms/containers/images/buildConfig.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning } from '../../../util/parsing/problems.ts';
import { child, itemsOf, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import type { ComposeService } from '../composeProject.ts';
import { readCommandArgs } from './commandLine.ts';
import { readContainerCount, readStopGraceMs } from './countAndStopGrace.ts';
import { setVariableHint } from './dotEnv.ts';
import { readEnvironment, readPairs, readUnset } from './environment.ts';
import { findDefaultComposeFile } from './findFiles.ts';
import { readMounts, readVolumeNames } from './mounts.ts';
import { readAttachments, readExtraHosts, readLinks, readPorts } from './networks.ts';
import { isRemote } from './paths.ts';
import type { ServiceContext } from './serviceContext.ts';
import { suggestName } from './suggestName.ts';
import { isForSwarm } from './swarm.ts';
import { textOf, textOrNull, unsetIn } from './yamlNodes.ts';

export function profilesOf(service: YamlMapping): readonly string[] {
  return itemsOf(child(service, 'profiles')).map(textOf);
}

/** A reference to a service that this one depends on. */
interface Dependency {
  readonly name: string;
  readonly at: Position;
  readonly isRequired: boolean;
}

function dependenciesOf(service: YamlMapping): readonly Dependency[] {
  const depends = child(service, 'depends_on');
  const entries = depends?.kind === 'mapping' ? [...depends.entries] : [];
  const mode = child(service, 'network_mode');
  const shared = /^service:(.+)$/.exec(textOf(mode))?.[1];
  const others = ['links', 'volumes_from'].flatMap((key) => itemsOf(child(service, key)));
  return [
    ...entries.map(([name, { keyAt, value }]) => ({
      name,
      at: keyAt,
      isRequired: textOf(child(value, 'required')) !== 'false',
    })),
    ...others
      .filter((item) => !textOf(item).startsWith('container:'))
      .map((item) => ({ name: textOf(item).split(':')[0]!, at: item.at, isRequired: true })),
    ...(shared === undefined ? [] : [{ name: shared, at: mode!.at, isRequired: true }]),
  ];
}

/** The services that start before this one. Reports a missing required dependency, which Compose rejects. */
function readDependsOn(
  service: YamlMapping,
  active: ReadonlyMap<string, YamlMapping>,
  { model, problems }: ServiceContext,
): readonly string[] {
  const dependencies = dependenciesOf(service);
  for (const { name, at, isRequired } of dependencies) {
    if (active.has(name) || !isRequired) continue;
    const inactive = child(child(model, 'services'), name);
    const profiles = inactive?.kind === 'mapping' ? profilesOf(inactive).join(', ') : '';
    const [owner] = [...active].find(([, other]) => textOf(child(other, 'container_name')) === name) ?? [];
    if (inactive === undefined && owner !== undefined) {
      const key = child(child(service, 'depends_on'), name) === undefined ? 'this key' : 'depends_on';
      const text = `unknown service ${name}: that is the container_name of ${owner}, but ${key} takes service names`;
      addError(problems, at, text, {
        code: 'undefined-reference',
        shown: name,
        hint: `write ${owner}`,
      });
      continue;
    }
    addError(
      problems,
      at,
      inactive === undefined
        ? `unknown service ${name}`
        : `the dependency ${name} does not start, because its profile is not active`,
      {
        code: inactive === undefined ? 'undefined-reference' : undefined,
        shown: name,
        expected: 'an active service',
        hint:
          inactive === undefined
            ? suggestName(name, active.keys())
            : `activate the profile (${profiles}) with COMPOSE_PROFILES in .env`,
      },
    );
  }
  return [...new Set(dependencies.map(({ name }) => name))].filter((name) => active.has(name));
}

function checkImage(
  name: string,
  at: Position,
  service: YamlMapping,
  { folder, problems, serviceProblems }: ServiceContext,
): void {
  const image = child(service, 'image');
  const text = textOf(image);
  if (text === '') {
    if (child(service, 'build') !== undefined || child(service, 'provider') !== undefined) return;
    const [unset] = unsetIn(image);
    if (unset !== undefined) {
      addError(problems, image!.at, `the service ${name} has no image, because ${unset} is not set`, {
        shown: `\${${unset}}`,
        hint: setVariableHint(unset, folder),
      });
      return;
    }
    const defaultFile = findDefaultComposeFile(dirname(at.file));
    const mayBeOverride = defaultFile !== undefined && basename(defaultFile) !== basename(at.file);
    addError(problems, at, `the service ${name} has neither image nor build`, {
      code: 'undefined-reference',
      shown: name,
      hint: mayBeOverride
        ? `pass both files if this one is an override: -f ${defaultFile} -f ${at.file}`
        : '',
    });
  } else if (/\s|[:/@]$/.test(text)) {
    addError(serviceProblems, image!.at, 'invalid image name', {
      found: text,
      expected: 'name:tag',
    });
  }
}

/**
 * Reports a duplicate `container_name`, which Compose rejects, and invalid characters, which Docker rejects.
 */
function checkContainerName(
  name: string,
  service: YamlMapping,
  active: ReadonlyMap<string, YamlMapping>,
  { problems, serviceProblems }: ServiceContext,
): void {
  const node = child(service, 'container_name');
  // The real name is unknown if it uses an unset variable.
  if (node === undefined || unsetIn(node).length > 0) return;
  const text = textOf(node);
  const first = [...active].find(([, other]) => textOf(child(other, 'container_name')) === text)?.[0];
  if (active.has(name) && first !== name) {
    addError(
      problems,
      node.at,
      `Docker Compose refuses the file: ${first} and ${name} have the same container_name`,
      {
        found: text,
        expected: 'a unique name for each container',
        code: 'refused-by-docker',
      },
    );
  }
  if (/^[a-z\d][\w.-]+$/i.test(text)) return;
  addError(serviceProblems, node.at, `${name} does not start: its container_name is invalid`, {
    found: text,
    expected: 'at least two characters (letters, digits, _, . or -), starting with a letter or digit',
    hint: `use container_name: ${text.replace(/^\W+|\W+$/g, '').replace(/[^\w.-]+/g, '-') || name}`,
  });
}

function checkHealth(service: YamlMapping, { problems }: ServiceContext): void {
  const test = child(child(service, 'healthcheck'), 'test');
  const [kind] = test?.kind === 'list' ? test.items : [];
  if (kind === undefined || /^(?:CMD|CMD-SHELL|NONE)$/.test(textOf(kind))) return;
  addWarning(problems, kind.at, 'Docker Compose 2.16 and later refuses this health check', {
    found: textOf(kind),
    expected: 'CMD, CMD-SHELL or NONE as the first item',
  });
}

/** Reads the `build:` section of a service. */
function readBuild(
  service: YamlMapping,
  { folder, variables, serviceProblems }: ServiceContext,
): BuildConfig | null {
  const node = child(service, 'build');
  if (node?.kind !== 'mapping') return null;
  const context = textOrNull(child(node, 'context')) ?? folder;
  if (isRemote(context)) {
    addError(serviceProblems, node.at, 'the build context is remote and cannot be read', {
      found: context,
      expected: 'a local folder',
    });
  }
  const inline = child(node, 'dockerfile_inline');
  const file = textOf(child(node, 'dockerfile')) || 'Dockerfile';
  return {
    at: node.at,
    context,
    dockerfile:
      inline === undefined
        ? { file: isAbsolute(file) ? file : join(context, file) }
        : { text: textOf(inline), at: inline.at },
    args: readPairs(child(node, 'args'), variables),
    target: textOrNull(child(node, 'target')),
    contexts: readPairs(child(node, 'additional_contexts'), variables),
  };
}

/** Maps the spellings in compose files to Docker's policy names. */
const POLICY_NAMES: ReadonlyMap<string, RestartPolicy['name']> = new Map([
  ['on-failure', 'on-failure'],
  ['unless-stopped', 'unless-stopped'],
  ['always', 'always'],
  ['any', 'always'],
]);

/**
 * Reads `deploy.restart_policy` if present, as Docker Compose does, and otherwise `restart` (such as
 * `on-failure:5`). A swarm ignores `restart` and by default replaces every container that exits.
 */
function readRestartPolicy(service: YamlMapping): RestartPolicy {
  const deploy = child(child(service, 'deploy'), 'restart_policy');
  const isSwarm = isForSwarm(service);
  const [condition = '', retries = ''] =
    deploy === undefined && !isSwarm
      ? textOf(child(service, 'restart')).split(':')
      : [textOf(child(deploy, 'condition')), textOf(child(deploy, 'max_attempts'))];
  const fallback = condition === '' && isSwarm ? 'always' : 'no';
  return { name: POLICY_NAMES.get(condition) ?? fallback, retriesMax: Number.parseInt(retries, 10) || 0 };
}

export function readService(
  name: string,
  at: Position,
  service: YamlMapping,
  active: ReadonlyMap<string, YamlMapping>,
  context: ServiceContext,
): ComposeService {
  const text = (key: string) => textOrNull(child(service, key));
  const image = text('image') ?? '';
  const build = readBuild(service, context);
  checkImage(name, at, service, context);
  checkContainerName(name, service, active, context);
  checkHealth(service, context);
  return {
    name,
    at,
    yaml: service,
    definitions: context.model,
    image,
    build,
    entrypoint: readCommandArgs(child(service, 'entrypoint'), context),
    command: readCommandArgs(child(service, 'command'), context),
    environment: readEnvironment(service, context),
    unset: readUnset(service, context),
    mounts: readMounts(service, context),
    volumes: readVolumeNames(service, context),
    workingFolder: text('working_dir'),
    user: text('user'),
    containerName: text('container_name'),
    hostname: text('hostname'),
    networkMode: text('network_mode'),
    networks: readAttachments(service, context),
    extraHosts: readExtraHosts(service, context),
    links: readLinks(service),
    ports: readPorts(service, context),
    dependsOn: readDependsOn(service, active, context),
    count: readContainerCount(service, context),
    stopGraceMs: readStopGraceMs(service, context),
    restart: readRestartPolicy(service),
    profiles: profilesOf(service),
    problems: context.serviceProblems,
  };
}
