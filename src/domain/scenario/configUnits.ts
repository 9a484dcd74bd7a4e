import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { MODELLED } from '../../../models/redis/config/directiveTable.ts';
import { UNMODELLED } from '../../../models/redis/config/directiveTableUnmodelled.ts';
import { parseMemory } from '../../../models/redis/config/directiveValues.ts';
import { withoutScope } from '../deployment/changeScope.ts';
import type { Change } from '../deployment/loadOptions.ts';
import { parseSize, sizeText } from './byteRates.ts';

/** Converts a size that redis.conf would refuse, such as `2Gi` or `1.5gb`, for a directive that takes sizes. */
export function inConfigUnits({ name: fullName, value }: Change): string {
  const name = withoutScope(fullName);
  const directive = [...MODELLED, ...UNMODELLED].find((each) => each.name === canonicalDirective(name));
  if (!directive?.value.type.startsWith('memory') && name !== 'client-output-buffer-limit') return value;
  // One size stands for both limits of replicas.
  const words =
    name === 'client-output-buffer-limit'
      ? value.replace(/^(?:(?:replica|slave) +)?(\d\S*)$/, 'replica $1 $1 60')
      : value;
  return words.replace(/(?<!\S)[\d.]+ ?[a-z]+/gi, (word) => {
    const bytes = 'error' in parseMemory(word, 0, Infinity) ? parseSize(word) : null;
    return bytes === null ? word : sizeText(bytes);
  });
}
