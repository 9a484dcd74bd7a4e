/** Properties of what a Sentinel knows of its group, and what it tells others. */

import type { End } from '../../../models/network/connection.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import type { MasterRecord } from '../../records/masterRecord.ts';
import { helloIn } from '../../records/messages.ts';
import { observeSentinels, onSentinelMessage, sentinelRecordsOf } from '../../records/observeSentinels.ts';
import { oneEntry, steadyNode, trackedSentinel } from '../../records/preconditions.ts';
import type { SentinelRecord } from '../../records/sentinelRecord.ts';

export const knowsItsNodes = defineProperty({
  name: 'knows-its-nodes',
  statement:
    'A Sentinel learns each replica that its master lists and each Sentinel that sends a hello, once, and a switch keeps them all and the old master.',
  preconditions: [trackedSentinel, oneEntry, steadyNode],
  exercisedWhen: 'a Sentinel discovered a node or switched to another master',
  rules: ['S-INFO-4', 'S-HELLO-7', 'S-SWITCH-4'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const expectKnown = (sentinel: SentinelRecord, master: MasterRecord, node: string): void => {
      const { nowMs } = sentinel;
      scope.at(nowMs + 0.001, () => {
        if (
          trackedSentinel.holds(sentinel) &&
          sentinel.disturbedMs < nowMs &&
          scope.cluster.processByName.has(node)
        )
          scope.assert(master.nodes.has(node), `${sentinel.node} does not know ${node}`);
      });
    };
    sentinels.on('+switch-master', (_, { sentinel, master }) => {
      for (const node of master.nodes.keys()) expectKnown(sentinel, master, node);
    });
    sentinels.on('+sentinel', ({ node, subject }, { sentinel, master }) =>
      scope.assert(
        !master.nodes.has(subject) || !oneEntry.holds(sentinel.linkTo(subject)),
        `${node} discovered ${subject} twice`,
      ),
    );
    onSentinelMessage(scope, 'read', ['info'], ({ info }, sentinel, end) => {
      if (info.slaves.length === 0 || !end.open) return;
      const server = sentinel.nodeBehind(end);
      const master = sentinel.views.find((view) => view.master.node === server)?.master;
      if (master === undefined || !oneEntry.holds(sentinel.linkTo(server))) return;
      for (const { ip, port } of info.slaves) {
        const node = sentinel.nodeAt(ip, port);
        if (!master.nodes.has(node)) expectKnown(sentinel, master, node);
      }
    });
    for (const sentinel of sentinelRecordsOf(scope))
      sentinel.helloHandlers.push(({ sentinelRunId, sentinelIp, sentinelPort }, master) => {
        if (!master.peerIds.has(sentinelRunId))
          expectKnown(sentinel, master, sentinel.nodeAt(sentinelIp, sentinelPort));
      });
  },
});

export const announcesItsMaster = defineProperty({
  name: 'announces-its-master',
  statement:
    'A Sentinel gives clients and peers its current master, which for a leader is the promoted replica. It follows a peer only to a higher configuration epoch.',
  preconditions: [trackedSentinel],
  exercisedWhen: 'a Sentinel named its master',
  rules: ['S-SWITCH-1', 'S-HELLO-1', 'S-HELLO-10'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const assertCurrent = (
      sentinel: SentinelRecord,
      master: MasterRecord | undefined,
      host: string,
      port: number,
    ): void => {
      if (master === undefined || !scope.cluster.processByName.has(sentinel.nodeAt(host, port))) return;
      scope.assert(
        sentinel.nodeAt(host, port) === master.announcedNode,
        () => `${sentinel.node} named ${host} instead of ${master.announcedNode} as the master`,
      );
    };
    const configEpochs = new Map<MasterRecord, number>();
    sentinels.on('+promoted-slave', ({ epoch }, { master }) => configEpochs.set(master, epoch));
    sentinels.on('+config-update-from', ({ node, subject }, { sentinel, master }) =>
      scope.assert(
        (sentinel.lastHello?.masterConfigEpoch ?? Infinity) > (configEpochs.get(master) ?? 0),
        `${node} followed ${subject} to a configuration that is not newer`,
      ),
    );
    onSentinelMessage(scope, 'sent', ['PUBLISH'], (message, sentinel) => {
      const { masterName, masterIp, masterPort, masterConfigEpoch } = helloIn(message)!;
      const master = sentinel.masters.get(masterName)!;
      if (master.step.value === null && configEpochs.get(master) === masterConfigEpoch) return;
      configEpochs.set(master, masterConfigEpoch);
      assertCurrent(sentinel, master, masterIp, masterPort);
    });
    let question: { readonly end: End; readonly name: string } | null = null;
    onSentinelMessage(scope, 'read', ['SENTINEL'], ({ words: [command = '', name = ''] }, _, end) => {
      question = /^get-\w+-addr-by-name$/i.test(command) ? { end, name } : null;
    });
    onSentinelMessage(scope, 'sent', ['array', 'error'], (reply, sentinel, end) => {
      if (question?.end !== end) return;
      const [host, port] = (reply.kind === 'array' && reply.items) || [];
      if (host?.kind === 'bulk' && port?.kind === 'bulk')
        assertCurrent(sentinel, sentinel.masters.get(question.name), host.text ?? '', Number(port.text));
      question = null;
    });
  },
});
