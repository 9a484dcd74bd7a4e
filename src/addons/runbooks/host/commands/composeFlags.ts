/** Finds mistyped and abbreviated flags of `docker compose up` and `down`. */
import { nearestWord } from '../../../../util/parsing/typoSuggestion.ts';

const FLAGS: ReadonlyMap<string, string> = new Map([
  [
    'up',
    `abort-on-container-exit abort-on-container-failure always-recreate-deps attach attach-dependencies build
     detach exit-code-from force-recreate menu no-attach no-build no-color no-deps no-log-prefix no-recreate
     no-start pull quiet-build quiet-pull remove-orphans renew-anon-volumes scale timeout timestamps wait
     wait-timeout watch y yes`,
  ],
  ['down', 'remove-orphans rmi timeout volume volumes'],
]);

/** Returns Compose's error. A flag that resembles no known one passes, because a newer Compose may have it. */
export function findFlagError(subcommand: string, args: readonly string[]): string | undefined {
  const known = FLAGS.get(subcommand)?.split(/\s+/) ?? [];
  for (const arg of args) {
    const flag = /^--([\w-]+)/.exec(arg)?.[1];
    if (flag === undefined || known.includes(flag)) continue;
    const full = known.find((each) => each.startsWith(flag));
    if (full !== undefined) return `unknown flag: --${flag}. Only Compose 1 takes it for --${full}`;
    if (nearestWord(flag, known) !== null) return `unknown flag: --${flag}`;
  }
  return undefined;
}
