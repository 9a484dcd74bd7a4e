import { specOf } from './commandSpecs.ts';

/** Besides the commands of the ACL category @read. A background save changes no data and no role. */
const READING =
  /^(?:ping|echo|info|role|time|lastsave|bgsave|monitor|p?subscribe|pubsub|slowlog|latency|memory|command|config get|client (?:list|info)|acl (?:list|whoami|users|log)|sentinel (?:get-\S+|masters?|primary|primaries|replicas|slaves|sentinels|ckquorum|myid|info-cache|config get))(?: |$)/i;

/** True if the command changes nothing on a server or Sentinel. */
export function isReadOnlyCommand(words: readonly string[]): boolean {
  return READING.test(words.join(' ')) || specOf(words)?.categories.includes('read') === true;
}
