/** The full description of one protocol property, shown when the user asks for it by name. */

import type { Property } from '../../../../properties/definition/property.ts';
import { preconditionsOf } from '../../../../properties/definition/runPreconditions.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';

const LABEL_WIDTH = 16;

/** A few lines of plain text: the property's statement, time limit, preconditions and rules. */
export function describeProperty(property: Property): string {
  const { name, statement, parameters, formula, witness, rules, counterexample } = property;
  const rows: readonly (readonly [string, string | undefined])[] = [
    [
      'Real Sentinel',
      counterexample === undefined ? 'satisfies it' : 'violates it, although users often expect it',
    ],
    ['Limit', formula],
    ['Depends on', parameters.join(', ')],
    ['Exercised when', witness],
    ...preconditionsOf(property).map(
      ({ name, text }, index) => [index === 0 ? 'Preconditions' : '', `${name}: ${text}`] as const,
    ),
    ['Rules', rules.join(', ')],
  ];
  const filledRows = rows.filter(([, text]) => text !== undefined && text !== '');
  const lines = filledRows.flatMap(([label, text]) =>
    withLabelColumn(label, wrap(text!, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH),
  );
  return [name, '', ...wrap(statement, PAGE_WIDTH), '', ...lines, ''].join('\n');
}
