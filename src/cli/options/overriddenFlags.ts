/** Finds the flags that have no effect whatever the target, mostly because of other flags. */

import type { Command } from 'commander';
import type { Change } from '../../domain/deployment/changes.ts';
import { SERVER_DIRECTIVE_COVERAGE } from '../../domain/deployment/directiveCoverage.ts';
import { reportIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';

/** With `flag`, the flags of `ignores` have no effect, or all but those of `keeps`. */
type Override = { readonly flag: string; readonly when?: (value: never) => boolean } & (
  | { readonly ignores: readonly string[] }
  | { readonly keeps: readonly string[] }
);

const JSON_HAS_ALL: Override = {
  flag: '--json',
  ignores: ['--verbose', '--all', '--notes', '--format', '--csv', '--md'],
};
const QUIET: Override = { flag: '--quiet', ignores: ['--verbose'] };

const OVERRIDES: Readonly<Record<string, readonly Override[]>> = {
  run: [JSON_HAS_ALL, QUIET, { flag: '--trace', ignores: ['--out', '--verbose', '--client'] }],
  check: [
    JSON_HAS_ALL,
    { flag: '--format', when: (format: string) => format !== 'text', ignores: ['--verbose', '--notes'] },
  ],
  test: [
    QUIET,
    { flag: '--about', keeps: ['--property'] },
    { flag: '--faults', when: (kinds: string) => kinds === 'none', ignores: ['--max-faults'] },
  ],
  explore: [
    { flag: '--json', ignores: ['--csv', '--md'] },
    { flag: '--csv', ignores: ['--md'] },
    { flag: '--on', ignores: ['--workers'] },
    {
      flag: '--shard',
      when: ({ of }: { of: number }) => of > 1,
      ignores: ['--json', '--csv', '--md', '--html', '--lab'],
    },
  ],
  explain: [{ flag: '--glossary', keeps: ['--json'] }],
  rehearse: [
    { flag: '--json', ignores: ['--md', '--verbose', '--quiet'] },
    { flag: '--md', ignores: ['--verbose', '--quiet'] },
    QUIET,
  ],
  alerts: [JSON_HAS_ALL],
  compare: [JSON_HAS_ALL],
};

/** Flag → the flag that it needs. */
const NEEDS: Readonly<Record<string, string>> = { '--lab-site': '--html' };

function report(command: Command, texts: ReadonlyMap<string, ReadonlySet<unknown>>): void {
  const parsed = (flag: string): unknown =>
    command.getOptionValue(command.options.find(({ long }) => long === flag)!.attributeName());
  const given = new Set(texts.keys());
  given.delete('--no-color');
  for (const rule of OVERRIDES[command.name()] ?? []) {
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
      SERVER_DIRECTIVE_COVERAGE.get(name)?.class === 'irrelevant' ? `--change ${name}` : [],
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
export function watchOverriddenFlags(command: Command): void {
  const texts = new Map<string, Set<unknown>>();
  for (const option of command.options)
    command.on(`option:${option.name()}`, (text: unknown) =>
      texts.set(option.long!, (texts.get(option.long!) ?? new Set()).add(text)),
    );
  command.hook('postAction', () => report(command, texts));
}
