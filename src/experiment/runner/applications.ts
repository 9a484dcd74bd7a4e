/** Whose view of a failover is told: the client libraries that are asked for, those in use, or all that are modelled. */
import { LIBRARIES } from '../../../models/client/libraries/index.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { readLibrary } from '../../domain/scenario/libraries.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { LibraryPlan } from '../../domain/scenario/scenario.ts';
import { type Problems, startOf, throwErrors } from '../../util/parsing/problems.ts';
import { readYaml, type YamlEntry } from '../../util/parsing/yamlTree.ts';

export interface Application {
  /** As people call it. */
  readonly name: string;
  readonly library: LibraryPlan;
  /** Whoever asks uses it. */
  readonly isOwn: boolean;
}

const WRITTEN = /^(\s*)([^\s{]*)(.*)$/s;

/** `ioredis { socketTimeout: 2000 }`, with the options as a scenario has them. Throws an InputError. */
export function readApplication(text: string): Application {
  const [, before = '', like = '', rest = ''] = WRITTEN.exec(text) ?? [];
  const problems: Problems = [];
  const at = { ...startOf('--client'), column: before.length + 1 };
  const value = { kind: 'scalar', at, value: like, text: like, textColumn: at.column } as const;
  const entries = new Map<string, YamlEntry>([['like', { keyAt: at, value }]]);
  // Columns are told as they are in the whole text.
  const options = rest.trim() === '' ? null : readYaml(rest.padStart(text.length), at.file, problems);
  if (options !== null) entries.set('options', { keyAt: options.at, value: options });
  throwErrors(problems);
  const { library } = readLibrary({ kind: 'mapping', at, entries }, problems);
  throwErrors(problems);
  return { name: text.trim(), library: library!, isOwn: true };
}

/** Who knows what they use is not told of others. */
export function applicationsOf(
  asked: readonly Application[],
  { libraries: all = [], pinned = [] }: Deployment,
): readonly Application[] {
  if (asked.length > 0) return asked;
  const usual = (like: string) => ({ library: { like, options: {} } });
  // Who stays with one server is not helped by what its library does with a Sentinel.
  const libraries = all.filter((each) => !pinned.some(({ service }) => service === each.service));
  const used = libraries.map(({ library, service }) => ({
    ...usual(library),
    name: `${library} (${service})`,
    isOwn: true,
  }));
  return used.length > 0
    ? used
    : Object.keys(LIBRARIES).map((name) => ({ ...usual(name), name, isOwn: false }));
}

/** The applications of a scenario write through these libraries, each through every one of them. */
export function writingThrough(prepared: PreparedRun, applications: readonly Application[]): PreparedRun {
  if (applications.length === 0) return prepared;
  const { scenario } = prepared;
  const clients = scenario.clients.flatMap((client) =>
    applications.map(({ library }, place) => {
      const own = `${client.name}-${library.like.replace('@', '-')}-${place + 1}`;
      return { ...client, name: applications.length === 1 ? client.name : own, library };
    }),
  );
  return { ...prepared, scenario: { ...scenario, clients } };
}
