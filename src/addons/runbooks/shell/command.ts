/**
 * `sentinelsim shell`: reads commands from an interactive prompt or from a pipe and runs them on a simulated
 * cluster.
 */

import { dirname, resolve } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { Readable } from 'node:stream';
import type { CommandHost } from '../../../cli/command.ts';
import { footerLines, substitutesText } from '../../../cli/footer.ts';
import { announceDuration } from '../../../cli/longWork.ts';
import { type Output, printChunk } from '../../../cli/printing.ts';
import { suggestedCommand } from '../../../cli/suggestedCommand.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { assumptionsOf } from '../../../experiment/assumptions.ts';
import { counterexampleText } from '../../../input/scenarioWriter/counterexampleFile.ts';
import { originOfRun, savedRunCommand } from '../../../input/scenarioWriter/savedSource.ts';
import { prepare } from '../../../load/prepare.ts';
import { WriteError } from '../../../util/environmentError.ts';
import { writeOutputNow } from '../../../util/files/outputFiles.ts';
import { StreamDecoder } from '../../../util/parsing/decodeText.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { DockerHost } from '../host/dockerHost.ts';
import { openHost } from '../host/openHost.ts';
import { shownScript } from '../shown/shownCommands.ts';
import type { ShellRequest } from './arguments.ts';
import { BUILTIN_COMMANDS } from './builtinCommands.ts';
import { completionsOf } from './completion.ts';
import { Drill } from './drill.ts';
import { PromptSession } from './session.ts';

const DEFAULT_SEED = 1;
const DRILL_SEED_RANGE = 1_000_000;

export async function shellCommand(
  request: ShellRequest,
  { input: openInput, output }: CommandHost,
): Promise<number> {
  const input = openInput();
  const isTerminal = input.isTTY === true && output.out.isTTY === true;
  const { target } = request;
  const seed = request.seed ?? (request.drill ? Math.floor(Math.random() * DRILL_SEED_RANGE) : DEFAULT_SEED);
  const drill = request.drill ? new Drill(seed) : null;
  const prepared = prepare(target, { ...request, sentinelsOptional: true });
  const session = new PromptSession({
    open: () => openHost(prepared, seed),
    seed,
    paint: createPaint(output.colour),
    save: (host, file) => saveSession(host, prepared, file, seed),
    commands: BUILTIN_COMMANDS,
    onWait: (scenario) => announceDuration(output, [scenario], 1),
    ...(drill === null ? {} : { drill }),
  });
  await printChunk(output, greeting(session, drill !== null));
  const lines = createInterface({
    input: input.isTTY === true ? input : Readable.from(decodeStream(input)),
    ...(isTerminal
      ? { output: process.stdout, completer: (line: string) => completionsOf(line, session) }
      : {}),
    terminal: isTerminal,
  });
  await (isTerminal
    ? runInteractive(session, drill, lines, output)
    : runPiped(session, drill, lines, output));
  lines.close();
  // An open pipe would keep the process alive after `exit`.
  if (input.isTTY !== true) input.destroy();
  if (drill !== null) {
    const reproduceCommand = suggestedCommand('shell', { ...request, target }, [
      '--drill',
      '--seed',
      `${seed}`,
    ]);
    const footer = footerLines({
      assumptions: { ...assumptionsOf(prepared.scenario), hosts: null },
      alsoAssumes: [`seed ${seed}`],
      next: [reproduceCommand],
    });
    await printChunk(output, `\n${drill.debrief(session)}\n${footer.join('\n')}\n`);
  }
  return 0;
}

/** Decodes piped commands like a file. */
async function* decodeStream(input: AsyncIterable<Uint8Array | string>): AsyncGenerator<string> {
  const decoder = new StreamDecoder();
  try {
    for await (const chunk of input) yield decoder.write(Buffer.from(chunk));
  } catch (error) {
    // After `exit`, the shell itself closes the pipe.
    if ((error as NodeJS.ErrnoException).code !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  }
  yield decoder.end();
}

function greeting({ host }: PromptSession, isDrill: boolean): string {
  const { name, redis, sentinels } = host.runtime.deployment;
  const heading = `${escapeLine(name)}: ${pluralize(redis.length, 'server')} and ${pluralize(sentinels.length, 'Sentinel')}, simulated${substitutesText(host.runtime.deployment)}`;
  const instructions = isDrill
    ? 'A fault was injected. Find it and fix it while the clock runs. Type exit to give up.'
    : 'Type docker, docker compose or redis-cli commands, or help. Time advances only while a command runs.';
  return `${heading}\n${instructions}\n`;
}

/**
 * Runs the prompt on a terminal. In a drill, the time that the user takes to type also passes in the
 * simulation.
 */
async function runInteractive(
  session: PromptSession,
  drill: Drill | null,
  lines: Interface,
  output: Output,
): Promise<void> {
  let promptedAtMs = performance.now();
  const showPrompt = () => {
    promptedAtMs = performance.now();
    lines.setPrompt(session.prompt);
    lines.prompt();
  };
  lines.on('SIGINT', () => {
    output.out.write('\n');
    showPrompt();
  });
  showPrompt();
  for await (const line of lines) {
    if (drill !== null) session.advance(Math.round((performance.now() - promptedAtMs) * 1000));
    await printChunk(output, await session.enter(line));
    if (session.hasExited || drill?.isResolved(session) === true) return;
    showPrompt();
  }
  output.out.write('\n');
}

/** Piped lines come from a file, and their transcript may be shared. */
function echoOf(line: string): string {
  const [name = ''] = line.trim().split(/\s/);
  return name === '' || Object.hasOwn(BUILTIN_COMMANDS, name) ? line : shownScript(line);
}

/** Runs lines from a pipe, echoing each one after the prompt. */
async function runPiped(
  session: PromptSession,
  drill: Drill | null,
  lines: Interface,
  output: Output,
): Promise<void> {
  for await (const line of lines) {
    await printChunk(output, `${session.prompt}${echoOf(line)}\n`);
    await printChunk(output, await session.enter(line));
    if (session.hasExited || drill?.isResolved(session) === true) return;
  }
}

function saveSession({ runtime }: DockerHost, prepared: PreparedRun, file: string, seed: number): string {
  const { simulation } = runtime;
  const origin = originOfRun(prepared);
  const reproduceCommand = savedRunCommand(file, seed, simulation.prepared.scenario, origin);
  const scenario = { ...simulation.prepared.scenario, durationUs: Math.ceil(simulation.nowUs) };
  const about = 'saved from a sentinelsim shell session';
  const text = counterexampleText(scenario, origin, dirname(resolve(file)), {
    name: prepared.scenario.name,
    about,
    expect: [],
    head: [reproduceCommand],
  });
  try {
    writeOutputNow({ option: 'save', path: file }, text);
  } catch (error) {
    if (!(error instanceof WriteError)) throw error;
    return `save: ${error.problem}\n`;
  }
  return `Saved. Reproduce with: ${reproduceCommand}\n`;
}
