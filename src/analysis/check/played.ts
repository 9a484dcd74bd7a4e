/** What findings cost with the values of this deployment: played, not guessed. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../domain/document/runDocument.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { Fault, Played } from '../../input/lint/fault.ts';
import { nameOf, type Site } from '../../input/lint/site.ts';
import { failoverTest } from '../../simulation/run/failoverTest.ts';
import { recordsOf } from '../../simulation/run/losses.ts';
import { type MasterPlan, plansOf } from '../../simulation/run/masterPlans.ts';
import { Play } from '../../simulation/run/play.ts';
import { OUTAGES } from './outages/catalogue.ts';
import type { Course, Scene } from './outages/outage.ts';
import { deploymentOf, heirIn, withHeir, without } from './staging.ts';

const SEED = 1;

/** An answer is wanted at once: what is graver comes first. */
const MOST_RUNS = 4;
/** Of all runs together: in a fresh process an event takes ten times as long as later. */
const MOST_EVENTS = 12_000;

const STEP_US = 2_000_000;
/** An application that is served writes more often. */
const SERVED_US = 500_000;

/** To the end, or until the application writes again. */
function playPause(play: Play, application: ClientPlan, fromUs: number): void {
  const isServed = () =>
    recordsOf(play.cluster, application).some(
      ({ ackedAtUs }) => (ackedAtUs.at(-1) ?? 0) > play.cluster.world.nowUs - SERVED_US,
    );
  play.runTo(fromUs + STEP_US);
  while (play.nowUs < play.endUs && !isServed()) play.runTo(play.nowUs + STEP_US);
}

function sceneOf(deployment: Deployment, { group, crashAt, backAt }: MasterPlan, fault: Fault): Scene | null {
  const { master } = group;
  const heir = heirIn(deployment, group, fault.heirs ?? [master]);
  if (heir === undefined) return null;
  return {
    ...group,
    awayMs: backAt - crashAt,
    nodes: fault.nodes ?? [master],
    heir,
    application: fault.application ?? '',
    timeoutMs: fault.timeoutMs ?? 0,
    library: fault.library ?? '',
  };
}

interface Shown {
  readonly scenario: Scenario;
  readonly run: RunDocument;
}

/** Plays each course once, whatever asks for it. */
class Stage {
  readonly #deployment: Deployment | null;
  readonly #runs = new Map<string, Shown>();
  #events = 0;
  /** Masters that nobody can write to, whatever happens. */
  readonly #useless = new Set<string>();
  /** Masters that nobody replaces. */
  readonly #hopeless = new Set<string>();

  constructor(site: Site) {
    this.#deployment = deploymentOf(site);
  }

  cost(fault: Fault): Played | null {
    if (this.#deployment === null || fault.group === undefined) return null;
    const master = nameOf(fault.group.master);
    const deployment = without(this.#deployment, fault.useless ?? [], [master]);
    const plan = plansOf(deployment).find((each) => each.group.master === master);
    const scene = plan === undefined ? null : sceneOf(deployment, plan, fault);
    if (scene === null) return null;
    const { course, cost: costIn, isOfFailovers, changed } = OUTAGES[fault.outage];
    const isAboutFailover = isOfFailovers && (scene.nodes.includes(master) || scene.heir !== master);
    // Whatever else is wrong costs nothing more.
    if (this.#useless.has(master) || (isAboutFailover && this.#hopeless.has(master))) return null;
    const isThere = (name: string) =>
      [...deployment.redis, ...deployment.sentinels].some((node) => node.name === name);
    if (!scene.nodes.every(isThere)) return null;
    const staged = withHeir(deployment, scene);
    const shown = this.#show(changed?.(staged, scene) ?? staged, course(scene), plan!.client, fault, scene);
    const cost = shown && costIn(shown.run, scene);
    if (cost === null) return null;
    const { run, scenario } = shown!;
    if (run.clients.every(({ acked }) => acked === 0) && fault.useless === undefined)
      this.#useless.add(master);
    if (fault.outage === 'no-failover' && fault.useless === undefined && scene.nodes.length === 1)
      this.#hopeless.add(master);
    // The application writes to another master.
    return cost.withoutWritesMs === 0 ? null : { ...cost, seed: SEED, scenario };
  }

  #show(
    deployment: Deployment,
    course: Course,
    client: string,
    fault: Fault,
    { heir, nodes }: Scene,
  ): Shown | null {
    const staged = OUTAGES[fault.outage].changed === undefined ? null : [fault.outage, nodes];
    const key = JSON.stringify([client, course, staged, heir, fault.useless]);
    const known = this.#runs.get(key);
    const isEnough = this.#runs.size === MOST_RUNS || this.#events > MOST_EVENTS;
    if (known !== undefined || isEnough) return known ?? null;
    const test = failoverTest(deployment);
    const application = test.clients.find(({ name }) => name === client)!;
    const scenario = {
      ...test,
      durationUs: 1000 * course.lastsMs,
      clients: [{ ...application, ...course.client }],
      timeline: course.timeline,
    };
    const play = new Play({ scenario, isDeployment: false, path: '' }, SEED);
    if (course.pauseAtMs === undefined) play.runTo();
    else playPause(play, scenario.clients[0]!, 1000 * course.pauseAtMs);
    this.#events += play.cluster.world.handled;
    const shown = { scenario, run: play.document() };
    this.#runs.set(key, shown);
    return shown;
  }
}

const stages = new WeakMap<Site, Stage>();

/** What a fault costs; null: it cannot be played, a run shows nothing of it, or enough was played. */
export function costOf(site: Site, fault: Fault): Played | null {
  const stage = stages.get(site) ?? new Stage(site);
  stages.set(site, stage);
  return stage.cost(fault);
}
