/** Loads the deployment that a scenario refers to with `deployment` or `nextDeployment`. */

import { basename, dirname } from 'node:path';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { Change, LoadOptions } from '../domain/deployment/loadOptions.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import { topologySchema } from '../domain/scenario/topologySchema.ts';
import { omittedArgs, withGivenValues } from '../domain/secrets/storedOptions.ts';
import { hasUserScripts } from '../domain/secrets/userScripts.ts';
import { InputError } from '../util/parsing/diagnostic.ts';
import { targetFrom } from '../util/parsing/examples.ts';
import { addError, type Problems, throwIfErrors } from '../util/parsing/problems.ts';
import { pathKind, readText } from '../util/parsing/readFiles.ts';
import { validateYaml } from '../util/parsing/validateYaml.ts';
import {
  child,
  childText,
  entriesOf,
  itemsOf,
  readYaml,
  toPlain,
  type YamlNode,
} from '../util/parsing/yamlTree.ts';
import { shellCommand } from '../util/text/shellCommand.ts';
import { loadFromCommit } from './committedFiles.ts';
import { withFurtherChanges } from './furtherChanges.ts';
import { loadDeployment } from './loadDeployment.ts';
import { readTopology } from './readTopology.ts';

/**
 * Reads the load options under `deployment:`. File paths are resolved relative to `from`. `given` supplies the values
 * that a saved scenario leaves out.
 * @throws InputError if it lacks one.
 */
export function readLoadOptions(node: YamlNode, from: string, given: LoadOptions = {}): LoadOptions {
  const texts = (key: string) =>
    entriesOf(child(node, key)).map(([name, { value }]) => [name, String(toPlain(value))] as const);
  const stored: LoadOptions = {
    file: itemsOf(child(node, 'file')).map((item) => targetFrom(from, String(toPlain(item)), item.at)),
    profile: itemsOf(child(node, 'profile')).map((item) => String(toPlain(item))),
    isStored: true,
    set: texts('set').map(([key, value]) => ({ key, value })),
    hosts: new Map(texts('hosts')),
    change: texts('change').map(([name, value]) => ({ name, value })),
  };
  const options = withGivenValues(stored, given);
  const missing = omittedArgs(options);
  const problems: Problems = [];
  if (missing.length > 0)
    addError(problems, node.at, 'this scenario was saved without a value that may be secret', {
      hint: `give it again, with ${shellCommand(missing)}`,
    });
  throwIfErrors(problems);
  return options;
}

/** A run that is saved from a topology with scripts refers to that topology's file. */
export function withTopologyAsSource(deployment: Deployment, path: string): Deployment {
  return hasUserScripts(deployment) ? { ...deployment, source: { path, reading: {} } } : deployment;
}

/** The `topology` of a scenario file. Undefined for any other file. */
export function topologyIn(path: string): YamlNode | undefined {
  const opened = readText(path);
  if ('error' in opened || !/^topology *:/m.test(opened.text)) return undefined;
  const problems: Problems = [];
  const topology = child(readYaml(opened.text, path, problems) ?? undefined, 'topology');
  if (child(topology, 'containerSetup') === undefined) return undefined;
  validateYaml(topologySchema(), topology!, problems);
  throwIfErrors(problems);
  return topology;
}

/** Loads what a {@link Deployment.source} names. */
export function loadSource(path: string, options: LoadOptions): Deployment {
  const topology = topologyIn(path);
  if (topology === undefined) return loadDeployment(path, { ...options, sentinelsOptional: true });
  const problems: Problems = [];
  const deployment = readTopology(topology, basename(path), problems);
  throwIfErrors(problems);
  return applyChanges(withTopologyAsSource(deployment, path), options);
}

/** On failure, adds the errors to `problems` and returns null. `further` follows the stored changes. */
export function loadReferencedDeployment(
  node: YamlNode,
  given: LoadOptions,
  problems: Problems,
  further: readonly Change[] = [],
): Deployment | null {
  const from = dirname(node.at.file);
  const path = node.kind === 'scalar' ? node.text : (childText(node, 'path') ?? '');
  const { at } = child(node, 'path') ?? node;
  const full = targetFrom(from, path, at);
  const commit = child(node, 'commit');
  if (commit === undefined && pathKind(full) === 'missing') {
    addError(problems, at, `cannot read the deployment: No such file or directory`, {
      shown: path,
      expected:
        'the path of a Compose file or folder, relative to this file, or an example such as example:basic',
    });
    return null;
  }
  try {
    const reading = withFurtherChanges(readLoadOptions(node, from, given), further);
    if (commit === undefined) return loadSource(full, reading);
    return loadFromCommit({ path: full, reading, commit: String(toPlain(commit)) }, commit.at, loadSource);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    problems.push(...error.diagnostics);
    return null;
  }
}
