/** What Redis checks before it runs a command that comes as words: its name, its arity, its flags and the user's rights. */
import { refuseByLimits } from '../../acl/access.ts';
import type { Permissions } from '../../acl/user.ts';
import { unknownCommand } from '../../commandErrors.ts';
import type { Reply, Request } from '../../commands.ts';
import { notSimulated } from '../../connection/notSimulated.ts';
import { unknownSubcommand } from '../../connection/subcommands.ts';
import { wrongArity } from '../../replies.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import { type CommandSpec, fitsArity, keysOf, specOf } from './commandSpecs.ts';
import { type CommandFlags, flagsOfKind } from './commandTable.ts';
import { hasNewerCommand } from './newerCommands.ts';
import { nameNewerOption } from './newerOptions.ts';
import { predatesCommand, refusalOfLaterOption } from './olderVersions.ts';

export function flagsOfWords(words: readonly string[]): CommandFlags {
  const spec = specOf(words);
  if (spec === undefined) return flagsOfKind('UNKNOWN');
  return spec.hasSubcommands ? { ...spec.flags, stale: true, loading: true } : spec.flags;
}

/**
 * The "not simulated" error for a command or subcommand that this version has, but Redis 7.0 lacks. Otherwise
 * null.
 */
export function refuseNewerCommand(words: readonly string[], traits: ServerTraits): Reply | null {
  const names = [words.slice(0, 1), words.slice(0, 2)].find((each) =>
    hasNewerCommand(traits, each.join('|').toLowerCase()),
  );
  return names === undefined ? null : notSimulated(names.join(' ').toUpperCase());
}

/**
 * The "unknown" error for a command or subcommand that the model has, but this version lacks. Otherwise null.
 */
function refuseLaterCommand(words: readonly string[], name: string, traits: ServerTraits): Reply | null {
  if (!predatesCommand(traits, name)) return null;
  const [command] = name.split('|');
  return predatesCommand(traits, command!)
    ? unknownCommand({ kind: 'UNKNOWN', words })
    : unknownSubcommand(command!, words[1]!);
}

/** The error for a command or option that is newer than this version; otherwise null. */
export function refuseByVersion(words: readonly string[], traits: ServerTraits): Reply | null {
  const name = specOf(words)?.name ?? words.slice(0, 2).join('|').toLowerCase();
  const refusal = refuseLaterCommand(words, name, traits) ?? refusalOfLaterOption(traits, name, words);
  return refusal === 'arity' ? wrongArity(name) : refusal;
}

/** The error that any client gets for this command. Null if the command is valid. */
export function refuseWords(words: readonly string[], traits: ServerTraits): Reply | null {
  const spec = specOf(words);
  if (spec === undefined)
    return refuseNewerCommand(words, traits) ?? unknownCommand({ kind: 'UNKNOWN', words });
  const unknown = refuseLaterCommand(words, spec.name, traits);
  if (unknown !== null) return unknown;
  const [, subcommand] = words;
  if (spec.hasSubcommands && subcommand !== undefined) {
    if (spec.name === 'client' && subcommand.toLowerCase() === 'setinfo' && traits.clientSetInfo) return null;
    return refuseNewerCommand(words, traits) ?? unknownSubcommand(spec.name, subcommand);
  }
  if (refusalOfLaterOption(traits, spec.name, words) === 'arity') return wrongArity(spec.name);
  return fitsArity(spec, words) ? null : nameNewerOption(traits, words, wrongArity(spec.name));
}

/** The typed request whose channels ACLs restrict in the same way. */
function channelRequest({ name }: CommandSpec, words: readonly string[]): Request {
  if (name === 'publish' || name === 'spublish') return { kind: 'PUBLISH', channel: words[1]!, payload: '' };
  return name === 'ssubscribe' ? { kind: 'SUBSCRIBE', channels: words.slice(1) } : { kind: 'UNKNOWN', words };
}

export function refuseWordsByLimits(limits: readonly Permissions[], words: readonly string[]): Reply | null {
  const spec = specOf(words)!;
  if (spec.flags.noAuth) return null;
  const { name, categories } = spec;
  return refuseByLimits(limits, channelRequest(spec, words), { name, categories, keys: keysOf(spec, words) });
}
