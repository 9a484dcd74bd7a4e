/** Parses the client library of a scenario's client, and the library's options. */

import type { CpuLoadRange } from '../../../models/client/libraries/application.ts';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { isOption, type OptionTable } from '../../../models/client/libraries/options.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { addError, addNote, type Problems } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, entriesOf, toPlain, type YamlNode, type YamlScalar } from '../../util/parsing/yamlTree.ts';
import { isShownValue, OMITTED, shownValue } from '../../util/text/shownWords.ts';
import {
  chooseLibrary,
  clientNames,
  frameworkOf,
  type LibraryChoice,
  mergeOptions,
  type NameOrigin,
} from '../clients/libraryChoice.ts';
import { PROFILES } from '../clients/profiles.ts';
import { noteUncheckedOption } from '../clients/uncheckedOptions.ts';
import type { ClientPlan, LibraryPlan } from './scenario.ts';

/** Keys that only the built-in client accepts, because a library decides these behaviours itself. */
const BUILT_IN_CLIENT_KEYS = ['connect', 'rediscover', 'timeout', 'subscribe'];

function textOf(node: YamlNode): string {
  return node.kind === 'scalar' ? node.text : JSON.stringify(toPlain(node));
}

export function checkOptions(node: YamlNode, table: OptionTable, problems: Problems): void {
  if (node.kind !== 'mapping') {
    const expected = Object.keys(table).join(', ');
    addError(problems, node.at, 'this option takes a mapping of nested options', {
      found: textOf(node),
      expected,
    });
    return;
  }
  for (const [name, { keyAt, value }] of entriesOf(node)) {
    const entry = lookUp(table, name);
    if (entry === undefined) {
      const known = Object.keys(table);
      addError(
        problems,
        keyAt,
        `the option ${shownValue(name, known)} is unknown at this level, or is not simulated`,
        {
          found: name,
          keywords: known,
          expected: known.join(', '),
          hint: typoSuggestion(name, known),
        },
      );
    } else if (!isOption(entry)) {
      checkOptions(value, entry, problems);
    } else if (entry.read(toPlain(value)) === null) {
      const { expected } = entry;
      addError(problems, value.at, `invalid value for ${name}`, {
        found: textOf(value),
        expected,
      });
    } else {
      noteUncheckedOption(problems, keyAt, name, entry, toPlain(value));
    }
  }
}

function rejectBuiltInClientKeys(node: YamlNode, problems: Problems): void {
  for (const name of BUILT_IN_CLIENT_KEYS) {
    const other = child(node, name);
    if (other === undefined) continue;
    addError(
      problems,
      other.at,
      `${name} applies only to the generic client and cannot be combined with like`,
      {
        shown: name,
        hint: `remove ${name}, and configure the library under options`,
      },
    );
  }
}

/** Parses `30%` or `0%..60%`, which has passed schema validation. */
function sharesOf(text: string): CpuLoadRange {
  const shares = text.split('..').map((percent) => Number.parseInt(percent, 10) / 100);
  return { least: Math.min(...shares), most: Math.max(...shares) };
}

/** Serializes a client's `busy` setting for a scenario file. */
export function busyValue({ busy }: Pick<ClientPlan, 'busy'>): string | undefined {
  if (busy === undefined) return undefined;
  return [...new Set([busy.least, busy.most])].map((share) => `${Math.round(share * 100)}%`).join('..');
}

function readLike(like: YamlScalar, problems: Problems, origin: NameOrigin): LibraryChoice | null {
  const choice = chooseLibrary(like.text, origin);
  const [name = ''] = like.text.split('@');
  if (choice === null && clientNames().includes(name)) {
    const { like: current } = chooseLibrary(name, { used: [] })!;
    addError(problems, like.at, `this version of ${name} is not simulated`, {
      found: like.text,
      expected: `${name}, or a name with a version, such as ${current}`,
    });
  } else if (choice === null) {
    addError(
      problems,
      like.at,
      `the client library ${isShownValue(name, clientNames()) ? name : OMITTED} is not simulated`,
      {
        found: like.text,
        expected: clientNames().join(', '),
        hint: typoSuggestion(name, clientNames()),
      },
    );
  } else {
    const { library, version, isExact } = findLibrary(choice.like)!;
    const message = `${choice.like.replace('@', ' ')} is not modelled; the run uses the nearest version, ${library} ${version}`;
    if (!isExact) addNote(problems, like.at, message);
  }
  return choice;
}

function withFramework(choice: LibraryChoice, node: YamlNode | undefined, problems: Problems): LibraryChoice {
  if (node?.kind !== 'scalar') return choice;
  const { library } = findLibrary(choice.like)!;
  const known = Object.keys(PROFILES[library]!.frameworks ?? {});
  if (known.includes(node.text)) return { ...choice, framework: node.text };
  addError(
    problems,
    node.at,
    `the framework ${shownValue(node.text, known)} is not simulated with ${library}`,
    {
      found: node.text,
      keywords: known,
      expected: known.join(', '),
      hint: typoSuggestion(node.text, known) || 'remove framework',
    },
  );
  return choice;
}

/** Parses the keys `like`, `framework`, `options` and `busy`. Returns an empty object for the built-in client. */
export function readLibrary(
  node: YamlNode,
  problems: Problems,
  origin: NameOrigin,
): Pick<ClientPlan, 'library' | 'busy'> {
  const like = child(node, 'like');
  const options = child(node, 'options');
  const busy = child(node, 'busy');
  const framework = child(node, 'framework');
  if (like?.kind !== 'scalar') {
    const hint = { hint: 'add a library, such as like: ioredis' };
    if (options !== undefined) addError(problems, options.at, 'options requires a client library', hint);
    if (framework !== undefined)
      addError(problems, framework.at, 'framework requires a client library', hint);
    if (busy !== undefined) addError(problems, busy.at, 'busy requires a client library', hint);
    return {};
  }
  const named = readLike(like, problems, origin);
  if (named === null) return {};
  const choice = withFramework(named, framework, problems);
  rejectBuiltInClientKeys(node, problems);
  if (options !== undefined) checkOptions(options, findLibrary(choice.like)!.options, problems);
  const plainOptions = (options === undefined ? {} : toPlain(options)) as LibraryPlan['options'];
  const library = { ...choice, options: mergeOptions(frameworkOf(choice)?.defaults ?? {}, plainOptions) };
  return busy?.kind === 'scalar' ? { library, busy: sharesOf(busy.text) } : { library };
}
