/** Worker thread that rehearses one runbook, so that runaway commands can be terminated with the thread. */

import { parentPort, workerData } from 'node:worker_threads';
import { sentError } from '../../experiment/pool/sentError.ts';
import { takeReadPaths } from '../../util/firstReads.ts';
import { onIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';
import { setFileOverrides } from '../../util/parsing/readFiles.ts';
import { rehearse } from './rehearse.ts';
import type { RehearsalMessage, RehearsalRequest } from './rehearseInThread.ts';

// Makes the shell deterministic: a rehearsal must depend only on its inputs.
Math.random = () => 0.5;

const { file, deployment, loadOptions, seed, scriptArgs } = workerData as RehearsalRequest;
setFileOverrides(workerData.texts);
const warnings: string[] = [];
onIgnoredFlags((warning) => warnings.push(warning));
const outcome = await rehearse(file, deployment, loadOptions, seed, scriptArgs).then(
  (rehearsed) => ({ rehearsed }),
  sentError,
);
const message: RehearsalMessage = { ...outcome, warnings, readPaths: takeReadPaths() };
parentPort!.postMessage(message);
