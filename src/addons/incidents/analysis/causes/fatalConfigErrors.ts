/** Reads the block that a process writes when it rejects its configuration. */
import type { NodeLog } from './nodeLogs.ts';
import type { SignatureMatch } from './signature.ts';

export const FATAL_CONFIG = /\*\*\* FATAL CONFIG FILE ERROR/;

/** The line number, the rejected line and the reason follow the heading of a fatal error. */
const FATAL_BLOCK_LINES = 3;

const REMOVE_ENTRY = 'Delete the repeated line from sentinel.conf while Sentinel is stopped';

/** What the rejected line and its reason mean. The first pattern that matches the block applies. */
const REASONS: readonly (readonly [pattern: RegExp, meaning: string, fix: string])[] = [
  [
    /^>*\s*'(?:sentinel monitor \S+ {2,}(?:\d+ +)?\d+|(?:replicaof|slaveof)(?: "")?(?: +"?\d+"?)? *)'/im,
    'The address of the master is missing from it, as when a start script gets no answer or a variable is empty',
    'Make the script or template that writes this line wait for an address, and fail without one',
  ],
  [
    /^Duplicate (?:hostname and port for replica|runid for sentinel)/m,
    'The file lists this node twice. Sentinel can write it so itself, if two names lead to one node',
    `${REMOVE_ENTRY}. Give each node one name or a fixed IP`,
  ],
  [
    /^Wrong hostname or port for (?:replica|slave|sentinel)/m,
    'Before Redis 6.2, this message also means that the file lists the node twice, or that its name does not resolve',
    `Compare it with the other known-replica and known-sentinel lines. ${REMOVE_ENTRY}`,
  ],
  [
    /^Duplicate master name/m,
    'The file has two sentinel monitor lines with this name, as when a script appends one at each start',
    REMOVE_ENTRY,
  ],
  [
    /^No such master with specified name/m,
    'No sentinel monitor line has this name. Before Redis 6.2, that line must also come first',
    'Use the name of the sentinel monitor line, and put that line first',
  ],
  [
    /^sentinel directive while not in sentinel mode/m,
    'The file was given to a server, not to a Sentinel',
    'Start it with redis-sentinel, or add --sentinel',
  ],
  [
    /^>*\s*'tls-.*\nBad directive/m,
    'A build without TLS does not know the tls- directives',
    'Check the spelling, and use Redis 6 or later that was built with BUILD_TLS=yes',
  ],
  [
    /^(?:Bad directive or wrong number of arguments|Unrecognized sentinel configuration statement)/m,
    'This version does not know the directive, or a value is missing or has a space without quotes',
    'Check that line against the version that runs. sentinelsim check FILE finds invalid lines',
  ],
];

/** The reason of each fatal configuration error, with the line of the file that it names. */
export function fatalErrorsOf({ lines }: NodeLog): SignatureMatch[] {
  return lines.flatMap((heading, index) => {
    if (!FATAL_CONFIG.test(heading.text)) return [];
    const block = lines.slice(index + 1, index + 1 + FATAL_BLOCK_LINES).filter(({ isStamped }) => !isStamped);
    const reason = block.find(({ text }) => !/^(?:Reading the configuration file|>*\s*')/.test(text));
    const texts = block.map(({ text }) => text).join('\n');
    const number = /at line (\d+)/.exec(texts)?.[1];
    // Only the name of the directive is repeated, because its arguments can be passwords.
    const directive = /^>*\s*'((?:sentinel )?[a-z][a-z-]*)[ ']/m.exec(texts)?.[1];
    const place = `The error is in ${number === undefined ? 'a line' : `line ${number}`} of the configuration${directive === undefined ? '' : ` (${directive})`}`;
    const [, meaning, fix] = REASONS.find(([pattern]) => pattern.test(texts)) ?? [];
    const shown = reason === undefined ? [heading] : [heading, reason];
    if (fix !== undefined) return [{ lines: shown, follows: `${place}. ${meaning}`, fix }];
    return [{ lines: shown, ...(number === undefined ? {} : { follows: place }) }];
  });
}
