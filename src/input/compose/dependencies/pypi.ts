/** The files of pip, Poetry, uv, PDM and Pipenv. A name such as `celery[redis]` requires that extra. */
import {
  type EcosystemFiles,
  escapeName,
  jsonAt,
  parseToml,
  stringOf,
  tableOf,
  withoutHashComments,
} from './ecosystem.ts';

function splitExtra(name: string): { readonly pattern: string; hasExtra(extras: string): boolean } {
  const [base = '', extra] = name.split(/[[\]]/);
  return {
    pattern: base.split(/[-_.]/).map(escapeName).join('[-_.]'),
    hasExtra: (extras) => extra === undefined || extras.split(/[^\w-]+/).includes(extra),
  };
}

/** What follows the name in a requirement: `[hiredis] >=5, <6`. The range may be in parentheses. */
const EXTRAS_AND_RANGE = String.raw`(\[[^\]]*\])?[ \t]*\(?((?:[=<>~!]=?=?[ \t]*[\w.*+!]+[ \t,]*)*)\)?`;

function inRequirements(text: string, name: string): string | undefined {
  const { pattern, hasExtra } = splitExtra(name);
  const requirement = new RegExp(
    String.raw`^[ \t]*${pattern}[ \t]*${EXTRAS_AND_RANGE}[ \t]*(?:$|[;@\\]|--)`,
    'gim',
  );
  const found = [...withoutHashComments(text).matchAll(requirement)].filter(([, extras = '']) =>
    hasExtra(extras),
  );
  return (found.find(([, , range]) => range !== '') ?? found[0])?.[2];
}

const isNamed = (text: unknown, name: string): boolean =>
  new RegExp(`^${splitExtra(name).pattern}$`, 'i').test(String(text));

/** The entries of the dependency lists and tables, under whichever tool or group they stand. */
function dependenciesIn(table: unknown): [string, unknown][] {
  return Object.entries(tableOf(table)).flatMap(([key, value]) =>
    /dependenc/.test(key) ? Object.entries(tableOf(value)) : dependenciesIn(value),
  );
}

/** Finds a requirement in a list, or an entry of a table as Poetry and Pipenv write it. */
function inToml(text: string, name: string): string | undefined {
  const file = parseToml(text);
  const ofPipenv = [file.packages, file['dev-packages']].flatMap((table) => Object.entries(tableOf(table)));
  const entries = [...ofPipenv, ...dependenciesIn(file)];
  for (const [key, value] of entries) {
    const { version = value, extras = [] } = tableOf(value);
    if (isNamed(key, name) && !Array.isArray(value) && splitExtra(name).hasExtra(String(extras)))
      return stringOf(version) ?? '';
  }
  return inRequirements(
    entries
      .flatMap(([, value]) => value)
      .flatMap((value) => stringOf(value) ?? [])
      .join('\n'),
    name,
  );
}

/** A lock file does not say which extras were asked for. */
function inTomlLock(text: string, name: string): string | undefined {
  if (name.includes('[')) return undefined;
  const packages = Object.values(tableOf(parseToml(text).package)).map(tableOf);
  // uv lists one version for each range of Python versions, the newest last.
  return stringOf(packages.findLast((each) => isNamed(each.name, name))?.version);
}

export const pypi: EcosystemFiles = {
  manifests: [
    [/^requirements\.txt$/, inRequirements],
    [/^(?:[\w.-]*requirements[\w.-]*|requirements\/[^/]+)\.(?:txt|in)$/, inRequirements],
    [/^(?:pyproject\.toml|Pipfile)$/, inToml],
  ],
  locks: [
    [/^(?:poetry|uv|pdm)\.lock$/, inTomlLock],
    [/^Pipfile\.lock$/, (text, name) => stringOf(jsonAt(text, 'default', name, 'version'))],
  ],
};
