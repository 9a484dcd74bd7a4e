import { join } from 'node:path';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { counterexampleText } from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { embedScenario } from '../../../src/lab/embeddedScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { writeFile } from '../../../src/util/files/writeFiles.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

interface StoredForms {
  /** The saved scenario, and the key `played` of a run result. */
  readonly text: string;
  /** Loads the saved scenario. */
  replayed(): PreparedRun;
}

export function storedFormsOf(prepared: PreparedRun): StoredForms {
  const folder = temporaryFolder();
  const file = join(folder, 'saved.yaml');
  const scenario = { ...prepared.scenario, ...(prepared.isDeployment && { failoverTest: true as const }) };
  const metadata = { name: 'saved', about: '', expect: [], head: [] };
  const yaml = counterexampleText(scenario, { kind: 'arbitrary' }, folder, metadata);
  writeFile(file, yaml);
  return { text: `${yaml}\n${embedScenario(prepared).json}`, replayed: () => prepare(file) };
}
