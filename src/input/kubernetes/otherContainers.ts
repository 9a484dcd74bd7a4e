/** Reports the init containers and sidecars that are not simulated, unless they are known to be harmless. */
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { field, listAt, textAt } from './fields.ts';
import type { StartedPod } from './firstStart.ts';
import type { Manifests } from './objects.ts';
import { type PlannedContainer, readContainers } from './podContainers.ts';
import { portNumber } from './services.ts';

/** Exporters and log shippers only read. */
const OBSERVER =
  /exporter|fluent-?(?:bit|d)|filebeat|metricbeat|promtail|\bvector\b|telegraf|\balloy\b|opentelemetry/;
const EXPORTER_PORT = 9121;
/** A step that succeeds, and at most tunes the kernel's memory or listen backlog. */
const HARMLESS_STEP =
  /^(?:$|#|(?:true|set|ls|date)\b|sleep \d$|echo [^>]*(?:>.*(?:hugepage|somaxconn|overcommit).*)?$|sysctl(?: -w| \S*(?:somaxconn|overcommit_memory)=\d+)+$)/;
const IDLE_STEP = /^(?:exec )?(?:sleep inf|tail .*-\w*[fF])/;

function hasStrayProbe({ yaml }: PlannedContainer): boolean {
  const ports = [
    EXPORTER_PORT,
    ...listAt(yaml, 'ports').map((each) => Number(textAt(each, 'containerPort'))),
  ];
  return ['startupProbe', 'livenessProbe', 'readinessProbe'].some((key) => {
    const port = textAt(yaml, key, 'httpGet', 'port') ?? textAt(yaml, key, 'tcpSocket', 'port') ?? '';
    return field(yaml, key) !== undefined && !ports.includes(portNumber(port, [yaml]) ?? 0);
  });
}

function riskOf(container: PlannedContainer, { nodes }: StartedPod): string | null {
  const { isInit, image, definition, yaml, problems } = container;
  const script = definition.command.join(' ').replace(/^\S*sh -\w*c /, '');
  const steps = script.split(/[;\n]|&&|\|\|/).map((step) => step.trim());
  const isHarmless = (step: string) =>
    HARMLESS_STEP.test(step) &&
    (!/^sysctl|>/.test(step) || textAt(yaml, 'securityContext', 'privileged') === 'true');
  if (problems.some(({ severity }) => severity === 'error'))
    return 'it refers to something that the manifests lack, so the pod may never be ready';
  if (isInit)
    return script !== '' && steps.every(isHarmless) ? null : 'Redis starts only after it has succeeded';
  if (hasStrayProbe(container)) return 'the pod is not ready while its probe fails';
  const listens = [...Object.entries(definition.environment).map((pair) => pair.join('=')), script].join(' ');
  const port = Number(/listen.address[= ]\S*:(\d+)/i.exec(listens)?.[1]);
  if (nodes.some(({ draft }) => draft.node.config.port === port))
    return `it may take port ${port} from Redis`;
  const isObserver =
    OBSERVER.test(image.name) && (field(yaml, 'command') === undefined || OBSERVER.test(script));
  const isIdle =
    steps.some((step) => IDLE_STEP.test(step)) &&
    steps.every((step) => IDLE_STEP.test(step) || isHarmless(step));
  return isObserver || isIdle ? null : 'it shares the network, the volumes and the readiness of Redis';
}

export function reportOtherContainers(started: StartedPod, manifests: Manifests, problems: Problems): void {
  const { pod, containers } = started;
  if (pod.index > 0) return;
  for (const container of readContainers(pod, [], manifests)) {
    const { name, yaml, isInit, definition } = container;
    const risk = containers.some((each) => each.yaml === yaml) ? null : riskOf(container, started);
    if (risk !== null)
      addNotChecked(
        problems,
        definition.at,
        name,
        `the ${isInit ? 'init container' : 'sidecar'} ${name} of ${pod.workload.name}: ${risk}`,
      );
  }
}
