/**
 * The Zod schema of a scenario file. It validates files, and is the source of the JSON schema for editors and
 * of the tables in docs/reference/scenarios.md.
 */

import * as z from 'zod';
import type { Range } from '../../../models/random.ts';
import { LIMITS } from '../../util/limits.ts';
import { lazy } from '../../util/memoize.ts';
import { durationText } from '../../util/text/durations.ts';
import { expectedSettings } from '../deployment/changes/settingTable.ts';
import { DEFAULT_KUBERNETES_TIMING, OLD_ADDRESS_VALUES } from '../deployment/platforms/kubernetes.ts';
import { WORKLOAD_KEYS } from '../deployment/workloadKeys.ts';
import { actionSchemas } from './actionSyntax.ts';
import { clientSchema } from './clientSchema.ts';
import { DEFAULT_CONDITIONS, DEFAULT_SETTLE_US, DEFAULT_VALUE_BYTES } from './defaults.ts';
import { expectationSchemas } from './expectationSchemas.ts';
import { faultSchemas } from './faultSyntax.ts';
import { topologySchema } from './topologySchema.ts';
import {
  conditionFields,
  countSchema,
  durationRangeSchema,
  durationSchema,
  groupPairSchema,
  optionalKey,
  wholeNumberSchema,
  workloadField,
} from './valueSchemas.ts';

const overrideSchema = lazy(() => z.strictObject({ between: groupPairSchema, ...conditionFields }));

// The defaults are attached here alone, because an override or action that omits a key keeps its value.
const networkSchema = () =>
  z.strictObject({
    latency: withDefault(conditionFields.latency, durationText(DEFAULT_CONDITIONS.latencyUs)),
    jitter: withDefault(conditionFields.jitter, durationText(DEFAULT_CONDITIONS.jitterUs)),
    loss: withDefault(conditionFields.loss, DEFAULT_CONDITIONS.lossPerMillion / 1_000_000),
    bandwidth: conditionFields.bandwidth,
    pairs: optionalKey(z.array(overrideSchema()), 'The same as `overrides`, applied before it.'),
    overrides: optionalKey(
      z.array(overrideSchema()),
      'Different conditions between two groups, in both directions. Later entries win. Roles are not allowed here.',
    ),
  });

function withDefault<Schema extends z.ZodType>(schema: Schema, value: unknown): Schema {
  return schema.meta({ ...schema.meta(), default: value });
}

const stringMap = () => z.record(z.string(), z.string().min(1));

/** A deployment path with load options that mirror the flags of the same names. */
export const deploymentSchema = lazy(() =>
  z.strictObject({
    path: z.string().min(1).describe('The file or folder of the deployment, relative to this file.'),
    file: optionalKey(z.array(z.string().min(1)), 'Additional Compose files, as with `--file`.'),
    profile: optionalKey(
      z.array(z.string().min(1)),
      'The Compose profiles to activate, as with `--profile`.',
    ),
    set: optionalKey(stringMap(), 'Values for `x-sentinelsim`, as with `--set`.'),
    hosts: optionalKey(stringMap(), 'The addresses of config files or host folders, as with `--hosts`.'),
    change: optionalKey(
      z.record(z.string(), z.union([z.string().min(1), z.number(), z.boolean()])),
      `Settings to override, as with \`--change\`: ${expectedSettings()}.`,
    ),
  }),
);

const referenceSchema = lazy(() => {
  const commit = optionalKey(
    z.string().regex(/^[\da-f]{7,64}$/, { error: 'expected the hash of a git commit' }),
    'Read the files as this git commit has them. `test --baseline` writes it.',
  );
  return z.union([z.string().min(1), deploymentSchema().extend({ commit })], {
    error: 'expected the path of a deployment',
  });
});

const replacementSchema = () =>
  z.strictObject({
    isAdded: optionalKey(z.literal(true), 'It is absent until `deploy`.'),
    isRemoved: optionalKey(z.literal(true), '`deploy` removes it.'),
    editsSavedConfig: optionalKey(z.literal(true), 'Without pods: its saved config gets the change too.'),
    keepsContainer: optionalKey(z.literal(true), 'It is restarted, and not re-created.'),
    keptFolders: optionalKey(z.array(z.string()), 'The anonymous volumes of its image.'),
    newPaths: optionalKey(z.array(z.string()), 'Its edited files and new mounts, by path in the container.'),
    losesConfig: optionalKey(z.literal(true), 'Without a start script: its saved config is lost.'),
    losesData: optionalKey(z.literal(true), 'Without a start script: its data files are lost.'),
  });

const datasetSchema = () =>
  z.strictObject({
    keys: wholeNumberSchema.max(LIMITS.datasetKeys).describe('The number of keys.'),
    valueBytes: optionalKey(countSchema, 'The size of each value, in bytes.', DEFAULT_VALUE_BYTES),
    assumed: optionalKey(
      z.literal(true),
      'The size is a guess, so the limits of containers and volumes do not act.',
    ),
  });

const rangeText = ({ min, max }: Range) => `${durationText(min * 1000)}..${durationText(max * 1000)}`;

const kubernetesSchema = () =>
  z.strictObject({
    podStart: optionalKey(
      durationRangeSchema,
      'The time from the creation of a pod to the start of its first container. The seed picks a value for each pod.',
      rangeText(DEFAULT_KUBERNETES_TIMING.podStartMs),
    ),
    dnsCache: optionalKey(
      durationRangeSchema,
      'How long DNS answers are cached, including failed lookups. The seed picks one value for the run.',
      rangeText(DEFAULT_KUBERNETES_TIMING.dnsCacheMs),
    ),
    oldAddress: optionalKey(
      z.enum(OLD_ADDRESS_VALUES),
      'What a connection to the address of a removed pod meets: silence, or "no route to host" after 3 s. With `either`, the seed picks one for the run.',
      'either',
    ),
  });

const commonFields = lazy(() => ({
  name: optionalKey(z.string().min(1), 'The name in reports. Default: the file name without its extension.'),
  about: optionalKey(z.string(), 'A description for reports.'),
  deployment: optionalKey(
    referenceSchema(),
    'The path of a deployment, relative to this file. A scenario needs either this key or `topology`.',
  ),
  nextDeployment: optionalKey(
    referenceSchema(),
    'Like `nextTopology`, as a path. `test --baseline` writes it for containers with scripts.',
  ),
  topology: optionalKey(topologySchema(), 'The nodes and their configuration, written inline.'),
  nextTopology: optionalKey(
    topologySchema(),
    'The version that `deploy` puts in place, with the same nodes. `test --baseline` writes it.',
  ),
  replacements: optionalKey(
    z.record(z.string(), replacementSchema()),
    'What `deploy` does to the files of each node. Default: it keeps its volumes, data and saved config.',
  ),
  failoverTest: optionalKey(
    z.boolean(),
    'Also write the test data of the built-in failover test and evaluate its eight steps. This adds no timeline entries.',
    false,
  ),
  network: optionalKey(networkSchema(), 'Latency, jitter, packet loss and bandwidth.'),
  kubernetes: optionalKey(kubernetesSchema(), 'What no Kubernetes manifest states. Only for pods.'),
  dataset: optionalKey(datasetSchema(), 'The initial data. Default: no keys.'),
  // A scenario states the bandwidth under `network`.
  ...Object.fromEntries(
    WORKLOAD_KEYS.flatMap((key) => (key === 'bandwidth' ? [] : [[key, workloadField(key)]])),
  ),
  settle: optionalKey(
    durationRangeSchema,
    'How long the Sentinels run before time zero. The seed picks a value from a range. If an action is earlier than that, they run this long before it. With `0s`, the servers are in their first start too, and may lack files.',
    `${durationText(DEFAULT_SETTLE_US.min)}..${durationText(DEFAULT_SETTLE_US.max)}`,
  ),
  duration: optionalKey(
    durationSchema,
    'How long to simulate after time zero. Default: until all actions, rolling updates and hooks have ended, plus 30 s, or more for a long down-after or while resyncs go on; at least 60 s. An open write outage is followed through two retries of the failover. If a stated duration cuts the timeline short, an expectation that the rest could break is INCONCLUSIVE.',
  ),
  seed: optionalKey(z.int().min(0), 'The seed that `run`, `explain` and `lab` use without `--seed`.', 1),
  property: optionalKey(
    z.string().min(1),
    'The property that a counterexample violates. `run` checks it if it is a built-in protocol property.',
  ),
  violationAt: optionalKey(durationSchema, 'The time at which `lab` opens a counterexample.'),
  clients: optionalKey(
    z.array(clientSchema(), { error: 'expected a list of clients' }),
    'The applications that use the cluster. Default: none.',
  ),
}));

/** The schema of the file without the timeline entries and expectations, which are validated one by one. */
export const outlineSchema = lazy(() =>
  z.strictObject({
    ...commonFields(),
    timeline: z.array(z.unknown(), { error: 'expected a list' }).nullish(),
    expect: z.array(z.unknown(), { error: 'expected a list' }).nullish(),
  }),
);

const anyOf = <T extends z.ZodType>(schemas: Readonly<Record<string, T>>) =>
  z.union(Object.values(schemas) as unknown as [T, ...T[]]);

/** The schema of the whole file, for editors. */
export const scenarioSchema = lazy(() =>
  z.strictObject({
    ...commonFields(),
    timeline: z
      .array(anyOf<z.ZodType>({ ...actionSchemas(), ...faultSchemas() }))
      .nullish()
      .describe('Faults and other actions, each with its time.'),
    expect: z
      .array(anyOf<z.ZodType>(expectationSchemas()))
      .nullish()
      .describe('Conditions that are checked at the end of the run.'),
  }),
);
