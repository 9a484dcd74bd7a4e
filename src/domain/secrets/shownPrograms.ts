/** In a script, a password that has lost its quotes can stand in the place of a program or a file. */

import { OMITTED } from '../../util/text/shownWords.ts';

const PROGRAMS: ReadonlySet<string> = new Set(
  `apk apt apt-get ash awk aws az base64 basename bash bc busybox cat cd chgrp chmod chown confd consul consul-template
  cp curl cut dash date dd df diff dig dirname dnf docker dockerize drill du dumb-init echo env envsubst exec expr
  find flock free gawk gcloud getent gomplate gosu grep gunzip gzip haproxy head helm host hostname hostnamectl id
  ifconfig install ip iptables j2 java jq keydb-cli keydb-server kill kubectl less ln logger ls make mawk md5sum
  microdnf mkdir mktemp mount mv mysql nano nc ncat netcat netstat node nohup nproc npm nslookup openssl perl pgrep
  php pidof ping pip pip3 pkill printf ps psql pwgen python python2 python3 readlink redis-benchmark redis-check-aof
  redis-check-rdb redis-cli redis-sentinel redis-server redis_exporter rm rsync ruby runuser scp sed seq service
  setpriv sh sha1sum sha256sum sleep socat sort source ss ssh stat stunnel su su-exec sudo supervisorctl supervisord
  sysctl systemctl tail tar tee telnet test timeout tini touch tr ulimit uname uniq useradd uuidgen valkey-cli
  valkey-sentinel valkey-server vault vi vim wait-for wait-for-it watch wc wget which whoami xargs xxd yq yum
  zsh`.split(/\s+/),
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
