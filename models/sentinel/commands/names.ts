/** The commands that a Sentinel has (S-CMD-1). */
export const SENTINEL_COMMANDS: readonly string[] = [
  ...['ACL', 'AUTH', 'CLIENT', 'COMMAND', 'HELLO', 'INFO', 'PING', 'PSUBSCRIBE', 'PUBLISH', 'PUNSUBSCRIBE'],
  ...['ROLE', 'SENTINEL', 'SHUTDOWN', 'SUBSCRIBE', 'UNSUBSCRIBE'],
];

/** Whether a Sentinel of any version may have the command or category of an ACL rule (R-NAME-1). */
export function suitsSentinel(word: string): boolean {
  if (/^client\|(?:no-touch|capa|import-source)$/.test(word)) return false;
  return word.startsWith('@') || SENTINEL_COMMANDS.includes(word.split('|')[0]!.toUpperCase());
}
