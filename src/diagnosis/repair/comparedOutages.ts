/** The operations, and the outages of `check`, on which a deployment is compared before and after its repairs. */

import { uniqBy } from 'es-toolkit';
import {
  type OperationCase,
  operationCasesOf,
  operationCaseText,
} from '../../experiment/runner/operationRuns.ts';
import type { FindingFault, OutageName } from '../../lint/findingFault.ts';
import { nameOf } from '../../lint/lintContext.ts';
import { OUTAGES } from '../../verdict/check/outages/allOutages.ts';
import { CLIENT_OUTAGES } from '../../verdict/check/outages/clientOutages.ts';
import type { Revision } from '../remedies/revision.ts';

/** `text` follows "recover from". */
export type ComparedOutage = { readonly text: string } & ({ readonly fault: FindingFault } | OperationCase);

/** The operations include these. */
const OPERATION_OUTAGES: readonly OutageName[] = ['project-restart', 'container-recreated'];

/** These leave servers down. That writes then stop is the known cost of `min-replicas-to-write`. */
const UNENDING_OUTAGES: readonly OutageName[] = ['late-replicas', 'new-master-crashes'];

/** An outage that changes the deployment assumes its defect, so it says nothing about a repair. */
const isComparable = ({ outage, unusableNodes }: FindingFault): boolean =>
  !(outage in CLIENT_OUTAGES || UNENDING_OUTAGES.includes(outage) || OPERATION_OUTAGES.includes(outage)) &&
  OUTAGES[outage].modifyDeployment === undefined &&
  unusableNodes === undefined;

/** Repairs change which state survives a restart, so the operations count also where no rule has a finding. */
export function comparedOutages(before: Revision, after: Revision): ComparedOutage[] {
  const deployment = after.prepared()?.scenario.deployment;
  const outages: ComparedOutage[] = [
    ...(deployment === undefined
      ? []
      : operationCasesOf(deployment).map((each) => ({ ...each, text: operationCaseText(each, deployment) }))),
    ...[...before.findings(), ...after.findings()].flatMap(({ rule, fault }) =>
      fault !== null && isComparable(fault) ? { text: `the outage of ${rule.id}`, fault } : [],
    ),
  ];
  return uniqBy(outages, outageKeyOf);
}

export function outageKeyOf(compared: ComparedOutage): string {
  if (!('fault' in compared)) return compared.text;
  const { outage, group, nodes, nextMasterCandidates } = compared.fault;
  return [outage, group && nameOf(group.master), nodes, nextMasterCandidates?.[0]].join(' ');
}
