/** The page's second script, which has to do with files: reads deployments that are dropped there, writes scenarios. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { counterexampleText } from '../../input/load/counterexampleFile.ts';
import { prepare } from '../../input/load/prepare.ts';
import { documentExhibit, isRunDocument } from './documentExhibit.ts';
import type { LabInput } from './exhibit.ts';
import { ownExhibit } from './ownExhibit.ts';
import { mount } from './shims/fs.ts';

export interface Files {
  scenarioText(run: PreparedRun, seed: number): string;
  /** Path → content; a text is what is wrong with them. */
  read(files: ReadonlyMap<string, Uint8Array>): LabInput | string;
}

/** What stands for a password, see `withoutSecrets`. */
const HIDDEN = /\bsecret-\d+\b/;

/** The whole run as a person would write it: nodes with the lines of their configurations, faults, clients. */
export function scenarioText({ scenario, isDeployment }: PreparedRun, seed: number): string {
  const { name, about } = scenario;
  const saved = isDeployment ? { ...scenario, failoverTest: true as const } : scenario;
  const again = `sentinelsim run ${name}.yaml --seed ${seed}`;
  const text = (head: readonly string[]) =>
    counterexampleText(saved, { kind: 'arbitrary' }, '.', { name, about, expect: [], head });
  const plain = text([again]);
  return HIDDEN.test(plain) ? text([again, 'secret-1 and the like stand for your passwords.']) : plain;
}

/** A folder, or a file that is alone. */
function targetIn(paths: readonly string[]): string {
  if (paths.length === 1) return paths[0]!;
  const [top = ''] = paths[0]!.split('/');
  return paths.every((path) => path.startsWith(`${top}/`)) ? top : '.';
}

export function read(files: ReadonlyMap<string, Uint8Array>): LabInput | string {
  mount(files);
  try {
    const target = targetIn([...files.keys()]);
    return isRunDocument(target) ? documentExhibit(target, null) : ownExhibit(prepare(target), 1);
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
