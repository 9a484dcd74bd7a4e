/** Parses the protocol rules and quirks in docs/reference/protocol-rules.md. */
import type { GlossaryRule } from '../../src/commands/explain/report/ruleGlossary.ts';
import { findRuleIds } from './ruleIds.ts';

/** Surprising behaviour that follows from the rules, with its number in the list of quirks. */
export interface Quirk {
  readonly number: number;
  readonly title: string;
}

export interface RuleCatalogue {
  readonly rules: readonly GlossaryRule[];
  readonly quirks: readonly Quirk[];
}

const RULE = /^- \*\*([^*]+)\*\* (.+?)(?: ← (.+))?$/;
const QUIRK = /^(\d+)\. (.+)$/;

/** @throws Error if a list item is neither a rule nor a quirk, or if an id occurs twice. */
export function parseRuleCatalogue(text: string): RuleCatalogue {
  const rules: GlossaryRule[] = [];
  const quirks: Quirk[] = [];
  const seenIds = new Set<string>();
  for (const [index, line] of text.split('\n').entries()) {
    const rule = RULE.exec(line);
    const quirk = QUIRK.exec(line);
    if (rule !== null) {
      const id = rule[1]!;
      if (seenIds.has(id))
        throw new Error(`docs/reference/protocol-rules.md:${index + 1}: ${id} stands twice`);
      seenIds.add(id);
      rules.push({ id, title: rule[2]!, follows: findRuleIds(rule[3] ?? '') });
    } else if (quirk !== null) {
      quirks.push({ number: Number(quirk[1]), title: quirk[2]! });
    } else if (line.startsWith('- ')) {
      throw new Error(
        `docs/reference/protocol-rules.md:${index + 1}: expected "- **ID** title", found "${line}"`,
      );
    }
  }
  return { rules, quirks };
}
