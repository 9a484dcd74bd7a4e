/** Deployments with random values under harmless names, and the search for them in an output. */
import { createHash } from 'node:crypto';

const base64 = (text) => Buffer.from(text).toString('base64');
const sha256 = (text) => createHash('sha256').update(text).digest('hex');

const FORMATS = [
  (bytes) => bytes.toString('hex').slice(0, 32),
  (bytes) => bytes.toString('hex').slice(0, 40),
  (bytes) => bytes.toString('hex'),
  (bytes) => `k${bytes.toString('base64')}`,
  (bytes) => `live_${bytes.toString('base64url')}`,
  (bytes) => bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5'),
  (bytes) => String.fromCharCode(...bytes.subarray(0, 20).map((byte) => 97 + (byte % 26))),
];

/** `plant(place)` returns the same value for the same place. `leaksIn` names the places whose values a text has. */
export function planter(seed) {
  const planted = new Map();
  const plant = (place) => {
    const bytes = createHash('sha256').update(`${seed} ${place}`).digest();
    planted.set(place, FORMATS[bytes[31] % FORMATS.length](bytes));
    return planted.get(place);
  };
  const formsOf = (value) => [
    value.slice(0, 16),
    value.slice(-16),
    sha256(value),
    encodeURIComponent(value),
    Buffer.from(value).toString('hex'),
    ...[0, 1, 2].map((offset) => base64(value.slice(offset, offset + 15))),
  ];
  const leaksIn = (text) =>
    [...planted].flatMap(([place, value]) =>
      formsOf(value).some((form) => text.includes(form)) ? place : [],
    );
  return { plant, leaksIn };
}

/** The variables, settings and files that both platforms give their containers. */
function inputs(plant) {
  const variables = {
    COLOUR: plant('unused variable'),
    GREETING: plant('echoed variable'),
    ZONE_A: plant('indirect variable'),
    TWIN: plant('indirect variable'),
    BANNER: plant('template variable'),
    ENDPOINT: `https://${plant('URL')}@errors.example/1`,
    ALIAS: plant('renamed command'),
    PHRASE: base64(`${plant('password')}\n`),
    FLAGS: '--min-replicas-to-write 1 --maxmemory-policy volatile-lru',
  };
  const files = {
    unread: `${plant('unread file')}\n${plant('second line')}\n`,
    notes: `${plant('printed file')}\nowner: ${plant('line with a label')}\n`,
    'account.json': JSON.stringify({ id: plant('JSON'), port: 6379 }),
    'site.pem': `-----BEGIN PRIVATE KEY-----\n${plant('TLS key')}\nAb1=\n-----END PRIVATE KEY-----\n`,
    'site.env': `WAIT=2000\nexport SHAPE='${plant('sourced and unused')}'\nSIZE="${plant('sourced and used')}"\n`,
    'users.acl': `user default on #${sha256(plant('password'))} ~* &* +@all\nuser audit on >${plant('ACL password')} +ping\nuser old on #${sha256(plant('only a hash'))}\n`,
    'redis.conf': `# ${plant('comment')}\naclfile /in/users.acl\ntls-key-file /in/site.pem\nprotected-mode no\ndir /data\nappendonly yes\n`,
    'banner.tpl': 'Welcome to $BANNER\n',
    'common.sh': `. /in/site.env
LABEL=${plant('assignment')}
login=$(echo "$PHRASE" | base64 -d)
echo "$GREETING $SIZE $ENDPOINT" | tee /data/greeting
echo "$GREETING" | base64 > /data/encoded
cat /in/notes /in/account.json
cp /in/site.pem /data/copy
`,
    'server.sh': `. /in/common.sh
zone=A; name=ZONE_$zone
[ "\${!name}" = "$TWIN" ] && [ "$TWIN" != "$GREETING" ] || exit 1
[ "$HOSTNAME" = redis-0 ] || FLAGS="$FLAGS --replicaof $FIRST 6379"
exec redis-server /in/redis.conf --masterauth "$login" --rename-command FLUSHALL "$ALIAS" $FLAGS
`,
    'sentinel.sh': `. /in/common.sh
apt-get install -y gettext
envsubst < /in/banner.tpl > /tmp/banner
cat > /tmp/sentinel.conf <<END
sentinel resolve-hostnames yes
sentinel monitor mymaster $FIRST 6379 1
sentinel auth-pass mymaster $login
sentinel down-after-milliseconds mymaster $WAIT
sentinel failover-timeout mymaster 10000
END
exec redis-sentinel /tmp/sentinel.conf
`,
  };
  return { variables, files };
}

export function plantedCompose(plant) {
  const { variables, files } = inputs(plant);
  const service = (hostname, script) => ({
    image: 'redis:7.0',
    hostname,
    env_file: 'app.env',
    environment: { FIRST: 'redis-0', FLAVOUR: plant('environment') },
    secrets: ['motto', 'slogan'],
    volumes: ['./in:/in:ro'],
    command: ['bash', '-c', `cat /run/secrets/motto; echo $TITLE; exec bash /in/${script}`],
  });
  return {
    '.env': `TITLE=${plant('interpolated')}\nSLOGAN=${plant('secret from a variable')}\n`,
    'app.env': Object.entries(variables)
      .map(([name, value]) => `${name}=${value}\n`)
      .join(''),
    'motto.txt': `${plant('Compose secret')}\n`,
    ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`in/${name}`, text])),
    'compose.yaml': JSON.stringify(
      {
        services: {
          'redis-0': service('redis-0', 'server.sh'),
          'redis-1': service('redis-1', 'server.sh'),
          'redis-2': service('redis-2', 'server.sh'),
          sentinel: service('sentinel', 'sentinel.sh'),
        },
        secrets: { motto: { file: 'motto.txt' }, slogan: { environment: 'SLOGAN' } },
      },
      null,
      2,
    ),
  };
}

export function plantedManifests(plant) {
  const { variables, files } = inputs(plant);
  const object = (kind, name, rest) => ({
    apiVersion: kind === 'StatefulSet' ? 'apps/v1' : 'v1',
    kind,
    metadata: { name },
    ...rest,
  });
  const container = (name, command) => ({
    name,
    image: 'redis:7.0',
    command,
    envFrom: [{ secretRef: { name: 'variables' } }],
    env: [{ name: 'TITLE', value: plant('expanded in the command') }],
    volumeMounts: [
      { name: 'in', mountPath: '/in' },
      { name: 'data', mountPath: '/data' },
    ],
  });
  const ping = 'redis-cli -a "$(echo $PHRASE | base64 -d)" ping | grep PONG';
  const containers = [
    {
      ...container('redis', ['bash', '/in/server.sh', '$(TITLE)']),
      readinessProbe: { exec: { command: ['sh', '-c', ping] } },
    },
    container('sentinel', ['bash', '/in/sentinel.sh']),
    container('sidecar', ['sh', '-c', `while true; do ${ping}; echo ${plant('sidecar')}; sleep 20; done`]),
  ];
  const labels = { app: 'redis' };
  const volumes = [
    { name: 'in', secret: { secretName: 'files' } },
    { name: 'data', emptyDir: {} },
  ];
  const items = [
    object('Secret', 'variables', { stringData: { ...variables, FIRST: 'redis-0.redis' } }),
    object('Secret', 'files', {
      data: Object.fromEntries(Object.entries(files).map(([name, text]) => [name, base64(text)])),
    }),
    object('Service', 'redis', {
      spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels, ports: [{ port: 6379 }] },
    }),
    object('StatefulSet', 'redis', {
      spec: {
        serviceName: 'redis',
        replicas: 3,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers, volumes } },
      },
    }),
  ];
  return { 'redis.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2) };
}
