/**
 * Reads study files, which hold the options of `sentinelsim explore` and additional settings such as named
 * variants.
 */

import { dirname } from 'node:path';
import * as z from 'zod';
import { deploymentSchema } from '../../../domain/scenario/schema.ts';
import { argumentSchema, nameSchema } from '../../../domain/scenario/valueSchemas.ts';
import type { YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import { findManifests } from '../../../input/kubernetes/manifestFiles.ts';
import { readLoadOptions } from '../../../load/referencedDeployment.ts';
import { lazy } from '../../../util/memoize.ts';
import { resolveExample, targetFrom } from '../../../util/parsing/examples.ts';
import { addError, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { pathKind, requireText } from '../../../util/parsing/readFiles.ts';
import { validateYaml } from '../../../util/parsing/validateYaml.ts';
import {
  child,
  childText,
  entriesOf,
  itemsOf,
  readYaml,
  toPlain,
  type YamlEntry,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import type { DeploymentSource } from './configuration.ts';
import type { Dimension, RequestedSetting } from './dimensions.ts';
import type { ScenarioFault } from './drills.ts';
import { faultsSchema, type RequestedFaults, readFaults } from './readFaults.ts';

const deployment = lazy(() =>
  z.union([z.string().min(1), deploymentSchema()], { error: 'expected the path of a deployment' }),
);

export const studySchema = lazy(() =>
  z.strictObject({
    question: z.string().optional().meta({ description: 'the title of the report' }),
    deployment: z
      .union([deployment(), z.array(deployment()).min(1)])
      .meta({ description: 'a deployment, or several to compare with the first' }),
    client: z.string().min(1).optional().meta({
      description:
        'the client library, as for --client; a name without a version means the same as in a scenario',
    }),
    vary: z
      .record(z.string(), z.union([argumentSchema, z.array(argumentSchema).min(1)]), {
        error: 'expected settings, each with a list of values',
      })
      .optional()
      .meta({ description: 'the settings to vary; every combination of their values is a variant' }),
    variants: z
      .record(nameSchema, z.union([z.null(), z.record(z.string(), argumentSchema)]), {
        error: 'expected variant names, each with its settings',
      })
      .optional()
      .meta({ description: 'named variants with their settings; the key deployment selects other files' }),
    faults: faultsSchema().optional(),
    require: z.array(z.string().min(1)).optional().meta({ description: 'thresholds, as for --require' }),
  }),
);

export interface NamedVariant {
  readonly name: string;
  readonly settings: readonly RequestedSetting[];
  /** The variant's own deployment. Null: the variant uses the study's deployment. */
  readonly source: DeploymentSource | null;
}

export interface StudyRequest {
  /** The title of the study. Null: generate it from the varied settings. */
  readonly question: string | null;
  readonly sources: readonly DeploymentSource[];
  readonly dimensions: readonly Dimension[];
  readonly namedVariants: readonly NamedVariant[];
  readonly faults: readonly (YearlyFault | ScenarioFault)[] | null;
  /** Replaces `faults` if all deployments are pods. */
  readonly podFaults?: RequestedFaults['podFaults'];
  readonly require: readonly string[];
  /** The client library, as for `--client`. Null for the generic client. */
  readonly application: { readonly text: string; readonly isStored: boolean } | null;
}

function readSource(node: YamlNode, file: string, problems: Problems): DeploymentSource {
  const folder = dirname(file);
  const path = targetFrom(
    folder,
    node.kind === 'scalar' ? node.text : (childText(node, 'path') ?? ''),
    node.at,
  );
  if (pathKind(path) === 'missing') {
    const at = child(node, 'path')?.at ?? node.at;
    addError(problems, at, 'cannot read the deployment: No such file or directory', {
      shown: path,
      expected: 'a docker-compose.yml or its folder, relative to this file',
    });
  }
  return { path, reading: readLoadOptions(node, folder) };
}

function readSetting(name: string, { keyAt }: YamlEntry, value: YamlNode): RequestedSetting {
  return { name, value: String(toPlain(value)), nameAt: keyAt, valueAt: value.at, isStored: true };
}

function readNamedVariant(name: string, node: YamlNode, file: string, problems: Problems): NamedVariant {
  const entries = entriesOf(node);
  const deploymentNode = entries.find(([key]) => key === 'deployment')?.[1].value;
  const settings = entries.filter(([key]) => key !== 'deployment');
  return {
    name,
    settings: settings.map(([key, entry]) => readSetting(key, entry, entry.value)),
    source: deploymentNode === undefined ? null : readSource(deploymentNode, file, problems),
  };
}

/** True if the YAML is a study file rather than a scenario or a compose file. */
export function isStudyFile(root: YamlNode): boolean {
  return (
    ['vary', 'variants'].some((key) => child(root, key) !== undefined) &&
    child(root, 'services') === undefined
  );
}

function loadYaml(path: string, expected: string): YamlNode {
  const problems: Problems = [];
  const root = readYaml(requireText(path, expected), path, problems);
  throwIfErrors(problems);
  return root!;
}

/**
 * Returns null if the file is not a study file.
 * @throws InputError if the study file is invalid.
 */
export function readStudyFile(target: string): StudyRequest | null {
  const path = resolveExample(target);
  if (pathKind(path) !== 'file' || findManifests(path).length > 0) return null;
  const root = loadYaml(path, 'a study, a scenario or a deployment');
  if (!isStudyFile(root)) return null;
  const problems: Problems = [];
  validateYaml(studySchema(), root, problems);
  throwIfErrors(problems);
  const faults = child(root, 'faults');
  const client = childText(root, 'client');
  const request: StudyRequest = {
    question: childText(root, 'question') ?? null,
    sources: itemsOf(child(root, 'deployment')).map((node) => readSource(node, path, problems)),
    dimensions: entriesOf(child(root, 'vary')).map(([key, entry]) =>
      itemsOf(entry.value).map((value) => readSetting(key, entry, value)),
    ),
    namedVariants: entriesOf(child(root, 'variants')).map(([key, { value }]) =>
      readNamedVariant(key, value, path, problems),
    ),
    ...(faults === undefined ? { faults: null } : readFaults(faults, problems)),
    require: itemsOf(child(root, 'require')).map((item) => String(toPlain(item))),
    application: client === undefined ? null : { text: client, isStored: true },
  };
  throwIfErrors(problems);
  return request;
}

/** Reads the file given to `--faults`. */
export function readFaultFile(path: string): RequestedFaults {
  const problems: Problems = [];
  const faults = readFaults(loadYaml(path, 'a preset, or a file with fault rates'), problems);
  throwIfErrors(problems);
  return faults;
}
