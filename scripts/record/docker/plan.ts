/** The faults of the Docker recorder. The same commands run on a real engine and on the simulated host. */

const CURRENT_MASTER =
  'for c in $SERVERS; do docker exec -e REDISCLI_AUTH=$PASSWORD $c redis-cli role 2>&1 | grep -qx master && echo $c; done';

/** A crash of the master, its return, and the time at which the cluster has healed. */
export const EARLIER_FAILOVER = { downS: 15, healedS: 40 } as const;

export const DOCKER_FAULTS = {
  stop: { durationS: 75, commands: 'docker stop $MASTER; sleep 30; docker start $MASTER' },
  /** Unlike `docker kill`, this leaves the restart policy in force. */
  crash: {
    durationS: 40,
    commands: `kill -KILL $(docker top $MASTER -o pid,comm | awk '$2 ~ /^redis-se/ { print $1 }')`,
  },
  pause: { durationS: 65, commands: 'docker pause $MASTER; sleep 30; docker unpause $MASTER' },
  disconnect: {
    durationS: 75,
    commands: 'docker network disconnect $NETWORK $MASTER; sleep 30; docker network connect $NETWORK $MASTER',
  },
  restart: { durationS: 90, commands: 'docker compose restart' },
  'down-up': { durationS: 90, commands: 'docker compose down; docker compose up -d' },
  /** These two follow `EARLIER_FAILOVER`, and are compared with the timeline action `operation`. */
  'failover-restart': { durationS: 60, commands: 'docker compose restart', operation: 'restart' },
  'failover-down-up': {
    durationS: 60,
    commands: 'docker compose down; docker compose up -d || true',
    operation: 'recreate',
  },
  'second-failure': {
    durationS: 180,
    commands: `docker kill $MASTER; sleep 30; docker start $MASTER; sleep 49; new=$(${CURRENT_MASTER})
      docker kill $new $SENTINEL; sleep 50; docker start $new $SENTINEL`,
  },
  /** The test of examples/redis-ha. The run ends with it. */
  'own-script': { durationS: 0, commands: 'sh test_redis_failover.sh || true' },
} as const;
export type DockerFault = keyof typeof DOCKER_FAULTS;

export const isDockerFault = (name: string): name is DockerFault => Object.hasOwn(DOCKER_FAULTS, name);

export interface RunPlan {
  /** The project's folder in the sandbox. */
  readonly folder: string;
  readonly fault: DockerFault;
  /** What the DNS server outside Docker does with the name of a stopped container. */
  readonly dns: 'nxdomain' | 'silent';
  readonly masterName: string;
  readonly password: string;
  /** Services with one container each. The master comes first. */
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
}

export function variablesOf(
  { servers, sentinels, password }: Pick<RunPlan, 'servers' | 'sentinels' | 'password'>,
  containerOf: (service: string) => string,
  network: string,
): Record<string, string> {
  return {
    MASTER: containerOf(servers[0]!),
    SERVERS: servers.map(containerOf).join(' '),
    SENTINEL: containerOf(sentinels[0]!),
    NETWORK: network,
    PASSWORD: password,
  };
}

export interface Figures {
  readonly downtimeS: number;
  readonly failovers: number;
  /** Null unless the run ends with one master. */
  readonly lost: number | null;
  readonly writesAtEnd: boolean;
  /** One master, all replicas linked, and no Sentinel that suspects its master. */
  readonly healthyAtEnd: boolean;
}

export interface DockerRecording extends Figures, Pick<RunPlan, 'fault' | 'dns'> {
  /** The share of the run in which some process of the machine waited for a processor. */
  readonly cpuPressure: number;
  /** Why the run is not compared with the simulation. */
  readonly excluded?: string;
}
