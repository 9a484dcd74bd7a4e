import { LOOKALIKE_RULE, lookalikeWarnings } from '../../util/parsing/problems.ts';
import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { StaticRule } from '../rule.ts';

export const invisibleCharacter: StaticRule = {
  id: LOOKALIKE_RULE,
  severity: 'warning',
  when: 'A line has a non-breaking space, a curly quote or another character that is not what it looks like.',
  costs: 'A password or name differs from the one you see, or lines are ignored.',
  fix: 'Type the line again in a plain text editor.',
  source: 'loadServerConfig, sdssplitargs; the .env parser of Compose',
  notSimulated: 'depends-on-the-line',
  find: (context) =>
    oncePerLine(
      hitsFromDiagnostics({ ...context, problems: [...lookalikeWarnings(context.problems)] }, LOOKALIKE_RULE),
    ),
};
