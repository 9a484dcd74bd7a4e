/** Words a change of settings in the notation of the deployment. */

import { isShownSetting, type NodeSetting, placeKeyOf } from '../../domain/deployment/config/nodeSettings.ts';
import type { NodeOrigin } from '../../input/compose/containerNodes.ts';
import { chartValueFor } from '../../input/helm/chartConfig.ts';
import { bitnamiVariableFor } from '../../platforms/containers/images/bitnami/directiveVariables.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import { MASK } from '../../util/text/shownWords.ts';
import { type LintContext, nameOf } from '../lintContext.ts';
import { readLineAt } from '../sourceLine.ts';

/** The variable from which Bitnami's image takes a setting. */
export const variableFor = ({ image }: NodeOrigin, name: string): string | null =>
  image.vendor === 'bitnami' && image.server !== null
    ? bitnamiVariableFor(`${name} `, image.server.product)
    : null;

/** The names of the nodes, unless they are all of their kind. */
export function nodesText({ draft }: LintContext, settings: readonly NodeSetting[]): string {
  const names = [...new Set(settings.map(({ node }) => node))];
  const areAll = (all: readonly string[]) => all.length > 0 && all.every((name) => names.includes(name));
  if (areAll(draft.redis.map(nameOf))) return 'every server';
  return areAll(draft.sentinels.map(nameOf)) ? 'every Sentinel' : formatList(names);
}

/** The settings of one node: as a Helm value, a variable of Bitnami's image, or lines of the config. */
function clauseFor({ draft, compose }: LintContext, settings: readonly NodeSetting[]): string {
  const shownValueOf = (each: NodeSetting): string | null =>
    isShownSetting(each.name, each.value) ? each.value : MASK;
  const { node, name } = settings[0]!;
  const value = shownValueOf(settings[0]!);
  const lines = settings.map((each) => `${each.name} ${shownValueOf(each)}`);
  const key = draft.chart && chartValueFor(name);
  if (key) return `Set ${key}: ${value}`;
  const origin = compose?.origins.get(node);
  const [variable, flags] = [name, '--'].map((each) => origin && variableFor(origin, each));
  if (draft.chart === undefined && !variable && !flags) return `Set ${formatList(lines)}`;
  // A line that is in effect could override a new value or variable.
  const { places } = [...draft.redis, ...draft.sentinels].find((each) => nameOf(each) === node) ?? {};
  const present = settings.flatMap((each) => {
    const at = places?.get(placeKeyOf(each.name))?.at;
    return at !== undefined && readLineAt(at).includes(`${each.name} `) ? each.name : [];
  });
  if (present.length > 0) return `Replace the present ${formatList(present)} with ${formatList(lines)}`;
  if (draft.chart !== undefined) return `Add ${formatList(lines)} under replica.configuration`;
  return variable ? `Set ${variable}=${value}` : `Add "--${lines.join(' --')}" to ${flags}`;
}

/** One sentence for each set of nodes that need the same edit, without the last full stop. */
export function instructionFor(context: LintContext, settings: readonly NodeSetting[]): string {
  const byNode = [...groupBy(settings, ({ node }) => node).values()];
  return [...groupBy(byNode, (own) => clauseFor(context, own))]
    .map(([clause, alike]) =>
      context.draft.chart ? clause : `${clause} on ${nodesText(context, alike.flat())}`,
    )
    .join('. ');
}
