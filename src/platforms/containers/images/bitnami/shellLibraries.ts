/**
 * Stand-ins for the shell libraries in /opt/bitnami/scripts, which the scripts of Bitnami's charts load. They
 * have the functions that decide what a script does. A function that is missing counts as not simulated.
 */
import type { FileEntry } from '../../containerFiles.ts';
import type { BitnamiApp } from './imageVariants.ts';

/** Lets the scripts be written without escapes: `%{` stands for the shell's dollar sign and brace. */
const script = (text: TemplateStringsArray) => text.raw.join('').replaceAll('%{', '${');

const LOG = script`
stderr_print() { case "%{BITNAMI_QUIET:-}" in 1|yes|true) ;; *) printf '%b\n' "$*" >&2 ;; esac; }
log() { stderr_print "$*"; }
info() { log "INFO  ==> $*"; }
warn() { log "WARN  ==> $*"; }
error() { log "ERROR ==> $*"; }
debug() { case "%{BITNAMI_DEBUG:-}" in 1|yes|true) log "DEBUG ==> $*" ;; esac; }
`;

const VALIDATIONS = script`
is_int() { [[ "%{1:-}" =~ ^-?[0-9]+ ]]; }
is_positive_int() { [[ "%{1:-}" =~ ^[0-9]+$ ]]; }
is_boolean_yes() { case "%{1:-}" in 1|[Yy][Ee][Ss]|[Tt][Rr][Uu][Ee]) return 0 ;; esac; return 1; }
is_yes_no_value() { [[ "%{1:-}" == yes || "%{1:-}" == no ]]; }
is_true_false_value() { [[ "%{1:-}" == true || "%{1:-}" == false ]]; }
is_empty_value() { [[ -z "%{1:-}" ]]; }
validate_ipv4() { [[ "%{1:-}" =~ ^([0-9]{1,3}\.){3}[0-9]{1,3}$ ]]; }
`;

/** `retry_while` sleeps after its last attempt too, which decides how long a first pod takes to start. */
const OS = script`
am_i_root() { [[ "$(id -u)" == 0 ]]; }
ensure_user_exists() { :; }
debug_execute() { if is_boolean_yes "%{BITNAMI_DEBUG:-}"; then "$@"; else "$@" >/dev/null 2>&1; fi; }
retry_while() {
  local retry_words retry_left="%{2:-12}" retry_pause="%{3:-5}"
  read -r -a retry_words <<< "$1"
  while [ "$retry_left" -gt 0 ]; do
    if "%{retry_words[@]}"; then return 0; fi
    sleep "$retry_pause"
    retry_left=$((retry_left - 1))
  done
  return 1
}
`;

const FILE = script`
rewrite_with_sed() {
  local edited
  if [ "$3" = true ]; then edited="$(sed -E "$2" "$1")"; else edited="$(sed "$2" "$1")"; fi
  printf '%s\n' "$edited" > "$1"
}
replace_in_file() { rewrite_with_sed "$1" "s"$'\001'"$2"$'\001'"$3"$'\001'"g" "%{4:-true}"; }
remove_in_file() { rewrite_with_sed "$1" "/$2/d" "%{3:-true}"; }
`;

const FS = script`
owned_by() { :; }
configure_permissions_ownership() { :; }
ensure_dir_exists() { mkdir -p "$1"; }
is_dir_empty() { [[ ! -e "$1" || -z "$(ls -A "$1")" ]]; }
is_mounted_dir_empty() { is_dir_empty "$1"; }
`;

const NET = script`
dns_lookup() { getent ahosts "$1" | awk '{print $1}' | head -n 1; }
is_hostname_resolved() { [[ -n "$(dns_lookup "$1")" ]]; }
get_machine_ip() { hostname -i; }
wait_for_dns_lookup() { retry_while "is_hostname_resolved $1" "%{2:-5}" "%{3:-1}" && dns_lookup "$1"; }
`;

const loads = (...names: string[]) => names.map((name) => `. /opt/bitnami/scripts/lib${name}.sh\n`).join('');

/** The image's paths and defaults. A variable `NAME_FILE` names a file with the value of `NAME`. */
function environmentScript({ name, prefix, master, isSentinel, config }: BitnamiApp): string {
  const own = isSentinel ? `${prefix}_SENTINEL` : prefix;
  const home = `/opt/bitnami/${name}`;
  const secrets = ['PASSWORD', `${master}_PASSWORD`, 'SENTINEL_PASSWORD'].map((each) => `${prefix}_${each}`);
  const defaults = {
    [`${own}_BASE_DIR`]: home,
    [`${own}_CONF_DIR`]: `${home}/etc`,
    [`${own}_CONF_FILE`]: config,
    [`${own}_MOUNTED_CONF_DIR`]: `${home}/mounted-etc`,
    [`${own}_PORT_NUMBER`]: isSentinel ? '26379' : '6379',
    [`${prefix}_DATA_DIR`]: `/bitnami/${name}/data`,
    [`${prefix}_${master}_PORT_NUMBER`]: '6379',
    [`${own}_TLS_ENABLED`]: 'no',
    ...Object.fromEntries(secrets.map((each) => [each, ''])),
  };
  return [
    loads('log'),
    ...secrets.map(
      (each) =>
        `if [ -r "\${${each}_FILE:-}" ]; then ${each}="$(< "$${each}_FILE")"; unset ${each}_FILE; fi\n`,
    ),
    ...Object.entries(defaults).map(([each, value]) => `export ${each}="\${${each}:-${value}}"\n`),
  ].join('');
}

export function shellLibrariesOf(app: BitnamiApp): readonly (readonly [path: string, entry: FileEntry])[] {
  const texts = {
    'liblog.sh': LOG,
    'libvalidations.sh': loads('log') + VALIDATIONS,
    'libos.sh': loads('validations', 'fs') + OS,
    'libfile.sh': loads('os') + FILE,
    'libfs.sh': FS,
    'libnet.sh': loads('os') + NET,
    'libservice.sh': loads('validations'),
    'libbitnami.sh': `${loads('log')}print_welcome_page() { :; }\n`,
    [`lib${app.name.replace('-', '')}.sh`]: loads('file', 'net'),
    [`${app.name}-env.sh`]: environmentScript(app),
  };
  return Object.entries(texts).map(([name, text]) => [
    `/opt/bitnami/scripts/${name}`,
    { kind: 'file', text, executable: true, origin: null },
  ]);
}
