/** Emits the declarations that the package's entry points refer to: `npm run build:types`. */
import { dirname, resolve } from 'node:path';
import ts from 'typescript';
import { LIBRARY_ENTRY_POINTS } from './bundle/entryPoints.ts';

const COMMON_JS_TESTING = `import type * as testing from './src/testing.js' with { 'resolution-mode': 'import' };
export type * from './src/testing.js' with { 'resolution-mode': 'import' };
export declare const withCluster: typeof testing.withCluster;
export declare const forAllFaults: typeof testing.forAllFaults;
export declare const SimulationError: typeof testing.SimulationError;
export type SimulationError = testing.SimulationError;
export declare const CounterexampleError: typeof testing.CounterexampleError;
export type CounterexampleError = testing.CounterexampleError;
`;

const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
const pending = new Set(LIBRARY_ENTRY_POINTS.map((path) => resolve(`${path}.ts`)));
const program = ts.createProgram([...pending], {
  ...ts.convertCompilerOptionsFromJson(config.compilerOptions, '.').options,
  noEmit: false,
  noCheck: true,
  declaration: true,
  emitDeclarationOnly: true,
  rootDir: resolve('.'),
  outDir: resolve('dist'),
});

// The set grows during the loop. Most modules occur in no public type, and need no declaration.
for (const path of pending) {
  const source = program.getSourceFile(path);
  if (source === undefined) throw new Error(`a declaration imports ${path}, which is no source file`);
  const { diagnostics } = program.emit(source, (file, text) => {
    // The compiler always indents by four spaces.
    ts.sys.writeFile(
      file,
      text.replace(/^(?: {4})+/gm, (spaces) => '\t'.repeat(spaces.length / 4)),
    );
    for (const { fileName } of ts.preProcessFile(text).importedFiles)
      if (fileName.startsWith('.')) pending.add(resolve(dirname(path), fileName));
  });
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
}
ts.sys.writeFile('dist/testing.d.cts', COMMON_JS_TESTING);
