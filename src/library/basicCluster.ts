/** Builds `example:basic` from its six config files. It needs no reader, lint rule or platform. */

import { join } from 'node:path';
import { defaultRedisConfig } from '../../models/redis/config/config.ts';
import { draftWithServer, SERVER } from '../domain/deployment/changes/serverChange.ts';
import { parseLines } from '../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../domain/deployment/config/sentinelConf.ts';
import { type Deployment, FLAT_NETWORK, RUN_BY_SYSTEMD } from '../domain/deployment/deployment.ts';
import {
  type DeploymentDraft,
  directivePositionsOf,
  type RedisDraft,
  type SentinelDraft,
} from '../domain/deployment/deploymentDraft.ts';
import type { Change } from '../domain/deployment/loadOptions.ts';
import { addVersionNotes } from '../domain/deployment/versions/versionNote.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import { asLoaded, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { copyState } from '../engine/copyState.ts';
import { deploymentScenarioOf } from '../simulation/run/failoverTest.ts';
import { memoizeText } from '../util/memoize.ts';
import { resolveExample } from '../util/parsing/examples.ts';
import { fileStart } from '../util/parsing/problems.ts';
import { requireText } from '../util/parsing/readFiles.ts';

const NAME = 'basic';
const NUMBERS = [1, 2, 3];

const linesOf = (file: string) => parseLines(requireText(file), file, []);

function serverOf(name: string, folder: string): RedisDraft {
  const [file, config] = [join(folder, `${name}.conf`), defaultRedisConfig()];
  const places = applyRedisLines(config, linesOf(file), []);
  return { node: { kind: 'redis', name, config, ...RUN_BY_SYSTEMD, at: fileStart(file) }, places };
}

function sentinelOf(name: string, folder: string): SentinelDraft {
  const file = join(folder, `${name}.conf`);
  const { config, places } = readSentinelLines(linesOf(file), []);
  return { node: { kind: 'sentinel', name, config, ...RUN_BY_SYSTEMD, at: fileStart(file) }, places };
}

function draftOf(folder: string): DeploymentDraft {
  const redis = NUMBERS.map((number) => serverOf(`redis-${number}`, folder));
  const sentinels = NUMBERS.map((number) => sentinelOf(`sentinel-${number}`, folder));
  const addresses = new Map([...redis, ...sentinels].map(({ node }) => [node.name, node.config.bind[0]!]));
  return {
    file: folder,
    redis,
    sentinels,
    aliases: new Map(),
    addresses,
    wiring: FLAT_NETWORK,
    problems: [],
  };
}

/** `server` is the value of a change of the version, or empty. */
const readFiles = memoizeText((server): { readonly path: string; readonly deployment: Deployment } => {
  const path = resolveExample(`example:${NAME}`);
  const draft = draftWithServer(draftOf(path), [{ name: SERVER, value: server }]);
  addVersionNotes(draft);
  const deployment: Deployment = {
    name: NAME,
    redis: draft.redis.map(({ node, places }) => ({ ...node, lines: directivePositionsOf(places) })),
    sentinels: draft.sentinels.map(({ node, places }) => ({ ...node, lines: directivePositionsOf(places) })),
    boxes: new Map(),
    aliases: draft.aliases,
    addresses: draft.addresses,
    containers: false,
    wiring: draft.wiring,
    source: { path, reading: { sentinelsOptional: true, fault: [], change: [] } },
    notes: draft.problems,
  };
  return { path, deployment };
});

/**
 * Returns the same as `prepare('example:basic', { change })`.
 * @throws InputError for a change that cannot be applied.
 */
export function basicCluster(change: readonly Change[] = []): PreparedRun {
  const { path, deployment } = copyState(
    readFiles(change.findLast(({ name }) => name === SERVER)?.value ?? ''),
  );
  const reading = { sentinelsOptional: true, change } as const;
  return asLoaded({
    scenario: deploymentScenarioOf(applyChanges(deployment, reading)),
    isDeployment: true,
    path,
    reading,
  });
}
