/** Decides whose lost writes are the loss of a run. */

import { groupBy } from '../../util/sorted.ts';
import { formatList, formatNumber, pluralize } from '../../util/text/format.ts';
import type { RunClient } from '../runResult/runDocument.ts';
import { isWriter } from './writeOutage.ts';

/** Pub/sub messages are not stored, so they cannot be lost. */
export const storesWrites = (client: RunClient): boolean => isWriter(client) && client.sends !== 'message';

const lostCountOf = (clients: readonly RunClient[]): number =>
  clients.reduce((sum, { lost }) => sum + (lost?.count ?? 0), 0);

/**
 * The clients whose lost writes count. A client with `measuresLossOnly` stands for the application in another place,
 * so its loss is never added to that of the others. For each master, the larger counts, and in a tie the application's.
 */
export function clientsWithCountedLoss(clients: readonly RunClient[]): RunClient[] {
  const groups = groupBy(clients.filter(storesWrites), ({ initialMaster }) => initialMaster ?? '');
  return [...groups.values()].flatMap((group) => {
    let counted = group.filter(({ measuresLossOnly }) => !measuresLossOnly);
    for (const client of group.filter(({ measuresLossOnly }) => measuresLossOnly)) {
      if (counted.length === 0 || lostCountOf([client]) > lostCountOf(counted)) counted = [client];
    }
    return counted;
  });
}

/** The lost writes that count. A client whose loss is unknown adds none. */
export function countedLossOf(clients: readonly RunClient[]): number {
  return lostCountOf(clientsWithCountedLoss(clients));
}

const MAX_NAMED_CLIENTS = 3;

/** The names that a report gives with the loss. None if only one client stores writes. */
export function losingClientsOf(clients: readonly RunClient[]): string[] {
  if (clients.filter(storesWrites).length === 1) return [];
  return clientsWithCountedLoss(clients).flatMap(({ name, lost }) => (lost?.count ? name : []));
}

function namesText(names: readonly string[]): string {
  return names.length > MAX_NAMED_CLIENTS ? pluralize(names.length, 'client') : formatList(names);
}

/** `test` names its master-side client `neighbour`, or `neighbour-MASTER`. Reports use the term instead. */
export function shownNameOf(name: string, clients: readonly RunClient[]): string {
  if (!clients.some((each) => each.name === name && each.measuresLossOnly)) return name;
  return name
    .replace(/^neighbour$/, 'the master-side client')
    .replace(/^neighbour-/, 'the master-side client of ');
}

/** Such as " of app", to follow "writes". Empty if there is no name to give. */
export function whoseLossText(clients: readonly RunClient[]): string {
  const losing = losingClientsOf(clients).map((name) => shownNameOf(name, clients));
  return losing.length === 0 ? '' : ` of ${namesText(losing)}`;
}

/** Like {@link whoseLossText}, for a headline, whose reader has not yet met the master-side client. */
export function whoseLossInHeadline(clients: readonly RunClient[]): string {
  const added = new Set(clients.filter(({ measuresLossOnly }) => measuresLossOnly).map(({ name }) => name));
  const describe = (name: string): string =>
    added.has(name) ? `${shownNameOf(name, clients)} (an extra client on the master's host)` : name;
  const losing = losingClientsOf(clients).map(describe);
  return losing.length === 0 ? '' : ` of ${namesText(losing)}`;
}

/** The loss of the application's clients, where that of a master-side client counts instead. */
function ownLossText(clients: readonly RunClient[]): string {
  const counted = clientsWithCountedLoss(clients);
  const own = clients.filter(
    (client) => storesWrites(client) && client.lost && !client.measuresLossOnly && !counted.includes(client),
  );
  if (own.length === 0) return '';
  const count = lostCountOf(own);
  return `; ${namesText(own.map(({ name }) => name))} lost ${count === 0 ? 'none' : formatNumber(count)}`;
}

/** Such as "552 acknowledged writes of app were lost". */
export function lostWritesClause(clients: readonly RunClient[]): string {
  const count = countedLossOf(clients);
  const writes = pluralize(count, 'acknowledged write') + whoseLossInHeadline(clients);
  return `${writes} ${count === 1 ? 'was' : 'were'} lost${ownLossText(clients)}`;
}
