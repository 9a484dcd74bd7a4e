/** A fire drill: something is wrong, the clock runs, and nobody says what it is. */

import { below, bitsOf } from '../../../models/random.ts';
import type { RunClient } from '../../domain/document/runDocument.ts';
import { longestOutageMs } from '../../domain/metrics/outage.ts';
import { crash, type Fault, pause, wrongMasterauth } from '../../experiment/faults/catalogue.ts';
import type { DockerHost } from '../../experiment/host/dockerHost.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { isHealthy } from '../../simulation/run/health.ts';
import { count, list, span } from '../../util/text/numbers.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../util/text/wrap.ts';
import type { Session } from './session.ts';

export const LABEL_WIDTH = 18;

interface Trouble {
  /** What was done, for the account. */
  readonly was: (nodes: Nodes) => string;
  /** What puts it right. */
  readonly cure: (nodes: Nodes) => string;
  readonly faults: (nodes: Nodes) => readonly Fault[];
  readonly fits?: (nodes: Nodes) => boolean;
}

interface Nodes {
  readonly master: string;
  readonly replicas: readonly string[];
  readonly sentinels: readonly string[];
}

const majority = ({ sentinels }: Nodes) => sentinels.slice(0, Math.floor(sentinels.length / 2) + 1);

/** The usual cases of a troubleshooting chapter. */
const TROUBLES: readonly Trouble[] = [
  {
    was: ({ master }) => `${master}, the master, was killed`,
    cure: ({ master, sentinels }) =>
      `start ${master} again${sentinels.length === 0 ? '' : ': once a replica has taken over, it joins as a replica'}`,
    faults: ({ master }) => [crash([master])],
  },
  {
    was: ({ master }) =>
      `${master}, the master, hung: it was frozen (SIGSTOP), as a stuck disk or machine does it`,
    cure: ({ master }) => `restart ${master}`,
    faults: ({ master }) => [pause([master])],
  },
  {
    was: (nodes) =>
      `${list(majority(nodes))} were killed, then ${nodes.master}, the master: too few Sentinels are left to agree`,
    cure: (nodes) =>
      `start ${list(majority(nodes))}: then the Sentinels can agree again; then ${nodes.master}`,
    faults: (nodes) => [crash(majority(nodes)), crash([nodes.master])],
    fits: ({ sentinels }) => sentinels.length > 1,
  },
  {
    was: ({ replicas }) =>
      `${list(replicas)}, all that followed the master, ${replicas.length === 1 ? 'was' : 'were'} killed`,
    cure: ({ replicas }) => `start ${list(replicas)}`,
    faults: ({ replicas }) => [crash(replicas)],
    fits: ({ replicas }) => replicas.length > 0,
  },
  {
    was: ({ replicas: [replica] }) =>
      `${replica} was given a wrong password for its master, and lost its link`,
    cure: ({ replicas: [replica] }) => `CONFIG SET masterauth at ${replica}, or restart it`,
    faults: ({ replicas: [replica] }) => [wrongMasterauth([replica!])],
    fits: ({ replicas }) => replicas.length > 0,
  },
];

/** What it cost an application that writes. */
function costOf({ name, gaps, lost }: RunClient): (readonly [string, string])[] {
  const longest = longestOutageMs.clippedAtZero(gaps);
  const lostCount = lost?.count ?? 0;
  return [
    [
      name,
      longest === 0 ? 'never waited for longer than 0.3 s' : `could not write for up to ${span(longest)}`,
    ],
    ['lost', lostCount === 0 ? 'nothing' : count(lostCount, 'acknowledged write')],
  ];
}

export class Drill {
  readonly #seed: number;
  #trouble: Trouble | null = null;
  #nodes: Nodes = { master: '', replicas: [], sentinels: [] };

  constructor(seed: number) {
    this.#seed = seed;
  }

  begin({ site }: DockerHost): void {
    const { deployment, play } = site;
    const master = firstMaster(deployment);
    this.#nodes = {
      master,
      replicas: deployment.redis.filter(({ config }) => config.replicaof !== null).map(({ name }) => name),
      sentinels: deployment.sentinels.map(({ name }) => name),
    };
    const fitting = TROUBLES.filter(({ fits }) => fits?.(this.#nodes) ?? true);
    this.#trouble = fitting[below(bitsOf(this.#seed, 'drill'), fitting.length)]!;
    for (const verb of this.#trouble.faults(this.#nodes).flatMap(({ begin }) => begin)) {
      const box = 'target' in verb ? site.boxOf(verb.target[0]!) : undefined;
      if (verb.do === 'pause' && box !== undefined) site.pause(box);
      else play.do(verb);
    }
  }

  isOver({ host }: Session): boolean {
    return isHealthy(host.site.play.cluster, this.#nodes.master);
  }

  /** What it was, how long it took and what it cost. */
  account(session: Session): string {
    const { lines, host, nowUs } = session;
    const isOver = this.isOver(session);
    const took = span(nowUs / 1000);
    const rows: readonly (readonly [string, string])[] = [
      ['what it was', this.#trouble!.was(this.#nodes)],
      ['what cures it', this.#trouble!.cure(this.#nodes)],
      ['your time', isOver ? `${took} until all was in order` : `${took}, and it is not in order yet`],
      ...host.site.play.document().clients.flatMap(costOf),
      ['you typed', count(lines.length, 'command')],
    ];
    return rows
      .flatMap(([label, text]) => labelled(label, wrap(text, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH))
      .map((line) => `${line}\n`)
      .join('');
  }
}
