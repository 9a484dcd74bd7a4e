/** Gaps: commands that the simulated host could not follow, and how far their unknown effects reach. */

/**
 * - `detail`: the command ran, but its output or timing may differ from the real one.
 * - `output`: only its output and exit status are unknown.
 * - `data`: it may have written or deleted keys.
 * - `placeholder`: the reader has to fill something in.
 * - `state`: it may have started, stopped or reconfigured nodes.
 * - `fault`: it injects a fault, which the next steps observe.
 * - `partial`: it ran, but some of the containers that it creates are missing.
 * - `setup`: it may have created containers, networks or files.
 */
export type GapReach = 'detail' | 'output' | 'data' | 'placeholder' | 'state' | 'fault' | 'partial' | 'setup';

export interface SimulationGap {
  /** A clause such as `sentinelsim does not simulate curl`. */
  readonly reason: string;
  /** The program or command that names it in an id, as it may be shown. */
  readonly subject?: string | undefined;
  readonly reach: GapReach;
  /** The length of the command history at that time. */
  readonly recordCount: number;
  /** True if the script captures or tests the command's result. */
  isUsed: boolean;
}

const words = (text: string): string[] => text.split(/\s+/);

const PROGRAMS_BY_REACH: readonly (readonly [GapReach, readonly string[]])[] = [
  [
    'fault',
    words('iptables ip6tables nft ufw tc pumba blockade toxiproxy-cli reboot shutdown pkill killall'),
  ],
  ['setup', words('helm terraform ansible ansible-playbook vagrant vi vim nano code make task just')],
  [
    'output',
    words(`git apt apt-get yum dnf brew apk pip pip3 dpkg rpm snap openssl less more open journalctl dmesg ip ss
      netstat lsof tcpdump nslookup dig getent scp rsync crontab at mail top htop free df ps pgrep iostat vmstat
      sysctl aws gcloud az redis-check-aof redis-check-rdb promtool sentinelsim nginx psql pg_isready mysql useradd
      usermod chown mount umount systemd-analyze update-rc.d uname id bc nproc uuidgen envsubst`),
  ],
  [
    'data',
    words('npm npx node python python3 curl wget go java mvn php ruby composer nc telnet redis-benchmark k6'),
  ],
];

/** Common programs that are not simulated. */
export const UNSIMULATED_PROGRAMS: readonly string[] = PROGRAMS_BY_REACH.flatMap(([, names]) => names);

/** A script that is missing may do anything, and an unknown program is taken for an application. */
export function reachOfProgram(name: string): GapReach {
  if (/\.(?:sh|ps1|bat)$/.test(name)) return 'setup';
  return PROGRAMS_BY_REACH.find(([, names]) => names.includes(name))?.[0] ?? 'data';
}
