import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { formatDiagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { composeProject } from '../../platforms/runtime/clusters.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';
import { storedFormsOf } from './storedForms.ts';

/** Each `§` becomes a password of its line, and `¤` starts the name of a variable, or reads it after `$`. */
const LINES = String.raw`¤_PASSWORD=§; echo "app:$¤_PASSWORD" >> f; [ "$¤_PASSWORD" = § ] || exit 1
export A=1 ¤_SECRET="§" B=2; echo $¤_SECRET >> f
readonly ¤_TOKEN='§ and §x'; echo $¤_TOKEN >> f
¤PASS='§$1;(a&b)/%'; echo $¤PASS >> f
¤_PW="§\$\"x"; echo $¤_PW >> f
¤_PW='§'\''s'"§"; echo $¤_PW >> f
¤_SECRET_KEY=§ && echo $¤_SECRET_KEY >> f
¤_PASSWORD="$\{UNSET:-$\{OTHER:-§}}"; echo $¤_PASSWORD >> f
: "$\{¤_PASSWORD:=§}"; echo $¤_PASSWORD >> f
¤_PASSWORD="§-$HOSTNAME"; echo $¤_PASSWORD >> f
¤_PASSWORD=$(echo §); echo $¤_PASSWORD >> f
¤=§; ¤_TOKEN=$¤; echo $¤_TOKEN >> f
¤() { local token=§; echo $token >> f; }; ¤
¤=postgres://app:§@db/main; echo $¤ | cut -d: -f3 >> f
echo "machine db login app password §" >> f
¤_PW=§-secret-24; ¤_TOKEN='$§.*X1'; echo $¤_PW $¤_TOKEN >> f
¤_PASSWORD_PROD=§; case $¤_PASSWORD_PROD in¶x) exit 1;;¶§|y) ;;¶*) exit 1;; esac
¤_PASSWORD=-§; ¤_PW="§%s77"; echo "a $¤_PASSWORD $¤_PW" >> f
¤_PASSWORD='§.*77'; ¤_PW="§\$(77"; ¤_TOKEN=/§+Ab; echo "$¤_PASSWORD $¤_PW $¤_TOKEN" >> f
¤_AUTH=§; [ $¤_AUTH = § ] || exit 1
if false; then redis-cli -a '§.*7' ping; fi
echo § > password.txt
echo "db:5432:*:app:§" | tee .pgpass
printf 'user=%s\npassword=%s\nhost=db\n' app § >> f
echo "{\"token\": \"§\", \"a\": 1}" >> f
cat >> f <<E¶[default]¶secret_access_key = §¶E
cat >> f <<'E'¶password = §$x§¶E
sh -c '¤_PW=§; echo $¤_PW >> f'
if false; then redis-cli -a § ping; echo §; fi
if false; then redis-server --requirepass '§(1)'; fi
if false; then ¤=§; redis-server --masterauth "$¤"; fi
if false; then redis-cli ACL SETUSER app on '>§'; echo §; fi
if false; then redis-cli -u redis://:§@r1 ping; echo §; fi
if false; then echo "sentinel auth-pass m §" >> f; echo §; fi
if false; then sed -i 's/^requirepass .*/requirepass §/' f; fi
if false; then sed -i 's/__PASSWORD__/§/' f; fi`
  .replaceAll('$\\{', '${')
  .split('\n');

const START = 'exec redis-server --replicaof r1 6379\n';
const restartOf = (action) => ({ 's.yaml': `deployment: .\nduration: 20s\ntimeline: [${action}]` });
const withServer = (command, files) =>
  composeProject(
    { r3: { image: 'redis:7.0', command } },
    { ...files, ...restartOf('{ at: 1s, kill: r3 }, { at: 2s, start: r3 }') },
  );
const PLACES = {
  'a mounted file': (script) => withServer('sh /in/start.sh', { 'in/start.sh': script + START }),
  'a sourced file': (script) =>
    withServer('sh /in/start.sh', { 'in/start.sh': `. /in/vars\n${START}`, 'in/vars': script }),
  'a command': (script) => withServer(['sh', '-c', (script + START).replaceAll('$', '$$$$')]),
  'a ConfigMap': (script) =>
    writeFiles({
      'redis.yaml': readFileSync('examples/kubernetes/redis.yaml', 'utf8').replace(
        'server.sh: |\n',
        (line) => line + script.replace(/^(?=.)/gm, '    '),
      ),
      ...restartOf('{ at: 1s, kill: "@master" }'),
    }),
};

function load(place, script) {
  return prepare(join(PLACES[place](script), 's.yaml'));
}

test.each(Object.keys(PLACES).flatMap((place) => ['tulip#', 'Tulip-Field#-71'].map((form) => [place, form])))(
  'passwords in %s, of the form %s, are not stored, and the stored run is the same',
  (place, form) => {
    const lines = LINES.map((line, index) =>
      line
        .replaceAll('§', form.replace('#', 'aeiou'[index % 5] + 'bdklmnrs'[Math.floor(index / 5)]))
        .replaceAll('¤', `V${index}`)
        .replaceAll('¶', '\n'),
    );
    const prepared = load(place, `${lines.join('\n')}\n`);
    const { events } = simulate(prepared, 1).document;
    const { text, replayed } = storedFormsOf(prepared);
    expect(text.match(/.{0,30}tulip.{0,12}/gi)).toBeNull();
    expect(simulate(replayed(), 1).document.events).toEqual(events);
  },
);

test('a password that looks like a setting is not stored', () => {
  const settings = 'SECRET_HOST=r1; SECRET_PORT=6379; USE_PASSWORD=1; SECRET_ROLE=replica';
  const script = `${settings}
[ $SECRET_ROLE = replica ] && [ $USE_PASSWORD = 1 ] || exit 1
A_PASSWORD=x7q; B_PASSWORD=47113; C_PASSWORD='$ecret7'; D_PASSWORD=@tulip@; E_PASSWORD='!#%^'
echo "a $A_PASSWORD $B_PASSWORD $D_PASSWORD $E_PASSWORD" > f; echo $C_PASSWORD > g
F_PASSWORD=cluster; [ -n "$F_PASSWORD" ] || redis-cli -a "$F_PASSWORD" ping
G_PASSWORD=tulip-field-of-1971; echo "login $G_PASSWORD/app" >> f; [ \${#G_PASSWORD} -ge 16 ] || exit 1
exec redis-server --replicaof $SECRET_HOST $SECRET_PORT
`;
  const prepared = load('a mounted file', script);
  const { text, replayed } = storedFormsOf(prepared);
  expect(text.match(/x7q|47113|ecret7|tulip|!#%|=cluster/g)).toBeNull();
  expect(simulate(replayed(), 1).document.events).toEqual(simulate(prepared, 1).document.events);
});

test.each(Object.keys(PLACES))('a diagnostic lacks the password that %s prints', (place) => {
  const diagnostics = diagnosticsOf(() =>
    load(place, 'DBPASS=tulip-field-71; A_PASSWORD=x7q; echo "gave up: $DBPASS $A_PASSWORD"; exit 1\n'),
  );
  const text = diagnostics.map(formatDiagnostic).join();
  expect(text).not.toMatch(/tulip|x7q/);
});

test.each([
  'REDIS_AUTH=Tulip-Field-71; echo $REDIS_AUTH | tr -d " " > f',
  'DB_PASSWORD_APP_USER=tulipfield; echo a | sed "s/a/b $DB_PASSWORD_APP_USER/g" > f',
  'DB_PASSWORD=tulip-field7; echo a | sed "s/login $DB_PASSWORD/login x/" > f',
  'DB_PASSWORD=tulip-field7; echo a | sed "/login/s/x/$DB_PASSWORD/" > f',
  'DB_PASSWORD=tulip-field7; [ "$DB_PASSWORD" -eq "" ] || true',
  'SECRET_NAME=tulipfield; echo $SECRET_NAME | grep "[^t-z]" > f',
  'DB_PASS_PROD=Tulip-Field-71; case $DB_PASS_PROD in "") exit 1;; esac',
])('the password of %s is not stored', (script) =>
  expect(storedFormsOf(load('a mounted file', `${script}\n`)).text.match(/tulip/i)?.[0]).toBeUndefined(),
);

test.each([...' ;&|<>$', '$Tulipname!', '&Tulipname.'])(
  'a password that the shell splits at "%s" is in no output',
  async (sign) => {
    const server = (command) => ({ image: 'redis:7.0', command });
    const replica = 'redis-server --replicaof r1 6379 --masterauth';
    const project = composeProject(
      {
        r2: server(`${replica} "$DB_PASSWORD"`),
        r3: server(`sh -c "${replica} $DB_PASSWORD"`),
      },
      {
        '.env': `DB_PASSWORD='Tuliphead${sign}Tuliptail'\n`,
        ...restartOf('{ at: 1s, kill: r3 }, { at: 2s, start: r3 }'),
      },
    );
    for (const args of [
      ['check', '.', '--verbose'],
      ['run', 's.yaml', '--json'],
    ]) {
      const { out, err } = await runCli(args, { cwd: project });
      expect(out + err).toMatch(/r3|masterauth/);
      expect((out + err).match(/.{0,80}tulip.{0,12}/gi)).toBeNull();
    }
  },
);

test.each([...';>$'])(
  'a password that only one node splits at "%s" is split in the stored run too',
  (sign) => {
    const login = '--requirepass "$DB_PASSWORD" --masterauth "$DB_PASSWORD"';
    const project = composeProject(
      {
        r1: { image: 'redis:7.0', command: `redis-server ${login}` },
        r3: {
          image: 'redis:7.0',
          command: 'sh -c "redis-server --replicaof r1 6379 --masterauth $DB_PASSWORD"',
        },
      },
      {
        '.env': `DB_PASSWORD='Tuliphead${sign}Tuliptail'\n`,
        ...restartOf('{ at: 1s, kill: r3 }, { at: 2s, start: r3 }'),
      },
    );
    const prepared = prepare(join(project, 's.yaml'));
    const saved = storedFormsOf(prepared).replayed();
    expect(simulate(saved, 1).document.events).toEqual(simulate(prepared, 1).document.events);
  },
);

test.each(['secret_123', 'secret-2024', 'secret-007-Bond'])(
  'the password %s is not taken for a stand-in',
  (password) => {
    const prepared = load('a mounted file', `DB_PASSWORD=${password}; echo $DB_PASSWORD > f\n`);
    expect(storedFormsOf(prepared).text).not.toContain(password);
  },
);
