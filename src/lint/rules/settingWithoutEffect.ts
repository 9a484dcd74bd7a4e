import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { StaticRule } from '../rule.ts';
import { findUnreadConfigFiles, findUnusedVariables } from '../unusedSettings.ts';

export const settingWithoutEffect: StaticRule = {
  id: 'setting-without-effect',
  severity: 'warning',
  when: 'A variable, config file or line is never read.',
  costs: 'The intended setting does not apply.',
  fix: 'Remove the setting, or move it to where it is read.',
  source: 'The start script, simulated with another value',
  notSimulated: 'other-rule',
  find: (context) => [
    ...oncePerLine(hitsFromDiagnostics(context, 'setting-without-effect')),
    ...(context.compose === null
      ? []
      : [...findUnusedVariables(context.compose), ...findUnreadConfigFiles(context.compose)]),
  ],
};
