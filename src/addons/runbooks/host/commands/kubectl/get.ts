/** `kubectl get` and `kubectl describe`, with the fields that the simulation knows. */
import { isPodEvent } from '../../../../../../models/events.ts';
import { operatorCredentials } from '../../../../../domain/deployment/credentials.ts';
import { podEventText } from '../../../../../domain/runResult/podEvents.ts';
import { kubeletOf } from '../../../../../platforms/kubernetes/kubelet.ts';
import { INITIAL_UPTIME_US } from '../../../console/dockerDaemon.ts';
import { type CommandResult, hasOption, optionOf, successResult } from '../../shell/hostCommand.ts';
import { formatColumns } from '../dockerFormat.ts';
import { evaluatePath, renderJsonPath } from './jsonPath.ts';
import { type KubectlRequest, type KubectlSubcommand, Unsimulated } from './request.ts';
import {
  containerNamesOf,
  findService,
  isInNamespace,
  type LivePod,
  livePods,
  parseReference,
  type Reference,
  selectPods,
  selectWorkloads,
} from './resources.ts';

interface ResourceRow {
  /** As in `-o name`, such as `pod/redis-0`. */
  readonly id: string;
  readonly cells: Readonly<Record<string, string>>;
  /** The further columns of `-o wide`. */
  readonly wide?: Readonly<Record<string, string>>;
  readonly object: object;
}

function formatAge(ageMs: number): string {
  const seconds = Math.floor(ageMs / 1000);
  if (seconds < 120) return `${seconds}s`;
  return `${Math.floor(seconds / 60)}m${seconds < 600 && seconds % 60 > 0 ? `${seconds % 60}s` : ''}`;
}

function ageOf({ host: { runtime } }: KubectlRequest, createdUs = 0): string {
  const createdMs =
    createdUs === 0 ? -INITIAL_UPTIME_US / 1000 : (createdUs - runtime.simulation.zeroUs) / 1000;
  return formatAge(runtime.nowMs - createdMs);
}

const phaseOf = ({ status }: LivePod) =>
  /^(?:Pending|Init|ContainerCreating|PodInit)/.test(status) ? 'Pending' : 'Running';

function podRow(request: KubectlRequest, live: LivePod): ResourceRow {
  const { name, pod, workload, status, restarts, address, host, isReady } = live;
  const names = containerNamesOf(pod);
  // A container that is not simulated counts as ready once the others have started.
  const others = phaseOf(live) === 'Running' ? Math.max(0, names.length - live.containers) : 0;
  return {
    id: `pod/${name}`,
    cells: {
      NAME: name,
      READY: `${live.readyContainers + others}/${Math.max(names.length, live.containers)}`,
      STATUS: status,
      RESTARTS: String(restarts),
      AGE: ageOf(request, live.createdUs),
    },
    wide: { IP: address ?? '<none>', NODE: host ?? '<none>' },
    object: {
      metadata: { name, namespace: workload.namespace, labels: pod.labels ?? {} },
      spec: { nodeName: host ?? '', containers: names.map((each) => ({ name: each })) },
      status: {
        phase: phaseOf(live),
        podIP: address ?? '',
        conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      },
    },
  };
}

function workloadRows(request: KubectlRequest, reference: Reference): ResourceRow[] {
  return selectWorkloads(request, reference).map((workload) => {
    const { name, namespace, pods } = workload;
    const readyReplicas = livePods(request).filter((pod) => pod.workload === workload && pod.isReady).length;
    return {
      id: `${reference.kind}.apps/${name}`,
      cells: { NAME: name, READY: `${readyReplicas}/${pods.length}`, AGE: ageOf(request) },
      object: { metadata: { name, namespace }, spec: { replicas: pods.length }, status: { readyReplicas } },
    };
  });
}

function serviceRows(request: KubectlRequest, { names }: Reference): ResourceRow[] {
  const all = request.kubernetes.services.filter((each) => isInNamespace(request, each));
  const services = names.length === 0 ? all : names.map((name) => findService(request, name));
  return services.map(({ name, namespace, clusterIp, ports }) => ({
    id: `service/${name}`,
    cells: {
      NAME: name,
      'CLUSTER-IP': clusterIp ?? 'None',
      'PORT(S)': ports.map(({ port }) => `${port}/TCP`).join() || '<none>',
      AGE: ageOf(request),
    },
    object: { metadata: { name, namespace }, spec: { clusterIP: clusterIp ?? 'None', ports } },
  }));
}

function nodeRows(request: KubectlRequest, { names }: Reference): ResourceRow[] {
  const hosts = kubeletOf(request.host.runtime.simulation.cluster.world)!.hostStatuses();
  const unknown = names.find((name) => !hosts.some((host) => host.name === name));
  if (unknown !== undefined) throw new Unsimulated(`the Kubernetes node ${unknown}`);
  return hosts
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .map(({ name, isLost, isCordoned }) => ({
      id: `node/${name}`,
      cells: {
        NAME: name,
        STATUS: `${isLost ? 'NotReady' : 'Ready'}${isCordoned ? ',SchedulingDisabled' : ''}`,
      },
      object: { metadata: { name }, spec: { unschedulable: isCordoned } },
    }));
}

/** Secrets are not kept after loading, so a key that is named like a password gives the servers' password. */
function printSecret({ host, options }: KubectlRequest): CommandResult {
  const format = [optionOf(options, 'o', 'output'), optionOf(options, 'template')].join(' ');
  const [server] = host.runtime.deployment.redis;
  const password = server && operatorCredentials(server).password;
  if (!password || !/jsonpath|template/.test(format) || !/pass|auth/i.test(format)) {
    throw new Unsimulated('kubectl get secret, except for the password of Redis');
  }
  return successResult(format.includes('base64decode') ? password : Buffer.from(password).toString('base64'));
}

function rowsOf(request: KubectlRequest, reference: Reference): ResourceRow[] {
  if (reference.kind === 'pod')
    return selectPods(request, reference.names).map((pod) => podRow(request, pod));
  if (reference.kind === 'service') return serviceRows(request, reference);
  return reference.kind === 'node' ? nodeRows(request, reference) : workloadRows(request, reference);
}

function formatTable({ options }: KubectlRequest, rows: readonly Readonly<Record<string, string>>[]): string {
  if (rows.length === 0) return '';
  const header = hasOption(options, 'no-headers') ? [] : [Object.keys(rows[0]!)];
  return formatColumns([...header, ...rows.map((row) => Object.values(row))]);
}

function formatRows(request: KubectlRequest, rows: readonly ResourceRow[], isOne: boolean): string {
  const [, format = '', argument = ''] = /^([^=]*)=?(.*)$/s.exec(
    optionOf(request.options, 'o', 'output') ?? '',
  )!;
  switch (format) {
    case '':
    case 'wide':
      return formatTable(
        request,
        rows.map(({ cells, wide }) => (format === '' ? cells : { ...cells, ...wide })),
      );
    case 'name':
      return rows.map(({ id }) => `${id}\n`).join('');
    case 'jsonpath':
      return renderJsonPath(argument, isOne ? rows[0]!.object : { items: rows.map(({ object }) => object) });
    case 'custom-columns': {
      const columns = argument.split(',').map((column) => column.split(':') as [string, string?]);
      const cellsOf = ({ object }: ResourceRow) =>
        Object.fromEntries(
          columns.map(([title, path = '']) => [
            title,
            evaluatePath(path.replace(/^\.?/, '.'), object).join(),
          ]),
        );
      return formatTable(request, rows.map(cellsOf));
    }
    default:
      throw new Unsimulated('this output format of kubectl get');
  }
}

export const get: KubectlSubcommand = (request) => {
  const [first = '', ...rest] = request.operands;
  const kinds = first === 'all' ? ['pod', 'service', 'deployment', 'statefulset'] : first.split(',');
  const references = kinds.map((kind) => parseReference('get', [kind, ...rest]));
  if (references[0]!.kind === 'secret') return printSecret(request);
  if (hasOption(request.options, 'w', 'watch')) request.host.waitUntilSettled();
  const tables = references.map((each) =>
    formatRows(request, rowsOf(request, each), each.names.length === 1),
  );
  const stdout = tables.filter((table) => table !== '').join('\n');
  const isTable = /^(?:wide)?$/.test(optionOf(request.options, 'o', 'output') ?? '');
  return { stdout, stderr: stdout === '' && isTable ? 'No resources found\n' : '', exitCode: 0 };
};

function describePod(request: KubectlRequest, live: LivePod): string {
  const { recorder, cluster } = request.host.runtime.simulation;
  const events = recorder.announcements
    .filter(
      ({ node, event, atUs }) => live.nodes.includes(node) && isPodEvent(event) && atUs >= live.createdUs,
    )
    .map((event) => [`  ${formatAge((cluster.world.nowUs - event.atUs) / 1000)}`, podEventText(event)]);
  const labels = Object.entries(live.pod.labels ?? {}).map(([key, value], index) => [
    index === 0 ? 'Labels:' : '',
    `${key}=${value}`,
  ]);
  const fields = formatColumns([
    ['Name:', live.name],
    ['Namespace:', live.workload.namespace],
    ['Node:', live.host ?? '<none>'],
    ...labels,
    ['Status:', live.status === 'Terminating' ? live.status : phaseOf(live)],
    ['IP:', live.address ?? ''],
    ['Controlled By:', `${live.workload.kind}/${live.workload.name}`],
    ['Containers:', containerNamesOf(live.pod).join(', ')],
    ['Ready:', live.isReady ? 'True' : 'False'],
    ['Restart Count:', String(live.restarts)],
  ]);
  return `${fields}Events:${events.length === 0 ? '  <none>\n' : `\n${formatColumns(events)}`}`;
}

export const describe: KubectlSubcommand = (request) => {
  const { kind, names } = parseReference('describe', request.operands);
  if (kind !== 'pod') throw new Unsimulated(`kubectl describe ${kind}`);
  return successResult(
    selectPods(request, names)
      .map((pod) => describePod(request, pod))
      .join('\n\n'),
  );
};
