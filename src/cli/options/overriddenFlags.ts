/** Finds the flags that have no effect whatever the target, mostly because of other flags. */

import type { Command } from 'commander';
import { withoutScope } from '../../domain/deployment/changeScope.ts';
import { SERVER_DIRECTIVE_COVERAGE } from '../../domain/deployment/config/directiveCoverage.ts';
import type { Change } from '../../domain/deployment/loadOptions.ts';
import { reportIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';

/** With `flag`, the flags of `ignores` have no effect, or all but those of `keeps`. */
export type FlagOverride = { readonly flag: string; readonly when?: (value: never) => boolean } & (
  | { readonly ignores: readonly string[] }
  | { readonly keeps: readonly string[] }
);

export const JSON_HAS_ALL: FlagOverride = {
  flag: '--json',
  ignores: ['--verbose', '--all', '--notes', '--format', '--csv', '--md'],
};
export const QUIET: FlagOverride = { flag: '--quiet', ignores: ['--verbose'] };

/** Flag → the flag that it needs. */
const NEEDS: Readonly<Record<string, string>> = { '--lab-site': '--html' };

function report(
  command: Command,
  overrides: readonly FlagOverride[],
  texts: ReadonlyMap<string, ReadonlySet<unknown>>,
): void {
  const parsed = (flag: string): unknown =>
    command.getOptionValue(command.options.find(({ long }) => long === flag)!.attributeName());
  const given = new Set(texts.keys());
  given.delete('--no-color');
  for (const rule of overrides) {
    if (!given.has(rule.flag) || rule.when?.(parsed(rule.flag) as never) === false) continue;
    const ignored = [...given].filter((flag) =>
      'ignores' in rule ? rule.ignores.includes(flag) : flag !== rule.flag && !rule.keeps.includes(flag),
    );
    const value = rule.when === undefined ? '' : ` ${[...texts.get(rule.flag)!].at(-1)}`;
    reportIgnoredFlags(ignored, `with ${rule.flag}${value}`);
    for (const flag of ignored) given.delete(flag);
  }
  const changes: readonly Change[] = command.getOptionValue('change') ?? [];
  reportIgnoredFlags(
    changes.flatMap(({ name }) =>
      SERVER_DIRECTIVE_COVERAGE.get(withoutScope(name))?.class === 'irrelevant' ? `--change ${name}` : [],
    ),
    'in the simulation',
  );
  for (const flag of given) {
    const needed = NEEDS[flag];
    if (needed !== undefined && !given.has(needed)) reportIgnoredFlags([flag], `without ${needed}`);
    const isRepeatable = Array.isArray(parsed(flag)) || parsed(flag) instanceof Map;
    if (!isRepeatable && texts.get(flag)!.size > 1)
      reportIgnoredFlags([flag], 'where it is given again later', 'only the last value counts');
  }
}

/** Reports them once the command has accepted its arguments. */
export function watchOverriddenFlags(command: Command, overrides: readonly FlagOverride[]): void {
  const texts = new Map<string, Set<unknown>>();
  for (const option of command.options)
    command.on(`option:${option.name()}`, (text: unknown) =>
      texts.set(option.long!, (texts.get(option.long!) ?? new Set()).add(text)),
    );
  command.hook('postAction', () => report(command, overrides, texts));
}
