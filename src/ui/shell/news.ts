/** What has happened to a cluster since somebody last looked: a sentence for each thing, whoever noticed it. */
import type { EventName } from '../../../models/events.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunEvent } from '../../domain/document/runDocument.ts';
import { namingOf } from '../../simulation/run/lazyDocument.ts';
import { toRunEvents } from '../../simulation/run/recorder.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { list, moment } from '../../util/text/numbers.ts';
import type { Paint } from '../../util/text/paint.ts';
import { PAGE_WIDTH, wrap } from '../../util/text/wrap.ts';

interface Item extends RunEvent {
  readonly nodes: string[];
}

/** `who`: those that said it; `s`: the ending of their verb; `what`: the instance that it is about, or the rest of the line. */
type Sentence = (who: string, s: string, what: string) => string;

/** What changes something for whoever uses the cluster; the rest is in the logs. */
const SENTENCES: Readonly<Partial<Record<EventName, Sentence>>> = {
  '+sdown': (who, s, what) => `${who} hold${s} ${what} for down`,
  '-sdown': (who, s, what) => `${who} see${s} ${what} again`,
  '+odown': (_who, _s, what) => `enough Sentinels hold ${what} for down`,
  '+tilt': (who, s) => `${who} only watch${s && 'es'} for 30 s: the clock jumped, or the process froze`,
  '+elected-leader': (who, s) => `${who} lead${s} the failover`,
  '-failover-abort-not-elected': (who, s) => `${who} got too few votes, and end${s} the attempt`,
  '-failover-abort-no-good-slave': (who, s) => `${who} find${s} no replica fit to be promoted`,
  '+switch-master': (who, s, what) => `${who} name${s} ${what} as the master from now on`,
  '+convert-to-slave': (who, s, what) => `${who} tell${s} ${what} to follow the real master`,
  'role-changed': (who, s, what) =>
    what === 'master' ? `${who} become${s} a master` : `${who} follow${s} ${what.replace('replica ', '')}`,
  'replica-link-lost': (who) => `${who} lost the link to the master`,
  'replica-auth-failed': (who) => `the master refuses the password of ${who}`,
  'partial-resync': (who, s) => `${who} go${s && 'es'} on where the stream stopped`,
  'full-resync-done': (who) => `${who} received the whole data set`,
  'writes-refused': (who, s) => `${who} refuse${s} writes (-NOREPLICAS)`,
  'writes-accepted': (who, s) => `${who} accept${s} writes again`,
  'disk-error': (who, _s, what) => `${who}: ${what}`,
  'fatal-config': (who, s, what) => `${who} refuse${s} the configuration: ${what}`,
  ready: (who, s) => `${who} accept${s} connections`,
  exited: (who) => `${who} ended`,
};

const TIME_WIDTH = 11;
const INDENT = TIME_WIDTH + 2;

/** Of an instance the name, of a switch the new master, else the whole message. */
function subjectOf({ event, message }: RunEvent): string {
  const words = message.split(' ');
  if (event === '+switch-master') return words[3] ?? '';
  if (!/^[+-]/.test(event)) return message;
  // Sentinel knows it by its address alone, and has none.
  return (words[0] === 'sentinel' ? words[1] : words[2]) || 'a replica whose name is gone';
}

/** Whom a sentence is about. */
function whoOf(nodes: readonly string[], { sentinels }: Deployment): string {
  const areAll = nodes.length > 1 && sentinels.length === nodes.length;
  return areAll && sentinels.every(({ name }) => nodes.includes(name)) ? 'all Sentinels' : list(nodes);
}

function linesOf(item: Item, deployment: Deployment, paint: Paint): string[] {
  const sentence = SENTENCES[item.event as EventName]!;
  const who = whoOf(item.nodes, deployment);
  const text = sentence(who, item.nodes.length === 1 ? 's' : '', subjectOf(item));
  return wrap(`${text} (${item.event})`, PAGE_WIDTH - INDENT).map((line, index) =>
    index === 0
      ? `${paint.dim(moment(item.t).padStart(TIME_WIDTH))}  ${line}`
      : `${' '.repeat(INDENT)}${line}`,
  );
}

/** Tells what is new each time that it is asked. */
export class News {
  readonly #play: Simulation;
  #seen = 0;

  constructor(play: Simulation) {
    this.#play = play;
    this.skip();
  }

  /** Forgets what has happened so far. */
  skip(): void {
    this.#seen = this.#play.recorder.announcements.length;
  }

  tell(paint: Paint): string[] {
    const { recorder, cluster, zeroUs } = this.#play;
    const fresh = recorder.announcements.slice(this.#seen).filter(({ event }) => event in SENTENCES);
    this.skip();
    const items = new Map<string, Item>();
    for (const event of toRunEvents(fresh, namingOf(cluster), zeroUs).events) {
      const key = `${event.event} ${subjectOf(event)}`;
      const known = items.get(key);
      if (known === undefined) items.set(key, { ...event, nodes: [event.node] });
      else if (!known.nodes.includes(event.node)) known.nodes.push(event.node);
    }
    return [...items.values()].flatMap((item) => linesOf(item, cluster.scenario.deployment, paint));
  }
}
