# A deployment that is right, and for each rule changes that make it apply, and others that nearly do.
# `files: old → new` replaces a text in all of these files, `files: + line` adds one at the end, `files: - line` takes it out.
# ¶ begins another line, as far in as the one before. `played`: the outage that the figure is of; `also`: another case, which may have none.
files:
  compose.yaml: |
    services:
      r1:
        image: redis:7.2.5
        restart: unless-stopped
        command: redis-server /data/redis.conf
        volumes: ["./r1:/data"]
        networks: { n: { ipv4_address: 10.9.0.11 } }
      r2:
        image: redis:7.2.5
        restart: unless-stopped
        command: redis-server /data/redis.conf
        volumes: ["./r2:/data"]
        networks: { n: { ipv4_address: 10.9.0.12 } }
      r3:
        image: redis:7.2.5
        restart: unless-stopped
        command: redis-server /data/redis.conf
        volumes: ["./r3:/data"]
        networks: { n: { ipv4_address: 10.9.0.13 } }
      s1:
        image: redis:7.2.5
        command: redis-sentinel /data/sentinel.conf
        volumes: ["./s1:/data"]
        networks: { n: { ipv4_address: 10.9.0.21 } }
      s2:
        image: redis:7.2.5
        command: redis-sentinel /data/sentinel.conf
        volumes: ["./s2:/data"]
        networks: { n: { ipv4_address: 10.9.0.22 } }
      s3:
        image: redis:7.2.5
        command: redis-sentinel /data/sentinel.conf
        volumes: ["./s3:/data"]
        networks: { n: { ipv4_address: 10.9.0.23 } }
      app:
        image: registry.example/app:1
        environment:
          SENTINELS: s1:26379,s2:26379,s3:26379
        networks: [n]
    networks:
      n: { ipam: { config: [{ subnet: 10.9.0.0/24 }] } }
    x-sentinelsim:
      allow: { one-machine: the others are in another project }
  r1/redis.conf: &redis |
    appendonly yes
    min-replicas-to-write 1
    min-replicas-max-lag 3
  r2/redis.conf: &replica |
    appendonly yes
    min-replicas-to-write 1
    min-replicas-max-lag 3
    replicaof 10.9.0.11 6379
  r3/redis.conf: *replica
  s1/sentinel.conf: &sentinel |
    sentinel monitor m 10.9.0.11 6379 2
    sentinel down-after-milliseconds m 5000
    sentinel failover-timeout m 20000
  s2/sentinel.conf: *sentinel
  s3/sentinel.conf: *sentinel
  r1/start.sh: |
    #!/bin/sh
    exec redis-server /data/redis.conf
  app/Dockerfile: |
    FROM python:3.12
  app/requirements.txt: |
    flask
  app/app.py: |
    from redis.sentinel import Sentinel
  haproxy.cfg: |
    listen redis
      mode tcp
      bind *:6379
      option tcp-check
      tcp-check send info\ replication\r\n
      tcp-check expect string role:master
      server r1 10.9.0.11:6379 check inter 1s
      server r2 10.9.0.12:6379 check inter 1s
      server r3 10.9.0.13:6379 check inter 1s
  README.md: |
    docker compose up

rules:
  does-not-start:
    played: "r1 crashes and restarts after 30 s"
    yes: ["compose.yaml: redis-sentinel /data/sentinel.conf → redis-sentinel /data/other.conf"]
    no: ["compose.yaml: redis-sentinel /data/sentinel.conf → redis-sentinel sentinel.conf"]
  bad-directive:
    played: "r1 does not start"
    yes: ["r1/redis.conf: appendonly yes → appendonly yes # for safety"]
    no: ["r1/redis.conf: + # for safety"]
  hostname-not-resolved:
    played: "s2 and r1 crash and restart after 30 s"
    yes: ["s1/sentinel.conf: 10.9.0.11 → r1"]
    no: ["s1/sentinel.conf: 10.9.0.11 → r1", "s1/sentinel.conf: + sentinel resolve-hostnames yes"]
  sentinel-config-not-writable:
    played: "s2 and r1 crash and restart after 30 s"
    yes: ["compose.yaml: ./s1:/data → ./s1:/data:ro"]
    no: ["compose.yaml: ./r1:/data → ./r1:/data:ro"]
  folder-not-writable:
    played: "r1 does not start"
    yes:
      [
        'compose.yaml: ["./r1:/data"] → ["./r1:/data", "./log:/var/log/redis"]',
        "r1/redis.conf: + logfile /var/log/redis/redis.log",
      ]
    also:
      [
        'compose.yaml: ["./r2:/data"] → ["./r2:/data", "./store:/srv/redis"]',
        "r2/redis.conf: + dir /srv/redis",
      ]
    no:
      [
        'compose.yaml: ["./r1:/data"] → ["./r1:/data", "./log:/data/log"]',
        "r1/redis.conf: + logfile /data/log/redis.log",
      ]
  script-not-executable:
    played: "r1 does not start"
    yes: ['compose.yaml: ["./r1:/data"] → ["./r1:/data"] ¶ entrypoint: /data/start.sh']
    no: ['compose.yaml: ["./r1:/data"] → ["./r1:/data"] ¶ entrypoint: [sh, /data/start.sh]']
  master-not-found:
    played: "s2 and r1 crash and restart after 30 s"
    yes: ["s1/sentinel.conf: 10.9.0.11 → 127.0.0.1"]
    no: ["s1/sentinel.conf: 10.9.0.11 → r1", "s1/sentinel.conf: + sentinel resolve-hostnames yes"]
  no-sentinel:
    played: "r1 crashes and restarts after 30 s"
    yes: ["compose.yaml: redis-sentinel /data/sentinel.conf → redis-server --save 60 1"]
    no:
      [
        "compose.yaml: redis-sentinel /data → redis-server /data",
        "compose.yaml: sentinel.conf → sentinel.conf --sentinel",
      ]
  scaled-by-hand:
    yes:
      [
        "compose.yaml: { ipv4_address: 10.9.0.23 } → {}",
        "README.md: compose up → compose up --scale s3=2",
        "s*/sentinel.conf: 6379 2 → 6379 4",
      ]
    no: ["compose.yaml: { ipv4_address: 10.9.0.23 } → {}", "README.md: compose up → compose up --scale s3=2"]
  quorum-unreachable:
    played: "r1 crashes and restarts after 30 s"
    yes: ["s*/sentinel.conf: 6379 2 → 6379 4"]
    also: ["r2/redis.conf: - replicaof 10.9.0.11 6379", "s2/sentinel.conf: 10.9.0.11 → 10.9.0.12"]
    no: ["s*/sentinel.conf: 6379 2 → 6379 3"]
  sentinels-closed:
    played: "r1 crashes and restarts after 30 s"
    yes: ["s*/sentinel.conf: + protected-mode yes"]
    also: ["s1/sentinel.conf: + bind 127.0.0.1"]
    no: ["s*/sentinel.conf: + protected-mode yes", "s*/sentinel.conf: + requirepass secret"]
  missing-auth-pass:
    played: "r1 crashes and restarts after 30 s"
    yes: ["r*/redis.conf: + requirepass secret", "r*/redis.conf: + masterauth secret"]
    no:
      [
        "r*/redis.conf: + requirepass secret",
        "r*/redis.conf: + masterauth secret",
        "s*/sentinel.conf: + sentinel auth-pass m secret",
      ]
  no-replica:
    played: "r1 crashes and restarts after 30 s"
    yes: ["r[23]/redis.conf: - replicaof 10.9.0.11 6379"]
    no: ["r2/redis.conf: - replicaof 10.9.0.11 6379"]
  priority-zero:
    played: "r1 crashes and restarts after 30 s"
    yes: ["r[23]/redis.conf: + replica-priority 0"]
    no: ["r2/redis.conf: + replica-priority 0"]
  command-renamed:
    played: "r1 crashes and restarts after 30 s"
    yes: ["r*/redis.conf: + rename-command CONFIG hidden"]
    also: ["s*/sentinel.conf: + user default on nopass &* +@all -sentinel|is-master-down-by-addr"]
    no:
      [
        "r*/redis.conf: + rename-command CONFIG hidden",
        "s*/sentinel.conf: + sentinel rename-command m CONFIG hidden",
      ]
  tls-one-sided:
    played: "r1 crashes and restarts after 30 s"
    yes:
      - "r*/redis.conf: + port 0"
      - "r*/redis.conf: + tls-port 6379"
      - "r*/redis.conf: + tls-replication yes"
      - "r*/redis.conf: + tls-cert-file a.crt"
      - "r*/redis.conf: + tls-key-file a.key"
      - "r*/redis.conf: + tls-ca-cert-file ca.crt"
    no:
      - "r*/redis.conf: + tls-port 6380"
      - "r*/redis.conf: + tls-cert-file a.crt"
      - "r*/redis.conf: + tls-key-file a.key"
      - "r*/redis.conf: + tls-ca-cert-file ca.crt"
  rdb-format-too-new:
    played: "r1 crashes and restarts after 30 s"
    yes:
      - "compose.yaml: image: redis:7.2.5 → <<: { image: redis:7.2.5 }"
      - 'compose.yaml: ["./r2:/data"] → ["./r2:/data"] ¶ image: redis:7.4.1'
    no:
      - "compose.yaml: image: redis:7.2.5 → <<: { image: redis:7.2.5 }"
      - 'compose.yaml: ["./r2:/data"] → ["./r2:/data"] ¶ image: redis:7.2.4'
  module-loaded-twice:
    played: "r2 is promoted, then the servers restart"
    yes: ["compose.yaml: image: redis:7.2.5 → image: redis:8.2 ¶ user: redis"]
    no: ["compose.yaml: image: redis:7.2.5 → image: redis:8.2 ¶ user: redis ¶ entrypoint: []"]
  data-folder-shared:
    played: "r2 is promoted, then r3 crashes, and 10 s later r2 restarts"
    yes: ["compose.yaml: ./r2:/data → ./r3:/data"]
    no:
      [
        "compose.yaml: ./r2:/data → ./r3:/data",
        "compose.yaml: command: redis-server /data/redis.conf → command: redis-server /data/redis.conf --save '' --appendonly no",
      ]
  passwords-differ:
    played: "r1 and r2 crash and restart after 30 s"
    yes:
      [
        "r*/redis.conf: + masterauth secret",
        "r[12]/redis.conf: + requirepass secret",
        "r3/redis.conf: + requirepass other",
        "s*/sentinel.conf: + sentinel auth-pass m secret",
      ]
    no:
      [
        "r*/redis.conf: + masterauth secret",
        "r*/redis.conf: + requirepass secret",
        "s*/sentinel.conf: + sentinel auth-pass m secret",
      ]
  replica-unusable:
    played: "r1 and r2 crash and restart after 30 s"
    yes: ["r3/redis.conf: 10.9.0.11 → 10.9.0.12"]
    no: ["r3/redis.conf: + replica-announce-ip 10.9.0.13"]
  announced-hostname-rejected:
    played: "r1 and r2 crash and restart after 30 s"
    yes: ["r3/redis.conf: + replica-announce-ip r3"]
    also: ["s3/sentinel.conf: + sentinel announce-ip s3"]
    no: ["r1/redis.conf: + replica-announce-ip r1"]
  failover-test-fails:
    yes: ["r2/redis.conf: + maxclients 1", "r3/redis.conf: + maxclients 1"]
    no: ["r2/redis.conf: + maxclients 200"]
  sentinel-config-shared:
    played: "s3 and r1 crash and restart after 30 s"
    yes: ["compose.yaml: ./s2:/data → ./s1:/data"]
    no: ["compose.yaml: ./s2:/data → ./s2/:/data"]
  sentinels-announce-wrong-address:
    played: "s1 and r1 crash and restart after 30 s"
    yes: ["s*/sentinel.conf: + sentinel announce-ip 10.9.0.21"]
    no: ["s1/sentinel.conf: + sentinel announce-ip 10.9.0.21"]
  client-not-following:
    played: "r1 crashes"
    yes: ["compose.yaml: SENTINELS: s1:26379,s2:26379,s3:26379 → REDIS_URL: redis://r1:6379/0"]
    no: ["compose.yaml: SENTINELS: s1:26379,s2:26379,s3:26379 → CACHE_DRIVER: r1 ¶ REDIS_HOSTS: r1,r2"]
  master-without-masterauth:
    played: "r1 crashes and restarts after 30 s"
    yes:
      [
        "r*/redis.conf: + requirepass secret",
        "r[23]/redis.conf: + masterauth secret",
        "s*/sentinel.conf: + sentinel auth-pass m secret",
      ]
    no:
      [
        "r*/redis.conf: + requirepass secret",
        "r*/redis.conf: + masterauth secret",
        "s*/sentinel.conf: + sentinel auth-pass m secret",
      ]
  client-timeout:
    played: "the host of r1 is partitioned: r2 is promoted"
    yes: ["compose.yaml: s3:26379 → s3:26379 ¶ REDIS_SOCKET_TIMEOUT: 30"]
    no: ["compose.yaml: s3:26379 → s3:26379 ¶ REDIS_SOCKET_TIMEOUT: 2 ¶ SENTINEL_FAILOVER_TIMEOUT: 60000"]
  client-defaults:
    played: "the host of r1 goes down: r2 is promoted"
    yes: ["compose.yaml: image: registry.example/app:1 → build: ./app", "app/requirements.txt: flask → redis"]
    no:
      [
        "compose.yaml: image: registry.example/app:1 → build: ./app",
        "app/requirements.txt: flask → redis==5.2.1",
        "app/app.py: + Sentinel(hosts, socket_timeout=1)",
      ]
  data-loss-on-restart:
    played: "r1 crashes and restarts after 500 ms"
    yes: ["r*/redis.conf: - appendonly yes"]
    no: ["r3/redis.conf: appendonly yes → replica-priority 0"]
  replicas-on-one-machine:
    played: "r2 and r3 crash and restart after 30 s"
    yes: ["compose.yaml: allow: → hosts: { a: [r2, r3] } ¶ allow:"]
    no: ["compose.yaml: allow: → hosts: { a: [r2, r3] } ¶ allow:", "r*/redis.conf: - min-replicas-to-write 1"]
  memory-limit:
    played: "r1, r2 and r3 crash and restart after 30 s"
    yes: ["compose.yaml: restart: unless-stopped → restart: unless-stopped ¶ mem_limit: 256m"]
    also: ["r*/redis.conf: + maxmemory 100mb", "r*/redis.conf: + maxmemory-policy allkeys-lru"]
    no:
      [
        "compose.yaml: restart: unless-stopped → restart: unless-stopped ¶ mem_limit: 256m",
        "r*/redis.conf: + maxmemory 160mb",
      ]
  setting-without-effect:
    yes: ['compose.yaml: volumes: ["./s1:/data"] → volumes: ["./s1:/data"] ¶ environment: { QUORUM: 3 }']
    no: ['compose.yaml: volumes: ["./s1:/data"] → volumes: ["./s1:/data"] ¶ environment: { TZ: UTC }']
  roles-outdated:
    yes: ["s*/sentinel.conf: 10.9.0.11 6379 2 → 10.9.0.12 6379 2 ¶ sentinel known-replica m 10.9.0.11 6379"]
    no: ["s*/sentinel.conf: 10.9.0.11 6379 2 → 10.9.0.11 6379 2 ¶ sentinel known-replica m 10.9.0.12 6379"]
  proxy-stops-writes:
    yes:
      - &proxy "compose.yaml: image: registry.example/app:1 → image: haproxy:2.8 ¶ volumes: [./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg]"
      - "haproxy.cfg: :6379 check → :6380 check"
    no: [*proxy]
  slower-than-promised:
    played: "r1 crashes"
    yes: ["compose.yaml: allow: → promise: 5s ¶ allow:"]
    no: ["compose.yaml: allow: → promise: 8s ¶ allow:"]
  slow-detection:
    played: "r1 crashes"
    yes: ["s*/sentinel.conf: - sentinel down-after-milliseconds m 5000"]
    no: ["s*/sentinel.conf: m 5000 → m 19999"]
  quorum-needs-all:
    played: "s1 and r1 crash and restart after 30 s"
    yes: ["s*/sentinel.conf: 6379 2 → 6379 3"]
    no: ["s1/sentinel.conf: 6379 2 → 6379 1"]
  name-vanishes:
    played: "with DNS lookups that fail after 1 s, r1 crashes and restarts after 30 s"
    yes: ["s*/sentinel.conf: 10.9.0.11 → r1", "s*/sentinel.conf: + sentinel resolve-hostnames yes"]
    no:
      [
        "s*/sentinel.conf: 10.9.0.11 → r1",
        "s*/sentinel.conf: + sentinel resolve-hostnames yes",
        'compose.yaml: command: redis-sentinel /data/sentinel.conf → command: redis-sentinel /data/sentinel.conf ¶ extra_hosts: ["r1:10.9.0.11"]',
      ]
  address-not-fixed:
    played: "r1 restarts with another IP"
    yes:
      [
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.11 } } → networks: [n]",
        "?*/*.conf: 10.9.0.11 → 10.9.0.2",
      ]
    no: ["compose.yaml: 10.9.0.11 → 10.9.0.2", "?*/*.conf: 10.9.0.11 → 10.9.0.2"]
  saved-addresses:
    played: "r2 is promoted, then all containers restart in another order"
    yes:
      [
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.12 } } → networks: [n]",
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.13 } } → networks: [n]",
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.21 } } → networks: [n]",
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.22 } } → networks: [n]",
      ]
    no:
      [
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.21 } } → networks: [n]",
        "compose.yaml: networks: { n: { ipv4_address: 10.9.0.22 } } → networks: [n]",
      ]
  roles-not-kept:
    played: "r2 is promoted and restarts 20 s later"
    yes:
      [
        "compose.yaml: redis-server /data/redis.conf → sh -c 'cp /data/redis.conf /tmp/r.conf; redis-server /tmp/r.conf'",
      ]
    also: ["compose.yaml: redis-server /data/redis.conf → redis-server --appendonly yes --replicaof r1 6379"]
    no: ["compose.yaml: redis-server /data/redis.conf → redis-server redis.conf --appendonly yes"]
  sentinel-state-lost:
    played: "r2 is promoted, then s1, s2 and s3 restart"
    yes:
      [
        "compose.yaml: ./s1:/data → ./s1/sentinel.conf:/data/sentinel.conf",
        "compose.yaml: ./s2:/data → ./s2/sentinel.conf:/data/sentinel.conf",
        "compose.yaml: ./s3:/data → ./s3/sentinel.conf:/data/sentinel.conf",
      ]
    no:
      [
        "compose.yaml: redis-sentinel /data/sentinel.conf → sh -c 'test -f /tmp/s.conf || cp /data/sentinel.conf /tmp/s.conf; redis-sentinel /tmp/s.conf'",
      ]
  healthcheck-wrong:
    yes:
      [
        'compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ healthcheck: { test: redis-cli ping }',
      ]
    no:
      [
        'compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ healthcheck: { test: redis-cli ping | grep PONG }',
      ]
  majority-on-one-machine:
    played: "r1, s1 and s2 crash and restart after 30 s"
    yes: ["compose.yaml: allow: → boxes: { a: [r1, s1, s2], b: [r2, s3] } ¶ allow:"]
    no: ["compose.yaml: allow: → boxes: { a: [r1, s1], b: [r2, s2], c: [r3, s3] } ¶ allow:"]
  no-data-volume:
    played: "r2 is promoted, then all containers are recreated"
    yes: ["r2/redis.conf: + dir /tmp"]
    no: ["r2/redis.conf: + dir /data/more"]
  min-replicas-too-high:
    played: "r2 crashes and restarts after 30 s"
    yes: ["r*/redis.conf: min-replicas-to-write 1 → min-replicas-to-write 2"]
    no: ["r*/redis.conf: min-replicas-max-lag 3 → min-replicas-max-lag 2"]
  wait-too-high:
    played: "r2 crashes and restarts after 30 s"
    yes: ["compose.yaml: allow: → wait: 2 ¶ allow:"]
    no: ["compose.yaml: allow: → wait: 1 ¶ allow:"]
  load-too-high:
    yes: ["compose.yaml: allow: → load: 2mb/s ¶ bandwidth: 1mb/s ¶ allow:"]
    no: ["compose.yaml: allow: → load: 2mb/s ¶ allow:"]
  resync-loop:
    yes: ["compose.yaml: allow: → data: 200mb ¶ load: 20mb/s ¶ loadingSpeed: 5mb/s ¶ allow:"]
    no: ["compose.yaml: allow: → data: 200mb ¶ load: 2mb/s ¶ loadingSpeed: 5mb/s ¶ allow:"]
  grace-too-short:
    yes: ["compose.yaml: allow: → data: 1gb ¶ allow:"]
    no: ["compose.yaml: allow: → data: 1gb ¶ savingSpeed: 200mb/s ¶ allow:"]
  min-replicas-master-only:
    played: "r2 is promoted, then its host, with a client on it, is partitioned for 30 s"
    yes: ["r[23]/redis.conf: - min-replicas-to-write 1"]
    no: ["r*/redis.conf: - min-replicas-to-write 1"]
  single-sentinel:
    played: "s1 and r1 crash and restart after 30 s"
    yes:
      [
        'compose.yaml: volumes: ["./s2:/data"] → volumes: ["./s2:/data"] ¶ profiles: [more]',
        'compose.yaml: volumes: ["./s3:/data"] → volumes: ["./s3:/data"] ¶ profiles: [more]',
        "s1/sentinel.conf: 6379 2 → 6379 1",
      ]
    no: ['compose.yaml: volumes: ["./s3:/data"] → volumes: ["./s3:/data"] ¶ profiles: [more]']
  single-replica:
    played: "r1 is down for 40 s, and the promoted r2 crashes 30 s into that time"
    yes: ["r3/redis.conf: - replicaof 10.9.0.11 6379"]
    no: ["r3/redis.conf: 10.9.0.11 → r1"]
  quorum-one:
    played: "only s1 cannot reach r1"
    yes: ["s*/sentinel.conf: 6379 2 → 6379 1"]
    no: ["s*/sentinel.conf: 6379 2 → 6379 3"]
  no-write-fence:
    played: "the host of r1, with a client on it, is partitioned for 30 s"
    yes: ["r*/redis.conf: - min-replicas-to-write 1"]
    no: ["r*/redis.conf: min-replicas-max-lag 3 → min-replicas-max-lag 4"]
  down-after-too-short:
    played: "r1 pauses for 2 s and r2 is promoted"
    yes: ["s*/sentinel.conf: m 5000 → m 1000"]
    no: ["s*/sentinel.conf: m 5000 → m 1001"]
  failover-timeout:
    played: "r1, r2 and r3 crash, and only r2 and r3 restart after 10 s"
    yes: ["s*/sentinel.conf: m 20000 → m 60000"]
    no: ["s*/sentinel.conf: m 20000 → m 59999"]
  settings-on-master-only:
    played: "r2 is promoted, crashes and restarts after 500 ms"
    yes: ["r[23]/redis.conf: - appendonly yes"]
    also: ["r1/redis.conf: + maxmemory 100mb"]
    no: ["r*/redis.conf: - appendonly yes"]
  open-to-network:
    played: "a client sends FLUSHALL to r1"
    yes: ['compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["6379:6379"]']
    no: ['compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["127.0.0.1:6379:6379"]']
  clients-outside-docker:
    yes: ['compose.yaml: volumes: ["./s1:/data"] → volumes: ["./s1:/data"] ¶ ports: ["26379:26379"]']
    no: ['compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["6379:6379"]']
  published-port-mismatch:
    played: "r1 and r2 crash and restart after 30 s"
    yes:
      [
        'compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["127.0.0.1:6380:6379"]',
        "r3/redis.conf: 10.9.0.11 6379 → r1 6380",
      ]
    also: ['compose.yaml: volumes: ["./r2:/data"] → volumes: ["./r2:/data"] ¶ ports: ["6380:6380"]']
    no:
      [
        'compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["127.0.0.1:6380:6379", "6379"]',
        "compose.yaml: SENTINELS: s1:26379,s2:26379,s3:26379 → REDIS_HOSTS: r1,r2,r3",
        "r3/redis.conf: 10.9.0.11 6379 → r1 6379",
      ]
  version-outdated:
    yes: ["compose.yaml: redis:7.2.5 → redis:6.0"]
    no: ["compose.yaml: redis:7.2.5 → redis:6.2"]
  version-not-pinned:
    yes: ["compose.yaml: redis:7.2.5 → redis:alpine"]
    no: ["compose.yaml: redis:7.2.5 → redis:7.2-alpine"]
  no-restart-policy:
    yes: ["compose.yaml: restart: unless-stopped → restart: 'no'"]
    no: ["compose.yaml: restart: unless-stopped → deploy: { restart_policy: { condition: any } }"]
  one-machine:
    played: "all nodes are down for 30 s"
    yes: ["compose.yaml: one-machine: the → no-restart-policy: the"]
    no: ["compose.yaml: allow: → boxes: { a: [r1, s1], b: [r2, s2], c: [r3, s3] } ¶ allow:"]
  ports-published:
    yes:
      [
        "r*/redis.conf: + requirepass secret",
        'compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["6379:6379"]',
      ]
    no:
      [
        "r*/redis.conf: + requirepass secret",
        'compose.yaml: volumes: ["./r1:/data"] → volumes: ["./r1:/data"] ¶ ports: ["127.0.0.1:6379:6379"]',
      ]
  default-password:
    yes: ["r*/redis.conf: + requirepass secret"]
    no:
      [
        'compose.yaml: redis-server /data/redis.conf → sh -c ''exec docker-entrypoint.sh redis-server /data/redis.conf --requirepass "$$(hostname)"''',
      ]
  acl-too-wide:
    yes:
      [
        "r*/redis.conf: + user app on >a ~* +@read +@write",
        "r*/redis.conf: + user all on >b ~* &* +@all",
        "s*/sentinel.conf: + sentinel auth-user m all",
        "s*/sentinel.conf: + sentinel auth-pass m b",
      ]
    no:
      [
        "r*/redis.conf: + requirepass b",
        "r*/redis.conf: + masterauth b",
        "s*/sentinel.conf: + sentinel auth-pass m b",
      ]
  names-and-addresses-mixed:
    yes: ["r2/redis.conf: 10.9.0.11 → r1"]
    no: ["r2/redis.conf: 10.9.0.11 → r1", "s*/sentinel.conf: + sentinel resolve-hostnames yes"]
  disk-limit:
    yes: ["r*/redis.conf: + auto-aof-rewrite-percentage 0"]
    no: ["r*/redis.conf: + auto-aof-rewrite-percentage 200"]
  backlog-small:
    yes: ["r1/redis.conf: + repl-backlog-size 512kb"]
    no: ["r1/redis.conf: + repl-backlog-size 1mb"]
  invisible-character:
    yes: ["r2/redis.conf: + masterauth “secret”", "r2/redis.conf: + masterauth secret\u00a0"]
    no: ["r2/redis.conf: + # a “comment” – with\u00a0anything", "r2/redis.conf: + masterauth pässword"]
  deprecated-directive:
    yes: ["r2/redis.conf: replicaof → slaveof"]
    no: ["r2/redis.conf: + # slaveof"]
  not-checked:
    yes: ["r2/redis.conf: + databases 4"]
    no: ["r2/redis.conf: + databases 16"]
  replica-monitored:
    yes: ["s1/sentinel.conf: + sentinel monitor spare 10.9.0.13 6379 1"]
    also: ["s*/sentinel.conf: 10.9.0.11 6379 2 → 10.9.0.12 6379 2 ¶ sentinel known-replica m 10.9.0.11 7000"]
    no:
      [
        "s1/sentinel.conf: + sentinel monitor spare 10.9.0.13 6379 1",
        "r3/redis.conf: - replicaof 10.9.0.11 6379",
      ]
  replica-listed-twice:
    yes:
      - "compose.yaml: redis:7.2.5 → valkey/valkey:8.1.1"
      - "compose.yaml: redis-server /data/redis.conf → redis-server /data/redis.conf --dual-channel-replication-enabled yes"
      - "r2/redis.conf: + replica-announce-ip r2"
      - "s1/sentinel.conf: + sentinel resolve-hostnames yes"
      - "s1/sentinel.conf: + sentinel announce-hostnames yes"
    no:
      - "compose.yaml: redis:7.2.5 → valkey/valkey:8.1.1"
      - "compose.yaml: redis-server /data/redis.conf → redis-server /data/redis.conf --dual-channel-replication-enabled yes"
      - "r2/redis.conf: + replica-announce-ip 10.9.0.12"
  old-down-reports-count:
    yes: ["compose.yaml: redis:7.2.5 → valkey/valkey:9.1.0"]
    no: ["compose.yaml: redis:7.2.5 → valkey/valkey:9.1.4"]
