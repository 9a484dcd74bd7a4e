/** Helpers for the layouts of the lab's editor. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterLayout } from '../../src/lab/layout/clusterLayout.ts';
import { LAYOUT_FILE, layoutScenarioText } from '../../src/lab/layout/layoutScenario.ts';
import { prepare } from '../../src/load/prepare.ts';
import { temporaryFolder } from './temporaryFolder.ts';

export function withSettings(
  layout: ClusterLayout,
  settings: Partial<ClusterLayout['settings']>,
): ClusterLayout {
  return { ...layout, settings: { ...layout.settings, ...settings } };
}

export function prepareLayout(layout: ClusterLayout) {
  const file = join(temporaryFolder(), LAYOUT_FILE);
  writeFileSync(file, layoutScenarioText(layout));
  return prepare(file);
}
