/** The sections of docs/reference/clients.md that show the recommended options of each library and framework. */
import { difference, groupBy } from 'es-toolkit';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { isSameOptions, libraryLabel, planOfUsed } from '../../../src/domain/clients/libraryChoice.ts';
import type { LibraryOptionValues } from '../../../src/domain/clients/libraryProfile.ts';
import {
  adviceFor,
  evidenceFor,
  formatLibraryOptions,
  formOf,
  recommendedFirst,
} from '../../../src/domain/clients/optionFixes.ts';
import { PROFILES } from '../../../src/domain/clients/profiles.ts';
import type { LibraryPlan } from '../../../src/domain/scenario/scenario.ts';
import { formatList } from '../../../src/util/text/format.ts';
import { planOfFramework } from './configurations.ts';

/** More versions than this are given as a range. */
const MAX_LISTED_VERSIONS = 4;

const advisedFor = (library: LibraryPlan) => recommendedFirst(adviceFor(library))[0] ?? {};

/** Returns the dotted paths of all options that are set. */
function optionPathsOf(options: LibraryOptionValues, prefix = ''): string[] {
  return Object.entries(options).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? optionPathsOf(value as LibraryOptionValues, `${prefix}${name}.`)
      : [`${prefix}${name}`],
  );
}

function versionsText(versions: readonly string[]): string {
  return versions.length > MAX_LISTED_VERSIONS
    ? `${versions[0]} to ${versions.at(-1)}`
    : formatList(versions);
}

function modelledText(library: string): string {
  const { versions } = findLibrary(library)!;
  const recorded = versions.filter(
    (version) => adviceFor(planOfUsed({ library, version })).evidence === 'recorded',
  );
  const basis =
    recorded.length === 0
      ? ', read from source'
      : recorded.length === versions.length
        ? ', recorded'
        : `. Recorded: ${formatList(recorded)}; the others are read from source`;
  return `Modelled: ${versionsText(versions)}${basis}.`;
}

/** Names the older versions whose advice is not that of the current release. */
function olderAdviceText(library: string, current: LibraryOptionValues): string {
  const older = findLibrary(library)!.versions.filter(
    (version) => !isSameOptions(advisedFor(planOfUsed({ library, version })), current),
  );
  const byAdvice = groupBy(older, (version) => {
    const plan = planOfUsed({ library, version });
    return formatLibraryOptions(plan, advisedFor(plan)).join(', ');
  });
  return Object.entries(byAdvice)
    .map(([options, versions]) => `For ${versionsText(versions)}, set \`${options}\` instead.`)
    .join(' ');
}

function section(title: string, lead: string, plan: LibraryPlan, after = ''): string {
  const { library, version } = findLibrary(plan.like)!;
  const { language, snippet, caution = '' } = formOf(plan);
  const options = advisedFor(plan);
  const hasAdvice = Object.keys(options).length > 0;
  const costsOf = (advised: LibraryOptionValues) =>
    optionPathsOf(advised).flatMap((path) => PROFILES[library]!.costs[path] ?? []);
  // A framework's section follows its library's, which has the costs of the same options.
  const stated = plan.framework === undefined ? [] : costsOf(advisedFor(planOfUsed({ library })));
  return [
    `### ${title}`,
    hasAdvice ? lead : `${lead} The defaults are fine.`,
    hasAdvice ? `\`\`\`${language}\n${snippet(options, version)}\n\`\`\`` : '',
    [...difference(costsOf(options), stated), after].join(' ').trim(),
    caution,
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

export function librarySections(): string[] {
  return Object.entries(PROFILES).flatMap(([library, { frameworks = {} }]) => {
    const current = planOfUsed({ library });
    return [
      section(library, modelledText(library), current, olderAdviceText(library, advisedFor(current))),
      ...Object.keys(frameworks).map((name) => {
        const plan = planOfFramework(library, name);
        const basis =
          evidenceFor(plan, advisedFor(plan)) === 'recorded'
            ? 'The library was recorded with these options'
            : 'Read from source';
        return section(name, `${libraryLabel(plan)}. ${basis}.`, plan);
      }),
    ];
  });
}
