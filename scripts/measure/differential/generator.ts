import type { RecordingContext } from '../../record/recordRun.ts';
import type { RedisBinaries } from '../../record/redisBinaries.ts';

/** A server and a place for one real cluster. */
export interface RealSetup extends Omit<RecordingContext, 'scenario'> {
  readonly slot: number;
}

export interface Disagreement {
  /** The measure that differs. */
  readonly kind: string;
  readonly text: string;
}

/** One kind of input. Inputs, predictions and observations are plain data, because they are stored. */
export interface InputGenerator<Input = unknown, Prediction = unknown, Observation = unknown> {
  draw(seed: number, programs: RedisBinaries): Promise<Input>;
  /** The input as the content of a scenario file. */
  scenarioOf(input: Input): object;
  predict(scenarioFile: string, input: Input): Promise<Prediction>;
  observe(scenarioFile: string, input: Input, setup: RealSetup): Promise<Observation>;
  compare(prediction: Prediction, observation: Observation): Disagreement[];
}

/** The value of `server` in a topology. */
export const serverNameOf = ({ version }: RedisBinaries): string => version.replace(' ', ':');

/** Nodes have fixed addresses, because the recorder would replace hostnames. */
export function addressesOf(names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.map((name, index) => [name, `10.77.1.${index + 1}`]));
}
