/** What the arguments of Docker, kubectl and a few other programs stand for, as far as a report needs it. */

const EXEC = '-e= --env= --env-file=name -u=name --user=name -w=name --workdir=name --index=number';
const RUN = `${EXEC} -v=name --volume=name --name=name --network=name --net=name -p=name --publish=name --entrypoint=
  -h=name --hostname=name --restart=name -m= --memory= -l= --label= --mount= --ip= --link=name --add-host=name`;
const STOP = '-t=number --time=number --timeout=number -s= --signal= <names>';
const LOGS = '-n=number --tail=number --since= --until= <names>';
const LIST = '-f= --filter= --format= --status= <names>';

/** The subcommands that `docker`, `docker container` and `docker compose` share. */
const ON_CONTAINERS: Readonly<Record<string, string>> = {
  cp: '<names>',
  exec: `${EXEC} <name> <command>`,
  inspect: LIST,
  kill: STOP,
  logs: LOGS,
  ls: LIST,
  pause: '<names>',
  ps: LIST,
  restart: STOP,
  rm: '<names>',
  run: `${RUN} <name> <command>`,
  start: '<names>',
  stop: STOP,
  unpause: '<names>',
};

function rowsBelow(parent: string, rows: Readonly<Record<string, string>>): [string, string][] {
  return Object.entries(rows).map(([name, syntax]) => [`${parent} ${name}`, syntax]);
}

/** Rows of subcommands whose arguments are not shown. */
function bareRowsBelow(parent: string, names: string): [string, string][] {
  return names.split(/\s+/).map((name) => [`${parent} ${name}`, '']);
}

/**
 * The syntax by program and subcommand. An option with `=` takes a value, which is shown if a kind follows. The
 * options of a row also apply to its subcommands, unless they are switches there. `<names>` and `<command>` take all
 * remaining words. An operand without a placeholder ends what is shown.
 */
export const PROGRAM_SYNTAX: ReadonlyMap<string, string> = new Map([
  ['docker', ''],
  ...rowsBelow('docker', ON_CONTAINERS),
  ...rowsBelow('docker container', ON_CONTAINERS),
  ...bareRowsBelow(
    'docker',
    `attach build buildx commit config container context create events image images info load login logout network node
    port pull push rename rmi save secret service stack stats swarm system tag top update version volume wait`,
  ),
  ...rowsBelow('docker network', {
    connect: '--ip= --alias=name <names>',
    disconnect: '<names>',
    rm: '<names>',
  }),
  ...bareRowsBelow('docker network', 'create inspect ls prune'),
  ['docker volume rm', '<names>'],
  ...bareRowsBelow('docker volume', 'create inspect ls prune'),
  ...bareRowsBelow('docker secret', 'create inspect ls rm'),
  ...bareRowsBelow('docker service', 'create logs ls ps rm scale update'),
  ['docker compose', '-f=name --file=name -p=name --project-name=name --profile=name --env-file=name'],
  ...rowsBelow('docker compose', {
    ...ON_CONTAINERS,
    up: '--scale= -t=number --timeout=number --wait-timeout=number --pull= <names>',
    down: '-t=number --timeout=number --rmi= <names>',
  }),
  ...bareRowsBelow(
    'docker compose',
    'build config create events images port pull push scale stats top version',
  ),
  ['kubectl', '-n=name --namespace=name --context=name'],
  ...rowsBelow('kubectl', {
    apply: '-f=name --filename=name',
    cordon: '<names>',
    delete: '-f=name --filename=name -l= --selector= --grace-period=number --timeout= <names>',
    describe: '-l= --selector= <names>',
    drain: '--grace-period=number --timeout= --pod-selector= <names>',
    exec: '-c=name --container=name <name> <command>',
    get: '-l= --selector= -o= --output= --field-selector= --sort-by= <names>',
    logs: '-c=name --container=name -l= --selector= --tail=number --since= <names>',
    'port-forward': '--address=name <names>',
    'rollout restart': '<names>',
    'rollout status': '--timeout= <names>',
    scale: '--replicas=number <names>',
    uncordon: '<names>',
    wait: '--for= -l= --selector= --timeout= <names>',
  }),
  ...bareRowsBelow(
    'kubectl',
    'annotate auth cluster-info config cp create debug edit events explain label patch replace rollout run set taint top version',
  ),
  ...bareRowsBelow('kubectl create', 'configmap namespace secret'),
  ...bareRowsBelow('kubectl rollout', 'history pause resume undo'),
  ['systemctl', ''],
  ...'start stop restart reload kill status is-active enable disable'
    .split(' ')
    .map((name): [string, string] => [`systemctl ${name}`, '<names>']),
  ['systemctl daemon-reload', ''],
  ['make', '-f=name --file=name -C=name <names>'],
  ['sleep', '<number>'],
  ['sh', '-c=script'],
  ['ssh', '-i=name -p=number -l=name -o= <name> <command>'],
  ['sudo', '-u=name <command>'],
  ['timeout', '<text> <command>'],
  ['watch', '-n=number --interval=number <command>'],
  ...['exec', 'nohup', 'time', 'winpty'].map((name): [string, string] => [name, '<command>']),
]);

/** Programs with the syntax of another. */
export const SAME_SYNTAX: Readonly<Record<string, string>> = {
  bash: 'sh',
  podman: 'docker',
  'docker-compose': 'docker compose',
  'podman-compose': 'docker compose',
};

/** The options without a value, unless a row gives them one. */
export const SWITCH =
  /^(?:--|-[AadfiqTtvw]+|--(?:all|all-namespaces|build|delete-emptydir-data|detach|follow|force|force-recreate|ignore-daemonsets|interactive|no-build|no-color|no-deps|no-headers|no-TTY|previous|privileged|quiet|remove-orphans|rm|stdin|timestamps|tty|version|volumes|wait|watch))$/;
