/**
 * The class of each Compose key of a service that runs a node, and of its mounts, volumes and networks. A key that is
 * not listed is judged by its own keys, if the table has any of them.
 */
import { type CoverageTable, coverageTable } from '../../domain/deployment/coverage.ts';

export const COMPOSE_COVERAGE: CoverageTable = coverageTable({
  simulated: {
    'it decides what starts in the container': `image build command entrypoint environment env_file configs secrets
      working_dir privileged profiles extends scale deploy.replicas depends_on healthcheck restart
      deploy.restart_policy stop_grace_period init`,
    'it decides which nodes reach each other': `container_name hostname network_mode links extra_hosts ports networks
      attachment.aliases attachment.ipv4_address network.name network.external network.ipam`,
    'it decides which files the server can write and keep': `volumes tmpfs user read_only mount.source mount.read_only
      mount.bind mount.tmpfs volume.external`,
  },
  irrelevant: {
    'it only describes the object':
      'labels label_file annotations deploy.labels network.labels volume.labels expose',
    'it only concerns the terminal or the developer': 'attach stdin_open tty develop mount.consistency',
    'images are assumed to be available': 'pull_policy pull_refresh_after',
    'it only grants more access': `device_cgroup_rules use_api_socket network.attachable
      external_links`,
    'it only matters on an overloaded host':
      'cpu_shares mem_swappiness oom_score_adj deploy.resources.reservations.cpus',
    'Redis does not use what it controls': 'shm_size cgroup ulimits.memlock ulimits.core',
    'it only concerns traffic that leaves the network':
      'network.internal attachment.priority attachment.gw_priority',
    'an update of a swarm service is not among the faults': 'deploy.update_config deploy.rollback_config',
    'it only spreads containers, or chooses how their name resolves':
      'deploy.placement.max_replicas_per_node deploy.endpoint_mode',
  },
  'not-checked': {
    'the kernel may kill the server at this limit': 'mem_limit deploy.resources.limits.memory',
    'a server at its memory limit then hangs instead of restarting': 'oom_kill_disable',
    'Compose refuses it without a plugin, or on an older engine': 'models attachment.interface_name',
    'Docker refuses a value that conflicts with the memory limit':
      'mem_reservation deploy.resources.reservations.memory memswap_limit',
    'a throttled node may miss its timeouts, and Docker refuses more CPUs than the host has': `cpus cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period
      cpu_rt_runtime cpuset cgroup_parent blkio_config deploy.resources.limits.cpus`,
    'the container may not start, or run out of threads, files or space':
      'pids_limit deploy.resources.limits.pids ulimits.nofile ulimits.nproc storage_opt',
    'the entry point or the server may lack a permission': 'security_opt userns_mode',
    'the server may lack a capability, and Docker refuses an unknown one': 'cap_drop cap_add',
    'the container does not start unless its image has this group': 'group_add',
    'it becomes part of hostname -f, which other containers cannot resolve': 'domainname',
    'the container may not start, or may depend on something outside the files': `platform sysctls logging runtime isolation
      devices gpus credential_spec provider ipc pid uts deploy.mode`,
    'it changes how names resolve, and a slow lookup blocks Sentinel': 'dns dns_opt dns_search',
    'the hook is not run': 'post_start pre_start pre_stop',
    'it spreads containers over zones, but no zone is taken down': 'deploy.placement.preferences',
    'a stop is simulated with SIGTERM': 'stop_signal',
    'it puts several nodes on one host, but separate hosts are assumed': 'deploy.placement.constraints',
    'it may change or block traffic between the nodes': `mac_address network.driver network.driver_opts
      network.enable_ipv4 network.enable_ipv6 attachment.ipv6_address attachment.mac_address attachment.link_local_ips
      attachment.driver_opts`,
    'the storage may be shared, read-only or lost at a restart': `volumes_from volume.name volume.driver
      volume.driver_opts mount.type mount.volume mount.image`,
    'it hides files that the container needs': 'mount.target',
  },
});
