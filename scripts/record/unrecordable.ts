/**
 * Rejects scenario features that cannot be recorded on this machine, with diagnostics that point into the
 * scenario file.
 */

import { lookUp } from '../../models/lookUp.ts';
import { isActionName } from '../../src/domain/scenario/actionTable.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { OTHER_NODES } from '../../src/domain/scenario/targets.ts';
import { targetsOf } from '../../src/simulation/run/timeline.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../src/util/parsing/problems.ts';
import { readText } from '../../src/util/parsing/readFiles.ts';
import { child, itemsOf, readYaml, type YamlEntry, type YamlNode } from '../../src/util/parsing/yamlTree.ts';

const NEEDS_NAMESPACES = ['power-off', 'isolate', 'rejoin', 'cut', 'cut-one-way', 'heal', 'names'];
const NAMESPACE_REQUIREMENT =
  'a network namespace for each node: Linux, root (CAP_SYS_ADMIN and CAP_NET_ADMIN) and iproute2';

/** Actions that can never be recorded, each with the reason. */
const UNRECORDABLE_REASONS: Readonly<Record<string, string>> = {
  network: 'changing latency or loss is not recorded: links are those of the machine, about 25 us one way',
  clock: 'all nodes share the clock of the machine, which a recording does not set',
  restore: 'Redis keeps no earlier RDB files to go back to',
  disk: 'the files of all nodes stand on one disk of this machine',
};

const RECORDABLE_ACTIONS = [
  'kill',
  'stop',
  'start',
  'pause',
  'resume',
  ...NEEDS_NAMESPACES,
  'command',
  'login',
];

/**
 * A scenario may ask for a network latency up to this; the recording machine's own latency stands in for it.
 */
const MAX_NATIVE_LATENCY_US = 200;

/**
 * Checks that a scenario can be recorded.
 * @throws InputError with a diagnostic for each feature that cannot.
 */
export function assertRecordable(path: string, scenario: Scenario, hasNamespaces: boolean): void {
  const source = readText(path);
  const problems: Problems = [];
  const root = ('text' in source ? readYaml(source.text, path, problems) : null) ?? undefined;
  for (const entry of itemsOf(child(root, 'timeline'))) checkEntry(entry, hasNamespaces, problems);
  checkNetworkConditions(child(root, 'network'), scenario, problems);
  if (scenario.deployment.sentinels.length === 0 && scenario.deployment.redis.length === 0) {
    addError(problems, fileStart(path), 'there is nothing to start', {
      expected: 'a Redis node or a sentinel',
    });
  }
  if (
    scenario.timeline.some(({ verb }) => 'wholeHost' in verb || targetsOf(verb).flat().includes(OTHER_NODES))
  )
    addError(problems, fileStart(path), `${OTHER_NODES} and the host of a role cannot be recorded`, {
      hint: 'name the nodes',
    });
  const restarted = scenario.timeline.filter(({ verb }) => verb.do === 'login');
  const hasLibrary = (name: string) => scenario.clients.some((each) => each.name === name && each.library);
  if (restarted.some(({ verb, after }) => after || targetsOf(verb).flat().some(hasLibrary)))
    addError(
      problems,
      fileStart(path),
      'login can be recorded only for the generic client, at a fixed time',
      {
        hint: 'remove like and after',
      },
    );
  throwIfErrors(problems);
}

function checkEntry(entry: YamlNode, hasNamespaces: boolean, problems: Problems): void {
  if (entry.kind !== 'mapping') return;
  for (const [action, value] of entry.entries) checkAction(action, value, hasNamespaces, problems);
}

function checkAction(action: string, { keyAt }: YamlEntry, hasNamespaces: boolean, problems: Problems): void {
  const isUnknown = isActionName(action) && !RECORDABLE_ACTIONS.includes(action);
  const reason =
    lookUp(UNRECORDABLE_REASONS, action) ??
    (isUnknown ? 'nothing plays it on real processes yet' : undefined);
  if (reason !== undefined) {
    addError(problems, keyAt, `${action} cannot be recorded: ${reason}`, {
      found: action,
      expected: `one of ${RECORDABLE_ACTIONS.join(', ')}`,
      hint: `simulate it: sentinelsim run ${keyAt.file}`,
    });
  } else if (!hasNamespaces && NEEDS_NAMESPACES.includes(action)) {
    addError(problems, keyAt, `${action} needs ${NAMESPACE_REQUIREMENT}`, {
      found: action,
      expected: 'kill, stop, start, pause, resume or command, which need nothing',
      hint: 'record as root on a machine with iproute2',
    });
  }
}

export function isRecordableNetwork({ network }: Scenario): boolean {
  const { latencyUs = 0, jitterUs = 0, lossPerMillion = 0, overrides } = network;
  return (
    latencyUs <= MAX_NATIVE_LATENCY_US && jitterUs === 0 && lossPerMillion === 0 && overrides.length === 0
  );
}

function checkNetworkConditions(node: YamlNode | undefined, scenario: Scenario, problems: Problems): void {
  if (node === undefined || isRecordableNetwork(scenario)) return;
  addError(problems, node.at, `these conditions cannot be recorded: ${UNRECORDABLE_REASONS.network}`, {
    expected: `a latency of at most ${MAX_NATIVE_LATENCY_US} us, no jitter, no loss`,
    hint: `simulate it: sentinelsim run ${node.at.file}`,
  });
}
