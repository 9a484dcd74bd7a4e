/** Rules at work: what they find at a site, without what its owner allows. */

import { inNamesOf } from '../../domain/deployment/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/source.ts';
import { child, entriesOf, itemsOf } from '../../util/parsing/yamlTree.ts';
import type { Fault, Played } from './fault.ts';
import { ownNotation } from './notation.ts';
import type { Edit, Rule, Severity } from './rule.ts';
import type { LintContext } from './site.ts';

export interface Finding {
  readonly rule: Rule;
  readonly severity: Severity;
  readonly at: Position;
  readonly message: string;
  readonly mend: string;
  readonly edits: readonly Edit[];
  /** Null: no run can show it. */
  readonly fault: Fault | null;
  /** What a run of this deployment showed of that. */
  readonly played?: Played;
}

/** A rule that is named as allowed, and where. */
export interface Allowed {
  readonly id: string;
  readonly at: Position;
}

/** `x-sentinelsim: { allow: [rule] }`, or `{ allow: { rule: reason } }`. */
export function allowedIn({ compose }: LintContext): readonly Allowed[] {
  const node = child(compose?.project.extension ?? undefined, 'allow');
  return node?.kind === 'mapping'
    ? entriesOf(node).map(([id, { keyAt }]) => ({ id, at: keyAt }))
    : itemsOf(node).map((item) => ({ id: item.kind === 'scalar' ? item.text : '', at: item.at }));
}

function linesOf(file: string): readonly string[] {
  const opened = readText(file);
  return 'text' in opened ? opened.text.split(/\r?\n/) : [];
}

/** `# sentinelsim: allow <rule>, <reason>` at the end of the line, or on the one above it. */
function isAllowedAt({ at, rule }: Finding, files: Map<string, readonly string[]>): boolean {
  const lines = files.get(at.file) ?? linesOf(at.file);
  files.set(at.file, lines);
  const pattern = new RegExp(`#\\s*sentinelsim: allow ${rule.id}(?![\\w-])`);
  return [lines[at.line - 1], lines[at.line - 2]].some((line) => line !== undefined && pattern.test(line));
}

export interface Found {
  readonly findings: readonly Finding[];
  /** How many were left out because their owner allows them. */
  readonly allowed: number;
}

/** In the order of the rules. */
export function find(site: LintContext, rules: readonly Rule[]): Found {
  const allowed = new Set(allowedIn(site).map(({ id }) => id));
  const files = new Map<string, readonly string[]>();
  const servers = site.draft.redis.map(({ node }) => node.server);
  const all = rules.flatMap((rule) =>
    rule.find(site).map(
      ({ severity = rule.severity, mend = rule.mend, edits = [], ...hit }): Finding => ({
        fault: null,
        ...hit,
        rule,
        severity,
        mend: inNamesOf(servers, ownNotation(mend, edits, site)),
        edits: edits.map((edit) => ({ ...edit, lines: edit.lines.map((line) => inNamesOf(servers, line)) })),
      }),
    ),
  );
  const findings = all.filter((finding) => !allowed.has(finding.rule.id) && !isAllowedAt(finding, files));
  return { findings, allowed: all.length - findings.length };
}
