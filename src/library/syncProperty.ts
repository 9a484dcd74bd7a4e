// biome-ignore-all lint/suspicious/noExplicitAny: these stand for the classes of either build
/**
 * A synchronous property of fast-check. Its CommonJS and ESM builds declare their classes separately, so TypeScript
 * rejects the `IProperty` of one for the other, as in a `.ts` file of a package without `"type": "module"`.
 */
export interface SyncProperty<Values> {
  isAsync(): false;
  generate(random: any, runId?: number): any;
  shrink(value: any): any;
  run(values: Values): any;
  runBeforeEach: () => void;
  runAfterEach: () => void;
}
