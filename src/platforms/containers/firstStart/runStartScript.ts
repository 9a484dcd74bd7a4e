/** Runs a container's start script in the in-memory shell and records the servers that it starts. */

import { type Container, type StartResult, startedServerOf } from '../container.ts';
import { resolveInvocation } from '../programs.ts';
import { encodingOfScript } from '../scriptEncoding.ts';
import type { ExecResult } from '../shell/execResult.ts';
import { finishBuild } from '../shell/interpreter/finishBuild.ts';
import { launcherOf } from '../shell/interpreter/shellProcess.ts';
import { TOOLS } from '../shell/tools/toolTable.ts';
import { isDaemon, startAsMainProcess } from '../startedConfig.ts';
import { StartupHost } from './startupHost.ts';
import type { StartingContainer, StartupScheduler } from './startupScheduler.ts';

const LIMIT_EXCEEDED = /too many|increase executionLimits|maximum .* exceeded|limit exceeded/i;

/**
 * Whether the shell hit an execution limit. It then exits with status 126, like a non-executable file, and
 * may print no message.
 */
function hitExecutionLimit({ exitCode, stderr }: ExecResult): boolean {
  return (
    LIMIT_EXCEEDED.test(stderr) || (exitCode === 126 && !/permission denied|cannot execute/i.test(stderr))
  );
}

function lastOutput({ stderr, stdout }: ExecResult): string {
  const lines = `${stdout}\n${stderr}`
    .split('\n')
    .filter((line) => line.trim() !== '' && !LIMIT_EXCEEDED.test(line));
  return [...new Set(lines)]
    .slice(-2)
    .join('; ')
    .replace(/\bbash: (line \d+: )?/g, '');
}

/**
 * The program whose absence made a script exit, if the real image might have it. Emulated tools such as `nc`
 * do not count: they are left out only if the image is known to lack them.
 */
function unknownProgramOf({ exitCode, stderr }: ExecResult): { readonly unknown?: string } {
  const [, name] =
    exitCode === 127 ? (/(?<![^ -~\n])(?<![\w.+-])([\w.+-]+): command not found\s*$/.exec(stderr) ?? []) : [];
  return name === undefined || TOOLS.some(([known]) => known === name) ? {} : { unknown: name };
}

/** Starts a container whose command is a script, or whose image needs a shell for its build. */
export async function runStartScript(
  unbuilt: Container,
  state: StartingContainer,
  scheduler: StartupScheduler,
): Promise<StartResult> {
  const image = unbuilt.build.length > 0 ? await finishBuild(unbuilt) : unbuilt.files.image;
  const built: Container = { ...unbuilt, files: { ...unbuilt.files, image } };
  const step = resolveInvocation(built, built.call);
  if (step.do === 'fail') return { servers: [], failure: step.failure };
  if (step.do === 'serve') {
    const start = startAsMainProcess(startedServerOf(step.call, built.files));
    for (const server of start.servers) scheduler.addServer(state, server);
    return start;
  }
  // Search the script for installed packages too, since it may install some itself.
  const container: Container = { ...built, installed: `${built.installed}\n${step.text}` };
  scheduler.resetForRun(state);
  const host = new StartupHost(container, state, scheduler);
  const exit = await host.finish(launcherOf(host, true).runStep(step, container.call));
  const result = resultOf(exit, host, state, step.text);
  return host.skipped.size === 0 ? result : { ...result, skipped: [...host.skipped.values()] };
}

/** `exit` is null if the script never ends. */
function resultOf(
  exit: ExecResult | null,
  host: StartupHost,
  state: StartingContainer,
  script: string,
): StartResult {
  const { servers } = host;
  const questions = [...host.questions].sort();
  const awaited = state.lastQuery === null ? {} : { awaited: state.lastQuery };
  const isEndless = exit === null ? host.gaveUp : hitExecutionLimit(exit);
  if (isEndless && servers.length === 0) {
    const message = exit === null ? host.outputOfLoop : exit;
    const output = message === null ? {} : { message: lastOutput(message) };
    return { servers, failure: { why: 'endless', ...output, ...awaited } };
  }
  if (isEndless || exit === null) return { servers, queries: questions, failure: null };
  const daemon = exit.exitCode === 0 ? servers.find(isDaemon) : undefined;
  if (daemon !== undefined) return startAsMainProcess(daemon);
  const unknown = [...host.skipped.values()].findLast(({ isInstalled }) => isInstalled)?.program;
  const cause = encodingOfScript(script);
  return {
    servers: [],
    failure: {
      why: 'ended',
      status: exit.exitCode,
      message:
        cause === null
          ? lastOutput(exit)
          : `${lastOutput(exit).replace(/\p{C}/gu, '')} (${cause.text})`.trim(),
      ...(unknown !== undefined && { unknown }),
      ...(cause === null ? unknownProgramOf(exit) : {}),
      ...awaited,
    },
  };
}
