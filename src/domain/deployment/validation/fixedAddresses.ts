/**
 * Reports a fixed address that is not IPv4, or that two machines share: only one of them would be reachable.
 */
import { isIP } from 'node:net';
import { addError } from '../../../util/parsing/problems.ts';
import { nodesOnSameMachine } from '../addressResolution.ts';
import type { DeploymentDraft } from '../deploymentDraft.ts';

export function checkFixedAddresses(draft: DeploymentDraft): void {
  const seen = new Map<string, string>();
  for (const [node, address] of draft.addresses) {
    const known = seen.get(address);
    const other =
      known !== undefined && nodesOnSameMachine(known, draft.wiring).includes(node) ? undefined : known;
    const at = [...draft.redis, ...draft.sentinels].find((each) => each.node.name === node)?.node.at;
    if (at !== undefined && (isIP(address) !== 4 || other !== undefined)) {
      const reason = other === undefined ? 'is not an IPv4 address' : `is already the address of ${other}`;
      addError(draft.problems, at, `${address} ${reason}`, {
        shown: address,
        expected: 'a unique IPv4 address',
      });
    }
    seen.set(address, node);
  }
}
