/** Decides whose lost writes are the loss of a run. */

import { groupBy } from '../../util/sorted.ts';
import { formatList, pluralize } from '../../util/text/format.ts';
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

/** Such as " of app", to follow "writes". Empty if there is no name to give. */
export function whoseLossText(clients: readonly RunClient[]): string {
  const losing = losingClientsOf(clients);
  if (losing.length === 0) return '';
  if (losing.length > MAX_NAMED_CLIENTS) return ` of ${pluralize(losing.length, 'client')}`;
  return ` of ${formatList(losing)}`;
}

/** Such as "552 acknowledged writes of app were lost". */
export function lostWritesClause(clients: readonly RunClient[]): string {
  const count = countedLossOf(clients);
  const verb = count === 1 ? 'was' : 'were';
  return `${pluralize(count, 'acknowledged write')}${whoseLossText(clients)} ${verb} lost`;
}
