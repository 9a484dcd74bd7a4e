import { fatalConfig } from '../../domain/causes/processCauses.ts';
import { attachFault, hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { SimulatedRule } from '../rule.ts';
import { faultForMissingNodes, findNodesFailingToStart } from '../startupFailures.ts';

export const badDirective: SimulatedRule = {
  id: 'bad-directive',
  severity: 'error',
  when: 'A line has an unknown directive, an invalid value or a trailing comment.',
  costs: 'The node does not start.',
  cause: fatalConfig,
  source: 'loadServerConfigFromString, sentinelHandleConfiguration',
  find: (context) =>
    attachFault(
      oncePerLine(hitsFromDiagnostics(context, 'bad-directive')),
      faultForMissingNodes(context, findNodesFailingToStart(context)),
    ),
};
