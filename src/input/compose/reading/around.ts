/** What the reader of a service needs to know of all else. */
import type { Problems } from '../../../util/parsing/problems.ts';
import type { YamlMapping } from '../../../util/parsing/yamlTree.ts';
import type { Variables } from './template.ts';

export const PORTS_MAX = 100_000;

export interface Around {
  /** All files, merged. */
  readonly model: YamlMapping;
  readonly folder: string;
  readonly variables: Variables;
  /** How many more ports the services may publish. */
  readonly left: { ports: number };
  /** What makes Compose refuse the whole project. */
  readonly problems: Problems;
  /** What concerns this service alone. */
  readonly own: Problems;
}
