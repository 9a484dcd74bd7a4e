/** What becomes of Ansible's keywords, the options of ansible.cfg and the arguments of modules. Any other is not checked. */

import { type Coverage, coverageTable } from '../../domain/deployment/coverage.ts';
import { attempt, type JinjaValue, toDict, toText, Unknown } from './jinja/values.ts';

const within = (owner: string, names: string): string => ` ${names.trim().replace(/\S+/g, `${owner}.$&`)} `;

/** A keyword stands alone. An option follows its section, and an argument the kind of its module. `=` limits a row to a value. */
export const ANSIBLE_COVERAGE = coverageTable({
  simulated: {
    'it decides which tasks run, where, and with which variables': `
      action always args block changed_when check_mode=false delegate_facts delegate_to gather_facts gather_subset handlers
      hosts listen loop loop_control notify order=inventory post_tasks pre_tasks register roles run_once serial strategy=linear
      strategy=mitogen_linear tags tasks vars vars_files vars_prompt when with_
      ${within('include', 'allow_duplicates=true apply defaults_from file free_form name public role tasks_from vars_from')}
      ${within('include_vars', 'dir file free_form hash_behaviour=replace name')}
      ${within('meta', 'free_form=end_batch free_form=end_host free_form=end_play free_form=flush_handlers')}
      ${within('defaults', 'gathering=implicit gathering=smart hash_behaviour=replace hostfile inject_facts_as_vars=true')}
      ${within('defaults', 'inventory private_role_vars=false roles_path strategy=linear strategy=mitogen_linear')}`,
    'it decides the text of a file': within(
      'file',
      `after backrefs before block block_start_string block_end_string comment_start_string comment_end_string content
      encoding=utf-8 firstmatch insertafter insertbefore line lstrip_blocks marker marker_begin marker_end
      output_encoding=utf-8 regex regexp remote_src replace search_string src trim_blocks value variable_end_string
      variable_start_string`,
    ),
    'it decides whether a node has its files, package and service': `
      ${within('file', 'dest destfile force group mode name owner path recurse state')}
      ${within('package', 'download_only=false name only_upgrade=false package pkg state')}
      ${within('service', 'enabled masked name scope=system service state unit')}
      ${within('command', 'argv cmd free_form')}`,
  },
  irrelevant: {
    'it only changes what Ansible prints or keeps for itself': `
      debugger diff name no_log callback.* colors.* diff.* file.backup command.strip_empty_ends command.warn
      ${within(
        'defaults',
        `action_warnings ansible_managed bin_ansible_callbacks callback_enabled callback_format_pretty callback_plugins
        callback_result_format callback_whitelist callbacks_enabled command_warnings cow_selection deprecation_warnings
        devel_warning display_args_to_stdout display_failed_stderr display_ok_hosts display_skipped_hosts duplicate_dict_key
        force_color local_tmp localhost_warning log_path no_log no_target_syslog nocolor nocows retry_files_enabled
        max_diff_size retry_files_save_path show_custom_stats show_per_host_start show_task_path_on_failure
        stdout_callback system_warnings verbosity`,
      )}`,
    'it only decides how and when Ansible reaches a host': `
      become become_exe become_flags become_method become_user connection=paramiko connection=smart connection=ssh
      remote_user sudo sudo_user throttle connection.* paramiko_connection.* persistent_connection.*
      privilege_escalation.* ssh_connection.*
      ${within('meta', 'free_form=clear_host_errors free_form=noop free_form=reset_connection')}
      ${within(
        'defaults',
        `allow_world_readable_tmpfiles ansible_python_interpreter ansible_user ask_pass ask_vault_pass become become_method
        become_password_file become_user connection_password_file executable fact_caching fact_caching_connection
        fact_caching_prefix fact_caching_timeout forks host_key_checking internal_poll_interval interpreter_python pipelining
        poll_interval private_key_file remote_port remote_tmp remote_user strategy_plugins timeout transport=smart
        transport=ssh vault_identity_list vault_password_file ansible_ssh_user ask_sudo_pass async_dir become_ask_pass
        host_key_auto_add keep_remote_files scp_if_ssh ssh_args sudo_user use_persistent_connections vault_id_match`,
      )}`,
    'it only matters if a task fails, and tasks are assumed to succeed': `
      any_errors_fatal async delay failed_when force_handlers gather_timeout ignore_errors ignore_unreachable
      max_fail_percentage poll rescue retries timeout until include.rolespec_validate
      ${within('file', 'checksum create decrypt follow local_follow unsafe_writes validate')}
      ${within('defaults', 'any_errors_fatal error_on_missing_handler force_handlers gather_timeout task_timeout')}
      ${within('inventory', 'any_unparsed_is_failed host_pattern_mismatch unparsed_is_failed')}`,
    'what it adds to Ansible is not run, and gives unknown values': `
      collections environment fact_path galaxy.* galaxy_server.* inventory.enable_plugins
      ${within(
        'defaults',
        `collections_path collections_paths error_on_undefined_vars filter_plugins force_valid_group_names jinja2_extensions
        jinja2_native library lookup_plugins module_utils test_plugins`,
      )}`,
    'no node reads it': within(
      'file',
      `access_time access_time_format append_newline directory_mode modification_time modification_time_format
      newline_sequence prepend_newline`,
    ),
    'the file gets the label that SELinux would give it anyway': within(
      'file',
      'selevel=_default serole=_default setype=_default seuser=_default',
    ),
    'a command that changes a node is not checked, however it is run': within(
      'command',
      'chdir creates decrypt executable expand_argument_vars removes stdin_add_newline',
    ),
    'it only decides how a package is fetched or a service is managed': `
      ${within(
        'package',
        `allow_change_held_packages allow_downgrade allow_downgrades allow_unauthenticated allowerasing
        auto_install_module_deps fail_on_autoremove autoclean autoremove cache_valid_time
        clean disable_gpg_check disablerepo dpkg_options enablerepo force force_apt_get install_recommends install_weak_deps
        lock_timeout policy_rc_d purge update_cache update_cache_retries update_cache_retry_max_delay use use_backend
        validate_certs`,
      )}
      ${within('service', 'daemon_reexec daemon_reload force no_block pattern sleep use')}`,
  },
  'not-checked': {
    'it may change which tasks run, where, or with which values': `
      check_mode connection module_defaults order port strategy meta.free_form tags.run tags.skip
      ${within('include', 'allow_duplicates handlers_from')}
      ${within('include_vars', 'depth extensions files_matching hash_behaviour ignore_files ignore_unknown_extensions')}
      ${within('defaults', 'action_plugins gathering hash_behaviour inject_facts_as_vars precedence private_role_vars')}
      ${within('defaults', 'strategy transport vars_plugins vars_plugins_enabled')}`,
    'it may keep a node from using the file': within(
      'file',
      'attr attributes encoding output_encoding selevel serole setype seuser',
    ),
    'it may change what is installed or run': `
      ${within('package', 'deb default_release download_only exclude installroot only_upgrade upgrade')}
      ${within('service', 'args arguments runlevel scope')} command.stdin`,
  },
});

const MODULE_KINDS = {
  file: /^(?:template|copy|lineinfile|blockinfile|replace|file)$/,
  package: /^(?:package|apt|dnf5?|yum|apk|zypper|pacman)$/,
  service: /^(?:service|systemd|systemd_service)$/,
  command: /^(?:command|shell|raw|script)$/,
  include: /^(?:include|import)(?:_tasks|_role)?$/,
  include_vars: /^include_vars$/,
  meta: /^meta$/,
  /** These change nothing on a host. */
  query:
    /^(?:add_host|assert|debug|fail|fetch|find|getent|group_by|pause|ping|set_fact|setup|slurp|stat|wait_for\w*|\w+_(?:facts|info))$/,
};

export type ModuleKind = keyof typeof MODULE_KINDS | 'other';

export const kindOfModule = (module: string): ModuleKind =>
  (Object.entries(MODULE_KINDS).find(([, names]) => names.test(module))?.[0] ?? 'other') as ModuleKind;

/** Undefined if the table lacks the name. */
export function coverageOf(written: string, value: JinjaValue = null): Coverage | undefined {
  const name = written.replace(/^with_.*/, 'with_').replaceAll('-', '_');
  const text = attempt(() => toText(value).toLowerCase());
  const plain =
    text instanceof Unknown ? '' : text.replace(/^(?:yes|on)$/, 'true').replace(/^(?:no|off)$/, 'false');
  const section = name.replace(/^callback_\w+\./, 'callback.').replace(/\..*/, '.*');
  return (
    ANSIBLE_COVERAGE.get(`${name}=${plain}`) ?? ANSIBLE_COVERAGE.get(name) ?? ANSIBLE_COVERAGE.get(section)
  );
}

/** Whether `module_defaults` has only arguments that are irrelevant. */
function areDefaultsIrrelevant(defaults: JinjaValue): boolean {
  const isIrrelevant = ([module, args]: [JinjaValue, JinjaValue]): boolean => {
    const kind = kindOfModule(toText(module).split('.').at(-1)!);
    return [...toDict(args)].every(
      ([name, value]) => coverageOf(`${kind}.${toText(name)}`, value)?.class === 'irrelevant',
    );
  };
  return attempt(() => [defaults].flat().every((each) => [...toDict(each)].every(isIrrelevant))) === true;
}

/** Null if it is simulated or irrelevant. A name that the table lacks may be a part of a password, and is not quoted. */
export function doubtAbout(noun: string, name: string, value: JinjaValue): string | null {
  if (name === 'module_defaults' && areDefaultsIrrelevant(value)) return null;
  const coverage = coverageOf(name, value);
  if (coverage === undefined) return `the effect of this ${noun} is unknown`;
  if (coverage.class !== 'not-checked') return null;
  return `the ${noun} ${name.replace(/.*\./, '').replace('free_form', 'of meta')} is not simulated, and ${coverage.reason}`;
}
