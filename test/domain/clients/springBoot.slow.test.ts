import { expect, test } from 'vitest';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { springBoot } from '../../../src/domain/clients/libraries/springBoot.ts';
import { adviceFor, formatLibraryOptions } from '../../../src/domain/clients/optionFixes.ts';

function adviceOf(release: string) {
  const { version } = findLibrary(`lettuce@${springBoot.libraryVersion!(release)}`)!;
  const library = { like: `lettuce@${version}`, framework: 'spring-boot' };
  return formatLibraryOptions(library, adviceFor(library).recommended!);
}

test.each([
  ['2.7.18', '6.1'],
  ['3.1.12', '6.2'],
  ['3.3.0', '6.3'],
  ['3.5.16', '6.6'],
  ['4.0.8', '6.8'],
  ['4.1.1', '7.5'],
  [null, '7.5'],
])('Spring Boot %s brings Lettuce %s', (release, version) => {
  expect(springBoot.libraryVersion!(release)).toBe(version);
});

test.each(['3.5.0', '4.1.1'])('Spring Boot %s has a property for each option', (release) => {
  expect(adviceOf(release)).toEqual([
    'spring.data.redis.lettuce.read-from=upstream',
    'spring.data.redis.timeout=2s',
    'spring.data.redis.connect-timeout=1s',
  ]);
});

test.each([
  ['3.4.13', 'spring.data.redis'],
  ['3.0.0', 'spring.data.redis'],
  ['2.7.18', 'spring.redis'],
])('Spring Boot %s needs a bean for readFrom, and its properties begin with %s', (release, prefix) => {
  expect(adviceOf(release)).toEqual([
    expect.stringMatching(/^@Bean .*builder\.readFrom\(ReadFrom\.UPSTREAM\)/),
    `${prefix}.timeout=2s`,
    `${prefix}.connect-timeout=1s`,
  ]);
});
