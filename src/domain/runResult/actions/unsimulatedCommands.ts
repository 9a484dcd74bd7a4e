/** Finds the commands of a timeline whose effect the simulation lacks. */

import { NOT_SIMULATED_MARKER } from '../../../../models/connection/notSimulated.ts';
import { allowsNotChecked } from '../../deployment/allowedRules.ts';
import type { Deployment } from '../../deployment/deployment.ts';
import { shownCommand } from '../../shown/shownCommand.ts';
import type { RunAction } from '../runDocument.ts';
import { uncheckedSettingsOf } from './uncheckedSettings.ts';

const HAS_SUBCOMMANDS =
  /^(?:sentinel|config|client|acl|debug|module|memory|latency|cluster|function|script)$/i;

/** The name of a command and its subcommand, without values, which can be secrets. */
export function commandName(words: readonly string[]): string {
  const [name = '', second = '', third = ''] = shownCommand(words);
  if (/^config set$/i.test(`${name} ${second}`)) return `CONFIG SET ${third}`;
  return (HAS_SUBCOMMANDS.test(name) ? `${name} ${second}`.trim() : name).toUpperCase();
}

/** What follows `not-checked/` in the id that allows it. A directive has the same id as in a file. */
export const notCheckedItemOf = (command: string): string =>
  command
    .replace(/^CONFIG SET /, '')
    .toLowerCase()
    .replaceAll(' ', '-');

function unsimulatedPartsOf({ args, reply }: RunAction, deployment: Deployment): string[] {
  const [node, ...words] = args.map(String);
  const name = commandName(words);
  if (JSON.stringify(reply ?? null).includes(`ERR ${NOT_SIMULATED_MARKER}`)) return [name];
  if (reply !== 'OK') return [];
  if (name === 'CLIENT PAUSE') return deployment.sentinels.some((each) => each.name === node) ? [name] : [];
  if (!name.startsWith('CONFIG SET ')) return [];
  return uncheckedSettingsOf(words.slice(2), deployment).map((directive) => `CONFIG SET ${directive}`);
}

/** Their names, without those that the user allows. */
export function unsimulatedCommandsOf(actions: readonly RunAction[], deployment: Deployment): string[] {
  const names = actions
    .filter((action) => action.do === 'command')
    .flatMap((action) => unsimulatedPartsOf(action, deployment));
  return [...new Set(names)].filter((name) => !allowsNotChecked(deployment, notCheckedItemOf(name)));
}
