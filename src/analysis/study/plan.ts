/** From what is asked to a study: its variants, its faults, what must hold. */

import { withData } from '../../domain/scenario/dataset.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { preparedFrom } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { APPLICATION } from '../../experiment/faults/injections.ts';
import { DEFAULT_PRESET, PRESETS } from '../../experiment/faults/yearlyRates.ts';
import { readRequirements } from '../../experiment/requirements/requirements.ts';
import type { Application } from '../../experiment/runner/applications.ts';
import { applicationsOf } from '../../experiment/runner/applications.ts';
import { savedEveryMs, serversWithDumpAlone } from '../../experiment/runner/dumps.ts';
import { prepare } from '../../input/load/prepare.ts';
import { mastersOf } from '../../simulation/run/groups.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, distinct, type Problems, startOf, throwErrors } from '../../util/parsing/problems.ts';
import { count, list, thousands } from '../../util/text/numbers.ts';
import { yearlySpan } from '../../util/text/yearlyNumbers.ts';
import { settingOf } from './dimensions.ts';
import { faultOf } from './drills.ts';
import type { Study, StudyRequirement, Variant } from './study.ts';
import type { Place, Question } from './studyFile.ts';
import { suggestedFor } from './suggested.ts';
import { type Base, combinations, nameOf, variantOf } from './variants.ts';

/** How much is played, and by what. */
export interface Extent {
  readonly seed: number;
  readonly runs: number;
  readonly isFixed?: boolean;
  readonly timeMs: number | null;
  readonly build: string;
  /** Gives the same answer again. */
  readonly command: string;
}

/** The library that is asked for, else the one that the deployment's own services use. */
function libraryOf({ scenario }: PreparedRun, asked: Application | null): Application | null {
  return asked ?? applicationsOf([], scenario.deployment).find(({ isOwn }) => isOwn) ?? null;
}

/** Nothing happens, and one application writes. Without Sentinels it knows the master's address alone. */
function baseOf(prepared: PreparedRun, asked: Application | null): Base {
  const { scenario } = prepared;
  const library = libraryOf(prepared, asked)?.library;
  const client = {
    ...scenario.clients[0]!,
    name: APPLICATION,
    ...(library === undefined ? {} : { library }),
  };
  const quiet = { ...scenario, timeline: [], expect: [], clients: [client] };
  return { prepared, scenario: scenario.dataset.keys > 0 ? quiet : withData(quiet, dataBytes(scenario)) };
}

const USUAL_BYTES = 1_000_000_000;

/** Nobody says how much data there is: half of what there is room for. */
function dataBytes({ deployment }: Scenario): number {
  const limits = deployment.redis.map(({ config }) => config.maxmemoryBytes).filter((bytes) => bytes > 0);
  return Math.min(USUAL_BYTES, ...limits.map((bytes) => bytes / 2));
}

const A_YEAR = / a year$/;

/** `needless failovers atMost 2 a year`: the words of every requirement, and for what time they are meant. */
function requirementsOf(texts: readonly string[], { deployment }: Scenario): StudyRequirement[] {
  return [...new Set(texts)].flatMap((text) => {
    const isYearly = A_YEAR.test(text);
    const plain = text.replace(A_YEAR, '').replace(/^needless /, '');
    return readRequirements([plain], deployment, [APPLICATION]).map((each) => ({ ...each, text, isYearly }));
  });
}

function questionOf({ question, dimensions, named }: Question, variants: readonly Variant[]): string {
  if (question !== null) return question;
  const varied = dimensions.map((wishes) => {
    const texts = wishes.map(({ name, value }) => settingOf(name, value).text);
    return `${wishes[0]!.name}: ${texts.length === 1 ? texts[0] : `${texts.slice(0, -1).join(', ')} or ${texts.at(-1)}`}?`;
  });
  if (varied.length > 0) return varied.join(' ');
  const names = variants.map(({ name }) => name);
  if (names.length === 1 && named.length === 0) return 'What does a year cost?';
  return `${names.slice(0, -1).join(', ')} or ${names.at(-1)}?`;
}

function membersText(deployment: Scenario['deployment']): string {
  const { redis, sentinels } = deployment;
  const masters = mastersOf(deployment).length;
  return list([
    count(masters, 'master'),
    count(redis.length - masters, 'replica'),
    count(sentinels.length, 'Sentinel'),
  ]);
}

/** What of two paths differs, for names: `before`, `after`. */
function namesOf(places: readonly Place[]): (string | null)[] {
  if (places.length === 1) return [null];
  const parts = places.map(({ path }) => path.split('/').filter((part) => part !== '' && part !== '.'));
  const lastApart = (own: readonly string[]) =>
    own.findLast((part) => parts.filter((other) => other.includes(part)).length === 1);
  return parts.map((own, place) => lastApart(own) ?? `${own.at(-1)} ${place + 1}`);
}

/** How old the dumps are that a fault finds, where there is no append-only file. */
function dumpsText(variants: readonly Variant[]): string[] {
  const everyMs = variants.flatMap(({ scenario: { deployment, clients } }) =>
    serversWithDumpAlone(deployment).map(({ config }) => savedEveryMs(config, clients[0]!.writeUs! / 1000)),
  );
  return everyMs.length === 0
    ? []
    : [
        `With RDB alone the latest dump is up to ${yearlySpan(Math.max(...everyMs))} old when a fault comes, as save points have it at this pace of writes.`,
      ];
}

/** What only those feel who read from replicas. */
const FOR_READERS = ['parallel-syncs', 'repl-backlog-size', 'repl-backlog-ttl', 'repl-diskless-load'];

function assumptionsOf(
  { deployment, dataset }: Scenario,
  isPlaced: boolean,
  variants: readonly Variant[],
  isRead: boolean,
): string[] {
  const megabytes = Math.round((dataset.keys * dataset.valueBytes) / 1_000_000);
  const masters = deployment.redis.filter(({ config }) => config.replicaof === null).length;
  return [
    ...(isPlaced
      ? []
      : [
          'One server and one Sentinel share a machine; x-sentinelsim: { boxes: { a: [redis-master, redis-sentinel-1] } } in the compose file says it otherwise.',
        ]),
    ...(variants.some(({ settings }) => settings.some(({ name }) => name === 'data'))
      ? []
      : [`There are ${thousands(megabytes)} MB of data: --vary data=5gb tries another size.`]),
    `Variants are ranked by the time in which writes fail${isRead ? ' or no replica can be read' : ''}, and the time that lost writes were worth; all data gone counts as a day.`,
    'Where a cluster does not come back by itself, somebody mends it after 30 min.',
    ...dumpsText(variants),
    ...(masters > 1 ? ['Only the first master is looked at.'] : []),
  ];
}

/** One deployment about which nothing is asked: what is worth trying in it. */
function completed(asked: Question): { readonly question: Question; readonly because: readonly string[] } {
  const { places, dimensions, named } = asked;
  if (places.length !== 1 || dimensions.length + named.length > 0) return { question: asked, because: [] };
  const { scenario } = prepare(places[0]!.path, places[0]!.reading);
  const suggested = suggestedFor(scenario.deployment);
  return { question: { ...asked, dimensions: suggested.dimensions }, because: suggested.because };
}

/** Nothing can be learnt of a cluster that takes no writes to begin with. */
export function reportSilent(
  { name, scenario }: Pick<Variant, 'name' | 'scenario'>,
  at: Position,
  problems: Problems,
): void {
  const play = new Simulation(preparedFrom(scenario), 1);
  play.runTo(0);
  const [client] = play.document().clients;
  if (client === undefined || client.acked > 0) return;
  const found = Object.keys(client.refused).join(', ');
  addError(problems, at, `${name}: nobody can write, even before anything happens`, {
    found: found === '' ? 'no acknowledged write' : found,
    expected: 'a deployment that takes writes',
    hint: found.includes('NOREPLICAS') ? 'set min-replicas-to-write to 0 there' : '',
  });
}

/** @throws InputError for what cannot be tried or required. */
export function planStudy(wanted: Question, extent: Extent): Study {
  const { question: asked, because } = completed(wanted);
  const problems: Problems = [];
  const prepared = asked.places.map(({ path, reading }) => prepare(path, reading));
  const bases = prepared.map((each) => baseOf(each, asked.application));
  const names = namesOf(asked.places);
  const [first] = bases;
  const isGrid = asked.dimensions.length > 0 || asked.named.length === 0;
  const grid = bases.flatMap((base, place) =>
    combinations(isGrid ? asked.dimensions : []).map((wishes) => {
      const own = names[place]!;
      const choices = wishes.filter((wish) =>
        asked.dimensions.some((all) => all.length > 1 && all.includes(wish)),
      );
      const chosen =
        choices.length === 0 ? null : nameOf(choices.map(({ name, value }) => settingOf(name, value)));
      const variant = variantOf(base, wishes, wishes.length === 0 ? (own ?? 'as it is') : chosen, problems);
      if (own === null) return variant;
      const name = wishes.length === 0 ? own : `${own}: ${variant.name}`;
      return { ...variant, name, isCurrent: variant.isCurrent && place === 0 };
    }),
  );
  const named = asked.named.map(({ name, wishes, place }) => {
    const base = place === null ? first! : baseOf(prepare(place.path, place.reading), asked.application);
    const variant = variantOf(base, wishes, name, problems);
    return { ...variant, isCurrent: variant.isCurrent && place === null };
  });
  throwErrors(problems);
  const variants = [...(isGrid ? grid : []), ...named];
  for (const variant of variants) reportSilent(variant, startOf(variant.path), problems);
  const faults = (asked.faults ?? PRESETS[DEFAULT_PRESET]!).map((fault) =>
    'scenario' in fault ? faultOf(fault, variants, problems) : fault,
  );
  throwErrors(problems);
  const { library, writeUs } = first!.scenario.clients[0]!;
  const { deployment } = first!.scenario;
  const isRead = variants.some(({ settings }) => settings.some(({ name }) => FOR_READERS.includes(name)));
  return {
    question: questionOf(asked, variants),
    deployment: `${deployment.name}: ${membersText(deployment)}`,
    variants,
    isComparison: asked.places.length > 1,
    faults,
    requirements: requirementsOf(asked.require, first!.scenario),
    isRead,
    application: {
      name: library?.like ?? 'an application with a time-out of 1 s',
      writesPerSecond: Math.round(1_000_000 / writeUs!),
    },
    assumptions: [...because, ...assumptionsOf(first!.scenario, deployment.boxes.size > 0, variants, isRead)],
    notes: distinct(bases.flatMap(({ scenario }) => scenario.deployment.notes)),
    ...extent,
  };
}
