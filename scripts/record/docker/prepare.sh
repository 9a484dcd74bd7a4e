#!/bin/bash
# Usage: prepare.sh WORK. Unpacks Docker into WORK and builds its images. Installs nothing.
. "$(dirname "$(realpath "$0")")/../sandbox/images.sh"

from_conda conda docker-compose=5.5.1
from_debian debian docker.io containerd runc tini iptables libip4tc2 libip6tc2 libxtables12 \
  libnetfilter-conntrack3 libnfnetlink0 libdevmapper1.02.1
ln -sf xtables-legacy-multi "$work/debian/usr/sbin/iptables"

common_layers
from_debian layers/entry libcap-ng0
mkdir -p entry/usr/{bin,local/bin,local/etc}
cp /usr/bin/setpriv entry/usr/bin
# As in the official images of Redis 7, only the command `redis-server` runs as the user redis.
cat >entry/usr/local/bin/docker-entrypoint.sh <<'END'
#!/bin/sh
case $1 in -* | *.conf) set -- redis-server "$@" ;; esac
umask 0077
[ "$1:$(id -u)" = redis-server:0 ] || exec "$@"
find . ! -user redis -exec chown redis {} + && exec /usr/bin/setpriv --reuid redis --regid redis --clear-groups "$@"
END
chmod +x entry/usr/local/bin/docker-entrypoint.sh

config='{"Env": ["PATH=/usr/local/sbin:/usr/local/bin:/usr/bin:/bin"], "WorkingDir": "/data", "Volumes": {"/data": {}},
  "Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["redis-server"]}'
image redis:local "$config" base gnu 7.0.15 official entry
image redis:local-alpine "$config" base busybox 7.0.15 official entry
touch "$work/prepared"
