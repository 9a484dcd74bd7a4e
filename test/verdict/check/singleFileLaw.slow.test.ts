/** A finding that a rule makes from one file alone is also made when only that file is given. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { confKindOf } from '../../../src/input/conf/singleConfFile.ts';
import { FILE_RULES } from '../../../src/lint/allRules.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { checkSingleFile } from '../../../src/verdict/check/singleFile.ts';
import { RULE_TABLE, withChanges } from '../../lint/ruleTable.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { shareOf } from '../../support/share.ts';

/** The rules that can point at a config file for a reason that lies outside it. Any other rule must be settled by the file. */
const NEEDS = {
  'the number of nodes':
    'single-sentinel quorum-one quorum-needs-all quorum-unreachable min-replicas-too-high',
  'the addresses of the nodes':
    'master-not-found replica-monitored replica-unusable sentinels-announce-wrong-address roles-outdated',
  'the settings of the other side':
    'missing-auth-pass passwords-differ acl-too-wide command-renamed announced-hostname-rejected names-and-addresses-mixed',
  'the settings of the other servers':
    'priority-zero min-replicas-master-only settings-on-master-only not-checked',
  'the containers': 'address-not-fixed name-vanishes saved-addresses roles-not-kept published-port-mismatch',
};
const NEEDS_OTHER_FILES = Object.values(NEEDS).flatMap((ids) => ids.split(' '));

/** The findings at a line of a config file, and whether that file alone gives one of the same rule. */
function findingsAtFiles(path) {
  const context = loadLintContext(path, {});
  return FILE_RULES.flatMap((rule) =>
    rule.find(context).flatMap(({ at, message }) => {
      const kind = at.file.endsWith('.conf') ? confKindOf(at.file) : null;
      if (kind === null) return [];
      const { found } = checkSingleFile(at.file, kind, {});
      // A template is no config file until it is filled in, and only the image can tell whether a script exists.
      const isTemplate = /\$[{\w]|\{\{/.test(readFileSync(at.file, 'utf8'));
      const isMadeAlone = found.findings.some((each) => each.rule.id === rule.id);
      if (!isMadeAlone && (isTemplate || /script seems non existing/.test(message))) return [];
      return { rule: rule.id, message, isMadeAlone };
    }),
  );
}

function expectLaw(path) {
  const missed = findingsAtFiles(path).filter(({ isMadeAlone }) => !isMadeAlone);
  expect(missed.filter(({ rule }) => !NEEDS_OTHER_FILES.includes(rule))).toEqual([]);
}

test.for(shareOf(readdirSync('test/deployments'), 8))('the files of %s', (name, { skip }) => {
  try {
    expectLaw(`test/deployments/${name}`);
  } catch (error) {
    skip(error instanceof InputError, 'this deployment is refused');
    throw error;
  }
});

test.each(shareOf(Object.keys(RULE_TABLE.rules), 4))('the files that violate %s', (id) => {
  expectLaw(writeFiles(withChanges(RULE_TABLE.rules[id].yes)));
});

const TLS_ONLY = [
  'port 0',
  'tls-port 6379',
  'tls-cert-file c.pem',
  'tls-key-file k.pem',
  'tls-ca-cert-file a.pem',
];

test.each([
  ['command-renamed', 'r2/redis.conf', ['rename-command CONFIG ""']],
  ['tls-one-sided', 'r2/redis.conf', TLS_ONLY],
  ['replica-unusable', 'r2/redis.conf', ['protected-mode yes']],
  ['sentinels-closed', 's1/sentinel.conf', ['protected-mode yes']],
  ['sentinels-announce-wrong-address', 's1/sentinel.conf', ['sentinel announce-ip 0.0.0.0']],
  [
    'replica-monitored',
    's1/sentinel.conf',
    ['sentinel known-replica m 10.9.0.13 6379', 'sentinel monitor spare 10.9.0.13 6379 2'],
  ],
])('one file settles this case of %s', (rule, file, lines) => {
  const folder = writeFiles(withChanges(lines.map((line) => `${file}: + ${line}`)));
  const ofRule = findingsAtFiles(folder).filter((each) => each.rule === rule);
  expect(ofRule.map(({ isMadeAlone }) => isMadeAlone)).toContain(true);
});
