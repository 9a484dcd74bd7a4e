/** The measured error of the memory estimate (docs/reference/load.md). Within it, a limit may or may not be exceeded. */
import { chargedMemory, type MemoryAccount } from '../../../models/redis/memory/memoryAccount.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { keyMemoryOf } from './keyLayout.ts';
import type { Scenario } from './scenario.ts';

export interface MemoryEstimate {
  readonly bytes: number;
  readonly minBytes: number;
  readonly maxBytes: number;
}

/** Small values are off by a few bytes each, depending on the build and on how full the hash table is. */
const USED_ERROR = { share: 0.02, bytesPerKey: 8 };
/** The resident memory also depends on the pages that the allocator holds back. */
const CHARGED_ERROR = { below: 0.12, above: 0.16 };

/** What counts towards `maxmemory`. */
export function usedEstimate(
  scenario: Scenario,
  node: Pick<RedisNode, 'server'>,
  { data, backlog }: MemoryAccount,
): MemoryEstimate {
  const isMeasured = scenario.workload?.keyMemoryBytes !== undefined;
  const perKey = Math.max(USED_ERROR.share * keyMemoryOf(scenario, node), USED_ERROR.bytesPerKey);
  const [bytes, error] = [data + backlog, isMeasured ? 0 : Math.round(scenario.dataset.keys * perKey)];
  return { bytes, minBytes: bytes - error, maxBytes: bytes + error };
}

/** What counts towards the container's limit. Only the parts that follow from the data are uncertain. */
export function chargedEstimate({ dataset }: Scenario, account: MemoryAccount): MemoryEstimate {
  const bytes = chargedMemory(account);
  const uncertain = dataset.keys === 0 ? 0 : chargedMemory({ ...account, backlog: 0, buffers: 0, files: 0 });
  return {
    bytes,
    minBytes: bytes - Math.round(CHARGED_ERROR.below * uncertain),
    maxBytes: bytes + Math.round(CHARGED_ERROR.above * uncertain),
  };
}

export const isBorderline = ({ minBytes, maxBytes }: MemoryEstimate, limitBytes: number): boolean =>
  minBytes <= limitBytes && limitBytes < maxBytes;

/** By how much a run may exceed a limit, so that an error of the estimate alone does not fail it. */
export function toleranceBytes(estimates: readonly MemoryEstimate[], limitBytes: number): number {
  const borderline = estimates.filter((each) => isBorderline(each, limitBytes));
  return Math.max(0, ...borderline.map(({ bytes, minBytes }) => bytes - minBytes));
}
