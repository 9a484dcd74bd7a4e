/** What people call losses: by their roles where all of a kind behave alike, else by their names. */
import { firstMaster } from '../../simulation/run/groups.ts';
import type { Form, Ground, Loss, Part } from './losses.ts';

interface Role {
  readonly one: string;
  /** Two of them. */
  readonly two: string;
}

/** A box of a deployment may be a machine, a rack or more: nobody says which. */
const PLACES = { told: ['box', 'boxes'], assumed: ['machine', 'machines'] } as const;

function roleOf({ kind, ends, name }: Part, { deployment, names }: Ground): Role {
  const master = firstMaster(deployment);
  const hasMaster = ends.some((nodes) => nodes.includes(master));
  const [place, places] = PLACES[names.size > 0 ? 'told' : 'assumed'];
  if (kind === 'site') return { one: name, two: name };
  if (kind === 'link')
    return hasMaster
      ? { one: `a link of the master’s ${place}`, two: `two links of the master’s ${place}` }
      : { one: `a link between other ${places}`, two: `two links between other ${places}` };
  if (kind === 'machine')
    return hasMaster
      ? { one: `the master’s ${place}`, two: '' }
      : { one: `another ${place}`, two: `two other ${places}` };
  if (hasMaster) return { one: 'the master', two: '' };
  return deployment.redis.some((node) => node.name === name)
    ? { one: 'a replica', two: 'two replicas' }
    : { one: 'a Sentinel', two: 'two Sentinels' };
}

function kindOf({ parts }: Loss, ground: Ground): string {
  const master = firstMaster(ground.deployment);
  const weight = ({ kind, ends }: Part) =>
    kind === 'link' ? 2 : ends.some((nodes) => nodes.includes(master)) ? 0 : 1;
  const ordered = [...parts].sort((a, b) => weight(a) - weight(b));
  const [one, other] = ordered.map((part) => roleOf(part, ground));
  if (other === undefined) return one!.one;
  return one!.one === other.one ? one!.two : `${one!.one} and ${other.one}`;
}

/** What is lost with it, by name: nodes, and links as their ends. */
function contentOf({ parts }: Loss): readonly string[] {
  return parts.flatMap(({ kind, ends }) => (kind === 'link' ? [ends.flat().join('|')] : ends.flat()));
}

const isOfMachines = ({ parts }: Loss) => parts.every(({ kind }) => kind === 'machine' || kind === 'site');

/** Whoever loses more and is no worse off needs no words of its own; but everybody asks for machines. */
function isToldBy(loss: Loss, other: Loss): boolean {
  if (isOfMachines(loss) && (loss.parts.length === 1 || other.parts.length > 1)) return false;
  const [own, others] = [contentOf(loss), contentOf(other)];
  return loss.form === other.form && others.length < own.length && others.every((name) => own.includes(name));
}

const FORMS: Readonly<Record<Form, readonly [string, string]>> = {
  crash: ['when it crashes', 'when both crash'],
  silence: ['when it falls silent', 'when both fall silent'],
};

/** Crash and silence of the same may end differently. */
function withForm(name: string, { parts }: Loss, form: Form): string {
  const many = parts.filter(({ kind }) => kind !== 'link').length;
  // A link has but one way to be lost.
  return many === 0 ? name : `${name}, ${FORMS[form][many - 1]}`;
}

const hasLink = ({ parts }: Loss) => parts.some(({ kind }) => kind === 'link');

/** @param all every loss that was played */
export function namesOf(losses: readonly Loss[], all: readonly Loss[], ground: Ground): string[] {
  const kinds = new Map<string, Loss[]>();
  const least = losses.filter((loss) => !losses.some((other) => isToldBy(loss, other)));
  const weight = (loss: Loss) =>
    4 * loss.parts.length + 2 * Number(hasLink(loss)) + Number(!isOfMachines(loss));
  const plainest = [...least].sort((a, b) => weight(a) - weight(b));
  for (const loss of plainest) {
    const kind = kindOf(loss, ground);
    kinds.set(kind, [...(kinds.get(kind) ?? []), loss]);
  }
  return [...kinds].flatMap(([kind, members]) => {
    const alike = all.filter((loss) => kindOf(loss, ground) === kind);
    const here = (form?: Form) => (loss: Loss) => form === undefined || loss.form === form;
    const isWhole = (form?: Form) =>
      alike.filter(here(form)).every((loss) => losses.includes(loss)) && members.some(here(form));
    if (isWhole()) return [kind];
    const forms = (['crash', 'silence'] as const).filter((form) => isWhole(form));
    if (forms.length === 1 && members.every(here(forms[0]))) return [withForm(kind, members[0]!, forms[0]!)];
    const names = ownNames(members);
    return names.length <= MOST_NAMES
      ? names
      : [`${kind} (${members.length} of ${alike.length} such losses)`];
  });
}

/** More than these are counted. */
const MOST_NAMES = 1;

function ownNames(members: readonly Loss[]): string[] {
  const forms = new Map<string, Loss[]>();
  for (const loss of members) {
    const name = loss.parts.map((part) => part.name).join(' and ');
    forms.set(name, [...(forms.get(name) ?? []), loss]);
  }
  return [...forms].map(([name, own]) => (own.length > 1 ? name : withForm(name, own[0]!, own[0]!.form)));
}
