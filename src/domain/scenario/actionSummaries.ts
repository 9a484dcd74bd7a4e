/** What each timeline action does, as shown in editors and in docs/reference/scenarios.md. */

import type { ActionName } from './actionTable.ts';

export const ACTION_SUMMARIES: Readonly<Record<ActionName, string>> = {
  kill: 'Crash the process (SIGKILL). A pod dies as a whole, without hooks, and is replaced only at `start`, or when `for` ends.',
  stop: 'Shut the process down (SIGTERM, then SIGKILL after `stopGrace`). A pod terminates gracefully, and is replaced only at `start`, or when `for` ends.',
  start:
    'Start the process again. This also powers its host on, and ends a `drain`. With `{ node, others: 2 }`, two containers without Redis start too, and compete for the dynamic addresses.',
  pause: 'Pause the process (SIGSTOP). Connections stay open, but it does not reply.',
  resume: 'Resume a paused process (SIGCONT).',
  isolate:
    'Take the network link of the targets down. With `{ node, detach: true }`, a container also loses its address and hostnames, as with `docker network disconnect`.',
  rejoin:
    'End `isolate`. With `{ node, names, address }`, a detached container gets only these hostnames, and this address or a dynamic one.',
  cut: 'Partition two groups from each other. Packets are dropped in both directions.',
  'cut-one-way': 'Drop the packets from the first group to the second.',
  heal: 'End the partitions between two groups, or all partitions. This does not end `isolate`.',
  command: 'Send a command to a node from its own host. The first item is the node, or a list of nodes.',
  'redis-cli':
    'Run redis-cli with these arguments on the host of a node. In the long form, `input` is its standard input and `within` its time limit.',
  network: 'Change the network conditions everywhere, or between two groups.',
  clock: 'Move the wall clock forward, or back with a negative duration.',
  restore:
    'Copy an earlier RDB file over dump.rdb. `backup` counts back from the newest file, which is 0 and the default.',
  'power-off':
    'Take the host down (power loss). Connections are not closed, and unsynced AOF data can be lost. For a pod, its Kubernetes node is lost. `wholeHost` includes the other nodes of the host, as `down` does.',
  disk: 'Make the disk full, or writable again.',
  names: 'Make hostnames stop resolving, or resolve again. `after` is how long each lookup takes to fail.',
  'crash-container':
    'Pods only. Kill the container of a node (SIGKILL). The kubelet restarts it in the same pod.',
  'delete-pod': 'Pods only. Delete the pod gracefully, with its hooks. It is replaced at once.',
  drain:
    'Pods only. Cordon the Kubernetes node of the target and evict its pods, as far as disruption budgets allow.',
  rollout: 'Pods only. Replace all pods of the target’s StatefulSet or Deployment by its update strategy.',
  restart:
    'Shut the targets down, or `all` nodes, and start them again in the order given. `all` containers restart as with `docker compose restart`. Pods are scaled to zero and back.',
  recreate:
    'Replace the containers of the targets, or `all`, as `docker compose down` and `up` do, or delete their pods at once. Only named volumes, bind mounts and claims stay.',
  'rolling-restart':
    'Restart the targets, or `all` nodes, one at a time, the master last. Each waits for the cluster to be healthy. For pods, this is `rollout`.',
  deploy:
    'Replace the targets, or `all` nodes, with their version of `nextTopology`, or else with the same version: by `docker compose up -d`, by a rolling update, or one at a time on hosts.',
  'add-node':
    'Start the named nodes, or their pods, for the first time, with empty volumes. The deployment declares them, and they are absent until then.',
  'remove-node':
    'Shut the targets, or their pods, down permanently. No check misses them, but the Sentinels remember them until `SENTINEL RESET`.',
  login:
    'Restart a client with a new `user`, `password`, `sentinelUser` or `sentinelPassword`. It keeps those that are left out.',
  'rolling-reboot':
    'Reboot the hosts of the targets, or of `all` nodes, one at a time. Docker then starts only the containers with the restart policy `always` or `unless-stopped`.',
};
