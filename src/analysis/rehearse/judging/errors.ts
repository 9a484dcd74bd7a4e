/** What went wrong by its own words: errors of Redis, of Docker and of the shell. */
import type { Act } from '../../../experiment/host/dockerHost.ts';
import type { Outcome, StepRun } from '../rehearsal.ts';
import { EXPECTS_ERROR } from './lexicon.ts';

/** What is worst stands first. */
export const KINDS = ['data', 'promise', 'error'] as const;

export interface Finding {
  readonly kind: (typeof KINDS)[number];
  /** The line of the document that shows it. */
  readonly line: number;
  readonly what: string;
}

const REFUSAL =
  /^(?:\d+\) )?(?:\(error\) )?((?:ERR|NOAUTH|WRONGPASS|READONLY|NOREPLICAS|MASTERDOWN|LOADING|NOQUORUM|NOGOODSLAVE|INPROG|MISCONF|NOPERM|DENIED|WRONGTYPE|OOM|EXECABORT|NOPROTO|NOMASTERLINK|UNBLOCKED|BUSY|BUSYGROUP|UNKILLABLE) .+)$/m;

/** What an error means, in plain words. */
const MEANINGS: readonly (readonly [RegExp, string])[] = [
  [/^NOAUTH/, 'no password is given, and Redis refuses the command'],
  [/^WRONGPASS|AUTH failed: WRONGPASS/, 'the password is wrong'],
  [/^READONLY/, 'the node is a replica, and takes no writes'],
  [/^NOREPLICAS/, 'too few replicas are connected, and the master refuses writes'],
  [/^NOQUORUM/, 'the Sentinels that are left cannot start a failover'],
  [/^NOGOODSLAVE/, 'there is no replica that could take over'],
  [/^INPROG/, 'a failover is in progress already'],
  [
    /^ERR DEBUG command not allowed/,
    'Redis 7 refuses DEBUG unless enable-debug-command is set: nothing happens',
  ],
  [/^ERR unknown command/, 'this node does not know the command'],
  [/^ERR No such master/i, 'the Sentinels know no master of this name'],
  [/Connection refused/, 'nothing listens there'],
  [
    /Name or service not known|Temporary failure in name resolution|nodename nor servname/,
    'the name leads to nobody',
  ],
  [/No such container/, 'there is no container of this name'],
  [/is restarting, wait/, 'the container has ended, and Docker is about to start it again'],
  [/is not running|no such service|has no container/, 'the container does not run'],
  [/not a TTY/, 'docker wants a terminal (-t) where there is none'],
  [/executable file not found/, 'the image does not have this program'],
];

function meaningOf(message: string): string {
  const meaning = MEANINGS.find(([pattern]) => pattern.test(message))?.[1];
  const short = message
    .replace(/^Error response from daemon: /, '')
    .replace(/\s+/g, ' ')
    .slice(0, 160);
  return meaning === undefined ? short : `${meaning}: ${short}`;
}

/** Who has seen enough presses Ctrl-C. */
const INTERRUPTED = 130;

/** The first error in an answer, or null. */
export function errorIn({ command, answer: { stdout, stderr, exitCode } }: Act): string | null {
  const isCli = /-cli$/.test(command);
  const refusal = isCli
    ? (/^AUTH failed: (WRONGPASS .+)$/m.exec(stderr)?.[1] ??
      REFUSAL.exec(stdout)?.[1] ??
      /^(?:AUTH failed: .+|Could not connect.+|Error: .+)$/m.exec(stderr)?.[0])
    : undefined;
  if (refusal !== undefined) return refusal;
  if (exitCode === 0 || exitCode === INTERRUPTED) return null;
  // Compose tells first what went well.
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !/^ Container /.test(line));
  return lines[0] ?? `it ends with status ${exitCode}`;
}

/** Whether the document says that this happens: by the error's own word, or by one for failures. */
function isAnnounced(message: string, { step }: StepRun, comments: string): boolean {
  const word = /^[A-Z]{3,}/.exec(message)?.[0];
  const texts = [...step.before, ...step.after].map(({ text }) => text);
  const said = [...texts, ...step.shown, comments].join('\n');
  if (word !== undefined && word !== 'ERR' && said.includes(word)) return true;
  return [...texts, ...comments.split('\n')].some((text) => EXPECTS_ERROR.test(text));
}

const CONNECTION = /Connection refused|Could not connect|not running/;

function failedActs(run: StepRun, outcome: Outcome, comments: string): Finding[] {
  return outcome.acts.flatMap((act) => {
    const message = errorIn(act);
    if (message === null || (act.isAsked && CONNECTION.test(message))) return [];
    // A command that is only there to be sure that something is gone.
    if (act.isAsked && /^(?:docker|docker compose)$/.test(act.command)) return [];
    return isAnnounced(message, run, comments)
      ? []
      : [{ kind: 'error', line: outcome.line, what: meaningOf(message) }];
  });
}

/** `... | grep role:slave` prints nothing. */
function foundNothing({ text, line, stdout, acts }: Outcome): Finding[] {
  const pattern = /\|\s*e?grep\s+(?!-[a-zA-Z]*[vqc])(?:-\S+\s+)*(?:"([^"]+)"|'([^']+)'|(\S+))\s*$/.exec(
    text.replace(/\s+#.*$/, ''),
  );
  const hasAnswer = acts.some(({ answer }) => answer.stdout.trim() !== '');
  if (pattern === null || stdout.trim() !== '' || !hasAnswer) return [];
  return [
    {
      kind: 'promise',
      line,
      what: `nothing in the answer matches ${pattern[1] ?? pattern[2] ?? pattern[3]}`,
    },
  ];
}

/** A script that says itself that it failed. */
const SAYS_FAILED = /^\W*(?:\[?(?:FAIL(?:ED|URE)?|ERROR|NOT OK|FEHLER)\]?\b|✗|❌)[^\n]*$/m;

function saysFailed({ line, stdout, acts }: Outcome): Finding[] {
  const answers = new Set(acts.flatMap(({ answer }) => answer.stdout.split('\n')));
  const own = stdout.split('\n').filter((text) => !answers.has(text));
  const said = SAYS_FAILED.exec(own.join('\n'))?.[0];
  return said === undefined ? [] : [{ kind: 'error', line, what: `it says itself: ${said.trim()}` }];
}

/** The shell of the simulation gives up on what goes on and on. */
const ENDLESS = /too many iterations|limit exceeded|maximum .* exceeded|increase executionLimits/i;

export function isEndless({ stderr }: StepRun): boolean {
  return ENDLESS.test(stderr);
}

export function errorsIn(run: StepRun): Finding[] {
  const comments = run.step.lines
    .filter(({ text }) => text.includes('#'))
    .map(({ text }) => text.replace(/^[^#]*#/, ''))
    .join('\n');
  const endless: Finding[] = isEndless(run)
    ? [
        {
          kind: 'error',
          line: run.outcomes.at(-1)?.line ?? run.step.line,
          what: 'it does not come to an end here',
        },
      ]
    : [];
  const own = run.outcomes.flatMap((outcome) => [
    ...failedActs(run, outcome, comments),
    ...foundNothing(outcome),
    ...saysFailed(outcome),
  ]);
  return [...endless, ...own];
}
