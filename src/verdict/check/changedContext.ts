/** Applies `--change` to a lint context, so that `check` lints the deployment as if its files had those values. */
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { settingOnNode } from '../../domain/deployment/changeScope.ts';
import { placeOfChange } from '../../domain/deployment/changes/shownChange.ts';
import type { ConfLine } from '../../domain/deployment/config/confFile.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { Change, LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { siteFieldsOf } from '../../domain/deployment/placement.ts';
import { applyChanges } from '../../domain/scenario/applyChanges.ts';
import { createLintContext, deploymentOf, type LintContext } from '../../lint/lintContext.ts';

/** The lines that an override stands for, so that a finding about the setting points at the option. */
function overriddenLines(
  node: RedisNode | SentinelNode,
  change: Change,
  deployment: Deployment,
): [string, ConfLine][] {
  const name = settingOnNode(change.name, node.name, deployment);
  if (name === null) return [];
  const text = `${name} ${change.value}`;
  const at = placeOfChange(change);
  const line: ConfLine = { at, text, words: text.split(' ').map((word) => ({ text: word, column: 1 })) };
  if (node.kind === 'sentinel') return node.config.masters.map((master) => [`${name} ${master.name}`, line]);
  const directive = canonicalDirective(name);
  return directive === null ? [] : [[directive, line]];
}

/** @throws InputError for an unknown setting or an invalid value. */
export function withChangesApplied(
  context: LintContext,
  options: LoadOptions,
  scaled?: readonly Change[],
): LintContext {
  const { change = [] } = options;
  if (change.length === 0) return context;
  const { draft, compose } = context;
  const changed = applyChanges(deploymentOf(context), options, scaled);
  const { redis, sentinels, boxes, aliases, addresses, wiring, kubernetes } = changed;
  const toDraft = <Node extends RedisNode | SentinelNode>(node: Node) => {
    const original = [...draft.redis, ...draft.sentinels].find((each) => each.node.name === node.name);
    const overrides = change.flatMap((each) => overriddenLines(node, each, changed));
    return { node, places: new Map([...(original?.places ?? []), ...overrides]) };
  };
  const nodes = { redis: redis.map(toDraft), sentinels: sentinels.map(toDraft) };
  return createLintContext(
    {
      ...draft,
      ...nodes,
      ...siteFieldsOf(changed),
      ...(changed.conditions && { conditions: changed.conditions }),
      aliases,
      addresses,
      wiring,
      ...(kubernetes && { kubernetes }),
    },
    boxes,
    compose,
  );
}
