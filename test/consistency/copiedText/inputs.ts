/**
 * One input of each kind. `names` are its words that outputs may show: those of nodes, masters, hosts, users,
 * variables, volumes, images and files. A path or an address is always a name.
 */

const SENTINEL_CONF = `# Watches the shop
port 26379
sentinel monitor shop 10.0.0.1 6379 2
sentinel down-after-milliseconds shop 1000
sentinel auth-user shop watcher
sentinel auth-pass shop 'first'
sentinel sentinel-pass second
sentinel rename-command shop CONFIG other
sentinel known-replica shop 10.0.0.2 6379
`;

const REDIS_CONF = `# A replica
bind 10.0.0.2
replicaof 10.0.0.1 6379
masterauth "first"
requirepass first
appendonly yes
save 900 1
maxmemory 1gb
maxmemory-policy noeviction
client-output-buffer-limit replica 256mb 64mb 60
rename-command CONFIG other
tls-key-file-pass third
syslog-ident cache
loadmodule /usr/lib/search.so option value
user watcher on >first ~app:* &* +@all -@dangerous +config|get
`;

const CONFIG_FILES = {
  'a.conf': 'bind 10.0.0.1\nrequirepass first\nmasterauth first\naclfile users.acl\n',
  'users.acl': 'user default on >first ~* &* +@all\nuser watcher on >first ~* &* +@all\n',
  'b.conf': REDIS_CONF,
  'sentinel.conf': `bind 10.0.0.3\n${SENTINEL_CONF}`,
};

const COMPOSE = {
  'compose.yaml': `# The shop
x-base: &base
  image: redis:\${TAG:-7.2}
  restart: always
services:
  one:
    <<: *base
    command: redis-server --requirepass \${LOGIN} --maxmemory 1gb --masterauth first
    healthcheck: { test: [CMD, redis-cli, -a, first, ping], interval: 30s, retries: 3 }
    stop_grace_period: 20s
    ports: ["6379:6379"]
    mem_limit: 2g
    labels: { note: text }
    networks: { back: { ipv4_address: 10.0.0.1 } }
  two:
    image: redis:latest
    command: [redis-server, --replicaof, 10.0.0.1, "6379", --masterauth, first]
    depends_on: { one: { condition: service_healthy } }
    environment: [KEY=value]
    networks: [back]
  watch:
    <<: *base
    command: redis-sentinel /conf/sentinel.conf
    volumes: ["./conf:/conf:rw"]
    networks: [back]
  web:
    image: example/web
    command: serve --token value
    environment:
      REDIS_URL: redis://web:first@one:6379/0
      REDIS_PASSWORD: first
    networks: [back]
networks:
  back: { ipam: { config: [{ subnet: 10.0.0.0/24 }] } }
x-sentinelsim: { allow: [open-to-network] }
`,
  '.env': `# Settings\nexport LOGIN=first\nKEY="two words" # a comment\nURL='redis://$LOGIN'\n`,
  'conf/sentinel.conf': 'sentinel monitor shop 10.0.0.1 6379 1\n',
};

const SCRIPTS = {
  'compose.yaml': `services:
  one: { image: "redis:7.2", command: redis-server --requirepass first }
  two:
    build: ./image
    environment: { MASTER: one, LOGIN: first }
  watch:
    image: redis:7.2
    command:
      - sh
      - -c
      - |
        until redis-cli -h one -a first ping | grep -q PONG ; do sleep 1 ; done
        cat > /data/s.conf <<END
        sentinel resolve-hostnames yes
        sentinel monitor shop one 6379 1
        END
        exec redis-sentinel /data/s.conf
`,
  'image/Dockerfile': `FROM redis:7.2
ARG KEY=value
ENV LEVEL=notice
COPY start.sh /start.sh
RUN echo "hz 10" > /etc/base.conf
ENTRYPOINT ["sh", "/start.sh", "first"]
`,
  'image/start.sh': `#!/bin/sh
set -eu
# Sets the login
KEY=$1 ; shift
echo "starting with $KEY"
cp /etc/base.conf /tmp/redis.conf
[ -n "\${LOGIN:?missing}" ] || exit 1
case $KEY in first) : ;; *) echo "wrong key $KEY" >&2 ; exit 1 ;; esac
printf 'masterauth %s\\n' "$LOGIN" >> /tmp/redis.conf
sed -i 's/hz 10/hz 20/' /tmp/redis.conf
exec redis-server /tmp/redis.conf --loglevel $LEVEL --replicaof $MASTER 6379
`,
};

const MANIFESTS = {
  'redis.yaml': `apiVersion: v1
kind: Secret
metadata: { name: login, annotations: { note: text } }
stringData: { LOGIN: first }
data: { KEY: dmFsdWU= }
---
apiVersion: v1
kind: Service
metadata: { name: kv }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: kv }, ports: [{ port: 6379 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kv }
spec:
  serviceName: kv
  replicas: 2
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: kv } }
  template:
    metadata: { labels: { app: kv } }
    spec:
      containers:
        - name: server
          image: redis:7.2
          env: [{ name: LEVEL, value: notice }]
          envFrom: [{ secretRef: { name: login } }]
          resources: { limits: { memory: 1Gi } }
          livenessProbe: { exec: { command: [redis-cli, -a, first, ping] }, periodSeconds: 5 }
          lifecycle: { preStop: { exec: { command: [sh, -c, "echo leaving ; sleep 5"] } } }
          command:
            - sh
            - -ec
            - |
              [ $HOSTNAME = kv-0 ] || set -- --replicaof kv-0.kv 6379
              exec redis-server --requirepass $LOGIN --masterauth $LOGIN --loglevel $LEVEL "$@"
        - name: watch
          image: redis:7.2
          command: [sh, -c]
          args:
            - |
              echo sentinel resolve-hostnames yes > /data/s.conf
              echo sentinel monitor shop kv-0.kv 6379 2 >> /data/s.conf
              exec redis-sentinel /data/s.conf
`,
};

const CHART_VALUES = {
  'values.yaml': `architecture: replication
auth: { enabled: true, password: first }
commonConfiguration: |
  appendonly yes
replica:
  replicaCount: 3
  extraFlags: [--maxmemory 1gb]
  extraEnvVars: [{ name: KEY, value: text }]
  podAntiAffinityPreset: hard
sentinel: { enabled: true, masterSet: shop, downAfterMilliseconds: 4000 }
`,
};

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: kv\nversion: 1.0.0\ndescription: text\n',
  'values.yaml': 'login: first\nlevel: notice\n',
  'templates/check.yaml':
    '{{ if ne .Values.login "first" }}{{ fail (printf "wrong %s" .Values.login) }}{{ end }}\n',
  'templates/redis.yaml': MANIFESTS['redis.yaml'].replace('notice', '{{ .Values.level }}'),
};

const ANSIBLE = {
  'site.yml': `- name: Install the cache
  hosts: kv
  vars: { level: notice }
  tasks:
    - name: Write the files
      template: { src: "{{ item }}.j2", dest: "/etc/redis/{{ item }}", mode: "0640" }
      loop: [redis.conf, sentinel.conf]
      when: login != "none"
    - lineinfile: { path: /etc/redis/redis.conf, line: "masterauth first" }
    - command: redis-cli -a first config set hz 20
    - service: { name: redis, state: restarted }
`,
  hosts: '[kv]\none ansible_host=10.0.0.1 ansible_password=first\ntwo ansible_host=10.0.0.2\n',
  'group_vars/kv.yml': '# Logins\nlogin: first\n',
  'templates/redis.conf.j2': `requirepass {{ login | default("first") }}
loglevel {{ level }}
tls-key-file-pass {{ lookup("pipe", "vault read first") }}
{% if inventory_hostname != "one" %}
replicaof 10.0.0.1 6379
{% endif %}
`,
  'templates/sentinel.conf.j2':
    'sentinel monitor shop 10.0.0.1 6379 2\nsentinel auth-pass shop {{ login }}\n',
};

const PROXY = {
  'compose.yaml': `services:
  one: { image: "redis:7.2" }
  two: { image: "redis:7.2", command: redis-server --replicaof one 6379 }
  watch: { image: "redis:7.2", command: redis-sentinel /conf/s.conf, volumes: ["./conf:/conf"] }
  proxy: { image: "haproxy:2.6", volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg"] }
`,
  'conf/s.conf': 'sentinel resolve-hostnames yes\nsentinel monitor shop one 6379 1\n',
  'haproxy.cfg': `defaults
  mode tcp
  timeout connect 2s
listen front
  bind :6379
  stats auth admin:first
  balance first
  option tcp-check
  tcp-check send "AUTH first\\r\\n"
  tcp-check send info\\ replication\\r\\n
  tcp-check expect string role:master
  server one one:6379 check inter 1s on-marked-down shutdown-sessions
  server two two:6379 check inter 1s
`,
};

const BITNAMI = {
  'compose.yaml': `services:
  one:
    image: bitnami/redis:7.2
    environment: [REDIS_REPLICATION_MODE=master, REDIS_PASSWORD=first, REDIS_AOF_ENABLED=yes]
  two:
    image: bitnami/redis:7.2
    environment: [ALLOW_EMPTY_PASSWORD=yes, REDIS_REPLICATION_MODE=slave, REDIS_MASTER_HOST=one, REDIS_MASTER_PORT_NUMBER=6379]
  watch:
    image: bitnami/redis-sentinel:7.2
    environment: [REDIS_MASTER_HOST=one, REDIS_MASTER_PASSWORD=first, REDIS_SENTINEL_QUORUM=1]
`,
};

const SCENARIO = {
  'scenario.yaml': `topology:
  redis: { one: [requirepass first], two: [replicaof one 6379, masterauth first] }
  sentinels:
    watch: [sentinel resolve-hostnames yes, sentinel monitor shop one 6379 1]
clients:
  - { name: web, password: first, like: ioredis, options: { sentinelPassword: second } }
network: { latency: 1ms }
timeline:
  - { at: 1s, pause: one, for: 3s }
  - { at: 2s, command: [two, CONFIG, SET, masterauth, second] }
duration: 9s
expect: [{ failover: true }]
`,
};

const NAMES =
  'shop one two watch watcher web back kv server front proxy base redis latest None open-to-network TAG LOGIN KEY URL LEVEL MASTER';

/** `planted` are the files that get markers, if not all. */
export const INPUTS = [
  { kind: 'config files', files: CONFIG_FILES, names: 'default' },
  { kind: 'Compose', files: COMPOSE },
  { kind: 'scripts', files: SCRIPTS },
  { kind: 'Bitnami images', files: BITNAMI },
  { kind: 'HAProxy', files: PROXY, planted: ['haproxy.cfg'] },
  { kind: 'manifests', files: MANIFESTS, names: 'login app kv-0 HOSTNAME' },
  { kind: 'chart values', files: CHART_VALUES, target: 'values.yaml' },
  {
    kind: 'chart',
    files: CHART,
    planted: ['Chart.yaml', 'values.yaml', 'templates/check.yaml'],
    program: 'helm',
  },
  { kind: 'Ansible', files: ANSIBLE, names: 'login level item inventory_hostname' },
  { kind: 'scenario', files: SCENARIO, target: 'scenario.yaml' },
].map(({ names = '', ...input }) => ({ target: '.', ...input, names: `${NAMES} ${names}`.split(' ') }));
