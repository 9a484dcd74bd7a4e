/**
 * A server stores strings with one character for each byte, as real clients send them. Scenarios and the shell have
 * Unicode text, which is converted here.
 */
import type { Message, Reply } from '../../../models/commands.ts';
import { decodeVerbatim, NOT_ASCII, textAsBytes } from '../../util/text/rawBytes.ts';

/** Commands whose words the models compare with text from configuration files and scenarios. */
const TEXT_COMMANDS =
  /^(acl|auth|client|config|failover|hello|info|pubsub|replicaof|role|sentinel|slaveof|slowlog|s?publish|[ps]?(un)?subscribe)$/i;
const NOT_BYTES = /[\u0100-\uffff]/;

/** The keys of built-in clients are text already. */
export function bytesAsText(bytes: string): string {
  if (!NOT_ASCII.test(bytes) || NOT_BYTES.test(bytes)) return bytes;
  return decodeVerbatim(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

const carriesBytes = ([name = '']: readonly string[]) => !TEXT_COMMANDS.test(name);

export function commandAsBytes(words: readonly string[]): readonly string[] {
  return carriesBytes(words) ? words.map(textAsBytes) : words;
}

export function commandAsText(words: readonly string[]): readonly string[] {
  return carriesBytes(words) ? words.map(bytesAsText) : words;
}

/** @param words the command that the message answers */
export function replyAsText<Answer extends Message>(message: Answer, words: readonly string[]): Answer {
  if (!carriesBytes(words)) return message;
  const { text, items } = message as { text?: string | null; items?: readonly Reply[] | null };
  if (text) return { ...message, text: bytesAsText(text) };
  return items ? { ...message, items: items.map((item) => replyAsText(item, words)) } : message;
}
