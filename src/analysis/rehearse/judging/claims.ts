/** What a sentence of the document promises of a step, held against what the step did. */

import { list } from '../../../util/text/numbers.ts';
import { isCommand } from '../reading/words.ts';
import type { Outcome, StepRun } from '../rehearsal.ts';
import { fieldShown, mastersNamed, type NodeAt, rolesShown } from './answers.ts';
import {
  CHANGED,
  EMPTIED,
  IS_MASTER,
  IS_REPLICA,
  isQuestion,
  MASTER,
  NOT,
  withoutOthers,
} from './lexicon.ts';

/** Names that a document may use for a node. */
export interface Cast {
  readonly nodeAt: NodeAt;
  /** Service, container or node → nodes. */
  readonly named: ReadonlyMap<string, readonly string[]>;
  /** Every data node with its address and port. */
  readonly places: readonly { readonly node: string; readonly address: string; readonly port: number }[];
  /** Who was master before somebody last took something away. */
  readonly mastersBefore: ReadonlyMap<string, string>;
  /** The nodes that it was. */
  readonly takenAway: readonly string[];
  /** Without Sentinels nobody ever takes over. */
  readonly isWatched: boolean;
  /** Named volumes with data, which outlive their containers. */
  readonly keptVolumes: readonly string[];
}

/** `null`: the sentence says nothing that this step could show. */
export type Verdict = { readonly holds: true } | { readonly holds: false; readonly what: string } | null;

const HOLDS: Verdict = { holds: true };
const broken = (what: string): Verdict => ({ holds: false, what });

interface Scene {
  readonly text: string;
  readonly outcomes: readonly Outcome[];
  readonly run: StepRun;
  readonly cast: Cast;
}

/** Parts of a sentence of which one denies something: `the new address, and not .10`. */
function clauses(text: string): { readonly text: string; readonly isDenied: boolean }[] {
  return text.split(/,\s+(?=(?:and |but )?(?:not|no longer|nicht|aber)\b)|\s+(?=\(?not\s)/i).map((part) => ({
    text: part,
    isDenied:
      /^\W*(?:and |but |und |aber )?(?:not|no longer|nicht)\b/i.test(part) ||
      /\bnot\s+\S+\s+any\s?more\b/i.test(part),
  }));
}

/** Without one of these, a name or a port stands for what is done, not for who is master. */
const OF_MASTER = new RegExp(
  `\\b(?:answers?|address|names?|named|${MASTER}|ip|take[ns]? over|took over|promot\\w+|says?|prints?|moved on|any ?more|Adresse|Antwort|übern\\w+)\\b`,
  'i',
);

/** The nodes that a text means by an address, the end of one, a port or a name. */
function nodesMeant(text: string, { places, named }: Cast): Set<string> {
  const meant = new Set<string>();
  const isOfMaster = OF_MASTER.test(text);
  for (const { node, address, port } of places) {
    const end = address.slice(address.lastIndexOf('.')).replace('.', '\\.');
    const ofAddress = new RegExp(
      `(?<![\\d.])${address.replaceAll('.', '\\.')}(?![\\d])|(?<![\\w.])${end}(?![\\w.]|\\.\\d)`,
    );
    const isAlone = isOfMaster && places.filter((place) => place.port === port).length === 1;
    if (ofAddress.test(text) || (isAlone && new RegExp(`(?<![\\d:.])${port}(?!\\d)`).test(text)))
      meant.add(node);
  }
  for (const [name, nodes] of isOfMaster ? named : []) {
    if (new RegExp(`(?<![\\w-])${name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?![\\w-])`).test(text))
      for (const node of nodes) meant.add(node);
  }
  return meant;
}

/** `the answer is 10.0.0.12 or 10.0.0.13`, `redis-2 has taken over`, `not .10` */
function whoIsMaster({ text, outcomes, cast }: Scene): Verdict {
  const named = mastersNamed(outcomes, cast.nodeAt);
  const last = named.at(-1);
  if (last === undefined) return null;
  // Of several that are asked at the end all must say so.
  const asked = outcomes.findLast(({ acts }) => acts.includes(last.act))!;
  const answers = named.filter(({ act }) => asked.acts.includes(act));
  let verdict: Verdict = null;
  for (const clause of clauses(text)) {
    const meant = nodesMeant(clause.text, cast);
    if (meant.size === 0 || new Set(answers.map(({ master }) => master)).size > 1) continue;
    const wrong = answers.find(({ node }) => node !== null && meant.has(node) === clause.isDenied);
    if (wrong !== undefined)
      return broken(
        `the Sentinels ${wordStill(wrong, cast)} name ${wrong.node} (${wrong.address}:${wrong.port})`,
      );
    verdict = HOLDS;
  }
  return verdict;
}

function wordStill(
  { master, node }: { master: string; node: string | null },
  { mastersBefore }: Cast,
): string {
  return mastersBefore.get(master) === node ? 'still' : 'now';
}

/** `from another container` promises nothing. */
const OF_CHANGE = new RegExp(
  `\\b(?:is|as|now|becomes?|wird|ist|${MASTER}|answers?|address|names?|take[ns]?|took|promot\\w+)\\b`,
  'i',
);

/** `if another node is master, ...` */
const IS_CONDITION = /\b(?:if|in case|unless|falls|wenn|si)\b[^,]*$/i;

/** `another node has taken over` */
function somebodyElse({ text, outcomes, run, cast }: Scene): Verdict {
  const said = CHANGED.exec(text)?.[0];
  if (said === undefined || (/^another/i.test(said) && !OF_CHANGE.test(text))) return null;
  if (IS_CONDITION.test(text.slice(0, CHANGED.exec(text)!.index))) return null;
  const isDenied =
    NOT.test(text.slice(0, CHANGED.exec(text)!.index + 1)) && !/\bnot (?:that|the)\b/i.test(text);
  if (!cast.isWatched)
    return isDenied || cast.takenAway.length === 0 ? null : broken('nobody takes over: there is no Sentinel');
  const named = mastersNamed(outcomes, cast.nodeAt);
  const last = named.at(-1);
  const [only] = run.after.masters.keys();
  const master = last?.master ?? only;
  const node = last === undefined ? run.after.masters.get(master ?? '') : last.node;
  const before = cast.mastersBefore.get(master ?? '');
  if (node == null || before === undefined) return null;
  if (last === undefined && !outcomes.some(({ acts }) => acts.length > 0)) return null;
  if ((node !== before) !== isDenied) return HOLDS;
  if (isDenied) return broken(`${node} has taken over`);
  const [first] = cast.takenAway;
  const isReplica =
    first !== undefined && !cast.takenAway.some((each) => [...cast.mastersBefore.values()].includes(each));
  const why = isReplica ? `${first} was no master by then, and` : 'nobody has taken over:';
  return broken(`${why} the Sentinels still name ${before}`);
}

/** `it is a replica now`, `queue-b is the master` */
function itsRole({ text, outcomes }: Scene): Verdict {
  const roles = rolesShown(outcomes);
  const plain = withoutOthers(text.replaceAll('`', ''));
  const [isMaster, isReplica] = [IS_MASTER.test(plain), IS_REPLICA.test(plain)];
  if (roles.length === 0 || isMaster === isReplica || NOT.test(plain)) return null;
  const wanted = isMaster ? 'master' : 'replica';
  return roles.includes(wanted)
    ? HOLDS
    : broken(
        `the answer is ${wanted === 'master' ? 'slave: it is still a replica' : 'master: it is no replica'}`,
      );
}

/** `role:slave`, `num-slaves = 2`, `role:master or role:slave` */
function fields({ text, outcomes }: Scene): Verdict {
  let verdict: Verdict = null;
  const said = [...text.matchAll(/(?<![\w/])([a-z][a-z0-9]*(?:[_-][a-z0-9]+)*)\s?[:=]\s?([\w.]+)/g)].map(
    ([, name = '', value = '']) => ({ name, value: value.toLowerCase() }),
  );
  const isEither = /\W(?:or|oder|o|ou)\W/.test(text);
  for (const { name, value } of said) {
    const shown = fieldShown(name, outcomes);
    if (shown === undefined) continue;
    const isSaid = (each: { name: string; value: string }) =>
      each.name === name && each.value === shown.toLowerCase();
    if (shown.toLowerCase() !== value && !(isEither && said.some(isSaid)))
      return broken(`the answer is ${name}:${shown}`);
    verdict = HOLDS;
  }
  return verdict;
}

/** Answers of Redis and Docker that a document may quote. */
const ANSWER =
  /^(?:OK(?: \d+ usable.*)?|PONG|NOQUORUM.*|slave|master|\(nil\)|(?:\(integer\) )?-?\d+|Up.*|running|healthy|exited|".*")$/;
const SAYS =
  /\b(?:answers?|says?|prints?|shows?|returns?|outputs?|reads?|expected?|must|should|is|are|get|see|still|now|Antwort|steht|ergibt|kommt|dice|sale)\b|:\s*`[^`]*`|\(`/i;

function plainOutput(outcomes: readonly Outcome[]): string {
  return outcomes.map(({ stdout, stderr }) => `${stdout}\n${stderr}`).join('\n');
}

/** What stands between backticks and looks like an answer has to be there. */
function quotes({ text, outcomes, run }: Scene): Verdict {
  if (!outcomes.some(({ acts }) => acts.some(({ answer }) => answer.stdout !== ''))) return null;
  const typed = run.step.lines.map((line) => line.text).join('\n');
  const quoted = [...text.matchAll(/`([^`]+)`/g)].map(([, each = '']) => each.trim());
  const plain = /\bOK \d+ usable Sentinels\b/.exec(text)?.[0];
  const meant = [...quoted, ...(plain === undefined || quoted.length > 0 ? [] : [plain])].filter(
    (each) =>
      ANSWER.test(each) && !isCommand(each) && (!typed.includes(each) || /^(?:OK|PONG|\d+)$/.test(each)),
  );
  if (meant.length === 0 || !SAYS.test(text)) return null;
  const output = plainOutput(outcomes);
  const isThere = (each: string) =>
    new RegExp(
      `(?<![\\w.])${each.replace(/^\(integer\) |^"|"$/g, '').replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?![\\w]|\\.\\d)`,
      'i',
    ).test(output) ||
    (each === '(nil)' && outcomes.some(({ stdout }) => stdout.trim() === ''));
  const isEither = /`\s*(?:or|oder|o|ou|\/)\s*`/.test(text);
  const missing = meant.filter((each) => !isThere(each));
  if (missing.length === 0 || (isEither && missing.length < meant.length)) return HOLDS;
  const said = outcomes
    .findLast(({ stdout }) => stdout.trim() !== '')
    ?.stdout.trim()
    .split('\n')[0];
  return broken(
    said === undefined
      ? `there is no ${missing[0]} in the answer`
      : `the answer is ${said}, not ${missing[0]}`,
  );
}

/** `everything away, so that the next group finds it empty` */
function isEmptied({ text, outcomes, cast }: Scene): Verdict {
  const down = outcomes
    .flatMap(({ acts }) => acts)
    .find(
      ({ command, args }) =>
        (command === 'docker compose' && (args.includes('down') || args.includes('rm'))) ||
        (command === 'docker' && args.includes('down')),
    );
  if (down === undefined || !EMPTIED.test(text)) return null;
  if (cast.keptVolumes.length === 0) return HOLDS;
  return broken(`without -v the volumes stay, and the data with them: ${list(cast.keptVolumes)}`);
}

/** `all containers are healthy` */
function isWell({ text, outcomes, cast }: Scene): Verdict {
  if (
    !/\b(?:all|every|each|both|alle|todos|tous)\b.*\b(?:healthy|gesund|saludables?)\b/i.test(text) ||
    NOT.test(text)
  )
    return null;
  const lines = outcomes.flatMap(({ stdout }) => stdout.split('\n'));
  const sick = lines.find((line) => line.includes('(unhealthy)'));
  if (sick === undefined) return lines.some((line) => line.includes('(healthy)')) ? HOLDS : null;
  const name = [...cast.named.keys()].find((each) => sick.includes(each)) ?? 'one of them';
  return broken(`${name} is unhealthy`);
}

const CHECKS: readonly ((scene: Scene) => Verdict)[] = [
  fields,
  whoIsMaster,
  itsRole,
  somebodyElse,
  quotes,
  isEmptied,
  isWell,
];

/** The first promise that is not kept; `holds` when there is one that is. */
export function judgeSentence(text: string, outcomes: readonly Outcome[], run: StepRun, cast: Cast): Verdict {
  if (isQuestion(text)) return null;
  const scene = { text, outcomes, run, cast };
  const verdicts = CHECKS.map((check) => check(scene)).filter((verdict) => verdict !== null);
  return verdicts.find(({ holds }) => !holds) ?? verdicts[0] ?? null;
}

/** Of what a script prints only that somebody has taken over is a promise: it may also name who was master before. */
export function judgeConclusion(
  text: string,
  outcomes: readonly Outcome[],
  run: StepRun,
  cast: Cast,
): Verdict {
  return somebodyElse({ text, outcomes, run, cast });
}
