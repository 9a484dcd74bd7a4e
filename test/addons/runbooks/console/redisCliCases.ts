/**
 * redis-cli command lines for comparing simulated with real servers and Sentinels. They cover common
 * commands, errors, output formats and invalid arguments. Text after `<<` is passed as stdin.
 */

export const SERVER_COMMANDS: readonly string[] = String.raw`
ping
ping hello
echo hi
set a 1
set a 2 EX 100
get a
--no-raw get a
ttl a
set b 1 NX
set a 1 NX
set a 1 XX GET
--no-raw set a 1 NX
set a 1 foo
set a 1 EX x
set a 1 EX 0
set a 1 EX
incr n
incrby n 5
incrby n x
decr n
incrbyfloat f 1.5
append s abc
strlen s
incr s
mset x 1 y 2
mset x 1 y
mget x y z
--no-raw mget x y z
--json mget x y z
--csv mget x y z
exists x y z
type x
type zz
del x y
expire s 100
ttl s
pttl s
persist s
ttl nope
setex q 10 v
setnx q 1
getset q w
getdel q
rpush l a b c
lpush l z
lrange l 0 -1
--no-raw lrange l 0 -1
llen l
lindex l 0
lpop l
rpop l
rpop l 2
lpop nope
--no-raw lpop nope 2
get l
lpush s 1
hset h f 1 g 2
hget h f
--no-raw hgetall h
--json hgetall h
hkeys h
hlen h
hexists h f
hincrby h f 2
hdel h f
hset h f
sadd st a b
scard st
sismember st a
srem st a
zadd z 1 a 2 b
zincrby z 3 a
zscore z a
--no-raw zrange z 0 -1 WITHSCORES
zrevrange z 0 -1
zcard z
zadd z x y
keys h
--no-raw keys nope*
dbsize
--scan --pattern h*
object encoding h
object encoding n
rename h h2
rename nope a
info server
info clients
info memory
info persistence
info stats
info replication
info cpu
info keyspace
info
--no-raw info
info nosuch
role
--no-raw role
--json role
--csv role
config get maxmemory
--no-raw config get save
--json config get appendonly
config get
config set a
config set nosuch 1
config set maxmemory 100mb
config get maxmemory
config resetstat
config foo
config
slowlog get
--no-raw slowlog get
slowlog len
slowlog reset
slowlog foo
client list
--no-raw client list
client info
client id
client getname
client foo
client
client kill 1.2.3.4:5
client kill type normal
client no-evict on
memory usage n
memory doctor
--no-raw memory doctor
memory purge
latency latest
latency doctor
latency reset
acl whoami
acl list
acl users
command count
module list
cluster info
time
lastsave
save
save x
bgsave
hello
select 1
select 99
select x
-n 2 set k v
-n 2 get k
get k
-n 33 ping
wait 0 10
wait 1
wait a b
get
get a b
set a
blah a b
--no-raw blah
-e blah a b
-e get a
dbsize 1
flushall foo
sentinel masters
debug sleep 1
debug object a
replicaof a
shutdown abort
shutdown foo
auth
auth foo
-a foo ping
-a foo --no-auth-warning ping
--user foo --pass bar ping
-p 1 ping
-h nosuch.invalid ping
--bogus
--version
-r 3 ping
-r 2 -i 0.01 ping
-x set xx << hello
get xx
<< ping\nset a 1\n\nget a\nblah\nget 'a\n2 incr n\nquit\nget a
-d , -D ; -r 2 mget xx nothing
-2 --json config get maxmemory-policy
-n 99 ping
-a unneeded ping
-e -r 2 << blah\nping
-p 1 << ping\nping
-x << ping
--no-raw --scan --pattern xx
-u redis://:%zz@127.0.0.1 ping
<< multi\nset a 5\nget a\nexec
<< select 3\nset a 9\nget a
publish ch m
unlink a
randomkey nope
readonly
quit
flushall
--no-raw dbsize
`
  .trim()
  .split('\n');

export const SENTINEL_COMMANDS: readonly string[] = `
ping
info
info server
info sentinel
info nosuch
--no-raw info clients
info stats
role
--no-raw role
sentinel masters
--no-raw sentinel masters
--json sentinel masters
--csv sentinel masters
sentinel master mymaster
--json sentinel master mymaster
sentinel master foo
sentinel replicas mymaster
sentinel slaves mymaster
--no-raw sentinel slaves mymaster
sentinel replicas foo
sentinel sentinels mymaster
--no-raw sentinel sentinels mymaster
sentinel get-master-addr-by-name mymaster
--no-raw sentinel get-master-addr-by-name mymaster
--no-raw sentinel get-master-addr-by-name foo
sentinel get-master-addr-by-name foo
sentinel ckquorum mymaster
sentinel ckquorum foo
sentinel myid
sentinel pending-scripts
--no-raw sentinel pending-scripts
sentinel config get *
--json sentinel config get *
sentinel config get foo
sentinel config
sentinel config set
sentinel flushconfig
sentinel is-master-down-by-addr 127.0.0.1 1 0 *
--no-raw sentinel is-master-down-by-addr 127.0.0.1 1 0 *
sentinel set mymaster quorum 1
sentinel set mymaster foo 1
sentinel set foo quorum 1
sentinel debug
sentinel foo
sentinel
sentinel failover
sentinel failover foo
sentinel reset foo
sentinel simulate-failure help
sentinel remove foo
sentinel monitor a b c d
get a
set a 1
select 0
-n 1 ping
client list
client id
client info
client getname
client kill 1.2.3.4:5
client setname foo
client
client foo
command count
acl whoami
acl list
acl users
acl
hello
auth foo
-a foo ping
config get *
config get port
shutdown abort
subscribe
publish a b
echo hi
dbsize
time
quit
reset
replicaof no one
debug sleep 1
slowlog get
sentinel reset mymaster
`
  .trim()
  .split('\n');
