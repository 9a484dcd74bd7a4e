/** Regular expressions that recognise claims in runbooks, in English, German, Spanish and French. */

const anyOf = (...words: readonly string[]): string => `(?:${words.join('|')})`;

export const MASTER_WORD = anyOf(
  'masters?',
  'primary',
  'primar(?:y|ies)',
  'leader',
  'boss',
  'maestro',
  'primario',
  'ma[iî]tre',
  'Primärknoten',
);
export const REPLICA_WORD = anyOf(
  'slaves?',
  'replicas?',
  'standbys?',
  'secondar(?:y|ies)',
  'followers?',
  'Replik(?:at|a)',
  'réplicas?',
  'esclavo',
  'réplique',
  'copy of the new \\w+',
);

/** Words such as `is` or `becomes` that link a node to a role in a sentence. */
const LINKING_WORD = anyOf(
  'is',
  'are',
  'be',
  'becomes?',
  'became',
  'joins?',
  'comes?',
  'returns?',
  'rejoins?',
  'starts?',
  'stays?',
  'remains?',
  'now',
  'as',
  'turns into',
  'ist',
  'wird',
  'als',
  'bleibt',
  'es',
  'será',
  'queda',
  'vuelve',
  'devient',
  'est',
);

const regex = (pattern: string, flags = 'i'): RegExp => new RegExp(pattern, flags);

/**
 * Mentions of a master that is not the subject of the sentence: `a replica of the new master`, `the old
 * master`.
 */
const OTHER_MASTER = regex(
  `\\b(?:of|from|by|with|to|follows?|copies|behind|against|des|vom|dem|zum|del|al|du)\\s+(?:(?:the|its|a|any|den|dem|el|la|le)\\s+)?(?:(?:new|current|other|neuen|nuevo|nouveau)\\s+)*${MASTER_WORD}\\b|\\b(?:old|original|former|previous|ex|first|failed|stopped|alte[rn]?|ehemalige[rn]?|antiguo|ancien)[\\s-]+${MASTER_WORD}\\b`,
  'gi',
);

export const IS_MASTER = regex(`\\b${LINKING_WORD}\\b(?:\\W+[\\w-]+){0,4}?\\W+${MASTER_WORD}\\b`);
export const IS_REPLICA = regex(`\\b${LINKING_WORD}\\b(?:\\W+[\\w-]+){0,4}?\\W+${REPLICA_WORD}\\b`);

export const withoutOtherMasters = (text: string): string => text.replace(OTHER_MASTER, ' ');

export const NEGATION =
  /\b(?:not|no|never|nobody|none|isn't|aren't|doesn't|won't|don't|cannot|can't|without|nicht|kein\w*|niemand|nie|no longer|nadie|nunca|pas|personne)\b/i;

/** Matches a claim that the master has changed. */
export const MASTER_CHANGED = regex(
  anyOf(
    `\\b(?:has|have|had|will|should|must|to|now|soon)?\\s*(?:taken|takes?|took) over\\b`,
    `\\banother\\s+(?:node|one|address|ip|redis|server|instance|container|${MASTER_WORD}|${REPLICA_WORD}|machine|host)\\b`,
    `\\b(?:a )?different\\s+(?:node|one|address|ip|redis|server|${MASTER_WORD}|host|port)\\b`,
    `\\bnew\\s+(?:redis\\s+)?${MASTER_WORD}\\b`,
    `\\b(?:has|have) (?:moved on|switched|changed|failed over)\\b`,
    `\\bpromot(?:ed|es)\\b`,
    `\\bfail-?over\\W+(?:\\w+\\W+)?(?:completed?|successful(?:ly)?|done|succeeded|succeeds|worked|happened|finished|ok|passed)\\b`,
    `\\bsomebody else\\b`,
    `\\bis another(?: one)?\\b`,
    `\\b(?:übernimmt|übernommen|andere[rns]? (?:Adresse|Knoten|IP|Server)|neuer? Master|anderer Master)\\b`,
    `\\b(?:otra IP|otro nodo|nuevo (?:master|maestro|primario)|nouveau ma[iî]tre|a pris le relais)\\b`,
  ),
);

/** Matches a statement that a command is expected to fail. */
export const EXPECTS_ERROR =
  /\b(?:fails?|failed|failing|refused?|refuses|rejects?|rejected|errors?|denied|denies|not (?:possible|allowed|accepted)|cannot|can't|can no longer|won't|unable|no longer (?:answers?|reachable)|nobody (?:gets|can)|without (?:it|the password) |down|Fehler\w*|schlägt fehl|abgelehnt|verweigert|falla|erreur)\b/i;

/** Matches a claim that all data is deleted. */
export const DATA_REMOVED =
  /\b(?:empty|emptied|from scratch|clean slate|fresh (?:start|cluster|data)|wipes?|wiped|erases?|without (?:your|any|the|old) \w*\s*(?:data|keys?|messages?|messages|entries)?|all data (?:is|are) (?:gone|deleted|removed)|(?:remove|delete|destroy)s? (?:all|everything|the data)|leer(?:en|es|er)?|alle Daten|vac[ií]o)\b/i;

export const isQuestion = (text: string): boolean => /\?[)*_"']*$/.test(text);

/** Keeps what follows the last question, such as the expected answer in `Is it in sync? (role:slave)`. */
export const withoutQuestions = (text: string): string => text.replace(/^.*\?[)*_"']*\s+/, '');

/** True of `there are two replicas`, which describes the replicas of a node and not its own role. */
export const countsReplicas = (text: string): boolean =>
  /\bthere (?:is|are|(?:should|must|will) be)\b|\b(?:slaves|replicas)\b/i.test(text);
