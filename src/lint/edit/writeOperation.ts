/** Turns an operation of a repair into edited files. The caller loads them, to see whether they have the effect. */

import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { NodeOrigin } from '../../input/compose/containerNodes.ts';
import { configPathOf } from '../../input/compose/lifecycles.ts';
import { dataPathOf } from '../../input/compose/serverToNode.ts';
import { mountOf } from '../../platforms/containers/containerFiles.ts';
import { groupBy } from '../../util/sorted.ts';
import { configPersistenceOf } from '../configPersistence.ts';
import type { LintContext } from '../lintContext.ts';
import type { RepairCandidate, RepairOperation } from '../repairs/repair.ts';
import { findNodeDraft, isUnsafeRepair } from '../repairs/repair.ts';
import {
  writeAddress,
  writeConfigVolume,
  writeCopies,
  writeModuleRemoval,
  writeOwnVolume,
  writeRestartPolicy,
  writeVolume,
} from './composeEdits.ts';
import { FileEditor } from './fileEditor.ts';
import { chartPlaceOf } from './places.ts';
import { writesStandIn } from './standInValues.ts';
import { WRITER_ORDERS, writeSettings } from './writeSettings.ts';
import { UneditableYamlError } from './yamlEdits.ts';

/** Whether a copy of this server would save its role in the same mounted file. */
function sharesRole(origin: NodeOrigin, { node }: NodeDraft, dataPath: string | null): boolean {
  const path = node.kind === 'redis' && node.configFile === 'writable' ? configPathOf(origin) : null;
  return path !== null && (mountOf(origin.server.files, path)?.target ?? dataPath) !== dataPath;
}

function writeStructure(
  editor: FileEditor,
  context: LintContext,
  operation: Exclude<RepairOperation, { do: 'set' }>,
): boolean {
  const { draft, compose, boxes } = context;
  if (draft.chart !== undefined)
    return operation.do === 'add-nodes'
      ? editor.set(
          chartPlaceOf(editor, context, 'replica.replicaCount'),
          draft.redis.length + operation.count,
        )
      : operation.do === 'keep-data' &&
          editor.set(chartPlaceOf(editor, context, 'replica.persistence.enabled'), true);
  const names =
    operation.do === 'add-nodes'
      ? [operation.like]
      : operation.do === 'fix-addresses'
        ? [...operation.plan.addresses.keys()]
        : operation.nodes;
  if (!names.every((name) => compose?.origins.has(name))) return false;
  const originOf = (name: string) => compose!.origins.get(name)!;
  // The last service comes first, because it may inherit from an earlier one.
  const services = [...groupBy(names, (name) => originOf(name).instance.service.at)].sort(
    ([a], [b]) => b.line - a.line,
  );
  return services.every(([, [name]]) => {
    const [origin, node] = [originOf(name!), findNodeDraft(context, name!)!];
    const dataPath = node.node.kind === 'redis' ? dataPathOf(origin, node.node.config) : null;
    switch (operation.do) {
      case 'fix-addresses':
        return writeAddress(editor, origin, operation.plan, operation.plan.addresses.get(name!)!);
      case 'keep-data':
        return writeVolume(editor, origin, dataPath!);
      case 'separate-data':
        return writeOwnVolume(editor, origin, dataPath!);
      case 'keep-config':
        return configPersistenceOf(context, node).loss === null &&
          node.node.lifecycle?.losesConfig &&
          configPathOf(origin)!.startsWith('/data/')
          ? writeVolume(editor, origin, '/data')
          : writeConfigVolume(editor, origin, node);
      case 'restart-policy':
        return writeRestartPolicy(editor, origin);
      case 'remove-saved-modules':
        return writeModuleRemoval(editor, origin, node);
      default:
        // Where the hosts are declared, a new node would need a new one.
        return (
          boxes.size === 0 &&
          !sharesRole(origin, node, dataPath) &&
          draft.sites === undefined &&
          writeCopies(editor, context, origin, operation, dataPath)
        );
    }
  });
}

/** The ways to write the operation, the best first. Each has the edited files by absolute path. */
export function waysToWrite(context: LintContext, operation: RepairOperation): [string, string][][] {
  if (context.draft.renderedBy !== undefined) return [];
  const ways = (operation.do === 'set' ? WRITER_ORDERS : [[]]).flatMap((writers) => {
    const editor = new FileEditor();
    try {
      const isWritten =
        operation.do === 'set'
          ? writeSettings(editor, context, operation.settings, writers)
          : writeStructure(editor, context, operation);
      if (!isWritten) return [];
      const edits = editor.overrides();
      return edits.some(([file]) => writesStandIn(context, file, editor.text(file))) ? [] : [edits];
    } catch (error) {
      if (error instanceof UneditableYamlError) return [];
      throw error;
    }
  });
  return [...new Map(ways.map((way) => [String(way), way])).values()];
}

function withFirstNodeOnly(operation: RepairOperation): RepairOperation {
  if ('settings' in operation) return { ...operation, settings: operation.settings.slice(0, 1) };
  if ('nodes' in operation) return { ...operation, nodes: operation.nodes.slice(0, 1) };
  if (!('plan' in operation)) return operation;
  return {
    ...operation,
    plan: { ...operation.plan, addresses: new Map([...operation.plan.addresses].slice(0, 1)) },
  };
}

/** The flag with which `check` would write one of the repairs, judging by one node and without a test. */
export function fixFlagFor(
  context: LintContext,
  candidates: readonly RepairCandidate[],
): '--fix' | '--unsafe-fixes' | null {
  const writable = candidates
    .map((candidate) => [...candidate.needs, candidate].flatMap(({ plan }) => plan(context) ?? []))
    .filter(
      (repairs) =>
        repairs.length > 0 &&
        repairs.every(({ operations }) =>
          operations.every((each) => waysToWrite(context, withFirstNodeOnly(each)).length > 0),
        ),
    );
  if (writable.length === 0) return null;
  return writable.every((repairs) => repairs.some(isUnsafeRepair)) ? '--unsafe-fixes' : '--fix';
}
