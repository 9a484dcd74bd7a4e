/** Tests how chmod and chown in a Dockerfile decide whether Redis may rewrite its config file. */
import { expect, test } from 'vitest';
import { rolesNotKept } from '../../src/lint/rules/rolesNotKept.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../support/inputFiles.ts';

const COMPOSE = `
services:
  r1: { build: ., command: redis-server /conf/main.conf }
  r2: { build: ., command: redis-server /conf/copy.conf }
  s1: { image: "redis:7.2", command: redis-sentinel /data/sentinel.conf, volumes: [./watch:/data] }
`;

const messagesAfter = (step: string) =>
  rolesNotKept
    .find(
      loadLintContext(
        writeFiles({
          'compose.yaml': COMPOSE,
          Dockerfile: `FROM redis:7.2\nCOPY conf /conf\n${step}\n`,
          'conf/main.conf': 'appendonly yes\n',
          'conf/copy.conf': 'replicaof r1 6379\n',
          'watch/sentinel.conf': 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1\n',
        }),
        {},
      ),
    )
    .map(({ message }) => message);

test.each([
  ['', 1],
  ['RUN chmod -R 755 /conf', 1],
  ['RUN chmod +x /conf/main.conf', 1],
  ['RUN chmod -R 777 /conf', 0],
  ['RUN chmod -R a+rwX /conf', 0],
  ['RUN chown -R redis /conf', 0],
])('after "%s", roles-not-kept has %i finding(s)', (step, count) => {
  expect(messagesAfter(step)).toHaveLength(count);
});
