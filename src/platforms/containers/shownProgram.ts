/** The first word of a command may be a password on the wrong line, so an output names only the programs that we know. */

import { posix } from 'node:path';

/** The programs and built-in commands that scripts and runbooks commonly call. */
const PROGRAMS: ReadonlySet<string> = new Set(
  `. : [ [[ addgroup adduser alias ansible ansible-playbook apk apt apt-get arch arp at awk aws az base32 base64 basename
  bash bc blockade break brew busybox cargo cat cd chgrp chmod chown chroot cksum clear cmp code column comm command
  composer confd consul consul-template continue cp crond crontab curl cut dash date dd declare df diff dig dirname dmesg
  dnf docker docker-compose dockerize dos2unix dotnet dpkg drill du dumb-init echo egrep env envsubst etcdctl eval exec
  exit expand export expr false fgrep find findmnt flock fmt fold free gcloud getconf getent getopt git go gomplate gosu
  gradle grep groupadd groups gunzip gzip haproxy head helm hexdump host hostid hostname htop iconv id ifconfig install
  install_packages iostat ip ip6tables iptables java join journalctl jq just k6 kill killall kubectl ldd less ln local
  locale logger ls lscpu lsof mail make mawk md5sum mkdir mkfifo mktemp more mount mountpoint mv mvn mysql nano nc ncat
  netstat nft nginx nl node nohup npm npx nproc nslookup numfmt od open openssl paste perl pg_isready pgrep php pidof ping
  pip pip3 pkill podman podman-compose printenv printf promtool ps psql pumba pwd python python3 read readlink readonly
  realpath reboot return rev rm rmdir route rpm rsync ruby scp sed sentinelsim seq service set setpriv sh sha1sum
  sha256sum sha512sum shift shopt shuf shutdown sleep snap socat sort source split ss ssh sshd sshpass stat stunnel su
  su-exec sudo supervisorctl supervisord sync sysctl systemctl systemd-analyze tac tail tar task tc tcpdump tee telnet
  terraform test time timeout tini top touch toxiproxy-cli tr traceroute trap true truncate ufw ulimit umask umount
  uname uniq unset unzip update-rc.d uptime useradd usermod usleep uuidgen vagrant vault vi vim vmstat wait wait-for-it
  wait-for-port watch wc wget which whoami winpty xargs xxd yarn yes yq yum zcat zsh`.split(/\s+/),
);
const OF_REDIS = /^(?:redis|valkey|keydb)[-_](?:cli|server|sentinel|benchmark|check-aof|check-rdb|exporter)$/;
const SCRIPT_FILE = /^[\w./-]+\.(?:(?:ba)?sh|py|rb|pl|[mc]?js|ts|lua|php|ps1|bat)$/;

/** The name of a known program, or the path of a script. Null for any other word. */
export function shownProgram(program: string): string | null {
  if (SCRIPT_FILE.test(program)) return program;
  const name: string = posix.basename(program);
  return PROGRAMS.has(name) || OF_REDIS.test(name) ? name : null;
}

/** For a sentence, as in "it calls curl". */
export const programText = (program: string): string => shownProgram(program) ?? 'an unknown program';
