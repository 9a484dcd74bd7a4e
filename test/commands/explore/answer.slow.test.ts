/** The headline of a study answers its question, and the answer tells what the table shows. */
import { describe, expect, test } from 'vitest';
import { faultStudyPage } from '../../../src/commands/explore/faults/report/page.ts';
import { faultStudyMarkdown, faultStudyText } from '../../../src/commands/explore/faults/report/text.ts';
import { unequalPassesOf } from '../../../src/commands/explore/faults/unequalPasses.ts';
import { goalMarkdown, goalReportText } from '../../../src/commands/explore/goal/report.ts';
import { studyMarkdown } from '../../../src/commands/explore/yearly/report/markdown.ts';
import { studyPage } from '../../../src/commands/explore/yearly/report/studyPage.ts';
import { studyText } from '../../../src/commands/explore/yearly/report/text.ts';
import { splitCommandLine } from '../../../src/input/compose/parser/commandLine.ts';
import { studyOf } from '../../../src/study.ts';
import { lazy } from '../../../src/util/memoize.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { unwrapped } from '../../diagnosis/screenRows.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { answerWith, variantAt } from './yearly/report/answerFixtures.ts';

const paint = createPaint(false);
const explored = async (line) =>
  JSON.parse((await runCli(splitCommandLine(`explore ${line} --workers 1 --json`).words)).out);
const textOfPage = (page) =>
  page
    .split('</h1>')[1]
    .replace(/<h2>/g, '\0')
    .replace(/<[^>]+>/g, '')
    .replace(/\s+/g, ' ');

/** What each format has above its table, and what follows. */
function formatsOf(screen, markdown, page) {
  return [screen.split('\n\n'), markdown.split('\n\n'), textOfPage(page).split('\0')].map(
    ([head, ...rest]) => ({ head: unwrapped(head), rest: unwrapped(rest.join(' ')) }),
  );
}
const faultFormatsOf = (answer) =>
  formatsOf(faultStudyText(answer, paint, 30), faultStudyMarkdown(answer), faultStudyPage(answer));

/** Three servers without config files, and an application that lists ioredis. */
function project(options = '') {
  const service = (name, host, rest) => `  ${name}:
    image: redis:7.2
    restart: always
    networks: { net: { ipv4_address: 172.29.4.${host} } }
    ${rest}\n`;
  const servers = [1, 2, 3].map((index) =>
    service(
      `kv-${index}`,
      10 + index,
      `volumes: ["./data-${index}:/data"]\n    command: redis-server --appendonly yes${index === 1 ? '' : ' --replicaof 172.29.4.11 6379'}`,
    ),
  );
  const sentinels = [1, 2, 3].map((index) =>
    service(
      `s-${index}`,
      20 + index,
      `volumes: ["./s-${index}:/conf"]\n    command: redis-sentinel /conf/sentinel.conf`,
    ),
  );
  const conf = 'sentinel monitor m 172.29.4.11 6379 2\nsentinel down-after-milliseconds m 5000\n';
  return writeFiles({
    'compose.yaml': `services:\n${[...servers, ...sentinels].join('')}  web:
    build: ./web
    environment: { REDIS_SENTINELS: "s-1:26379,s-2:26379,s-3:26379" }
    networks: [net]
networks: { net: { ipam: { config: [{ subnet: 172.29.4.0/24 }] } } }
${options && `x-sentinelsim: { clientOptions: { web: ${options} } }`}\n`,
    ...Object.fromEntries([1, 2, 3].map((index) => [`s-${index}/sentinel.conf`, conf])),
    'web/Dockerfile': 'FROM node:22\n',
    'web/package.json': '{ "dependencies": { "ioredis": "^5.4.0" } }',
  });
}

describe('remarks', () => {
  const restart = lazy(() =>
    explored(`${project()} --vary appendonly=yes,no --fault "restart @master" --runs 1`),
  );

  test('those on a library, the files and a variant follow the table, whole and with their advice', async () => {
    const answer = await restart();
    const library = answer.knownFailures.find(({ source }) => source === 'library');
    const ofVariant = answer.knownFailures.find(({ code }) => code === 'data-loss-on-restart');
    for (const { head, rest } of faultFormatsOf(answer)) {
      expect(head).toMatch(/WARN is for problems with appendonly no, the client ioredis 5 and the files/);
      expect(head).not.toMatch(/host is down|data-loss-on-restart/);
      expect(rest).toContain(`${library.text} Fix: ${library.fix}`);
      expect(rest).toContain(ofVariant.text);
    }
  });

  test('a comparison without thresholds prints no WARN for the files and the library alone', async () => {
    const answer = await restart();
    const knownFailures = answer.knownFailures.filter(({ code }) => code !== 'data-loss-on-restart');
    for (const { head } of faultFormatsOf({ ...answer, knownFailures }))
      expect(head).not.toMatch(/WARN|ioredis/);
    for (const { head } of faultFormatsOf({ ...answer, knownFailures, warnsOfRuns: true }))
      expect(head.match(/WARN/g)).toHaveLength(1);
  });

  test('the WARN of a year has its reason in every format', () => {
    const knownFailures = [
      { source: 'check', code: 'a', allow: 'a', text: 'A <b> is wrong.', isOfFiles: true },
    ] as const;
    const variants = [0, 1].map((index) => variantAt(index, 2000));
    const answer = { ...answerWith(variants), recommended: null, verdict: 'WARN', knownFailures } as const;
    const page = studyPage(answer);
    expect(page).not.toContain('A <b>');
    for (const { head, rest } of formatsOf(studyText(answer, paint), studyMarkdown(answer), page)) {
      expect(head).toMatch(/WARN.*WARN is for a problem with the files/);
      expect(rest).toContain('is wrong.');
    }
  });

  test('a failed operation that is the answer is printed once', async () => {
    const text = 'Not all nodes rejoin.';
    const { setup } = await restart();
    const goal = {
      ...{
        verdict: 'FAIL',
        sentences: [text],
        edits: [],
        costs: [],
        checks: [],
        runs: 1,
        command: '',
        setup,
      },
      knownFailures: [{ source: 'run', code: 'survives-restarts', text, required: 'failed' }],
    } as never;
    for (const report of [goalReportText(goal, paint, 30), goalMarkdown(goal)])
      expect(report.split(text)).toHaveLength(2);
  });
});

describe('a value that passes but is clearly worse', () => {
  const range = lazy(() =>
    explored(
      'example:basic --vary down-after-milliseconds=1s..3s --fault "crash @master" --require "failover" --runs 40',
    ),
  );

  test('is named above the table, and keeps its row on a short screen', async () => {
    const answer = await range();
    const [worst] = answer.variants.toSorted((a, b) => b.figures[0].value - a.figures[0].value);
    expect(answer.ranges).toMatchObject([{ min: 1000, max: 3000 }]);
    expect(worst.figures[0].value).toBeGreaterThan(10_000);
    for (const { head } of faultFormatsOf(answer))
      expect(head).toMatch(new RegExp(`worst run .* at ${worst.name}`));
    expect(faultStudyText(answer, paint, 16)).toContain(`✓ ${worst.name} `);
  });

  test.each([
    ['lost writes without a threshold', [2400, 110], [4400, 0], ['count']],
    ['a long outage', [68_000, 0], [6400, 0], ['ms']],
    ['both', [68_000, 50], [6400, 0], ['count', 'ms']],
    ['not the writes in flight, or the timers', [5000, 3], [2000, 0], []],
    ['not a small share', [70_000, 120], [60_000, 100], []],
    ['not an unknown loss', [5000, 100], [5000, null], []],
  ])('%s', async (_, high, low, units) => {
    const [template] = (await range()).variants;
    const [worse, better] = [high, low].map((values) => ({
      ...template,
      figures: template.figures.map((each, index) => ({ ...each, value: values[index] })),
    }));
    expect(unequalPassesOf([better, worse]).map(({ worst }) => [worst.unit, worst.variant])).toEqual(
      units.map((unit) => [unit, worse]),
    );
    expect(unequalPassesOf([better, { ...worse, verdict: 'FAIL' }])).toEqual([]);
  });

  test('is not hidden by a variant that fails', async () => {
    const { sentences } = await explored(
      'example:basic --vary down-after-milliseconds=2s,15s,30s --fault "crash @master" --require "downtime within 20s" --runs 1',
    );
    expect(sentences[1]).toMatch(/with down-after-milliseconds 15 s, and \S+ s with 2 s\.$/);
  });
});

test.each([
  ['redis-3.replica-priority=10,200', /redis-3 with \S+ 10[;,.].*redis-2 with .*200/],
  ['redis-3.replica-priority=10..200', /redis-3 at .*from 10 .*redis-2 at .*200/],
  ['down-after-milliseconds=2s,9s', undefined],
])('the promoted replica with %s', async (values, wanted) => {
  const { sentences } = await explored(`example:basic --vary ${values} --fault "crash @master" --runs 6`);
  const told = sentences.slice(0, 2).filter((text) => text.includes('promoted'));
  expect(told).toEqual(wanted ? [expect.stringMatching(wanted)] : []);
});

describe('the current client has the options of the files', () => {
  const stated = { failoverDetector: true, commandTimeout: 2000 };
  const folder = lazy(() => project(JSON.stringify(stated)));

  test.each([
    '--vary commandTimeout=1000,2000',
    '--client ioredis --vary socketTimeout=1000',
    '--client ioredis --client node-redis',
    '--client ioredis --vary down-after-milliseconds=1s,2s',
  ])('with %s', async (flags) => {
    const { variants } = await explored(`${folder()} ${flags} --fault "pause @master for 30s" --runs 1`);
    const current = variants.filter(({ isCurrent }) => isCurrent);
    expect(current).toMatchObject([{ command: expect.stringContaining(JSON.stringify(stated)) }]);
    // With its default options, ioredis waits until the pause ends.
    expect(current[0].figures[0].value).toBeLessThan(15_000);
  });

  test('and its bare name in a list is told from it', async () => {
    const flags = '--client ioredis --client node-redis --fault "pause @master for 30s" --runs 1';
    const { variants } = await explored(`${folder()} ${flags}`);
    expect(variants.map(({ name }) => name)).toContain('client ioredis (default options)');
  });

  test('in a year', () => {
    const { variants } = studyOf(folder(), { vary: { client: ['ioredis', 'node-redis'] } });
    const optionsOf = ({ scenario, isCurrent }) => [isCurrent, scenario.clients[0].library.options];
    expect(variants.map(optionsOf)).toEqual([
      [false, {}],
      [false, {}],
      [true, stated],
    ]);
  });
});

test('a replica that only one variant has is no difference in the promotion', async () => {
  const result = await explored('example:basic --vary replicas=2,5 --fault "crash @master" --runs 12');
  expect(JSON.stringify(result)).not.toContain('promoted replica differs');
});
