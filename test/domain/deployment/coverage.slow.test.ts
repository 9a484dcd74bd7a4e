import { expect, test } from 'vitest';
import { canonicalDirective, directiveNames } from '../../../models/redis/config/directives.ts';
import {
  SENTINEL_DIRECTIVE_COVERAGE,
  SERVER_DIRECTIVE_COVERAGE,
} from '../../../src/domain/deployment/config/directiveCoverage.ts';
import { SENTINEL_DIRECTIVES } from '../../../src/domain/deployment/config/sentinelGlobals.ts';
import { coverageTable, whyNotChecked } from '../../../src/domain/deployment/coverage.ts';
import {
  toRedisDirectiveName,
  VERSIONED_DIRECTIVES,
} from '../../../src/domain/deployment/versions/versionSupport.ts';
import { COMPOSE_COVERAGE } from '../../../src/input/compose/composeCoverage.ts';
import { SECTION_SCHEMAS } from '../../../src/input/compose/parser/composeSchema.ts';
import { VARIABLE_COVERAGE } from '../../../src/platforms/containers/images/variableCoverage.ts';

test('every directive of a server has a class, and no other name has', () => {
  const names = [...directiveNames(), ...VERSIONED_DIRECTIVES].map(toRedisDirectiveName);
  expect(new Set(SERVER_DIRECTIVE_COVERAGE.keys())).toEqual(
    new Set(names.map((name) => canonicalDirective(name) ?? name)),
  );
});

test('every directive of Sentinel has a class', () => {
  expect(SENTINEL_DIRECTIVES.filter((name) => !SENTINEL_DIRECTIVE_COVERAGE.has(name))).toEqual([]);
});

test('every Compose key has a class, or keys that have one', () => {
  const paths = Object.entries(SECTION_SCHEMAS).flatMap(([prefix, schema]) =>
    [...schema.keys()].map((key) => prefix + key),
  );
  expect(paths.filter((path) => !COMPOSE_COVERAGE.has(path)).sort()).toEqual(['deploy', 'ulimits']);
});

test('every entry has a reason', () => {
  const tables = [
    SERVER_DIRECTIVE_COVERAGE,
    SENTINEL_DIRECTIVE_COVERAGE,
    COMPOSE_COVERAGE,
    VARIABLE_COVERAGE,
  ];
  expect(
    tables.flatMap((table) => [...table]).filter(([, { reason }]) => reason.split(' ').length < 3),
  ).toEqual([]);
});

test('a name that no table lists is not checked, and none is listed twice', () => {
  expect(whyNotChecked(COMPOSE_COVERAGE, 'a_future_key')).toBe('its effect is unknown');
  expect(() => coverageTable({ simulated: { one: 'a' }, irrelevant: { two: 'b a' } })).toThrow(
    'a is classified twice',
  );
});
