/** In a script, a password that has lost its quotes can stand in the place of a program or a file. */

import { OMITTED } from '../../util/text/shownWords.ts';

const PROGRAMS: ReadonlySet<string> = new Set(
  `. : [ [[ addgroup adduser alias ansible ansible-playbook apk apt apt-get arch arp ash at awk aws az base32 base64
  basename bash bc blockade break brew busybox cargo cat cd chgrp chmod chown chroot cksum clear cmp code column
  comm command composer confd consul consul-template continue cp crond crontab curl cut dash date dd declare df diff
  dig dirname dmesg dnf docker docker-compose dockerize dos2unix dotnet dpkg drill du dumb-init echo egrep env
  envsubst etcdctl eval exec exit expand export expr false fgrep find findmnt flock fmt fold free gawk gcloud
  getconf getent getopt git go gomplate gosu gradle grep groupadd groups gunzip gzip haproxy head helm hexdump host
  hostid hostname hostnamectl htop iconv id ifconfig install install_packages iostat ip ip6tables iptables j2 java
  join journalctl jq just k6 keydb-cli keydb-server kill killall kubectl ldd less ln local locale logger ls lscpu
  lsof mail make mawk md5sum microdnf mkdir mkfifo mktemp more mount mountpoint mv mvn mysql nano nc ncat netcat
  netstat nft nginx nl node nohup npm nproc npx nslookup numfmt od open openssl paste perl pg_isready pgrep php
  pidof ping pip pip3 pkill podman podman-compose printenv printf promtool ps psql pumba pwd pwgen python python2
  python3 read readlink readonly realpath reboot redis-benchmark redis-check-aof redis-check-rdb redis-cli
  redis-sentinel redis-server redis_exporter return rev rm rmdir route rpm rsync ruby runuser scp sed sentinelsim
  seq service set setpriv sh sha1sum sha256sum sha512sum shift shopt shuf shutdown sleep snap socat sort source
  split ss ssh sshd sshpass stat stunnel su su-exec sudo supervisorctl supervisord sync sysctl systemctl
  systemd-analyze tac tail tar task tc tcpdump tee telnet terraform test time timeout tini top touch toxiproxy-cli
  tr traceroute trap true truncate ufw ulimit umask umount uname uniq unset unzip update-rc.d uptime useradd usermod
  usleep uuidgen vagrant valkey-benchmark valkey-check-aof valkey-check-rdb valkey-cli valkey-sentinel valkey-server
  vault vi vim vmstat wait wait-for wait-for-it wait-for-port watch wc wget which whoami winpty xargs xxd yarn yes
  yq yum zcat zsh`.split(/\s+/),
);

const STANDARD_FOLDER =
  /^\/(?:app|s?bin|bitnami|conf|configs?|data|dev|etc|home|lib|mnt|opt|proc|redis|root|run|scripts|sentinel|srv|sys|tmp|usr|var)(?:\/[\w.-]*)*$/;
const KNOWN_EXTENSION =
  /^[\w./-]+\.(?:acl|aof|bash|cfg|conf|env|js|json|log|py|rb|rdb|sh|template|tmpl|tpl|txt|ya?ml)$/;

export const isKnownProgram = (word: string): boolean => PROGRAMS.has(word);

/** Whether a word of a script is plainly the name of a file. */
export const isFileName = (word: string): boolean => STANDARD_FOLDER.test(word) || KNOWN_EXTENSION.test(word);

export function shownProgram(word: string, other = OMITTED): string {
  return isKnownProgram(word) || isFileName(word) ? word : other;
}

/** For a sentence. */
export const programText = (word: string): string => shownProgram(word, 'an unknown program');
