/** What the answers to a step say of the cluster: who is master, which role a node has, and single fields. */
import type { Act } from '../../../experiment/host/dockerHost.ts';
import type { Outcome } from '../rehearsal.ts';

/** An address that Sentinel gave as that of a master. */
export interface NamedMaster {
  /** The name that was asked for. */
  readonly master: string;
  /** Null: no node has this address. */
  readonly node: string | null;
  readonly address: string;
  readonly port: string;
  /** Who was master before something was taken away. */
  readonly act: Act;
}

export type NodeAt = (host: string, port: number) => string | null;

const ADDRESS = /^(?:\d+\) )?"?([\w.:-]+)"?\s+(?:\d+\) )?"?(\d+)"?\s*$/;

export function mastersNamed(outcomes: readonly Outcome[], nodeAt: NodeAt): readonly NamedMaster[] {
  return outcomes
    .flatMap(({ acts }) => acts)
    .flatMap((act) => {
      const at = act.args.findIndex((word) => /^get-(?:master|primary)-addr-by-name$/i.test(word));
      const [, address, port] =
        at < 0 ? [] : (ADDRESS.exec(act.answer.stdout.replace(/\r/g, '').trim()) ?? []);
      if (address === undefined || port === undefined) return [];
      const master = act.args[at + 1] ?? '';
      return [{ master, node: nodeAt(address, Number(port)), address, port, act }];
    });
}

const ROLE = /(?:^|[\s"])role:(master|slave)\b|^(?:1\) )?"?(master|slave)"?$/gm;

export function rolesIn(text: string): ('master' | 'replica')[] {
  return [...text.matchAll(ROLE)].map(([, field, first]) =>
    (field ?? first) === 'master' ? 'master' : 'replica',
  );
}

/** Roles that the outputs show, one after the other; else those that a script keeps to itself. */
export function rolesShown(outcomes: readonly Outcome[]): readonly ('master' | 'replica')[] {
  const shown = outcomes.flatMap(({ stdout }) => rolesIn(stdout));
  if (shown.length > 0) return shown;
  const asked = outcomes
    .flatMap(({ acts }) => acts)
    .filter(({ args }) => /\b(?:role|info)\b/i.test(args.join(' ')));
  return asked.flatMap(({ answer }) => rolesIn(answer.stdout.replace(/\r/g, '')).slice(0, 1));
}

/** `connected_slaves:2`, or the two lines of a reply that belong together; undefined: it is not shown. */
export function fieldShown(name: string, outcomes: readonly Outcome[]): string | undefined {
  const text = outcomes.map(({ stdout }) => stdout).join('\n');
  const plain = name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const match =
    new RegExp(`(?:^|[\\s,"])${plain}\\s*[:=]\\s*"?([^\\s,"]+)`, 'm').exec(text) ??
    new RegExp(`^(?:\\s*\\d+\\) )?"?${plain}"?\\n(?:\\s*\\d+\\) )?"?([^"\\n]+)"?$`, 'm').exec(text);
  return match?.[1];
}
