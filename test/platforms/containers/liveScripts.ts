/** Drives a container's command against scripted surroundings. */
import { posix } from 'node:path';
import { nextScriptStep } from '../../../src/platforms/containers/nextScriptStep.ts';

const AT = { file: 'pod.yaml', line: 1, column: 1 };

export function containerOf(overrides = {}) {
  return {
    name: 'r-0/redis',
    machine: 'r-0',
    hostname: 'r-0',
    image: 'redis:7.2',
    files: {},
    installed: '',
    command: [],
    environment: {},
    workingFolder: '/data',
    isRoot: true,
    mounts: [
      { volume: 'data', target: '/data', subPath: '', readOnly: false, at: AT },
      { volume: 'scripts', target: '/scripts', subPath: '', readOnly: true, at: AT },
    ],
    nodes: [],
    at: AT,
    ...overrides,
  };
}

export const bulk = (text) => ({ kind: 'bulk', text });
export const replies = (...all) => ({ kind: 'replies', replies: all, failure: null });
export const failure = (why) => ({ kind: 'replies', replies: [], failure: why });

/**
 * Runs a command to its end, or to a request that is never answered. `answer` may answer any step; files, names
 * and sleeps have defaults. `waits` lists the requests other than those for files.
 */
export function runLive(
  words,
  { container = {}, files = {}, isMain = true, answer = () => undefined, next = nextScriptStep } = {},
) {
  const start = { container: containerOf(container), words, isMain };
  const stored = new Map(
    Object.entries(files).map(([path, text]) => [
      path,
      { kind: 'file', text, executable: true, origin: null },
    ]),
  );
  const below = (folder) => [...stored.keys()].filter((path) => path.startsWith(`${folder}/`));
  const run = { waits: [], log: '', nowUs: 0, stored, last: null };
  const byDefault = (request) => {
    const { path } = request;
    switch (request.do) {
      case 'read':
        return {
          kind: 'entry',
          entry: stored.get(path) ?? (below(path).length > 0 ? { kind: 'folder', isNew: false } : null),
        };
      case 'list':
        return { kind: 'names', names: below(path).map((each) => posix.relative(path, each).split('/')[0]) };
      case 'write':
        if (request.entry.kind === 'gone') for (const each of below(path)) stored.delete(each);
        stored.set(path, request.entry);
        return { kind: 'done' };
      case 'sleep':
      case 'wait-server': {
        const durationUs = request.durationUs ?? request.timeoutUs ?? Infinity;
        if (durationUs === Infinity) return null;
        run.nowUs += durationUs;
        return { kind: 'done' };
      }
      case 'query':
        run.nowUs += 5000;
        return failure('refused');
      case 'now':
        return { kind: 'time', wallUs: 1e15 + run.nowUs };
      case 'own-address':
        return { kind: 'names', names: ['10.0.0.5'] };
      case 'own-name':
        return { kind: 'names', names: ['r-0.r.default.svc.cluster.local'] };
      case 'resolve':
      case 'reverse':
        return { kind: 'names', names: [] };
      case 'serve':
        return request.as === 'background' ? { kind: 'done' } : null;
      case 'signal-server':
        return { kind: 'done' };
      default:
        return null;
    }
  };
  for (const answers = []; ; ) {
    const step = next(start, answers);
    const { request } = step;
    run.log += step.output ?? '';
    run.last = request;
    if (!/^(?:read|list|write)$/.test(request.do)) run.waits.push(request);
    const given = answer(request, step, run);
    const reply = given === undefined ? byDefault(request) : given;
    if (reply === null) return run;
    answers.push(reply);
  }
}
