/**
 * Generates shell scripts from grammar.txt. There, `= name` starts a rule with one choice a line, `‹name›` stands
 * for a choice of that rule, and `¶` for a line break. A rule `nameBash` has further choices that need bash.
 */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';

export const SHELLS = ['bash', 'dash', 'ash'] as const;
export type ShellName = (typeof SHELLS)[number];

const RULES: ReadonlyMap<string, readonly string[]> = new Map(
  `\n${readFileSync(new URL('grammar.txt', import.meta.url), 'utf8').trimEnd()}`
    .split('\n= ')
    .slice(1)
    .map((rule) => {
      const [name = '', ...choices] = rule.split('\n');
      return [name, choices];
    }),
);

/** The files in the working folder of each script. */
export const FILES: Readonly<Record<string, string>> = {
  conf: '# comment\nport 26379\n\ndir /data\nsentinel monitor mymaster 10.0.0.5 $PORT 2\n  bind 0.0.0.0 \n',
  blank: '',
  lib: 'from_lib="a b"\n',
};
export const SCRIPT_ARGS = ['redis-server', 'two words'];
export const HOSTNAME = 'redis-2';

/** Each realistic snippet as a script of its own. */
export const SNIPPETS: readonly string[] = RULES.get('snippet')!.map(
  (text) => `${RULES.get('values')![0]}\n${text.replaceAll('¶', '\n')}\n`,
);

const DRAWS = 400;
/** People also write bash's syntax in scripts for `sh`. */
const BASH_IN_SH_PERCENT = 15;

export function generateScript(seed: number, shell: ShellName): string {
  const draws = fc.sample(fc.noBias(fc.nat(2 ** 30)), { seed, numRuns: DRAWS });
  const draw = (count: number) => (draws.pop() ?? 0) % count;
  const usesBash = shell === 'bash' || draw(100) < BASH_IN_SH_PERCENT;
  const expand = (text: string): string =>
    text.replace(/‹(\w+)›/g, (_, name: string) => {
      const choices = [...RULES.get(name)!, ...((usesBash && RULES.get(`${name}Bash`)) || [])];
      return expand(choices[draw(choices.length)]!);
    });
  const arrays = shell === 'bash' ? "; arr=(one 'two words' three); none=()" : '';
  const lines = [`‹values›; ref=a; re='^([a-z]+)-'${arrays}`, '‹options›', '‹block›', '‹last›'];
  return `${expand(lines.join('\n')).replaceAll('¶', '\n')}\n`;
}
