/** Keeps the values that only the simulation assumes out of the user's files. */

import { resolve } from 'node:path';
import { isNumeric } from '../../../models/network/address.ts';
import { settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import { MISSING_SECRET_VALUE } from '../../domain/deployment/missingSecret.ts';
import { parseDotEnv } from '../../input/compose/parser/dotEnv.ts';
import { MISSING_VARIABLE_PREFIX } from '../../input/compose/parser/interpolate.ts';
import { isInSubnet } from '../../input/compose/parser/subnets.ts';
import { GENERATED_PASSWORD } from '../../input/helm/chartValues.ts';
import { memoize } from '../../util/memoize.ts';
import { SUBSTITUTE_FILE_RULE } from '../../util/parsing/problems.ts';
import { readForEditing } from '../../util/parsing/readFiles.ts';
import type { LintContext } from '../lintContext.ts';
import { nodeDraftsOf } from '../repairs/repair.ts';

/** Shorter words, such as `yes` or `2`, are also the values that repairs choose themselves. */
const MIN_WORD_LENGTH = 4;

const wordsOf = (text: string): string[] => text.match(/[\w.-]+/g) ?? [];

/** The values of the templates that were read in place of a missing `.env`. */
const templateValuesOf = memoize(({ problems }: LintContext): readonly string[] =>
  problems
    .filter(({ rule }) => rule === SUBSTITUTE_FILE_RULE)
    .flatMap(({ at: { file } }) => [
      ...parseDotEnv(readForEditing(file)?.text ?? '', file, new Map(), []).values(),
    ]),
);

/** The assumed words in the nodes' settings and commands, from which a repair could copy them. */
const standInWordsOf = memoize((context: LintContext): readonly string[] => {
  const origins = [...(context.compose?.origins.values() ?? [])];
  const invented = context.draft.wiring.invented?.keys() ?? [];
  const assumed = new Set(
    [...templateValuesOf(context), ...invented, MISSING_SECRET_VALUE, GENERATED_PASSWORD].flatMap(wordsOf),
  );
  const used = [
    ...nodeDraftsOf(context).flatMap(({ node }) => [...settingsOfNode(node)].flat()),
    ...origins.flatMap(({ server }) => server.words),
  ];
  return [...new Set(used.flatMap(wordsOf))].filter(
    (word) =>
      word.length >= MIN_WORD_LENGTH && (assumed.has(word) || word.startsWith(MISSING_VARIABLE_PREFIX)),
  );
});

/** The default of a variable does not say what its value is. */
const literalWordsOf = (text: string): ReadonlySet<string> =>
  new Set(wordsOf(text.replace(/\$\{[^}]*\}/g, ' ')));

/** New addresses would lie in the template's subnet, which may not be the real one. */
function addsAssumedAddress(context: LintContext, added: readonly string[]): boolean {
  return [...(context.compose?.project.networks.values() ?? [])].some(
    ({ subnet }) =>
      subnet !== null &&
      templateValuesOf(context).some((value) => value.includes('.') && subnet.startsWith(value)) &&
      added.some((word) => isNumeric(word) && isInSubnet(word, subnet)),
  );
}

/** Whether the edit changes a template, or brings an assumed value into a file that did not state it. */
export function writesStandIn(context: LintContext, file: string, editedText: string): boolean {
  const before = literalWordsOf(readForEditing(file)?.text ?? '');
  const added = [...literalWordsOf(editedText)].filter((word) => !before.has(word));
  return (
    context.problems.some(({ rule, at }) => rule === SUBSTITUTE_FILE_RULE && resolve(at.file) === file) ||
    added.some((word) => standInWordsOf(context).includes(word)) ||
    addsAssumedAddress(context, added)
  );
}
