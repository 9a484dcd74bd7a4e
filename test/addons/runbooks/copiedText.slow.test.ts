/** No format of `rehearse` has a word of the runbook, except names. `§` stands for a secret. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { rehearse } from '../../../src/addons/runbooks/rehearse.ts';
import { rehearsalHtml } from '../../../src/addons/runbooks/report/rehearsalHtml.ts';
import { rehearsalJson } from '../../../src/addons/runbooks/report/rehearsalJson.ts';
import { rehearsalMarkdown } from '../../../src/addons/runbooks/report/rehearsalMarkdown.ts';
import { rehearsalText } from '../../../src/addons/runbooks/report/rehearsalText.ts';
import { SECRETS_NOTICE } from '../../../src/domain/secrets/secretsNotice.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { manifests } from '../../platforms/runtime/clusters.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { MARKER_SHAPES, markersIn, planted } from '../../support/plantedMarkers.ts';

const SHOP = resolve('test/addons/runbooks/samples/shop');
const CLI = 'docker exec redis-master redis-cli';

const markdown = (...blocks) =>
  blocks.map((block) => `## § §\n\nUse § for §.\n\n\`\`\`sh\n# §\n${block}\n\`\`\`\n`).join('\n');

/** Each fails, so that its finding is worded. */
const FAILING = [
  `${CLI} -a § SET key §\n${CLI} GET key\n# Expected: "§"`,
  `${CLI} ECHO § # returns 1`,
  `${CLI} § § §`,
  `${CLI} CONFIG SET § §\n${CLI} CONFIG SET maxmemory-policy §\n${CLI} CONFIG § §`,
  `${CLI} ACL SETUSER app on § >§\n${CLI} ACL SETUSER app "it's §" +§`,
  `${CLI} AUTH app §\n${CLI} HELLO 3 § §\n${CLI} EXPIRE key 1 §\n${CLI} CLIENT KILL TYPE §`,
  `${CLI} EVAL "return redis.error_reply('ERR §')" 0 §\n${CLI} EVAL "§ §" 0`,
  `${CLI} --§ § PING\n${CLI} -u § PING\n${CLI} -u redis://app:§@redis-master:1 PING`,
  'docker exec sentinel-1 redis-cli -p 26379 SENTINEL SET mymaster auth-pass § § §',
  'docker exec sentinel-1 redis-cli -p 26379 SENTINEL § §',
  `${CLI} INFO | grep §`,
  `${CLI} PING; echo "ERROR: §"`,
  `${CLI} PING; echo "token:§" # token:§`,
  `${CLI} CONFIG SET proc-title-template §\n${CLI} CONFIG GET proc-title-template # proc-title-template:§`,
  `${CLI} INFO replication\n# role:§`,
  "docker exec redis-master sh -c 'echo § >&2; exit 3'",
  'docker exec redis-master "echo §"',
  'docker network connect --ip §x shop_default redis-master',
  `docker stop redis-replica-2\n${CLI} PING; echo "§ failover completed"`,
];

/** Most are skipped, so that their reason is worded. */
const OTHER_PROGRAMS = [
  `printf § | docker exec -i redis-master redis-cli -x CONFIG SET masterauth`,
  `export TOKEN=§ OTHER="§ §"\nKEY=§ ${CLI} SET key $TOKEN\n${CLI} GET key`,
  `docker exec -i -e KEY=§ --env=KEY=§ redis-master redis-cli <<EOF\nSET key §\nAUTH §\n§\nEOF`,
  'docker exec -it redis-master redis-cli\n127.0.0.1:6379> SET key §\n§\n127.0.0.1:6379> GET key\n"§"',
  'docker exec -it redis-master sh\necho § > /tmp/file\n§ §\nexit',
  `echo § > secret.txt\ncat secret.txt; ${CLI} PING; cat secret.txt`,
  'cat > redis.conf <<EOF\nrequirepass §\n§\nEOF',
  "sed -i 's|§|§|' sentinel.conf; sed --§ §",
  'curl -u admin:§ -H "Authorization: §" https://example.org/?token=§',
  'mysql -u root -p§ -e "§"; sshpass -p § ssh db "echo §"',
  'ssh db "echo §; §"; sudo § §; watch § §; timeout § §',
  'echo ok; § § §',
  `${CLI} -a <§ password> PING\n${CLI} -a your_§ PING`,
  'for word in § §; do echo "$word" <§ x>; done',
  'echo § | base64 --§; find . -§; cd §; [ § -§ § ]; trap § §; shopt -s §; set -o §; echo ${§',
  "docker exec redis-master sh -c '§ §; grep --§ §; kill §'",
  'echo § | docker secret create § -; docker secret create § §',
  'docker login -u § -p §; docker § §; docker compose § §; docker network § §; docker volume § §',
  'docker run --§ § alpine §; docker run -e KEY=§ --label § mysql:8 --password=§',
  'docker exec --§ § redis-master §; docker kill -s § redis-replica-2',
  'docker inspect --format "{{.§}} §" redis-master; docker ps --filter §',
  'systemctl § §; make KEY=§; redis-cli § --help; redis-server --requirepass §',
];

const ON_PODS = [
  'kubectl create secret generic § --from-literal=§=§ §',
  'kubectl get secret cache -o jsonpath={.data.§}; kubectl get pods -o §; kubectl get pods -l §=§',
  'kubectl get pods -o jsonpath={.§}; kubectl get pods -l "§ §"; kubectl wait --for=§ pod/cache-0',
  'kubectl wait --for=condition=ready --timeout=x§ pod/cache-0',
  'kubectl exec cache-0 -- sh -c "echo §; redis-cli -a § SET key §"',
  'kubectl --token § get pods; kubectl § §; kubectl rollout § §; kubectl patch secret cache -p §',
  'helm upgrade § § --set auth.password=§',
];

const STATEMENTS = `- [ ] § failover within 1 s §
- [x] The password is §
- [ ] §

## §

Replication is synchronous, says §.
`;

const SCRIPT = `#!/bin/bash
# § §
PASSWORD=\${1:-§}
echo "1. Log in with §"
${CLI} SET key "$PASSWORD"

echo "2. §"
[ -f /missing ] || { echo "§" >&2; exit 1; }

# §
if [ "$(${CLI} GET key)" != § ]; then echo "FAIL: §"; exit 1; fi
`;

const MAKEFILE = `TOKEN = §\n# §\ncheck: ## §\n\t${CLI} § $(TOKEN) $(§ §)\n\t@echo §; exit 1\n`;

const DOCUMENTS = [
  ['failing steps', 'a.md', markdown(...FAILING) + STATEMENTS, () => SHOP],
  ['other programs', 'a.md', markdown(...OTHER_PROGRAMS), () => SHOP],
  ['kubectl', 'a.md', markdown(...ON_PODS), () => manifests({})],
  // A report words only the first problem of a step.
  [
    'single commands',
    'a.md',
    markdown(...OTHER_PROGRAMS.slice(7).flatMap((text) => text.split('; '))),
    () => SHOP,
  ],
  [
    'single calls of kubectl',
    'a.md',
    markdown(
      ...ON_PODS.flatMap((text) => text.split('; k').map((part, index) => (index ? `k${part}` : part))),
    ),
    () => manifests({}),
  ],
  ['a script', 'a.sh', SCRIPT, () => SHOP],
  ['a Makefile', 'Makefile', MAKEFILE, () => SHOP],
];

function formatsOf(report) {
  const screen = (detail) => rehearsalText(report, { detail, nextCommand: '', paint: createPaint(false) });
  const screens = ['quiet', 'default', 'verbose'].map(screen);
  return [...screens, rehearsalJson(report), rehearsalMarkdown(report), rehearsalHtml(report)].join('\n');
}

describe.each(MARKER_SHAPES)('with a %s as the secret', (shape) => {
  test.each(DOCUMENTS)('the reports on %s have none', async (_, name, text, deployment) => {
    const folder = writeFiles({ [name]: planted(text, shape) });
    const report = await rehearse(join(folder, name), deployment(), {}, 1, [planted('§', shape)]);
    expect(report.steps).not.toEqual([]);
    expect(markersIn(formatsOf(report))).toEqual([]);
  });

  test('the transcript of piped commands has none', async () => {
    const input = planted(`export KEY=§\n${CLI} -a § SET key §\ncurl -u admin:§ db\n`, shape);
    const { out } = await runCli(['shell', SHOP], { input });
    expect(out).toContain(`${CLI} -a ****** SET key …`);
    expect(markersIn(out)).toEqual([]);
  });
});

test('a password that a step writes to a file is in the reports only with --with-secrets, which they say', async () => {
  const cwd = writeFiles({
    'a.md': `## Store it\n\n\`\`\`sh\necho plum > password.txt\n${CLI} PING\n\`\`\`\n`,
  });
  const reportsWith = async (...options) => {
    const { out } = await runCli(['rehearse', 'a.md', SHOP, '--md', '--html', 'a.html', ...options], { cwd });
    return [out, readFileSync(join(cwd, 'a.html'), 'utf8')];
  };
  for (const report of await reportsWith()) {
    expect(report).toContain(`5: ${CLI} PING`);
    expect(report).not.toMatch(/plum|Store it/);
  }
  for (const report of await reportsWith('--with-secrets')) {
    expect(report).toMatch(/Store it.*echo plum/s);
    expect(report.split('PASS')[0]).toContain(SECRETS_NOTICE);
  }
});
