/** A thread that runs the scripts of containers, while the one that started it stands still and waits. */
import { type MessagePort, workerData } from 'node:worker_threads';
import { useTexts } from '../../../util/parsing/source.ts';
import { type Container, failed, type Start } from '../container.ts';
import { trialsOf } from '../trials.ts';
import { findsMaster } from './findsMaster.ts';
import { runScript } from './runScript.ts';
import { type Player, StartupScheduler } from './stage.ts';

/** What it is given. */
export interface Work {
  readonly containers: readonly Container[];
  /** Of those that start without a shell. */
  readonly starts: readonly (Start | null)[];
  readonly answers: MessagePort;
  /** Counts answers, then echoes: how often it was asked whether it has nothing else to do. */
  readonly done: Int32Array;
  /** What files hold instead of what is in them. */
  readonly texts: ReadonlyMap<string, string>;
}

/** What became of a container, as far as is known by then; null: that was all. */
export type Answer = { readonly at: number; readonly start: Start } | null;

// A run depends on files alone.
Math.random = () => 0.5;

const { containers, starts, answers, done, texts } = workerData as Work;
useTexts(texts);
answers.on('message', () => Atomics.add(done, 1, 1));

function tell(answer: Answer): void {
  answers.postMessage(answer);
  Atomics.add(done, 0, 1);
  Atomics.notify(done, 0);
}

const stage = new StartupScheduler(containers);
// Whoever waits would wait for ever for a thread that has ended.
const run = (container: Container, player: Player) =>
  runScript(container, player, stage).catch((): Start => failed({ why: 'endless' }));

/** So often Docker starts a container again here that ends as it asked in vain. */
const RESTARTS_MAX = 10;

async function startOf(player: Player): Promise<Start> {
  const { container } = player;
  let start = await run(container, player);
  for (let again = 0; again < RESTARTS_MAX; again++) {
    const { failure } = start;
    const isInVain = failure?.why === 'ended' && failure.status !== 0 && failure.awaited !== undefined;
    if (!isInVain || !container.site.isRestarted || !(await stage.change())) break;
    start = await run(container, player);
  }
  return start;
}

const scripted = new Map<Player, Start>();
await stage.play(async (player) => {
  const at = stage.players.indexOf(player);
  const known = starts[at]!;
  if (known !== null) {
    for (const server of known.servers) stage.serve(player, server);
    return known;
  }
  const start = await startOf(player);
  scripted.set(player, start);
  tell({ at, start });
  return start;
});
for (const [player, first] of scripted) {
  const start = (await findsMaster(player, stage, run)) ? { ...first, findsMaster: true } : first;
  if (start !== first) tell({ at: stage.players.indexOf(player), start });
  if (player.container.tried === undefined || start.servers.length === 0) continue;
  const trials = trialsOf(player.container, start);
  let next = trials.next();
  while (!next.done) next = trials.next(await run(next.value, player));
  tell({ at: stage.players.indexOf(player), start: { ...start, lessons: next.value } });
}
tell(null);
