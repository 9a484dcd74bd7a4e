/** Words a change of settings in the notation of the deployment. */

import { bitnamiVariableFor } from '../../../containers/bitnami/directiveVariables.ts';
import type { NodeSetting } from '../../../domain/deployment/nodeSettings.ts';
import { formatList } from '../../../util/text/format.ts';
import type { NodeOrigin } from '../../compose/containerNodes.ts';
import { chartValueFor } from '../../helm/chartConfig.ts';
import { type LintContext, nameOf } from '../lintContext.ts';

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

/** Says where settings are written: in a Helm value, a variable of Bitnami's image, or the config. */
export function instructionFor(context: LintContext, settings: readonly NodeSetting[]): string {
  const { node, name, value } = settings[0]!;
  const lines = [...new Set(settings.map((each) => `${each.name} ${each.value}`))];
  const key = chartValueFor(name);
  if (context.draft.chart !== undefined)
    return key ? `Set ${key}: ${value}` : `Add ${formatList(lines)} under replica.configuration`;
  const origin = context.compose?.origins.get(node);
  const [variable, flags] = [name, '--'].map((each) => origin && variableFor(origin, each));
  const text = variable
    ? `${variable}=${value}`
    : flags
      ? `${flags}="--${lines.join(' --')}"`
      : formatList(lines);
  return `Set ${text} on ${nodesText(context, settings)}`;
}
