/** Decides without a simulation whether a change has left the deployment as it was. */

import { resolve } from 'node:path';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { applicationWiringsOf } from '../../../lint/applicationWirings.ts';
import { folderOf } from '../../../util/parsing/readFiles.ts';
import { toPlain } from '../../../util/parsing/yamlTree.ts';
import { stringifyWithMaps } from '../../../util/text/jsonWithMaps.ts';
import { unprovenFindingsOf } from '../../../verdict/check/findings.ts';
import { filesOf } from '../../../verdict/filesOf.ts';
import type { ChangedLines } from './changedLines.ts';
import { isRenamedProject } from './rollout/composeReplacement.ts';
import { keepsNoData } from './rollout/dataFiles.ts';
import { rolloutPlanOf } from './rollout/rolloutPlan.ts';
import { type ChangeFacts, uncheckedChangesOf } from './rollout/uncheckedChanges.ts';
import type { Version } from './rollout/versions.ts';

/** What a test depends on, without the places in the files. Lint also reads the code of the applications. */
function contentOf(prepared: PreparedRun): { readonly text: string; readonly files: ReadonlySet<string> } {
  const context = filesOf(prepared);
  const findings =
    context === null ? [] : unprovenFindingsOf(context).map(({ rule, message }) => [rule.id, message]);
  const { name: _, ...scenario } = prepared.scenario;
  const { name: __, require: ___, source: ____, changedSettings: _____, ...deployment } = scenario.deployment;
  const files = new Set<string>();
  const withoutPositions = (_key: string, value: unknown): unknown => {
    const { file, line } = Object(value);
    if (typeof file !== 'string' || line === undefined) return value;
    files.add(resolve(file));
    return null;
  };
  const plain: unknown = JSON.parse(
    stringifyWithMaps([{ ...scenario, deployment }, findings, context && applicationWiringsOf(context)]),
    withoutPositions,
  );
  // Docker derives these names from the project's folder.
  const compose = context?.compose;
  const generated = [
    resolve(folderOf(prepared.path)),
    ...[...(compose?.origins.values() ?? [])].flatMap(({ instance: { service, hostname } }) =>
      service.hostname === null ? hostname : [],
    ),
  ];
  const text = generated.reduce((each, name) => each.replaceAll(name, ''), JSON.stringify(plain));
  const prefix = compose && new RegExp(`(?<=["./])${compose.project.name}(?=[-_])`, 'g');
  return { text: prefix ? text.replace(prefix, '') : text, files };
}

/** The tasks of Ansible on the nodes, or the output of a chart. */
function renderedBy(version: Version): string {
  const { renderedTasks = [], renderedBy: program, objects = [] } = filesOf(version)?.draft ?? {};
  const output = program === 'Helm' ? objects.map(({ root }) => JSON.stringify(toPlain(root))).sort() : [];
  return JSON.stringify([renderedTasks.map(({ host, digest }) => [host, digest]), output]);
}

/** An edit of the nodes' own files counts even if it changes nothing that is simulated, because it is rolled out. */
export function isUnchanged(
  old: Version,
  base: Version,
  changedLines: readonly ChangedLines[],
  facts: ChangeFacts,
): boolean {
  // Any edit may change a value that is unknown.
  const hasUnknown = base.scenario.deployment.notes.some(
    ({ code }) => code === 'unknown-value' || code === 'unknown-roles',
  );
  if (hasUnknown && changedLines.length > 0) return false;
  if (renderedBy(old) !== renderedBy(base)) return false;
  const [before, after] = [contentOf(old), contentOf(base)];
  const isOwn = (file: string): boolean => before.files.has(resolve(file)) || after.files.has(resolve(file));
  if (before.text !== after.text || changedLines.some(({ at }) => at.some(({ file }) => isOwn(file))))
    return false;
  if (
    isRenamedProject(old, base) ||
    keepsNoData(old, base) ||
    uncheckedChangesOf(old, base, facts).length > 0
  )
    return false;
  // A variable can move a volume, which no deployment records.
  const plan = rolloutPlanOf(old, base);
  return 'text' in plan ? changedLines.length === 0 : Object.keys(plan.replacements).length === 0;
}
