/** Converts a RESP2 reply to JSON: strings, numbers, null and arrays. An error becomes its message. */
import type { Reply } from '../../../models/commands.ts';
import { renderInfo } from '../../../models/redis/index.ts';
import type { RespJson } from './runDocument.ts';

export function replyJson(reply: Reply): RespJson {
  switch (reply.kind) {
    case 'status':
    case 'error':
    case 'bulk':
      return reply.text;
    case 'integer':
      return reply.value;
    case 'array':
      return reply.items === null ? null : reply.items.map(replyJson);
    case 'map':
      return reply.fields.map(String);
    case 'info':
      return renderInfo(reply.info, reply.sections);
    case 'fullresync':
      return `FULLRESYNC ${reply.replId} ${reply.offset}`;
    case 'continue':
      return `CONTINUE ${reply.replId}`;
  }
}
