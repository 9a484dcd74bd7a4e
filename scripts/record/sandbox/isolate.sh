#!/bin/bash
# The sandbox's first process, started by up.sh with its arguments. Builds a private root, and runs KIND/node.sh in it.
set -euo pipefail

bind_read_only() { mount --bind "$1" "$2" && mount -o remount,bind,ro "$2"; }

[ $$ = 1 ] || { echo 'Use up.sh.' >&2; exit 2; }
work=$2
kit=$(dirname "$(realpath "$0")")/..
mount --bind "$work/root" "$work/root"
cd "$work/root"
mkdir -p usr etc dev proc sys run tmp root var cluster kit old
for name in bin sbin lib lib64; do ln -s "usr/$name" "$name"; done
# On a disk, the end of each container waits until the whole file system is flushed.
mount -t tmpfs -o mode=755 tmpfs var
mkdir var/{lib,log}
ln -s /run var/run
cp -a /etc/{alternatives,ld.so.cache,protocols} etc
bind_read_only /usr usr
bind_read_only "$kit" kit
mount --bind "$work" cluster
mount -t tmpfs tmpfs run
for name in null zero full random urandom tty; do touch "dev/$name" && mount --bind "/dev/$name" "dev/$name"; done
ln -s null dev/kmsg
ln -s /proc/self/fd dev/fd

# Only the settings of the sandbox's own network can be written. The kubelet reads the others from private files.
mount -t proc proc proc
mount --bind proc/sys proc/sys
mount --bind proc/sys/net proc/sys/net
mount -o remount,bind,ro proc/sys
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  name=$(mktemp -p run)
  echo "${setting#*=}" >"$name"
  bind_read_only "$name" "proc/sys/${setting%=*}"
done
mount -t sysfs -o ro sysfs sys
mount -t tmpfs tmpfs sys/fs/cgroup
for controller in $(cut -d: -f2 proc/self/cgroup); do
  mkdir "sys/fs/cgroup/${controller#name=}"
  mount -t cgroup -o "${controller/name=/none,name=}" cgroup "sys/fs/cgroup/${controller#name=}"
done

pivot_root . old
cd /
umount --lazy /old
mount --make-rshared /
exec /cluster/debian/usr/bin/tini-static "/kit/$1/node.sh" "${@:3}"
