import { suggestion } from '../../../util/parsing/nearest.ts';

const NAMES_MAX = 200;

/** As `suggestion`, for names of the user's, of which there may be thousands. */
export function suggestName(name: string, names: Iterable<string>): string {
  const all = [...names];
  return all.length > NAMES_MAX ? '' : suggestion(name, all);
}
