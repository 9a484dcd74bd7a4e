/**
 * Remembers the steps of scripts in a tree whose edges are answers, because a script costs as much as a whole
 * run. A script is executed only where the tree ends: it is resumed if it was suspended there, and otherwise
 * started again and given the same answers.
 */
import { memoize } from '../../../util/memoize.ts';
import type { FileEntry } from '../containerFiles.ts';
import type { NextScriptStep, ScriptAnswer, ScriptStart, ScriptStep } from '../scriptSteps.ts';
import { maskReply } from './maskedReplies.ts';

export interface RunningScript {
  /**
   * Gives the script an answer, or null at its start, and returns its next step. Null if that could depend on
   * a masked value.
   */
  next(answer: ScriptAnswer | null, isMasked: boolean): ScriptStep | null;
}

interface TreeNode {
  /** Null if the step could depend on a masked value. */
  readonly step: ScriptStep | null;
  readonly children: Map<string, TreeNode>;
  readonly parent: TreeNode | null;
  readonly answer: ScriptAnswer | null;
  readonly isMasked: boolean;
}

/** How far a list of answers was followed. The caller only appends to it. */
interface Cursor {
  readonly start: ScriptStart;
  readonly generation: number;
  node: TreeNode;
  length: number;
  masks: boolean;
}

export interface CacheLimits {
  /** The approximate size of the trees, in characters, at which they are dropped. */
  readonly size: number;
  readonly suspendedScripts: number;
}

const DEFAULT_LIMITS: CacheLimits = { size: 32_000_000, suspendedScripts: 64 };
const NODE_SIZE = 400;
/** A script that needs more answers is ended, so that replaying it stays bounded. */
const MAX_ANSWERS = 100_000;
const TOO_LONG: ScriptStep = {
  request: { do: 'unsimulated', reason: 'it runs for more than 100,000 steps' },
  trapsTerm: false,
};

/** Null if the answer has nothing to mask. */
function maskAnswer(answer: ScriptAnswer, { request }: ScriptStep): ScriptAnswer | null {
  if (answer.kind !== 'replies' || request.do !== 'query') return null;
  const replies = answer.replies.map((reply, index) =>
    maskReply(reply, request.commands[index] ?? [], request.neededText),
  );
  return replies.some((reply, index) => reply !== answer.replies[index]) ? { ...answer, replies } : null;
}

/** A probe reads the same files each time. */
const keyOfEntry = memoize((entry: FileEntry) => `0${JSON.stringify({ kind: 'entry', entry })}`);
const NO_ENTRY_KEY = `0${JSON.stringify({ kind: 'entry', entry: null })}`;

function keyOf(answer: ScriptAnswer, isMasked: boolean): string {
  if (answer.kind === 'done') return '';
  if (answer.kind === 'entry') return answer.entry === null ? NO_ENTRY_KEY : keyOfEntry(answer.entry);
  return `${Number(isMasked)}${JSON.stringify(answer)}`;
}

class StepCache {
  readonly #startScript: (start: ScriptStart) => RunningScript;
  readonly #limits: CacheLimits;
  readonly #roots = new Map<string, TreeNode>();
  #rootsByIdentity = new WeakMap<ScriptStart, TreeNode>();
  readonly #cursors = new WeakMap<readonly ScriptAnswer[], Cursor>();
  /** In the order of their last use. */
  readonly #suspended = new Map<TreeNode, RunningScript>();
  #size = 0;
  #generation = 0;

  constructor(startScript: (start: ScriptStart) => RunningScript, limits: CacheLimits) {
    this.#startScript = startScript;
    this.#limits = limits;
  }

  next(start: ScriptStart, answers: readonly ScriptAnswer[]): ScriptStep {
    if (answers.length > MAX_ANSWERS) return TOO_LONG;
    let cursor = this.#cursors.get(answers);
    if (cursor?.start !== start || cursor.generation !== this.#generation || cursor.length > answers.length) {
      if (this.#size > this.#limits.size) this.#clear();
      cursor = { start, generation: this.#generation, node: this.#rootOf(start), length: 0, masks: true };
      this.#cursors.set(answers, cursor);
    }
    while (cursor.length < answers.length) {
      const answer = answers[cursor.length++]!;
      const masked = cursor.masks ? maskAnswer(answer, cursor.node.step!) : null;
      cursor.node = this.#childOf(start, cursor.node, masked ?? answer, masked !== null);
      if (cursor.node.step === null)
        Object.assign(cursor, { node: this.#rootOf(start), length: 0, masks: false });
    }
    return cursor.node.step!;
  }

  #clear(): void {
    this.#roots.clear();
    this.#rootsByIdentity = new WeakMap();
    this.#suspended.clear();
    this.#size = 0;
    this.#generation++;
  }

  #rootOf(start: ScriptStart): TreeNode {
    let root = this.#rootsByIdentity.get(start);
    if (root !== undefined) return root;
    const key = JSON.stringify(start);
    root = this.#roots.get(key) ?? this.#advance(this.#startScript(start), null, null, false, key);
    this.#roots.set(key, root);
    this.#rootsByIdentity.set(start, root);
    return root;
  }

  #childOf(start: ScriptStart, parent: TreeNode, answer: ScriptAnswer, isMasked: boolean): TreeNode {
    const key = keyOf(answer, isMasked);
    let child = parent.children.get(key);
    if (child !== undefined) return child;
    const script = this.#suspended.get(parent) ?? this.#replay(start, parent);
    this.#suspended.delete(parent);
    // The simulation may change the objects of a reply later.
    child = this.#advance(script, parent, key === '' ? answer : JSON.parse(key.slice(1)), isMasked, key);
    parent.children.set(key, child);
    return child;
  }

  #replay(start: ScriptStart, last: TreeNode): RunningScript {
    const path: TreeNode[] = [];
    for (let node: TreeNode | null = last; node !== null; node = node.parent) path.push(node);
    const script = this.#startScript(start);
    for (const { answer, isMasked } of path.reverse()) script.next(answer, isMasked);
    return script;
  }

  #advance(
    script: RunningScript,
    parent: TreeNode | null,
    answer: ScriptAnswer | null,
    isMasked: boolean,
    key: string,
  ): TreeNode {
    const step = script.next(answer, isMasked);
    const node = { step, children: new Map(), parent, answer, isMasked };
    this.#size += NODE_SIZE + 2 * key.length + JSON.stringify(step).length;
    if (step !== null && step.request.do !== 'exit' && step.request.do !== 'unsimulated') {
      this.#suspended.set(node, script);
      const [oldest] = this.#suspended.keys();
      if (this.#suspended.size > this.#limits.suspendedScripts) this.#suspended.delete(oldest!);
    }
    return node;
  }
}

export function cachedSteps(
  startScript: (start: ScriptStart) => RunningScript,
  limits = DEFAULT_LIMITS,
): NextScriptStep {
  const cache = new StepCache(startScript, limits);
  return (start, answers) => cache.next(start, answers);
}
