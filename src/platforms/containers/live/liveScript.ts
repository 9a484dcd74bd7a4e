/** Runs a command of a container step by step. Works only inside the bundle of `shellBundle.ts`. */

import { imageFromName } from '../images/knownImages.ts';
import { resolveInvocation } from '../programs.ts';
import type { ScriptAnswer, ScriptRequest, ScriptStart, ScriptStep } from '../scriptSteps.ts';
import type { ExecResult } from '../shell/execResult.ts';
import { AttachedHost } from './attachedHost.ts';
import { isolation, runPromises } from './isolatedGlobals.ts';
import { LiveHost } from './liveHost.ts';
import { MASK } from './maskedReplies.ts';
import { MaskTracker } from './maskTracker.ts';
import type { RunningScript } from './stepCache.ts';

const MAX_OUTPUT_LENGTH = 2000;

function outputForLog(text: string): string {
  return text.replaceAll(MASK, '…').slice(-MAX_OUTPUT_LENGTH);
}

export class LiveScript implements RunningScript {
  readonly #host: LiveHost;
  readonly #tracker = new MaskTracker();
  #draws = 0;
  #end: ScriptRequest | null = null;

  constructor(start: ScriptStart) {
    const isAttached = start.attachment !== undefined;
    this.#host = new (isAttached ? AttachedHost : LiveHost)(start, (interpreter) =>
      this.#tracker.watch(interpreter),
    );
    for (const letter of start.container.name) this.#draws = (this.#draws * 31 + letter.charCodeAt(0)) | 0;
    this.#run(start).then(
      ({ exitCode, stdout, stderr }) => {
        this.#end = {
          do: 'exit',
          status: exitCode,
          output: outputForLog(stdout + stderr),
          ...(isAttached && { result: { exitCode, stdout, stderr } }),
        };
        // The script may have failed only for want of the command.
        const gap = this.#host.skipped;
        if (gap !== null && exitCode !== 0 && !this.#host.hasServed)
          this.#end = { do: 'unsimulated', ...gap };
      },
      () => {
        this.#end = { do: 'unsimulated', reason: 'the shell cannot run it' };
      },
    );
  }

  async #run({ container, isMain }: ScriptStart): Promise<ExecResult> {
    const host = this.#host;
    // The set-up of Bitnami's images announces the container's address.
    if (isMain && imageFromName(container.image).vendor === 'bitnami')
      host.container = { ...host.container, address: await host.ownAddress() };
    const { call } = host.container;
    const step = await host.withFiles(() => resolveInvocation(host.container, call));
    // A script may install packages itself.
    if (step.do === 'script')
      host.container = { ...host.container, installed: `${host.container.installed}\n${step.text}` };
    return host.launcher.runStep(step, call);
  }

  next(answer: ScriptAnswer | null, isMasked: boolean): ScriptStep | null {
    const host = this.#host;
    isolation.elapsedUs = () => host.elapsedUs;
    isolation.random = () => {
      this.#draws = (Math.imul(this.#draws, 1_664_525) + 1_013_904_223) | 0;
      return (this.#draws >>> 0) / 2 ** 32;
    };
    this.#tracker.isActive ||= isMasked;
    if (answer !== null) host.answer(answer);
    let step: ScriptStep | null = null;
    while (step === null) {
      runPromises();
      step = this.#end === null ? host.pendingStep() : { request: this.#end, trapsTerm: false };
    }
    if (this.#tracker.isActive && (this.#tracker.isInspected || JSON.stringify(step).includes(MASK)))
      return null;
    const output = outputForLog(host.output);
    host.output = '';
    return output === '' ? step : { ...step, output };
  }
}
