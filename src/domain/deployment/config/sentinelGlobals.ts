/** Parses Sentinel's global directives, which are handled in the first pass (S-CONF-1, S-CONF-2). */
import {
  atoi,
  type DirectiveRefusal,
  type DraftSentinel,
  epochOf,
  MASTER_DIRECTIVES,
  UNKNOWN_STATEMENT,
} from './sentinelMasters.ts';

type GlobalSetter = (draft: DraftSentinel, value: string) => DirectiveRefusal | null;

/** A setter for a yes/no directive. `option` is its name in Sentinel's error message. The model reads no `null` field. */
function yesNoSetter(
  field: 'denyScriptsReconfig' | 'resolveHostnames' | 'announceHostnames' | null,
  option: string,
): GlobalSetter {
  return (draft, value) => {
    const word = value.toLowerCase();
    if (word !== 'yes' && word !== 'no') {
      return { error: `Please specify yes or no for the ${option}.`, word: 2, expected: 'yes or no' };
    }
    if (field !== null) draft[field] = word === 'yes';
    return null;
  };
}

function setMyId(draft: DraftSentinel, value: string): DirectiveRefusal | null {
  if (value.length !== 40) {
    return { error: 'Malformed Sentinel id in myid option.', word: 2, expected: '40 characters' };
  }
  draft.myId = value;
  return null;
}

/** A setter that accepts any value. */
function anyValueSetter(set: (draft: DraftSentinel, value: string) => void): GlobalSetter {
  return (draft, value) => {
    set(draft, value);
    return null;
  };
}

export const GLOBAL_DIRECTIVES: ReadonlyMap<string, GlobalSetter> = new Map([
  ['announce-ip', anyValueSetter((draft, value) => (draft.announceIp = value === '' ? null : value))],
  ['announce-port', anyValueSetter((draft, value) => (draft.announcePort = atoi(value)))],
  ['sentinel-user', anyValueSetter((draft, value) => (draft.sentinelUser = value))],
  ['sentinel-pass', anyValueSetter((draft, value) => (draft.sentinelPass = value))],
  [
    'current-epoch',
    anyValueSetter((draft, value) => (draft.currentEpoch = Math.max(draft.currentEpoch, epochOf(value)))),
  ],
  ['myid', setMyId],
  ['deny-scripts-reconfig', yesNoSetter('denyScriptsReconfig', 'deny-scripts-reconfig options')],
  ['resolve-hostnames', yesNoSetter('resolveHostnames', 'resolve-hostnames option')],
  ['announce-hostnames', yesNoSetter('announceHostnames', 'announce-hostnames option')],
  ['tls-verify-hostnames', yesNoSetter(null, 'tls-verify-hostnames option')],
]);

/** Every directive name that may follow `sentinel`. */
export const SENTINEL_DIRECTIVES: readonly string[] = [
  ...GLOBAL_DIRECTIVES.keys(),
  'monitor',
  ...MASTER_DIRECTIVES,
];

/** Applies a global directive. `words` starts with the directive name. */
export function setGlobal(draft: DraftSentinel, words: readonly string[]): DirectiveRefusal | null {
  const [directive = '', value] = words;
  if (value === undefined || words.length !== 2) {
    return { error: UNKNOWN_STATEMENT, word: 1, expected: `sentinel ${directive.toLowerCase()} <value>` };
  }
  return GLOBAL_DIRECTIVES.get(directive.toLowerCase())!(draft, value);
}
