# Sourced by each prepare.sh: unpacks packages into WORK, and builds images from them.
set -euo pipefail
mkdir -p "${1:?Usage: prepare.sh WORK}"
work=$(realpath "$1")

from_conda() { # FOLDER PACKAGE...
  [ -d "$work/$1/bin" ] || micromamba create -y -r "$work/mamba" -p "$work/$1" -c conda-forge "${@:2}" >&2
}

from_debian() { # FOLDER PACKAGE...
  local debs deb
  debs=$(mktemp -d -p "$work")
  (cd "$debs" && apt-get -qq download "${@:2}")
  mkdir -p "$work/$1"
  for deb in "$debs"/*.deb; do dpkg -x "$deb" "$work/$1"; done
  rm -rf "$debs" "$work/$1"/usr/share/{doc,info,locale,man}
}

with_dependencies() {
  apt-cache depends --recurse --important "$@" | grep '^[a-z]' | grep -v : | sort -u
}

image() { # TAG CONFIG LAYER...: writes an archive in the format of `docker save`.
  local layers=("${@:3}") layer
  for layer in "${layers[@]}"; do [ -f "$layer.tar" ] || tar -C "$layer" -cf "$layer.tar" .; done
  sha256sum "${layers[@]/%/.tar}" | jq -Rn --argjson config "$2" --arg arch "$(dpkg --print-architecture)" \
    '{architecture: $arch, os: "linux", $config, rootfs: {type: "layers", diff_ids: [inputs | "sha256:" + .[:64]]}}' >config.json
  jq -n --arg tag "$1" '[{Config: "config.json", RepoTags: [$tag], Layers: $ARGS.positional}]' \
    --args "${layers[@]/%/.tar}" >manifest.json
  tar -cf "$work/images/${1/:/-}.tar" manifest.json config.json "${layers[@]/%/.tar}"
}

common_layers() { # Leaves the shell in their folder.
  rm -rf "$work/layers" "$work/images"
  from_debian layers/base $(with_dependencies libc-bin libstdc++6)
  from_debian layers/gnu $(with_dependencies bash dash coreutils findutils grep sed mawk hostname openssl)
  from_debian layers/busybox busybox
  from_debian layers/7.0.15 $(with_dependencies redis-tools | grep -E '^(lib|redis|zlib)')
  mkdir "$work/images"
  cd "$work/layers"

  mkdir -p base/{data,tmp} node/usr/local/bin busybox/usr/bin
  chmod 1777 base/tmp
  chown 999:999 base/data
  printf 'root:x:0:0::/root:/bin/sh\nredis:x:999:999::/data:/bin/sh\n' >base/etc/passwd
  printf 'root:x:0:\nredis:x:999:\n' >base/etc/group
  echo 'hosts: files dns' >base/etc/nsswitch.conf
  ln -s mawk gnu/usr/bin/awk
  for applet in $(busybox/bin/busybox --list | grep -vx busybox); do ln -s busybox "busybox/bin/$applet"; done
  ln -s /bin/busybox busybox/usr/bin/env
  for name in redis-server redis-sentinel; do ln -s redis-check-rdb "7.0.15/usr/bin/$name"; done
  cp -L "$(node -p process.execPath)" node/usr/local/bin/node

  # The official images are built with protected mode off.
  mkdir -p official/usr/local/sbin
  printf '#!/bin/sh\nPATH=/usr/local/bin:/usr/bin\nexec redis-server "$@" --protected-mode no\n' >official/usr/local/sbin/redis-server
  chmod +x official/usr/local/sbin/redis-server
}
