/** The variants of a study: every combination of the values that are to be tried, and those that have names. */
import { isChangeable } from '../../domain/deployment/changes.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { placed } from '../../experiment/faults/machines.ts';
import { clusterText } from '../../experiment/pool/clusterText.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { StudySetting } from './answer.ts';
import { type Dimension, settingOf, variableNames, type Wish, withSetting } from './dimensions.ts';
import type { Variant } from './study.ts';

export function combinations(dimensions: readonly Dimension[]): Wish[][] {
  return dimensions.reduce<Wish[][]>(
    (before, values) => before.flatMap((wishes) => values.map((wish) => [...wishes, wish])),
    [[]],
  );
}

/** Without Sentinels to ask, an application knows the address of its master; libraries ask nobody else. */
function directly({ library: _, ...client }: ClientPlan, connect: string): ClientPlan {
  return { ...client, discover: null, connect };
}

/** Last, as a variant may have other nodes than the files. */
function settled(scenario: Scenario): Scenario {
  const { deployment, clients } = scenario;
  const isWatched = deployment.sentinels.length > 0;
  return {
    ...scenario,
    deployment: placed(deployment),
    clients: isWatched ? clients : clients.map((client) => directly(client, firstMaster(deployment))),
  };
}

const EXPECTED =
  'a directive of redis.conf or sentinel.conf, an option of your client library, client, replicas, sentinels, machines, quorum or latency';

function applied(scenario: Scenario, wish: Wish, problems: Problems): Scenario {
  const { name, nameAt, valueAt } = wish;
  const setting = settingOf(name, wish.value);
  const result = withSetting(scenario, setting);
  if (result === undefined) {
    const hint = suggestion(name, variableNames(scenario));
    addError(problems, nameAt, `nothing is called ${name}`, { found: name, expected: EXPECTED, hint });
    return scenario;
  }
  if ('scenario' in result) return result.scenario;
  const { message, expected } = result.refusal;
  addError(problems, valueAt, message, { found: `${name} ${setting.value}`, expected });
  return scenario;
}

/** `5 s`, or where several things vary `5 s, quorum 2`: a bare number has its name. */
export function nameOf(settings: readonly StudySetting[]): string {
  const isBare = ({ value, text }: StudySetting) => value === text && settings.length > 1;
  return settings.map((each) => (isBare(each) ? `${each.name} ${each.text}` : each.text)).join(', ');
}

/** Where variants start from: a deployment with the application that writes to it. */
export interface Base {
  readonly prepared: PreparedRun;
  readonly scenario: Scenario;
}

/** One variant; without a `name` it is called by its settings. */
export function variantOf(
  { prepared, scenario: base }: Base,
  wishes: readonly Wish[],
  name: string | null,
  problems: Problems,
): Variant {
  const { path, reading = {} } = prepared;
  const settings = wishes.map((wish) => settingOf(wish.name, wish.value));
  const scenario = settled(wishes.reduce((so, wish) => applied(so, wish, problems), base));
  const changes = settings.filter((each) => isChangeable(each.name));
  return {
    name: name ?? nameOf(settings),
    settings,
    isCurrent: clusterText(scenario) === clusterText(settled(base)),
    scenario,
    path,
    reading: {
      ...reading,
      change: [...(reading.change ?? []), ...changes.map((each) => ({ name: each.name, value: each.value }))],
    },
  };
}
