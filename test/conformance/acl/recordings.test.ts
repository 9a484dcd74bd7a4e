import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { type FileView, readConfLines } from '../../../src/domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../../src/domain/deployment/config/redisConf.ts';
import {
  parseServerName,
  type ServerVersion,
} from '../../../src/domain/deployment/versions/serverVersion.ts';
import { fileStart, hasErrors, type Problems } from '../../../src/util/parsing/problems.ts';
import { ACL_PLACES, ACL_SAMPLES, type AclPlace, type AclRecording } from './samples.ts';

const RECORDINGS = new URL('recordings/', import.meta.url);

function loads(server: ServerVersion, sample: string, place: AclPlace): boolean {
  const conf = place === 'aclfile' ? 'aclfile /users.acl' : sample;
  const view: FileView = {
    open: (file) => ({ file, text: file === '/users.acl' ? sample : conf }),
    expand: () => [],
  };
  const problems: Problems = [];
  const lines = readConfLines('/node.conf', fileStart('compose.yaml'), view, problems);
  applyRedisLines(defaultRedisConfig(), lines, problems, server, place === 'sentinel.conf');
  return !hasErrors(problems);
}

/** Redis 6.0 refuses a first argument of a command that the user has in full. */
const REDUNDANT_RULES = / (?:\+@all|\+@admin|\+client) \+\w+\|\w+$/;

/** What only Redis 6.0 refuses, and the reader loads (docs/contributing/conformance.md). */
const isKnownDifference = (sample: string, place: AclPlace): boolean =>
  place === 'sentinel.conf' || REDUNDANT_RULES.test(sample);

test.for(readdirSync(RECORDINGS))('ACL users load where the real server starts with them: %s', (file) => {
  const recording: AclRecording = JSON.parse(readFileSync(new URL(file, RECORDINGS), 'utf8'));
  const server = parseServerName(file.replace('-', ':').replace('.json', ''))!;
  const differences = ACL_SAMPLES.flatMap((sample) =>
    ACL_PLACES.flatMap((place) => {
      const starts = recording[sample]!.includes(place);
      if (loads(server, sample, place) === starts) return [];
      if (!starts && file.startsWith('redis-6.0') && isKnownDifference(sample, place)) return [];
      return `${place} ${starts ? 'starts' : 'exits'} with: ${sample}`;
    }),
  );
  expect(differences).toEqual([]);
});
