/** What a key of the initial data costs on a server: as measured, or else as its version stores it. */
import { type KeyLayout, populatedKeyMemory } from '../../../models/redis/memory/keyMemory.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { SIMULATED_VERSION } from '../deployment/versions/serverVersion.ts';
import { hasFeature } from '../deployment/versions/versions.ts';
import { KEY_LAYOUTS } from '../deployment/versions/versionTable.ts';
import { DEFAULT_VALUE_BYTES } from './defaults.ts';
import type { Scenario } from './scenario.ts';

type Data = Pick<Scenario, 'dataset' | 'workload'>;
type ServerOfNode = Pick<RedisNode, 'server'>;

const valueBytesOf = ({ dataset, workload }: Data): number =>
  dataset.valueBytes || (workload?.valueBytes ?? DEFAULT_VALUE_BYTES);

export function keyLayoutOf(data: Data, { server = SIMULATED_VERSION }: ServerOfNode): KeyLayout {
  const { layout, expiryBytes } =
    KEY_LAYOUTS.findLast((since) => hasFeature(server, since)) ?? KEY_LAYOUTS[0]!;
  const { keyMemoryBytes, expiringPercent = 0 } = data.workload ?? {};
  const addedBytes =
    keyMemoryBytes === undefined
      ? Math.round((expiryBytes * expiringPercent) / 100)
      : keyMemoryBytes - populatedKeyMemory(valueBytesOf(data), layout);
  return { ...layout, keyBytes: layout.keyBytes + addedBytes };
}

/** With its value. */
export function keyMemoryOf(data: Data, node: ServerOfNode): number {
  return populatedKeyMemory(valueBytesOf(data), keyLayoutOf(data, node));
}
