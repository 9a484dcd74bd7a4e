/** Reports a Redis-compatible server, such as KeyDB, whose failover behaviour is not simulated. */
import { addError, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import type { ComposeService } from './composeProject.ts';

export function reportUnsupportedServer(
  { name, image, at }: Pick<ComposeService, 'name' | 'image' | 'at'>,
  product: string,
  problems: Problems,
): void {
  addError(problems, at, `${name} runs ${product}, which is not simulated`, {
    shown: image,
    expected: 'Redis or Valkey',
    hint: 'simulate it as Redis with an override file (-f) that sets image: redis and a command',
    rule: UNSUPPORTED_RULE,
  });
}
