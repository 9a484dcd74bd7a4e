/** Lets identical nodes, and identical groups of a master and its replicas, take turns at the faults of `test`. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { memoizeText } from '../../util/memoize.ts';
import { groupBy } from '../../util/sorted.ts';
import { createMirrorKey, hasUncomparedParts, hostContextOf, type MirrorContext } from './mirrorImages.ts';

export interface Symmetry {
  /** Servers of one class fare alike as the master. */
  readonly classes: ReadonlyMap<string, number>;
  /** The same for all mirror images of a fault on `nodes`. `promoted` has become the master before it. */
  keyOf(nodes: readonly string[], promoted: string | null): string;
}

/** Set on a fault that also stands for its mirror images. */
export interface Turn extends Pick<Symmetry, 'classes'> {
  /** What the fault hits, the same for all images. */
  readonly target: string;
  /** A second image. It runs last, and only if a run on this target came near a limit. */
  readonly isReserve: boolean;
}

function clientContextOf(scenario: Scenario, thresholds: readonly Expectation[]): MirrorContext {
  const { deployment, clients, network, dataset } = scenario;
  const master = masterGroupsOf(deployment)[0]?.name;
  return {
    facts: [
      ...clients.map(({ master: own = master, ...client }) => [own, client]),
      ...thresholds.map((each) => ({ ...each, text: null })),
      [network, dataset],
    ],
    names: clients.map(({ name }) => name),
  };
}

/** With these, a script can learn where it runs, or name a node without spelling its name out. */
const TELLS_NODES_APART =
  /(?<![\w-])(?:hostname|uname|ifconfig|ip +[-ar]\w*|getent|nslookup|dig|ping|nc)(?![\w-])|-cli\b|\/etc\/hosts|\/proc\/|\/dev\/tcp|[\w.-]\$/i;

/** Containers are alike only if their commands, variables and files are the same text. */
function scriptContextOf({ containerSetup }: Deployment): MirrorContext | null {
  const { containers = [], volumes = [] } = containerSetup ?? {};
  const texts = containers.map(({ command, environment, files, mounts }) => {
    const mounted = volumes.filter(({ name }) => mounts.some(({ volume }) => volume === name));
    const { '/etc/hostname': _, '/etc/hosts': __, ...added } = files;
    const contents = [added, ...mounted.map((each) => each.files)]
      .flatMap((each) => Object.entries(each))
      .flatMap(([path, { text, ...mode }]) => [path, JSON.stringify(mode), text]);
    return [...command, ...Object.entries(environment).flat(), ...contents].join('\n');
  });
  if (texts.some((text) => TELLS_NODES_APART.test(text.replace(/^\s*#.*/gm, '')))) return null;
  return {
    facts: [
      ...containers.map(({ nodes, mounts }, index) => [
        nodes,
        mounts,
        texts[index],
        `text${texts.indexOf(texts[index]!)}`,
      ]),
      ...volumes,
    ],
    names: volumes.map(({ name }) => name),
  };
}

/**
 * Null if nodes can differ in ways that their settings do not show: a script may act on its hostname, pods start in
 * order, and a link with conditions of its own may be named by a role.
 */
export function symmetryOf(scenario: Scenario, thresholds: readonly Expectation[]): Symmetry | null {
  const { deployment, clients, network } = scenario;
  if (hasUncomparedParts(deployment) || network.overrides.length > 0) return null;
  const scripts = scriptContextOf(deployment);
  if (scripts === null) return null;
  const contexts = [scripts, clientContextOf(scenario, thresholds)];
  const sentinels = deployment.sentinels.map(({ name }) => name);
  const alone = (node: string) => [{ effect: 'hit', nodes: [node] }];
  // A generic client asks the Sentinels in order, so the first of each kind is special. A library may prefer any.
  const kindOf = createMirrorKey({ ...deployment, boxes: new Map(), sites: new Map() }, [], contexts);
  const kinds = [...groupBy(sentinels, (name) => kindOf(alone(name))).values()];
  const hasLibrary = deployment.libraries !== undefined || clients.some(({ library }) => library);
  const distinct = hasLibrary ? sentinels : kinds.map(([first]) => first!);
  const classOf = createMirrorKey(deployment, distinct, [...contexts, hostContextOf(deployment)]);
  const faultKeyOf = createMirrorKey(deployment, distinct, contexts);
  const keyOf = memoizeText((json) => {
    const [nodes, promoted] = JSON.parse(json) as [string[], string[]];
    const firstAnswers = kinds.map((kind) => kind.findIndex((name) => !nodes.includes(name)));
    return `${firstAnswers} ${faultKeyOf([
      { effect: 'hit', nodes },
      { effect: 'promoted', nodes: promoted },
    ])}`;
  });
  return {
    classes: new Map(deployment.redis.map(({ name }) => [name, classOf(alone(name))])),
    keyOf: (nodes, promoted) => keyOf(JSON.stringify([nodes, promoted === null ? [] : [promoted]])),
  };
}

/** This many servers of a class become the master, so that the faults after a failover meet more than one seed. */
const MASTERS_PER_CLASS = 2;

/** True if the server, or enough like it, are among `masters`. */
export function hasHadTurn(server: string, masters: readonly string[], symmetry: Symmetry | null): boolean {
  const alike = masters.filter(
    (each) => symmetry && symmetry.classes.get(each) === symmetry.classes.get(server),
  );
  return masters.includes(server) || alike.length >= MASTERS_PER_CLASS;
}
