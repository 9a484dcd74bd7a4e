/** The Zod schema of a scenario's `topology` key, which defines a deployment inline. */

import * as z from 'zod';
import { lazy } from '../../util/memoize.ts';
import { durationText } from '../../util/text/durations.ts';
import { DEFAULT_STOP_GRACE_MS, FLAT_NETWORK } from '../deployment/deployment.ts';
import { EXPECTED_SERVER, SERVER_NAME } from '../deployment/versions/serverVersion.ts';
import { parseSize } from './byteRates.ts';
import { durationSchema, nameSchema, optionalKey } from './valueSchemas.ts';

const confLines = lazy(() =>
  z
    .union([z.null(), z.array(z.union([z.string(), z.array(z.string())]))], {
      error: 'expected a list of configuration lines',
    })
    .meta({ id: 'lines', description: 'Lines of redis.conf or sentinel.conf. Nested lists are flattened.' }),
);

const nodeGroupsSchema = (what: string) =>
  z.record(nameSchema, z.union([z.string().min(1), z.array(z.string().min(1))]), {
    error: `expected a mapping from ${what} names to lists of nodes`,
  });

const PUBLISHED_PORTS_ERROR = 'expected a mapping from addresses such as "192.168.1.5:6380" to nodes';

const wiringSchema = () =>
  z.strictObject({
    machines: optionalKey(
      nodeGroupsSchema('host'),
      'Hostnames, each with the nodes that share its address and loopback device. These nodes need different ports.',
    ),
    published: optionalKey(
      z.record(z.string().regex(/^.+:\d{1,5}$/, { error: PUBLISHED_PORTS_ERROR }), z.string().min(1), {
        error: PUBLISHED_PORTS_ERROR,
      }),
      'Ports that the Docker host publishes, such as `"192.168.1.5:6380"`, each with its node.',
    ),
    publishedTls: optionalKey(
      z.array(z.string()),
      'The keys of `published` that lead to the `tls-port` of a node with two ports.',
    ),
    gateway: optionalKey(
      z.string(),
      'The source address of connections that arrive through a published port.',
      FLAT_NETWORK.gateway,
    ),
    networks: optionalKey(
      nodeGroupsSchema('network'),
      'Networks, each with its nodes. Two nodes need a common network to connect. An unlisted node is on all networks.',
    ),
    aliases: optionalKey(
      z.record(z.string(), z.string().min(1), { error: 'expected a mapping from hostnames to nodes' }),
      'Additional hostnames, each with its node.',
    ),
    addresses: optionalKey(
      z.record(nameSchema, z.string(), { error: 'expected a mapping from nodes to IP addresses' }),
      'Nodes, each with its fixed IPv4 address.',
    ),
    dynamicAddresses: optionalKey(
      z.record(z.string(), z.array(z.union([z.string().min(1), z.array(z.string().min(1))])), {
        error: 'expected a mapping from networks to lists of nodes',
      }),
      'Networks, each with the containers that get its lowest free address at each start. List them in the order of their first start, with a nested list for those that started together. `addresses` then gives only their first address.',
    ),
  });

const serverSchema = () => z.string().regex(SERVER_NAME, { error: `expected ${EXPECTED_SERVER}` });

const sizeSchema = () => {
  const error = 'expected a size above zero, such as 512mb';
  return z
    .union([z.string(), z.number()], { error })
    .refine((size) => Boolean(parseSize(String(size))), { error });
};

const containerSchema = () =>
  z.strictObject({
    nodes: z
      .union([z.string().min(1), z.array(z.string().min(1))], {
        error: 'expected a node name or a list of node names',
      })
      .describe('The nodes that these settings apply to.'),
    image: optionalKey(serverSchema(), 'The server version of these nodes. Default: the value of `server`.'),
    configFile: optionalKey(
      z.enum(['writable', 'not-replaceable', 'read-only', 'none']),
      'Whether the process can rewrite its config file. `not-replaceable` is a single-file mount. `none` means that there is no file.',
      'writable',
    ),
    stopGrace: optionalKey(
      durationSchema,
      'The time from SIGTERM to SIGKILL in a `stop` action.',
      durationText(DEFAULT_STOP_GRACE_MS * 1000),
    ),
    addedModules: optionalKey(
      z.array(z.string().min(1)),
      "The modules that a server's command line loads. `bundled` stands for those that the official image of its version adds. A server exits if its config file has one of them too.",
    ),
    memoryLimit: optionalKey(sizeSchema(), 'The memory at which the kernel kills a server, such as `512mb`.'),
    restart: optionalKey(
      z.string().regex(/^(?:no|always|unless-stopped|on-failure(?::\d+)?)$/, {
        error: 'expected no, always, unless-stopped, on-failure or on-failure:N',
      }),
      "Docker's restart policy after such a kill, such as `always` or `on-failure:3`.",
      'no',
    ),
    diskLimit: optionalKey(sizeSchema(), 'The size of the volume with its data folder.'),
    ephemeralLimit: optionalKey(
      sizeSchema(),
      'The size of its files at which Kubernetes evicts its pod. Only `check` uses it.',
    ),
    dataFolder: optionalKey(
      z.enum(['tmpfs', 'memory']),
      'Set this if its files take memory. A `tmpfs` is also empty at each start.',
    ),
    lifecycle: optionalKey(
      z.strictObject({
        losesConfig: optionalKey(
          z.enum(['with-container', 'to-job']),
          'The config file is in no volume, or a one-off service overwrites it.',
        ),
        losesData: optionalKey(z.literal(true), 'The data folder is in no volume.'),
        anonymousVolumes: optionalKey(
          z.array(z.string()),
          'The paths of the volumes that go with the container.',
        ),
        onDeploy: optionalKey(
          z.strictObject({
            keptFolders: optionalKey(z.array(z.string()), 'The anonymous volumes of its image.'),
            losesConfig: optionalKey(z.literal(true), 'The config file is not even in an anonymous volume.'),
            losesData: optionalKey(z.literal(true), 'The data folder is not even in an anonymous volume.'),
          }),
          'What `deploy` does without `nextTopology`.',
        ),
        dependsOn: optionalKey(
          z.record(z.string(), z.enum(['started', 'running', 'master', 'replica'])),
          'The nodes that start first, each with the state that it must reach.',
        ),
        restartsAfter: optionalKey(
          z.record(z.string(), z.enum(['started', 'running', 'master', 'replica'])),
          'The same for `restart`, as with `depends_on.restart`.',
        ),
        isRestarted: optionalKey(z.literal(true), 'Docker repeats a failed start.'),
        needsManualStart: optionalKey(z.literal(true), 'It stays down after `rolling-reboot`.'),
        isSetUpByJob: optionalKey(
          z.literal(true),
          'Another container sends it settings at each start of the project.',
        ),
      }),
      'What `recreate` does to these nodes. Default: they keep their files, and start together.',
    ),
    neverStarts: optionalKey(z.literal(true), 'Set this if the process never runs.'),
    told: optionalKey(
      z.enum(['once', 'at-each-start', 'by-sentinels']),
      'Set this if a script assigns the master of a server: only at the first start, at each start, or at each start after querying the Sentinels.',
    ),
  });

const proxySchema = () =>
  z.strictObject({
    config: z.array(z.string()).describe('The lines of haproxy.cfg, with one frontend.'),
    instances: optionalKey(
      z.record(nameSchema, nameSchema),
      'Its processes, each with its machine or pod. Default: one, named like the proxy.',
    ),
    address: optionalKey(
      z.string().min(1),
      'The host and port that clients use. Default: those of the first process.',
    ),
  });

export const topologySchema = lazy(() =>
  z.strictObject({
    server: optionalKey(
      z.union([serverSchema(), z.record(nameSchema, serverSchema())], {
        error: `expected ${EXPECTED_SERVER}`,
      }),
      'The version of all nodes, such as `redis:8.8` or `valkey:9.1`, or a mapping from nodes to versions. Default: Redis 7.0.15.',
    ),
    aclFiles: optionalKey(
      z.record(nameSchema, z.enum(['writable', 'not-replaceable', 'read-only'])),
      'The nodes whose `user` lines stand in an ACL file, each with whether `ACL SAVE` can replace that file.',
    ),
    redis: z
      .record(nameSchema, confLines(), { error: 'expected a mapping from node names to configuration lines' })
      .describe(
        'Redis nodes by hostname, each with its redis.conf lines. `protected-mode` defaults to `no`.',
      ),
    sentinels: optionalKey(
      z.record(nameSchema, confLines(), {
        error: 'expected a mapping from Sentinel names to configuration lines',
      }),
      'Sentinels by hostname, each with its sentinel.conf lines. Write `{}` for a deployment without Sentinels.',
    ),
    containers: optionalKey(
      z.array(containerSchema()),
      'Run all nodes as containers. The hostname of a stopped container does not resolve.',
    ),
    proxies: optionalKey(
      z.record(nameSchema, proxySchema()),
      'HAProxy frontends by name. A client uses one with `connect`.',
    ),
    containerSetup: optionalKey(
      z.record(z.string(), z.unknown()),
      'The commands and files of containers, as saved by sentinelsim.',
    ),
    kubernetes: optionalKey(
      z.record(z.string(), z.unknown()),
      'The pods, Services and budgets of manifests, as saved by sentinelsim.',
    ),
    keepsNames: optionalKey(
      z.literal(true),
      'Stopped containers keep their hostname and address, as with Kubernetes pods or host networking.',
    ),
    isRandom: optionalKey(
      z.literal(true),
      'Written for a cluster of `clusterOf`. It changes neither a run nor a verdict.',
    ),
    hosts: optionalKey(
      nodeGroupsSchema('host'),
      'Hosts, each with its nodes. Default: one server and one Sentinel on each host.',
    ),
    sites: optionalKey(
      nodeGroupsSchema('site'),
      'Data centres or availability zones, each with its hosts or nodes. Every node must be in one.',
    ),
    siteLatency: optionalKey(
      durationSchema,
      'The one-way delay between sites. Default: the latency of `network`.',
    ),
    boxes: optionalKey(
      nodeGroupsSchema('host or site'),
      'Hosts and sites in one mapping, each with its nodes. An entry that contains another one is a site.',
    ),
    allow: optionalKey(
      z.union([z.array(z.string()), z.record(z.string(), z.string())], {
        error: 'expected a list of rules of check',
      }),
      'Rules that `check` does not report. With `data-loss-on-restart`, no command fails on the loss of earlier data.',
    ),
    wiring: optionalKey(
      wiringSchema(),
      'The network layout. Default: one flat network, with one address for each node.',
    ),
  }),
);
