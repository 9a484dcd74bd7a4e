/**
 * The per-alert summary of `alerts`: false alarms, alerts that resolve early or never fire, and the faults that
 * each alert detects.
 */

import { displayNameOf } from '../faults.ts';
import type { AlertVerdicts, FalseAlarms } from '../verdicts.ts';
import type { AlertList } from './alertScreen.ts';

function coverageOf({ useful }: AlertVerdicts): string[] {
  return [...useful]
    .filter(([, kinds]) => kinds.length > 0)
    .map(([alert, kinds]) => `${alert}: ${kinds.map(displayNameOf).join(', ')}`);
}

function falseAlarmList({ always, late, during }: FalseAlarms): AlertList {
  const alarms: readonly (readonly [alert: string, when: string])[] = [
    ...always.map((alert) => [alert, 'on a healthy cluster'] as const),
    ...late.map(({ alert, afterHours }) => [alert, `after ${afterHours} h without writes`] as const),
    ...Object.entries(during).flatMap(([operation, alerts]) =>
      alerts.map((alert) => [alert, `during ${operation}`] as const),
    ),
  ];
  const alerts = [...new Set(alarms.map(([alert]) => alert))];
  const occasionsOf = (name: string) => alarms.filter(([alert]) => alert === name).map(([, when]) => when);
  return {
    label: 'False alarms',
    names: alerts.map((alert) => `${alert} (${occasionsOf(alert)[0]})`),
    details: alerts.map((alert) => `${alert} (${occasionsOf(alert).join(', ')})`),
  };
}

export function alertUsefulnessLists(verdicts: AlertVerdicts): AlertList[] {
  const { falseAlarms, fleeting, never } = verdicts;
  return [
    falseAlarmList(falseAlarms),
    {
      label: 'Resolves mid-fault',
      names: fleeting,
      details: fleeting.map((alert) => `${alert} stops firing before the fault is repaired`),
    },
    { label: 'Never fires', names: never },
    { label: 'Fires for', names: [], details: coverageOf(verdicts) },
  ];
}
