/** Finds the deployment of a scenario file without loading the rest, for `check`. */

import { dirname } from 'node:path';
import { draftWithServer } from '../domain/deployment/changes/serverChange.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import type { Change, LoadOptions } from '../domain/deployment/loadOptions.ts';
import { outlineSchema } from '../domain/scenario/schema.ts';
import { WORKLOAD_SETTINGS } from '../domain/scenario/workloadSettings.ts';
import { isManifestText } from '../input/kubernetes/manifestFiles.ts';
import { readTopologyScripts } from '../input/topology/topologyScripts.ts';
import { isAllowSetting, readAllowSettings } from '../lint/readAllowed.ts';
import { targetFrom } from '../util/parsing/examples.ts';
import { type Problems, throwIfErrors } from '../util/parsing/problems.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { validateYaml } from '../util/parsing/validateYaml.ts';
import { child, childText, entriesOf, readYaml, toPlain, type YamlNode } from '../util/parsing/yamlTree.ts';
import { OMITTED } from '../util/text/shownWords.ts';
import { reportIgnoredOptions } from './ignoredOptions.ts';
import { readDataset } from './loadScenario.ts';
import { isDeployment } from './readTarget.ts';
import { readTopologyDraft } from './readTopology.ts';
import { readLoadOptions } from './referencedDeployment.ts';

type ScenarioSource = { readonly options: LoadOptions; readonly root: YamlNode } & (
  | { readonly draft: DeploymentDraft; readonly boxes: Deployment['boxes'] }
  | { readonly path: string }
);

function readScenarioRoot(path: string): YamlNode | null {
  const opened = readText(path);
  const hasKey = 'text' in opened && /^(?:topology|deployment) *:|^\s*\{/m.test(opened.text);
  if (!hasKey || isManifestText(opened.text)) return null;
  const problems: Problems = [];
  const root = readYaml(opened.text, path, problems) ?? undefined;
  if (/^topology *:/m.test(opened.text)) throwIfErrors(problems);
  const isScenario =
    child(root, 'topology') !== undefined ||
    (child(root, 'deployment') !== undefined && !isDeployment(root!));
  if (!isScenario) return null;
  validateYaml(outlineSchema(), root!, problems);
  throwIfErrors(problems);
  return root!;
}

/** The scenario's data and load, by which rules and repairs size memory and buffers. */
function workloadChangesOf(root: YamlNode): Change[] {
  const { keys, valueBytes, assumed } = readDataset(root);
  const isReplaced = child(child(child(root, 'deployment'), 'change'), 'data') !== undefined;
  const ofDataset: Record<string, string> =
    keys === 0 || assumed || isReplaced
      ? {}
      : { data: String(keys * valueBytes), valueSize: String(valueBytes) };
  return Object.entries(WORKLOAD_SETTINGS).flatMap(([key, { name, parse }]) => {
    const value = ofDataset[key] ?? childText(root, key) ?? childText(child(root, 'network'), key);
    return value && parse(value) !== null ? { name, value } : [];
  });
}

/**
 * The topology of a scenario, or where its deployment is. Null if the path is no scenario.
 * @throws InputError for a mistake in the scenario that no rule covers.
 */
export function readScenarioSource(path: string, options: LoadOptions): ScenarioSource | null {
  const root = readScenarioRoot(path);
  if (root === null) return null;
  const asked = entriesOf(child(child(root, 'deployment'), 'set')).flatMap(([key, { value }]) =>
    toPlain(value) === OMITTED ? key : [],
  );
  reportIgnoredOptions(
    { ...options, set: (options.set ?? []).filter(({ key }) => !asked.includes(key)) },
    'a scenario',
    path,
  );
  const { set = [] } = options;
  const change = [...workloadChangesOf(root), ...(options.change ?? [])];
  const topology = child(root, 'topology');
  if (topology === undefined) {
    const node = child(root, 'deployment')!;
    const own = readLoadOptions(node, dirname(path), options);
    return {
      root,
      path: targetFrom(
        dirname(path),
        node.kind === 'scalar' ? node.text : (childText(node, 'path') ?? ''),
        node.at,
      ),
      options: {
        ...own,
        set: [...own.set!, ...set.filter(isAllowSetting)],
        change: [...own.change!, ...change],
      },
    };
  }
  const problems: Problems = [];
  const { draft, boxes } = readTopologyDraft(topology, problems, true);
  const scripts = readTopologyScripts(topology, problems);
  throwIfErrors(problems.filter(({ rule }) => rule === undefined));
  const allowed = [...(draft.allowed ?? []), ...readAllowSettings(set)];
  return {
    root,
    draft: { ...draftWithServer({ ...draft, ...scripts }, change), allowed },
    boxes,
    options: { ...options, change },
  };
}
