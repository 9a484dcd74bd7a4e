/** The ACL users that `scripts/record/recordAcl.ts` gives to real servers. Record again after a change. */

const DIGEST = 'a'.repeat(64);

/** Each stands alone after `user app on`. */
const SINGLE_RULES = `
  +get -get +GET +bogus -bogus + - +@ +| +|get
  +config|get -config|get +CONFIG|GET +config|bogus -config|bogus +config|help +config| -config| +config|get|x +config|get|
  +client|setinfo -client|setinfo +client|no-touch +client|no-evict +client|info +client|capa +client|setinfo|x
  +select|0 -select|0 +select| +select|| +select|0|1 +debug|sleep -debug|sleep +ping|x +ping| +bogus|x +acl|dryrun +script|show
  +lpos +getdel +copy +reset +failover +lmpop -lmpop +lmpop|x +function +function|load +spublish +stralgo +stralgo|lcs +lcs
  +host: +post +substr +pfselftest +quit -quit +waitaof +waitaof|x -waitaof|x +waitaof| +hexpire +hgetex +delex +commandlog
  +hotkeys|get +hotkeys|bogus +commandlog|get +cluster|myshardid +cluster|links
  +sentinel -sentinel +sentinel|masters -sentinel|masters +sentinel|bogus +sentinel| +sentinel|debug +sentinel|help
  +sentinel|get-master-addr-by-name +sentinel|is-master-down-by-addr +sentinel|slaves +sentinel|primaries
  +@all -@all +@ALL +@read -@dangerous +@scripting +@stream +@bogus +@array +@read|get allcommands nocommands
  ~* ~ ~app:* allkeys resetkeys %R~app:* %W~app:* %RW~app:* %wr~app:* %RR~a %X~a %R %R~ %~a % %RW~*
  &* & &news:* allchannels resetchannels
  nopass resetpass reset off sanitize-payload skip-sanitize-payload clearselectors bogus > >pw <pw
  #${DIGEST} #${DIGEST.toUpperCase()} #12 !${DIGEST} () (+get) (+bogus) (on) (+select|) ( ) alldbs db=0 resetdbs role=a`;

const SEVERAL_RULES = [
  '>pw <pw',
  `#${DIGEST} !${DIGEST}`,
  '>pw ~shop:* +@read +@write +ping +client|setinfo',
  '~* ~app:*',
  '~* resetkeys ~app:*',
  '~* %R~app:*',
  '%RW~* ~app:*',
  'allkeys allkeys',
  '&* &news:*',
  'resetchannels &news:*',
  'allchannels resetchannels &news:*',
  'reset &news:*',
  '+@all +client|id',
  '+client +client|id',
  '+@admin +config|get',
  '+@all -client +client|id',
  '+client|id +client',
  '+@all -config|set',
  '(+get ~app:*)',
  '( +get ~app:* )',
  '(+get ~a) (+set ~b) clearselectors',
  '(~* ~a)',
  '(&a &b)',
  '(+get ~app:*',
  '(+get (+set ~a)',
  '+get)',
  '(+client|setinfo %R~a)',
  '+ping\t+info',
  '+ping\t +info',
  '+ping  +info ',
  '">two words"',
  '"+ping"',
  '+ping # why',
];

const WHOLE_TEXTS = [
  '',
  'user',
  'user app',
  'USER app on',
  'user  app on',
  'user\tapp on',
  '  user app on',
  'user "a b" on',
  'user app on\r\nuser other on\r',
  'user app on\n\nuser other on',
  'user app on\nuser App on',
  'user app on >a\nuser app on >b',
  'user app on >a\nuser app on <a',
  'user app on ~*\nuser app on ~app:*',
  'user app on +bogus\nuser app on',
  'user default on nopass\nuser default off',
  'user default on nopass ~app:*',
  '# ours\nuser app on',
];

export const ACL_SAMPLES: readonly string[] = [
  ...[...SINGLE_RULES.trim().split(/\s+/), ...SEVERAL_RULES].map((rules) => `user app on ${rules}`),
  ...WHOLE_TEXTS,
];

/** Where a sample is put: into a server's config file, its ACL file, or a Sentinel's config file. */
export const ACL_PLACES = ['redis.conf', 'aclfile', 'sentinel.conf'] as const;
export type AclPlace = (typeof ACL_PLACES)[number];

/** For each sample, the places with which the program starts. */
export type AclRecording = Record<string, readonly AclPlace[]>;
