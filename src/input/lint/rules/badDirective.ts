import { attachFault, hitsFromDiagnostics, oncePerMessage } from '../hits.ts';
import type { SimulatedRule } from '../rule.ts';
import { faultForMissingNodes, findNodesFailingToStart } from '../startupFailures.ts';

export const badDirective: SimulatedRule = {
  id: 'bad-directive',
  severity: 'error',
  when: 'A line that the server refuses: an unknown word, a wrong unit, a comment after a value.',
  costs: 'The server does not start.',
  fix: 'Write the line as the server wants it.',
  source: 'loadServerConfigFromString, sentinelHandleConfiguration',
  find: (context) =>
    attachFault(
      oncePerMessage(hitsFromDiagnostics(context, 'bad-directive')),
      faultForMissingNodes(context, findNodesFailingToStart(context)),
    ),
};
