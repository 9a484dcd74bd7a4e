/** Every reader of files, with valid samples to mutate. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import { readRecordings } from '../../../src/addons/compare/readRecordings.ts';
import { importLogs } from '../../../src/addons/incidents/logs/importLogs.ts';
import { readLogFiles, readNamesFile } from '../../../src/addons/incidents/logs/readFiles.ts';
import { parseMarkdownRunbook } from '../../../src/addons/runbooks/parser/parseMarkdown.ts';
import { parseScriptRunbook } from '../../../src/addons/runbooks/parser/parseScript.ts';
import { readResults } from '../../../src/commands/explore/jobs/readResults.ts';
import { readStudyFile } from '../../../src/commands/explore/shared/studyFile.ts';
import { type FileView, readConfLines } from '../../../src/domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../../src/domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../../src/domain/deployment/config/sentinelConf.ts';
import { readRequirements } from '../../../src/experiment/requirements/requirements.ts';
import { explainDocument } from '../../../src/explain/explain.ts';
import { readDotEnv } from '../../../src/input/compose/parser/dotEnv.ts';
import { readRunDocument } from '../../../src/input/runResults/readRunDocument.ts';
import { embedScenario, runResultJson } from '../../../src/lab/embeddedScenario.ts';
import { loadDocumentInput } from '../../../src/lab/runResultInput.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { loadScenario, parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { readBuild } from '../../../src/platforms/containers/images/dockerfile.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { fileStart, type Problems, throwIfErrors } from '../../../src/util/parsing/problems.ts';
import { listFolder, readVerbatim, requireText } from '../../../src/util/parsing/readFiles.ts';
import * as SAMPLE from './samples.ts';

export interface Reader {
  readonly name: string;
  /** Its inputs out of a million. Slow readers get few. */
  readonly share: number;
  readonly file: string;
  readonly samples: readonly string[];
  readonly read: (file: string, problems: Problems) => unknown;
}

const LOG_OPTIONS = {
  userNames: new Map(),
  zoneMin: 0,
  offsetsMs: new Map(),
  window: () => ({ zeroMs: null, from: null, to: null, failover: null }),
};

const textOf = (file: string) => readFileSync(file, 'utf8');
const textsIn = (folder: string) => listFolder(folder).map((name) => textOf(join(folder, name)));

/** The readers. Their files, and the files that the samples refer to, are in `folder`. */
export function createReaders(folder: string): readonly Reader[] {
  const write = (name: string, text: string) => {
    writeFileSync(join(folder, name), text, { mode: 0o755 });
    return join(folder, name);
  };
  const extra = write('extra.conf', 'hz 10\n');
  const withAcl = write('acl.conf', `aclfile ${join(folder, 'users.acl')}\n`);
  write('start.sh', '');
  write('alerts.yml', SAMPLE.ALERT_RULES);
  const withScript = write(
    'script.yml',
    'services: { r1: { image: "redis:7.2", entrypoint: /start.sh, volumes: [./start.sh:/start.sh, ./extra.conf:/etc/extra.conf] } }',
  );
  const view: FileView = {
    open: (path) => readVerbatim(path.startsWith(folder) ? path : join(folder, path)),
    expand: () => [extra],
  };
  const linesOf = (file: string, problems: Problems) => readConfLines(file, fileStart(file), view, problems);
  const readRedis = (file: string, problems: Problems) =>
    applyRedisLines(defaultRedisConfig(), linesOf(file, problems), problems);
  const prepared = prepare(
    write('valid.yaml', SAMPLE.SCENARIO.replace('1m30s', '1s').concat('duration: 5s\n')),
  );
  const { scenario } = prepared;
  const simulation = new Simulation(prepared, 1);
  simulation.runTo(scenario.durationUs);
  const result = simulation.document();
  const stored = (name: string) =>
    JSON.stringify({
      ...JSON.parse(textOf(`test/compatibility/fixtures/d069b8ea/${name}`)),
      played: undefined,
    });
  const reader = (
    name: string,
    share: number,
    file: string,
    samples: string | readonly string[],
    read: Reader['read'],
  ): Reader => ({
    name,
    share,
    file: join(folder, file),
    samples: [samples].flat(),
    read,
  });
  const noSentinels = { sentinelsOptional: true } as const;
  return [
    reader('scenario', 15_000, 'scenario.yaml', SAMPLE.SCENARIO, loadScenario),
    reader('example scenario', 1_500, 'example.yaml', textsIn('examples/surprises'), (file) =>
      parseScenario(requireText(file), 'examples/surprises/x.yaml'),
    ),
    reader('Compose file', 4_000, 'compose.yaml', SAMPLE.COMPOSE, (file) =>
      loadDeployment(file, noSentinels),
    ),
    reader(
      'chart values',
      2_000,
      'values.yaml',
      textOf('test/deployments/values-of-a-chart/redis-values.yaml'),
      (file) => loadDeployment(file),
    ),
    reader('run result', 5_000, 'run.json', [stored('run.json'), stored('incident.json')], (file) =>
      explainDocument(readRunDocument(file, null).run),
    ),
    reader(
      'run result in the lab',
      1_400,
      'lab.json',
      runResultJson(result, embedScenario(prepared)),
      (file) => loadDocumentInput(file, null),
    ),
    reader('recording', 10_000, 'recording.json', JSON.stringify(result), (file) =>
      readRecordings([file], scenario),
    ),
    reader('log', 11_000, 'sentinel.log', SAMPLE.LOG, (file) =>
      importLogs(readLogFiles([file]), LOG_OPTIONS),
    ),
    reader('start script', 100, 'start.sh', SAMPLE.START_SCRIPT, () =>
      loadDeployment(withScript, noSentinels),
    ),
    reader('study', 10_000, 'study.yaml', SAMPLE.STUDY, readStudyFile),
    reader('alert rules', 15_000, 'rules.yml', SAMPLE.ALERT_RULES, (file, problems) =>
      loadAlertInputs([file], problems),
    ),
    reader('Prometheus configuration', 5_000, 'config.yml', SAMPLE.PROMETHEUS, (file, problems) =>
      loadAlertInputs([file], problems),
    ),
    reader('runbook', 10_000, 'runbook.md', SAMPLE.RUNBOOK, (file) =>
      parseMarkdownRunbook(file, requireText(file)),
    ),
    reader('runbook script', 30_000, 'runbook.sh', SAMPLE.SCRIPT, (file) =>
      parseScriptRunbook(file, requireText(file)),
    ),
    reader('names file', 40_000, 'names.yaml', SAMPLE.NAMES, readNamesFile),
    reader('requirement', 80_000, 'requirement.txt', SAMPLE.REQUIREMENTS, (file) =>
      readRequirements([textOf(file)], scenario.deployment, ['app']),
    ),
    reader('redis.conf', 80_000, 'redis.conf', SAMPLE.REDIS_CONF, readRedis),
    reader('sentinel.conf', 80_000, 'sentinel.conf', SAMPLE.SENTINEL_CONF, (file, problems) =>
      readSentinelLines(linesOf(file, problems), problems),
    ),
    reader('ACL file', 50_000, 'users.acl', SAMPLE.ACL, (_, problems) => readRedis(withAcl, problems)),
    reader('Dockerfile', 80_000, 'Dockerfile', SAMPLE.DOCKERFILE, (file, problems) =>
      readBuild(
        {
          context: folder,
          dockerfile: { file },
          args: new Map(),
          contexts: new Map(),
          target: null,
          at: fileStart(file),
        },
        problems,
      ),
    ),
    reader('.env', 270_000, 'mutated.env', SAMPLE.ENV, (file, problems) =>
      readDotEnv(file, new Map(), problems),
    ),
    reader('study part', 200_000, 'part.jsonl', SAMPLE.STUDY_PART, (file) => readResults([file])),
  ];
}

/**
 * Gives the bytes to a reader, and returns whether it accepted them.
 * @throws if the reader fails in any way other than an InputError with an error at a real position.
 */
export function feed({ file, read }: Reader, bytes: Uint8Array): boolean {
  writeFileSync(file, bytes);
  try {
    const problems: Problems = [];
    read(file, problems);
    throwIfErrors(problems);
    return true;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const { diagnostics } = error;
    const hasError = diagnostics.some(({ severity }) => severity === 'error');
    if (hasError && diagnostics.every(({ at }) => at.line >= 1 && at.column >= 1)) return false;
    throw new Error(`a refusal without an error or a position: ${error.message}`);
  }
}
