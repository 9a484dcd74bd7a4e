/** A deployment with some repairs applied. Edited files exist only in memory. */

import { resolve } from 'node:path';
import { settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { changesOtherServices } from '../../lint/edit/otherServices.ts';
import { waysToWrite } from '../../lint/edit/writeOperation.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import type { Repair, RepairCandidate, RepairOperation } from '../../lint/repairs/repair.ts';
import {
  contextOfDeployment,
  findNodeDraft,
  missingSettings,
  nodeDraftsOf,
  withRepair,
} from '../../lint/repairs/repair.ts';
import { PER_NODE_SETTING } from '../../lint/repairs/reverts.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { prepare } from '../../load/prepare.ts';
import { lazy } from '../../util/memoize.ts';
import { normalizeText } from '../../util/parsing/decodeText.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import { currentFileOverrides, readForEditing, withFileOverrides } from '../../util/parsing/readFiles.ts';
import { lintDeployment } from '../../verdict/check/findings.ts';
import { loadLintContext } from '../../verdict/check/loadLintContext.ts';
import { withDeployment } from '../../verdict/search/replayRun.ts';
import type { Remedy } from './remedies.ts';

/** How a command reads its target. These are called while the edited files are in effect. */
export interface RevisionSource {
  readonly loadContext: () => LintContext;
  /** Null if the target cannot be simulated. */
  readonly prepare: () => PreparedRun | null;
  readonly lint: (context: LintContext) => readonly LintFinding[];
  /** With `memory`, files are edited only for repairs that have no other form, so none need to be writable. */
  readonly edits: 'files' | 'memory';
}

export const deploymentSource = (target: string, options: LoadOptions): RevisionSource => ({
  loadContext: () => loadLintContext(target, options),
  prepare: () => prepare(target, options),
  lint: (context) => lintDeployment(context).findings,
  edits: 'files',
});

export interface AppliedRepair extends Repair {
  readonly candidate: RepairCandidate;
}

type FileTexts = ReadonlyMap<string, string>;

/** Whether an edit has changed nothing that the operation does not. Nodes that share a file may share the new value, except a standalone server. */
function isConfined(before: LintContext, after: LintContext, operation: RepairOperation): boolean {
  const errorsOf = ({ problems }: LintContext) =>
    problems.filter(({ severity, rule }) => severity === 'error' && rule === 'bad-directive').length;
  if (errorsOf(after) > errorsOf(before)) return false;
  const settings = operation.do === 'set' ? operation.settings : [];
  return nodeDraftsOf(before).every(({ node }) => {
    const edited = findNodeDraft(after, node.name)?.node;
    if (edited === undefined) return false;
    const [old, now] = [settingsOfNode(node), settingsOfNode(edited)];
    const isStandalone =
      node.kind === 'redis' &&
      node.config.replicaof === null &&
      !before.groups.some(({ master, monitors }) => master.node === node && monitors.length > 0);
    const mayChange = (name: string) =>
      // Scripts derive these from addresses, which other operations change.
      (operation.do !== 'set' &&
        old.has(name) === now.has(name) &&
        /announce-ip|replicaof|monitor|bind/.test(name)) ||
      (operation.do === 'remove-saved-modules' && name === 'loadmodule') ||
      settings.some(
        (each) =>
          each.name === name && (each.node === node.name || !(isStandalone || PER_NODE_SETTING.test(name))),
      );
    return [...old.keys(), ...now.keys()].every((name) => old.get(name) === now.get(name) || mayChange(name));
  });
}

/** Two repairs may change the host and the quorum of one `monitor` line. No other setting changes twice. */
function undoes(repair: Repair, earlier: Repair): boolean {
  const keysOf = ({ operations }: Repair) =>
    operations.flatMap((each) =>
      each.do === 'set' ? each.settings.map(({ node, name }) => `${name} ${node}`) : [],
    );
  return (
    repair.operations.length === 1 &&
    keysOf(repair).some((key) => !key.startsWith('sentinel monitor') && keysOf(earlier).includes(key))
  );
}

export class Revision {
  readonly source: RevisionSource;
  readonly context: LintContext;
  readonly files: FileTexts;
  readonly repairs: readonly AppliedRepair[];
  /** How often edited files were loaded. All revisions of a deployment share it. */
  readonly loads: { count: number };
  readonly #inMemory: readonly Repair[];
  readonly #loaded: () => PreparedRun | null;
  readonly #next = new Map<string, Revision | null>();

  constructor(
    source: RevisionSource,
    context: LintContext,
    {
      files = currentFileOverrides(),
      repairs = [],
      inMemory = [],
      loads = { count: 0 },
      loaded,
    }: {
      files?: FileTexts;
      repairs?: readonly AppliedRepair[];
      loads?: { count: number };
      inMemory?: readonly Repair[];
      loaded?: () => PreparedRun | null;
    } = {},
  ) {
    this.source = source;
    this.context = context;
    this.files = files;
    this.repairs = repairs;
    this.loads = loads;
    this.#inMemory = inMemory;
    this.#loaded = loaded ?? lazy(() => this.read(() => unlessInputError(source.prepare)));
  }

  read<Result>(read: () => Result): Result {
    return withFileOverrides(this.files, read);
  }

  readonly prepared = lazy((): PreparedRun | null => {
    const loaded = this.#loaded();
    if (loaded === null) return null;
    const deployment = this.#inMemory.reduce<Deployment | null>(
      (each, repair) => each && withRepair(each, repair),
      loaded.scenario.deployment,
    );
    return deployment && { ...loaded, scenario: { ...loaded.scenario, deployment } };
  });

  readonly findings = lazy(() => this.read(() => this.source.lint(this.context)));

  /** The same deployment, on which further repairs are applied without writing them. */
  withEditsInMemory(): Revision {
    const { source, context, files, repairs, loads } = this;
    if (source.edits === 'memory') return this;
    return new Revision({ ...source, edits: 'memory' }, context, {
      files,
      repairs,
      loads,
      loaded: this.prepared,
    });
  }

  /** For replays only: the findings stay those of this revision. */
  withRemedies(remedies: readonly Remedy[]): Revision {
    const files = new Map(this.files);
    for (const { editFile, at } of remedies) {
      const opened = editFile && this.read(() => readForEditing(at.file));
      if (opened) files.set(resolve(at.file), editFile(normalizeText(opened.text)));
    }
    const { source, context, repairs, loads } = this;
    const edited = remedies.some(({ editFile }) => editFile)
      ? new Revision(source, context, { files, inMemory: this.#inMemory })
      : this;
    const loaded = () => {
      const prepared = edited.prepared();
      const change = (each: Deployment) => remedies.reduce((current, { apply }) => apply(current), each);
      return prepared && withDeployment(prepared, change(prepared.scenario.deployment));
    };
    return new Revision(source, context, { files, repairs, loads, loaded });
  }

  /** Applies a repair with those that it needs: all of them, or else null. Returns itself if nothing is to do. */
  with(candidate: RepairCandidate): Revision | null {
    if (!this.#next.has(candidate.key)) {
      const base = candidate.needs.reduce<Revision | null>((each, need) => each?.with(need) ?? null, this);
      const applyTo = (each: Revision | null | undefined) => (each == null ? null : each.#apply(candidate));
      this.#next.set(
        candidate.key,
        applyTo(base) ?? applyTo(candidate.enabledBy && base?.with(candidate.enabledBy)),
      );
    }
    return this.#next.get(candidate.key)!;
  }

  #apply(candidate: RepairCandidate): Revision | null {
    const { source, files, loads } = this;
    const { plan } = candidate;
    const repair = this.read(() => plan(this.context));
    if (repair === null) return this;
    if (this.repairs.some((earlier) => undoes(repair, earlier))) return null;
    const repairs = [...this.repairs, { ...repair, candidate }];
    const present = source.edits === 'memory' ? this.prepared()?.scenario.deployment : undefined;
    const deployment = present && withRepair(present, repair);
    if (deployment)
      return new Revision(source, contextOfDeployment(deployment, this.context), {
        files,
        repairs,
        loads,
        inMemory: [...this.#inMemory, repair],
        loaded: this.#loaded,
      });
    if (this.#inMemory.length > 0) return null;
    const edited = repair.operations.reduce<Revision | null>(
      (each, operation) => (each === null ? null : each.#write(operation, repairs)),
      this,
    );
    return edited !== null && edited.read(() => plan(edited.context)) === null ? edited : null;
  }

  #write(operation: RepairOperation, repairs: readonly AppliedRepair[]): Revision | null {
    const missingIn = (context: LintContext) =>
      operation.do === 'set' ? missingSettings(context, operation.settings).length : 0;
    for (const edits of this.read(() => waysToWrite(this.context, operation))) {
      const files = new Map([...this.files, ...edits]);
      this.loads.count++;
      const context = withFileOverrides(files, () => unlessInputError(this.source.loadContext));
      if (context === null || !isConfined(this.context, context, operation)) continue;
      const paths = edits.map(([path]) => path);
      if (changesOtherServices(this.context, context, paths)) continue;
      const edited = new Revision(this.source, context, { files, repairs, loads: this.loads });
      if (missingIn(context) === 0) return edited;
      // Equal lines all have the position of the first, so each load reveals the next.
      const rest = missingIn(context) < missingIn(this.context) ? edited.#write(operation, repairs) : null;
      if (rest !== null) return rest;
    }
    return null;
  }
}
