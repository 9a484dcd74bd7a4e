/** The project-wide state needed to read one service. */
import type { Problems } from '../../../util/parsing/problems.ts';
import type { YamlMapping } from '../../../util/parsing/yamlTree.ts';
import type { Variables } from './variableSubstitution.ts';

export const PORTS_MAX = 100_000;

export interface ServiceContext {
  /** All compose files merged into one tree. */
  readonly model: YamlMapping;
  readonly folder: string;
  readonly variables: Variables;
  /**
   * How many more published ports may be read before the project exceeds this parser's size limit
   * (`PORTS_MAX`).
   */
  readonly budget: { ports: number };
  /** Problems that make Compose reject the whole project. */
  readonly problems: Problems;
  /** Problems that affect only this service. */
  readonly serviceProblems: Problems;
}
