import { noSentinel as noSentinelCause } from '../../domain/causes/sentinelCauses.ts';
import { serviceArgs } from '../../input/compose/serviceArgs.ts';
import { attachFault, hitsFromDiagnostics } from '../hits.ts';
import type { LintContext } from '../lintContext.ts';
import type { Hit, SimulatedRule } from '../rule.ts';

/** A server that is not sent to the background, and a Sentinel later in the same list of commands. */
const SENTINEL_AFTER_SERVER =
  /^[^#\n]*\b(?:redis|valkey)-server\b(?:\\\n|>&|[^&;\n])*(?:&&|;|(?<!\\)\n)(?:(?!\b(?:else|elif|esac)\b).)*?(?:\b(?:redis|valkey)-sentinel |--sentinel\b)/ms;

function findUnreachedSentinel({ draft: { containerSetup }, compose }: LintContext): Partial<Hit> {
  const scripts = [
    ...(containerSetup?.containers ?? [])
      .filter(({ nodes }) => nodes.length > 0)
      .map(({ command, files, mounts, at }) => {
        const volumes = containerSetup!.volumes.filter(({ name }) =>
          mounts.some(({ volume }) => volume === name),
        );
        const all = [files, ...volumes.map((each) => each.files)].flatMap((each) => Object.entries(each));
        return {
          at,
          texts: [
            ...command,
            ...all.flatMap(([path, { text }]) => (command.join().includes(path) ? text : [])),
          ],
        };
      }),
    ...[...(compose?.origins.values() ?? [])].map(({ instance: { service } }) => ({
      at: service.command?.at ?? service.at,
      texts: serviceArgs(service),
    })),
  ];
  const script = scripts.find(({ texts }) => texts.some((text) => SENTINEL_AFTER_SERVER.test(text)));
  if (script === undefined) return {};
  return {
    at: script.at,
    message: 'The script never starts its Sentinel, because the server before it stays in the foreground.',
    detail: 'No failover is possible.',
    fix: `Run each Sentinel in its own container, as in examples/${compose === null ? 'kubernetes' : 'recommended'}.`,
  };
}

export const noSentinel: SimulatedRule = {
  id: 'no-sentinel',
  severity: 'error',
  when: 'No Sentinel starts.',
  costs: 'No failover is possible.',
  cause: noSentinelCause,
  source: 'Redis documentation, "High availability with Redis Sentinel"',
  find: (context) =>
    attachFault(
      hitsFromDiagnostics(context, 'no-sentinel').map((hit) => ({
        ...hit,
        ...findUnreachedSentinel(context),
      })),
      {
        outage: 'no-failover',
        group: context.groups[0],
      },
    ),
};
