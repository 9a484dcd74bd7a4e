/** Simulates `kubectl` on the pods of a deployment. What it cannot answer truthfully is skipped, with the reason. */

import type { DockerHost } from '../../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  errorResult,
  optionOf,
  parseOptions,
} from '../../shell/hostCommand.ts';
import { shownSubcommand } from '../shownCall.ts';
import { deletePods, drain, rollout, uncordon, wait } from './disruptions.ts';
import { describe, get } from './get.ts';
import { exec, logs, portForward } from './podAccess.ts';
import { KubectlError, type KubectlSubcommand, Unsimulated } from './request.ts';

const VALUE_OPTIONS =
  'n namespace c container l selector o output filename tail since since-time timeout context grace-period for kubeconfig address template field-selector sort-by request-timeout pod-selector';

/** The subcommands that change nothing. */
const QUERY = /^(?:get|describe|logs|top|wait|version|config|explain|events|cluster-info)$/;

const SUBCOMMANDS: ReadonlyMap<string, KubectlSubcommand> = new Map([
  ['get', get],
  ['describe', describe],
  ['exec', exec],
  ['logs', logs],
  ['port-forward', portForward],
  ['delete', deletePods],
  ['rollout', rollout],
  ['drain', drain],
  ['uncordon', uncordon],
  ['wait', wait],
]);

export async function kubectl(call: CommandCall, host: DockerHost): Promise<CommandResult> {
  const separator = call.args.includes('--') ? call.args.indexOf('--') : call.args.length;
  const options = parseOptions(call.args.slice(0, separator), VALUE_OPTIONS, true);
  const [name = '', ...operands] = options.rest;
  const { kubernetes } = host.runtime.deployment;
  const subcommand = SUBCOMMANDS.get(name);
  try {
    if (kubernetes === undefined || subcommand === undefined)
      throw new Unsimulated(shownSubcommand('kubectl', name));
    // Outside `logs`, -f names a file.
    if (name !== 'logs' && optionOf(options, 'f', 'filename') !== undefined)
      throw new Unsimulated(`kubectl ${name} -f`);
    if ((optionOf(options, 'dry-run') ?? 'none') !== 'none') throw new Unsimulated('kubectl --dry-run');
    host.runtime.advanceOneCommand();
    return await subcommand({
      host,
      kubernetes,
      call,
      options,
      operands,
      command: call.args.slice(separator + 1),
    });
  } catch (error) {
    if (error instanceof KubectlError) return errorResult(error.message);
    if (!(error instanceof Unsimulated)) throw error;
    return host.notSimulated(error.message, QUERY.test(name) ? 'output' : 'state');
  }
}
