/** The commands that Redis and Valkey have added since Redis 7.0. */
import type { ServerTraits } from '../../serverTraits.ts';

/** The first version of each product that has a feature. Empty if none has it. */
export interface FirstVersion {
  readonly redis: string;
  readonly valkey: string;
}

/** Commands, subcommands and ACL categories by the version that introduced them. */
export const NEWER_COMMANDS: readonly (FirstVersion & { readonly words: string })[] = [
  {
    redis: '7.2',
    valkey: '7.2',
    words: 'client|no-touch client|setinfo cluster|myshardid waitaof',
  },
  {
    redis: '7.4',
    valkey: '9.0',
    words: 'hexpire hexpireat hexpiretime hpersist hpexpire hpexpireat hpexpiretime hpttl httl',
  },
  { redis: '8.0', valkey: '9.0', words: 'hgetex hsetex' },
  {
    redis: '8.0',
    valkey: '',
    words: `vadd vcard vdim vemb vgetattr vinfo vlinks vrandmember vrem vsetattr vsim
      @search @json @timeseries @bloom @cuckoo @cms @topk @tdigest`,
  },
  { redis: '8.0', valkey: '9.1', words: 'hgetdel' },
  { redis: '8.2', valkey: '8.0', words: 'cluster|slot-stats' },
  { redis: '8.2', valkey: '', words: 'vismember' },
  { redis: '8.2', valkey: '9.2', words: 'xackdel xdelex' },
  { redis: '8.4', valkey: '9.0', words: 'cluster|syncslots' },
  { redis: '8.4', valkey: '9.1', words: 'msetex' },
  { redis: '8.4', valkey: '', words: 'cluster|migration digest trimslots vrange' },
  { redis: '8.4', valkey: '9.2', words: 'delex' },
  { redis: '8.6', valkey: '', words: 'xcfgset xidmprecord' },
  { redis: '8.6', valkey: '9.2', words: 'hotkeys' },
  { redis: '8.8', valkey: '9.2', words: 'increx' },
  {
    redis: '8.8',
    valkey: '',
    words: `@array arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset arnext
      arop arring arscan arseek arset xnack`,
  },
  { redis: '8.10', valkey: '', words: 'backup blmovem himport lmovem sdiffcard sunioncard' },
  {
    redis: '8.12',
    valkey: '',
    words: `bitrangeintarray bless bzmove saddex sexpire sexpireat sexpiretime spersist spexpire spexpireat spexpiretime
      spttl sttl zmove zmovemember`,
  },
  { redis: '', valkey: '8.0', words: 'client|capa script|show sentinel|primaries sentinel|primary' },
  { redis: '', valkey: '8.0', words: 'sentinel|get-primary-addr-by-name sentinel|is-primary-down-by-addr' },
  { redis: '', valkey: '8.1', words: 'client|import-source commandlog' },
  {
    redis: '',
    valkey: '9.0',
    words: `cluster|cancelslotmigrations cluster|flushslot cluster|getslotmigrations cluster|migrateslots delifeq`,
  },
  { redis: '', valkey: '9.1', words: 'clusterscan' },
  {
    redis: '',
    valkey: '9.2',
    words: `acl|delrole acl|digest acl|getrole acl|roles acl|setrole config|info @pathhash phdel phget phgetall phmget
      phmset phpathcount phpathdel phpathexists phpathscan phprefixes phscan phset`,
  },
];

/** The commands of the modules that are bundled with Redis 8. */
export const MODULE_COMMAND = /^(ft|json|ts|bf|cf|cms|topk|tdigest)\./;

const ranks = new Map<string, number>();

/** A number that orders versions by their series. Cached, because many commands need it. */
function rankOf(version: string): number {
  let rank = ranks.get(version);
  if (rank === undefined) {
    const [major = 0, minor = 0] = version.split('.').map(Number);
    rank = major * 1000 + minor;
    ranks.set(version, rank);
  }
  return rank;
}

export function isAtLeast({ release }: ServerTraits, version: string): boolean {
  return rankOf(release) >= rankOf(version);
}

export function hasSince(traits: ServerTraits, since: FirstVersion): boolean {
  return since[traits.product] !== '' && isAtLeast(traits, since[traits.product]);
}

let sinceByName: ReadonlyMap<string, FirstVersion> | undefined;

/**
 * Undefined for a command of Redis 7.0, and for one that no version has.
 * @param name `hexpire`, or `client|no-touch`
 */
export function newerCommandSince(name: string): FirstVersion | undefined {
  sinceByName ??= new Map(
    NEWER_COMMANDS.flatMap((row) => row.words.split(/\s+/).map((word) => [word, row] as const)),
  );
  return name.startsWith('@') ? undefined : sinceByName.get(name);
}

export function hasNewerCommand(traits: ServerTraits, name: string): boolean {
  const since = MODULE_COMMAND.test(name) ? { redis: '8.0', valkey: '' } : newerCommandSince(name);
  return since !== undefined && hasSince(traits, since);
}
