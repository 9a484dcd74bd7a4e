import { shownProgram } from '../../../../domain/shown/shownPrograms.ts';
import type { DockerHost } from '../dockerHost.ts';
import { reachOfProgram } from '../gaps.ts';
import type { ShellCommand } from './hostCommand.ts';

const SOURCE_DOWNLOAD =
  /^(?:wget|curl) .*\.(?:tar\.\w+|tgz|zip)\b|^git clone .*\/(?:redis|valkey)(?:\.git)?(?:\s|$)/;

/** Returns a command that succeeds without output and is noted as a gap. */
export function standIn(host: DockerHost, program: string): ShellCommand {
  return host.withGapUse(({ args }) => {
    host.hasDownloadedSources ||= SOURCE_DOWNLOAD.test([program, ...args].join(' '));
    return host.notSimulated(
      shownProgram(program, 'a program that it does not know'),
      reachOfProgram(program),
    );
  });
}
