/** Test fixtures: recordings of real clusters as run results, and the deployment that was recorded. */
import { readFileSync } from 'node:fs';
import { defaultRedisConfig } from '../../../../models/redis/config/config.ts';
import { defaultMonitoredMaster, defaultSentinelConfig } from '../../../../models/sentinel/config.ts';
import { type Deployment, FLAT_NETWORK } from '../../../../src/domain/deployment/deployment.ts';
import { failoversOf } from '../../../../src/domain/runResult/failovers.ts';
import type { RunDocument } from '../../../../src/domain/runResult/runDocument.ts';

export function loadRecording(name: string): RunDocument {
  const url = new URL(`./fixtures/${name}.json`, import.meta.url);
  const document = JSON.parse(readFileSync(url, 'utf8')) as RunDocument;
  const sentinels = document.final.flatMap((view) => ('configEpoch' in view ? [view.node] : []));
  return {
    ...document,
    startUp: document.startUp ?? [],
    failovers: failoversOf(document.events, sentinels, document.actions),
  };
}

const at = { file: 'scenario.yaml', line: 1, column: 1 };

/** The recorded topology. r1 is the master and has min-replicas-to-write 1. */
export function recordedDeployment(sentinels: number, redis: number, quorum: number): Deployment {
  const master = {
    ...defaultMonitoredMaster('mymaster', 'r1', 6379, quorum),
    downAfterMs: 5000,
    failoverTimeoutMs: 10_000,
  };
  return {
    name: 'recorded',
    redis: Array.from({ length: redis }, (_, index) => ({
      kind: 'redis' as const,
      name: `r${index + 1}`,
      config: {
        ...defaultRedisConfig(),
        replicaof: index === 0 ? null : { host: 'r1', port: 6379 },
        minReplicasToWrite: index === 0 ? 1 : 0,
      },
      configFile: 'writable' as const,
      stopGraceMs: 10_000,
      at,
    })),
    sentinels: Array.from({ length: sentinels }, (_, index) => ({
      kind: 'sentinel' as const,
      name: `s${index + 1}`,
      config: { ...defaultSentinelConfig(), masters: [master] },
      configFile: 'writable' as const,
      stopGraceMs: 10_000,
      at,
    })),
    boxes: new Map(),
    aliases: new Map(),
    addresses: new Map(),
    containers: false,
    wiring: FLAT_NETWORK,
    notes: [],
  };
}

/** Returns the run with its nodes renamed, by whole-word replacement. */
export function renameNodes(document: RunDocument, names: Readonly<Record<string, string>>): RunDocument {
  const text = JSON.stringify(document).replace(/\b[rs]\d\b/g, (name) => names[name] ?? name);
  return JSON.parse(text) as RunDocument;
}
