/** Converts a reply in its RESP2 form to JSON: strings, numbers, null and arrays. An error becomes its message. */
import type { Reply } from '../../../models/commands.ts';
import { type Resp2Value, toResp2 } from '../resp/respValue.ts';
import type { RespJson } from './runDocument.ts';

export function replyJson(reply: Reply): RespJson {
  return valueJson(toResp2(reply));
}

export function valueJson(value: Resp2Value): RespJson {
  switch (value.kind) {
    case 'null':
      return null;
    case 'integer':
      // Digits that a number would round stay text.
      return Number.isSafeInteger(Number(value.text)) ? Number(value.text) : value.text;
    case 'array':
      return value.items.map(valueJson);
    default:
      return value.text;
  }
}
