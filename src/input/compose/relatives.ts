/** Relatives of Redis: nothing is said of how they fail over. */
import { addError, type Problems, UNKNOWN } from '../../util/parsing/problems.ts';
import type { ComposeService } from './project.ts';

export function reportRelative(
  { name, image, at }: ComposeService,
  relative: string,
  problems: Problems,
): void {
  addError(problems, at, `${name} runs ${relative}, which is not simulated here`, {
    found: image,
    expected: 'Redis or Valkey',
    hint: 'the same deployment with Redis: image: redis and its command in a second file (-f)',
    rule: UNKNOWN,
  });
}
