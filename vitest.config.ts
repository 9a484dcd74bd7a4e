import { appendFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type Reporter, type TestSpecification } from 'vitest/node';

const ROOT_PATTERN = import.meta.dirname.replace(/[^\w/]/g, '.');
const PRODUCT_FILE = new RegExp(`${ROOT_PATTERN}/(models|src|properties)/.*\\.ts$`);

/**
 * In starting order. Files that wait for real servers come first, while other steps of .ci/run can use the cores.
 * Then those that only simulate: V8's code gets slower with each new kind of input.
 */
const LONG_FILES = [
  ...['realHaproxy', 'queue', 'queueFailover', 'snapshotCommand'],
  ...['conformance', 'advisedOptions', 'surprises', 'randomClusters'],
  ...['deployments', 'consistency/advice', 'repair/commands', 'everyOutput', 'pageLayout'],
  ...['manual', 'installed', 'newUser'],
];

const STRIP_TYPES = JSON.stringify(new URL('test/support/stripTypes.js', import.meta.url));
const REGISTER = encodeURIComponent(`import { register } from 'node:module'; register(${STRIP_TYPES});`);
const TYPESCRIPT_FLAGS = Reflect.get(process.features, 'typescript')
  ? []
  : ['--enable-source-maps', '--import', `data:text/javascript,${REGISTER}`];

function rank({ moduleId }: TestSpecification): number {
  const index = LONG_FILES.findIndex((name) => moduleId.endsWith(`/${name}.slow.test.ts`));
  return index < 0 ? LONG_FILES.length : index;
}

/** Without cached durations vitest sorts by file size, and a long file that starts last leaves the other cores idle. */
class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

/** Appends the processor time and the duration of each test file to `file`, from which .ci/run lists the slowest. */
const timesReporter = (file: string): Reporter => ({
  onTestModuleEnd(module) {
    const { collectDuration, duration } = module.diagnostic();
    const seconds = [
      Reflect.get(module.meta(), 'processorSeconds') ?? 0,
      (collectDuration + duration) / 1000,
    ];
    const columns = seconds.map((each) => `${each.toFixed(1).padStart(5)} s`);
    appendFileSync(file, `${[...columns, module.relativeModuleId].join('  ')}\n`);
  },
});
const { TEST_TIMES_FILE } = process.env;

/** The tiers do not extend the root, whose `maxWorkers` would then override the flag. */
const TIER = {
  // The tests that users copy import the package by its name.
  alias: {
    'sentinelsim/properties': `${import.meta.dirname}/src/properties.ts`,
    sentinelsim: `${import.meta.dirname}/src/index.ts`,
  },
  setupFiles: ['test/support/setup.ts'],
  // No test depends on speed. This limit only ends a test that hangs.
  testTimeout: 300_000,
  hookTimeout: 300_000,
  // Test files share modules and V8's optimised code, which saves a third of the time.
  isolate: false,
  // Node loads the product itself: in vitest's module runner every use of an import calls a getter, which
  // makes simulations much slower.
  execArgv: [
    ...TYPESCRIPT_FLAGS,
    // Fewer simulations are copied by a garbage collection before they end.
    '--max-semi-space-size=64',
  ],
  server: { deps: { external: [PRODUCT_FILE] } },
};

export default defineConfig({
  test: {
    ...(TEST_TIMES_FILE && { reporters: ['default', timesReporter(TEST_TIMES_FILE)] }),
    // The default leaves one core idle.
    maxWorkers: '100%',
    sequence: { sequencer: LongFilesFirst },
    projects: [
      { test: { ...TIER, name: 'quick', include: ['test/**/!(*.slow).test.ts'] } },
      {
        test: {
          ...TIER,
          name: 'slow',
          globalSetup: ['test/support/globalSetup.ts'],
          tags: [{ name: 'long', description: 'In .ci/run, these tests are a group of their own.' }],
          include: ['test/**/*.slow.test.ts'],
        },
      },
    ],
  },
});
