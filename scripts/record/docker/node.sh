#!/bin/bash
# Starts a number of Docker engines in the sandbox.
set -euo pipefail

wait_for() { timeout 60 sh -c 'until "$@" >/dev/null 2>&1; do sleep 0.5; done' sh "$@"; }

set_up_host() {
  hostname host
  echo '127.0.0.1 localhost host' >/etc/hosts
  echo 'root:x:0:0::/root:/bin/sh' >/etc/passwd
  echo 'root:x:0:' >/etc/group
  echo 'nameserver 10.53.0.1' >/etc/resolv.conf
  printf '%s\n' /cluster/debian/{,usr/}lib/*-linux-gnu >/etc/ld.so.conf
  ldconfig -X
  echo "export HOME=/root XTABLES_LIBDIR=$(echo /cluster/debian/usr/lib/*/xtables)" \
    'PATH=/cluster/layers/node/usr/local/bin:/cluster/debian/usr/bin:/cluster/debian/usr/sbin:/usr/sbin:/usr/bin' >/etc/environment
  . /etc/environment
  mkdir -p /root/.docker/cli-plugins
  ln -s /cluster/conda/bin/docker-compose /root/.docker/cli-plugins
  # Without this, all containers together get as much CPU as one thread of an engine.
  mkdir /sys/fs/cgroup/cpu/docker
  echo 16384 >/sys/fs/cgroup/cpu/docker/cpu.shares
  printf 'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri", %s]\n' \
    "$(printf '"io.containerd.snapshotter.v1.%s",' aufs btrfs devmapper zfs)" >/etc/containerd.toml
  containerd --config /etc/containerd.toml >/cluster/logs/containerd.log 2>&1 &
  wait_for ctr version
}

# Each engine has its own network, so that projects with fixed names and subnets can run side by side.
start_engine() {
  local name=engine-$1 image
  export DOCKER_HOST=unix:///run/$name.sock
  ip netns add "$name"
  ip -n "$name" link set lo up
  ip -n "$name" address add 10.53.0.1/29 dev lo
  XTABLES_LOCKFILE=/run/$name.lock nsenter --net="/run/netns/$name" dockerd --host "$DOCKER_HOST" --group root --dns 10.53.0.1 \
    --data-root "/var/lib/$name" --exec-root "/run/$name" --pidfile "/run/$name.pid" --storage-driver overlay2 \
    --containerd /run/containerd/containerd.sock --containerd-namespace "$name" >"/cluster/logs/$name.log" 2>&1 &
  wait_for docker version
  for image in /cluster/images/*.tar; do docker load -qi "$image"; done
}

[ "$PPID" = 1 ] && [ "$0" = /kit/docker/node.sh ] || { echo 'Use up.sh.' >&2; exit 2; }
set_up_host
for number in $(seq "${1:-1}"); do start_engine "$number"; done
touch /ready
wait
