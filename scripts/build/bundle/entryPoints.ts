import manifest from '../../../package.json' with { type: 'json' };

/** The modules that the package exports, such as `src/index`. Source and `dist/` have the same paths. */
export const LIBRARY_ENTRY_POINTS: readonly string[] = Object.values(manifest.exports).flatMap((target) =>
  typeof target === 'string' ? [] : target.default.replace(/^\.\/dist\/|\.js$/g, ''),
);
