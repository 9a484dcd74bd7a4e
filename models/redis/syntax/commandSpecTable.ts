/**
 * What Redis 7.0.15 replies to COMMAND, one command or subcommand a line: name, arity, flags, ACL categories, and for
 * a command with keys the first key, last key and step, followed by its key specifications. The last lines have the
 * simulated commands of later versions, as Redis 8.8 describes them.
 *
 * A key specification is the access that ACLs require (`R`, `W`, both or none), a colon, and the position of the
 * first key or the keyword before it. Then `..n` gives the last key (negative: from the end), `+2` a step, `#` says
 * that the number of keys comes first, and `/2` that the keys are half of the remaining words.
 */
export const COMMAND_SPEC_TABLE = `
acl -2 - -
acl|cat -2 noscript,loading,stale -
acl|deluser -3 admin,noscript,loading,stale admin,dangerous
acl|dryrun -4 admin,noscript,loading,stale admin,dangerous
acl|genpass -2 noscript,loading,stale -
acl|getuser 3 admin,noscript,loading,stale admin,dangerous
acl|help 2 loading,stale -
acl|list 2 admin,noscript,loading,stale admin,dangerous
acl|load 2 admin,noscript,loading,stale admin,dangerous
acl|log -2 admin,noscript,loading,stale admin,dangerous
acl|save 2 admin,noscript,loading,stale admin,dangerous
acl|setuser -3 admin,noscript,loading,stale admin,dangerous
acl|users 2 admin,noscript,loading,stale admin,dangerous
acl|whoami 2 noscript,loading,stale -
append 3 write,denyoom,fast write,string,fast 1,1,1 W:1
asking 1 fast fast,connection
auth -2 noscript,loading,stale,fast,no_auth,allow_busy fast,connection
bgrewriteaof 1 admin,noscript,no_async_loading admin,dangerous
bgsave -1 admin,noscript,no_async_loading admin,dangerous
bitcount -2 readonly read,bitmap 1,1,1 R:1
bitfield -2 write,denyoom write,bitmap 1,1,1 RW:1
bitfield_ro -2 readonly,fast read,bitmap,fast 1,1,1 R:1
bitop -4 write,denyoom write,bitmap 2,-1,1 W:2 R:3..-1
bitpos -3 readonly read,bitmap 1,1,1 R:1
blmove 6 write,denyoom,noscript,blocking write,list,blocking 1,2,1 RW:1 W:2
blmpop -5 write,blocking,movablekeys write,list,blocking 0,0,0 RW:2#
blpop -3 write,noscript,blocking write,list,blocking 1,-2,1 RW:1..-2
brpop -3 write,noscript,blocking write,list,blocking 1,-2,1 RW:1..-2
brpoplpush 4 write,denyoom,noscript,blocking write,list,blocking 1,2,1 RW:1 W:2
bzmpop -5 write,blocking,movablekeys write,sortedset,blocking 0,0,0 RW:2#
bzpopmax -3 write,noscript,blocking,fast write,sortedset,fast,blocking 1,-2,1 RW:1..-2
bzpopmin -3 write,noscript,blocking,fast write,sortedset,fast,blocking 1,-2,1 RW:1..-2
client -2 - -
client|caching 3 noscript,loading,stale connection
client|getname 2 noscript,loading,stale connection
client|getredir 2 noscript,loading,stale connection
client|help 2 loading,stale connection
client|id 2 noscript,loading,stale connection
client|info 2 noscript,loading,stale connection
client|kill -3 admin,noscript,loading,stale admin,dangerous,connection
client|list -2 admin,noscript,loading,stale admin,dangerous,connection
client|no-evict 3 admin,noscript,loading,stale admin,dangerous,connection
client|pause -3 admin,noscript,loading,stale admin,dangerous,connection
client|reply 3 noscript,loading,stale connection
client|setname 3 noscript,loading,stale connection
client|tracking -3 noscript,loading,stale connection
client|trackinginfo 2 noscript,loading,stale connection
client|unblock -3 admin,noscript,loading,stale admin,dangerous,connection
client|unpause 2 admin,noscript,loading,stale admin,dangerous,connection
cluster -2 - -
cluster|addslots -3 admin,stale,no_async_loading admin,dangerous
cluster|addslotsrange -4 admin,stale,no_async_loading admin,dangerous
cluster|bumpepoch 2 admin,stale,no_async_loading admin,dangerous
cluster|count-failure-reports 3 admin,stale admin,dangerous
cluster|countkeysinslot 3 stale -
cluster|delslots -3 admin,stale,no_async_loading admin,dangerous
cluster|delslotsrange -4 admin,stale,no_async_loading admin,dangerous
cluster|failover -2 admin,stale,no_async_loading admin,dangerous
cluster|flushslots 2 admin,stale,no_async_loading admin,dangerous
cluster|forget 3 admin,stale,no_async_loading admin,dangerous
cluster|getkeysinslot 4 stale -
cluster|help 2 loading,stale -
cluster|info 2 stale -
cluster|keyslot 3 stale -
cluster|links 2 stale -
cluster|meet -4 admin,stale,no_async_loading admin,dangerous
cluster|myid 2 stale -
cluster|nodes 2 stale -
cluster|replicas 3 admin,stale admin,dangerous
cluster|replicate 3 admin,stale,no_async_loading admin,dangerous
cluster|reset -2 admin,noscript,stale admin,dangerous
cluster|saveconfig 2 admin,stale,no_async_loading admin,dangerous
cluster|set-config-epoch 3 admin,stale,no_async_loading admin,dangerous
cluster|setslot -4 admin,stale,no_async_loading admin,dangerous
cluster|shards 2 stale -
cluster|slaves 3 admin,stale admin,dangerous
cluster|slots 2 stale -
command -1 loading,stale connection
command|count 2 loading,stale connection
command|docs -2 loading,stale connection
command|getkeys -4 loading,stale connection
command|getkeysandflags -4 loading,stale connection
command|help 2 loading,stale connection
command|info -2 loading,stale connection
command|list -2 loading,stale connection
config -2 - -
config|get -3 admin,noscript,loading,stale admin,dangerous
config|help 2 loading,stale -
config|resetstat 2 admin,noscript,loading,stale admin,dangerous
config|rewrite 2 admin,noscript,loading,stale admin,dangerous
config|set -4 admin,noscript,loading,stale admin,dangerous
copy -3 write,denyoom keyspace,write 1,2,1 R:1 W:2
dbsize 1 readonly,fast keyspace,read,fast
debug -2 admin,noscript,loading,stale admin,dangerous
decr 2 write,denyoom,fast write,string,fast 1,1,1 RW:1
decrby 3 write,denyoom,fast write,string,fast 1,1,1 RW:1
del -2 write keyspace,write 1,-1,1 W:1..-1
discard 1 noscript,loading,stale,fast,allow_busy fast,transaction
dump 2 readonly keyspace,read 1,1,1 R:1
echo 2 loading,stale,fast fast,connection
eval -3 noscript,stale,skip_monitor,no_mandatory_keys,movablekeys scripting 0,0,0 RW:2#
eval_ro -3 readonly,noscript,stale,skip_monitor,no_mandatory_keys,movablekeys scripting 0,0,0 R:2#
evalsha -3 noscript,stale,skip_monitor,no_mandatory_keys,movablekeys scripting 0,0,0 RW:2#
evalsha_ro -3 readonly,noscript,stale,skip_monitor,no_mandatory_keys,movablekeys scripting 0,0,0 R:2#
exec 1 noscript,loading,stale,skip_slowlog transaction
exists -2 readonly,fast keyspace,read,fast 1,-1,1 :1..-1
expire -3 write,fast keyspace,write,fast 1,1,1 W:1
expireat -3 write,fast keyspace,write,fast 1,1,1 W:1
expiretime 2 readonly,fast keyspace,read,fast 1,1,1 R:1
failover -1 admin,noscript,stale admin,dangerous
fcall -3 noscript,stale,skip_monitor,no_mandatory_keys,movablekeys scripting 0,0,0 RW:2#
fcall_ro -3 readonly,noscript,stale,skip_monitor,no_mandatory_keys,movablekeys scripting 0,0,0 R:2#
flushall -1 write keyspace,write,dangerous
flushdb -1 write keyspace,write,dangerous
function -2 - -
function|delete 3 write,noscript write,scripting
function|dump 2 noscript scripting
function|flush -2 write,noscript write,scripting
function|help 2 loading,stale scripting
function|kill 2 noscript,allow_busy scripting
function|list -2 noscript scripting
function|load -3 write,denyoom,noscript write,scripting
function|restore -3 write,denyoom,noscript write,scripting
function|stats 2 noscript,allow_busy scripting
geoadd -5 write,denyoom write,geo 1,1,1 W:1
geodist -4 readonly read,geo 1,1,1 R:1
geohash -2 readonly read,geo 1,1,1 R:1
geopos -2 readonly read,geo 1,1,1 R:1
georadius -6 write,denyoom,movablekeys write,geo 1,1,1 R:1 W:STORE W:STOREDIST
georadius_ro -6 readonly read,geo 1,1,1 R:1
georadiusbymember -5 write,denyoom,movablekeys write,geo 1,1,1 R:1 W:STORE W:STOREDIST
georadiusbymember_ro -5 readonly read,geo 1,1,1 R:1
geosearch -7 readonly read,geo 1,1,1 R:1
geosearchstore -8 write,denyoom write,geo 1,2,1 W:1 R:2
get 2 readonly,fast read,string,fast 1,1,1 R:1
getbit 3 readonly,fast read,bitmap,fast 1,1,1 R:1
getdel 2 write,fast write,string,fast 1,1,1 RW:1
getex -2 write,fast write,string,fast 1,1,1 RW:1
getrange 4 readonly read,string 1,1,1 R:1
getset 3 write,denyoom,fast write,string,fast 1,1,1 RW:1
hdel -3 write,fast write,hash,fast 1,1,1 W:1
hello -1 noscript,loading,stale,fast,no_auth,allow_busy fast,connection
hexists 3 readonly,fast read,hash,fast 1,1,1 :1
hget 3 readonly,fast read,hash,fast 1,1,1 R:1
hgetall 2 readonly read,hash 1,1,1 R:1
hincrby 4 write,denyoom,fast write,hash,fast 1,1,1 RW:1
hincrbyfloat 4 write,denyoom,fast write,hash,fast 1,1,1 RW:1
hkeys 2 readonly read,hash 1,1,1 R:1
hlen 2 readonly,fast read,hash,fast 1,1,1 :1
hmget -3 readonly,fast read,hash,fast 1,1,1 R:1
hmset -4 write,denyoom,fast write,hash,fast 1,1,1 W:1
hrandfield -2 readonly read,hash 1,1,1 R:1
hscan -3 readonly read,hash 1,1,1 R:1
hset -4 write,denyoom,fast write,hash,fast 1,1,1 W:1
hsetnx 4 write,denyoom,fast write,hash,fast 1,1,1 W:1
hstrlen 3 readonly,fast read,hash,fast 1,1,1 :1
hvals 2 readonly read,hash 1,1,1 R:1
incr 2 write,denyoom,fast write,string,fast 1,1,1 RW:1
incrby 3 write,denyoom,fast write,string,fast 1,1,1 RW:1
incrbyfloat 3 write,denyoom,fast write,string,fast 1,1,1 RW:1
info -1 loading,stale dangerous
keys 2 readonly keyspace,read,dangerous
lastsave 1 loading,stale,fast admin,fast,dangerous
latency -2 - -
latency|doctor 2 admin,noscript,loading,stale admin,dangerous
latency|graph 3 admin,noscript,loading,stale admin,dangerous
latency|help 2 loading,stale -
latency|histogram -2 admin,noscript,loading,stale admin,dangerous
latency|history 3 admin,noscript,loading,stale admin,dangerous
latency|latest 2 admin,noscript,loading,stale admin,dangerous
latency|reset -2 admin,noscript,loading,stale admin,dangerous
lcs -3 readonly read,string 1,2,1 R:1..2
lindex 3 readonly read,list 1,1,1 R:1
linsert 5 write,denyoom write,list 1,1,1 W:1
llen 2 readonly,fast read,list,fast 1,1,1 :1
lmove 5 write,denyoom write,list 1,2,1 RW:1 W:2
lmpop -4 write,movablekeys write,list 0,0,0 RW:1#
lolwut -1 readonly,fast read,fast
lpop -2 write,fast write,list,fast 1,1,1 RW:1
lpos -3 readonly read,list 1,1,1 R:1
lpush -3 write,denyoom,fast write,list,fast 1,1,1 W:1
lpushx -3 write,denyoom,fast write,list,fast 1,1,1 W:1
lrange 4 readonly read,list 1,1,1 R:1
lrem 4 write write,list 1,1,1 W:1
lset 4 write,denyoom write,list 1,1,1 W:1
ltrim 4 write write,list 1,1,1 W:1
memory -2 - -
memory|doctor 2 - -
memory|help 2 loading,stale -
memory|malloc-stats 2 - -
memory|purge 2 - -
memory|stats 2 - -
memory|usage -3 readonly read 2,2,1 :2
mget -2 readonly,fast read,string,fast 1,-1,1 R:1..-1
migrate -6 write,movablekeys keyspace,write,dangerous 3,3,1 RW:3 RW:KEYS..-1
module -2 - -
module|help 2 loading,stale -
module|list 2 admin,noscript admin,dangerous
module|load -3 admin,noscript,no_async_loading admin,dangerous
module|loadex -3 admin,noscript,no_async_loading admin,dangerous
module|unload 3 admin,noscript,no_async_loading admin,dangerous
monitor 1 admin,noscript,loading,stale admin,dangerous
move 3 write,fast keyspace,write,fast 1,1,1 RW:1
mset -3 write,denyoom write,string 1,-1,2 W:1..-1+2
msetnx -3 write,denyoom write,string 1,-1,2 W:1..-1+2
multi 1 noscript,loading,stale,fast,allow_busy fast,transaction
object -2 - -
object|encoding 3 readonly keyspace,read 2,2,1 :2
object|freq 3 readonly keyspace,read 2,2,1 :2
object|help 2 loading,stale keyspace
object|idletime 3 readonly keyspace,read 2,2,1 :2
object|refcount 3 readonly keyspace,read 2,2,1 :2
persist 2 write,fast keyspace,write,fast 1,1,1 W:1
pexpire -3 write,fast keyspace,write,fast 1,1,1 W:1
pexpireat -3 write,fast keyspace,write,fast 1,1,1 W:1
pexpiretime 2 readonly,fast keyspace,read,fast 1,1,1 R:1
pfadd -2 write,denyoom,fast write,hyperloglog,fast 1,1,1 W:1
pfcount -2 readonly read,hyperloglog 1,-1,1 R:1..-1
pfdebug 3 write,denyoom,admin write,hyperloglog,admin,dangerous 2,2,1 R:2
pfmerge -2 write,denyoom write,hyperloglog 1,-1,1 RW:1 R:2..-1
pfselftest 1 admin hyperloglog,admin,dangerous
ping -1 fast fast,connection
psetex 4 write,denyoom write,string 1,1,1 W:1
psubscribe -2 pubsub,noscript,loading,stale pubsub
psync -3 admin,noscript,no_async_loading,no_multi admin,dangerous
pttl 2 readonly,fast keyspace,read,fast 1,1,1 R:1
publish 3 pubsub,loading,stale,fast pubsub,fast
pubsub -2 - -
pubsub|channels -2 pubsub,loading,stale pubsub
pubsub|help 2 loading,stale -
pubsub|numpat 2 pubsub,loading,stale pubsub
pubsub|numsub -2 pubsub,loading,stale pubsub
pubsub|shardchannels -2 pubsub,loading,stale pubsub
pubsub|shardnumsub -2 pubsub,loading,stale pubsub
punsubscribe -1 pubsub,noscript,loading,stale pubsub
quit -1 noscript,loading,stale,fast,no_auth,allow_busy fast,connection
randomkey 1 readonly keyspace,read
readonly 1 loading,stale,fast fast,connection
readwrite 1 loading,stale,fast fast,connection
rename 3 write keyspace,write 1,2,1 RW:1 W:2
renamenx 3 write,fast keyspace,write,fast 1,2,1 RW:1 W:2
replconf -1 admin,noscript,loading,stale,allow_busy admin,dangerous
replicaof 3 admin,noscript,stale,no_async_loading admin,dangerous
reset 1 noscript,loading,stale,fast,no_auth,allow_busy fast,connection
restore -4 write,denyoom keyspace,write,dangerous 1,1,1 W:1
restore-asking -4 write,denyoom,asking keyspace,write,dangerous 1,1,1 W:1
role 1 noscript,loading,stale,fast admin,fast,dangerous
rpop -2 write,fast write,list,fast 1,1,1 RW:1
rpoplpush 3 write,denyoom write,list 1,2,1 RW:1 W:2
rpush -3 write,denyoom,fast write,list,fast 1,1,1 W:1
rpushx -3 write,denyoom,fast write,list,fast 1,1,1 W:1
sadd -3 write,denyoom,fast write,set,fast 1,1,1 W:1
save 1 admin,noscript,no_async_loading,no_multi admin,dangerous
scan -2 readonly keyspace,read
scard 2 readonly,fast read,set,fast 1,1,1 :1
script -2 - -
script|debug 3 noscript scripting
script|exists -3 noscript scripting
script|flush -2 noscript scripting
script|help 2 loading,stale scripting
script|kill 2 noscript,allow_busy scripting
script|load 3 noscript,stale scripting
sdiff -2 readonly read,set 1,-1,1 R:1..-1
sdiffstore -3 write,denyoom write,set 1,-1,1 W:1 R:2..-1
select 2 loading,stale,fast fast,connection
set -3 write,denyoom write,string 1,1,1 RW:1
setbit 4 write,denyoom write,bitmap 1,1,1 RW:1
setex 4 write,denyoom write,string 1,1,1 W:1
setnx 3 write,denyoom,fast write,string,fast 1,1,1 W:1
setrange 4 write,denyoom write,string 1,1,1 W:1
shutdown -1 admin,noscript,loading,stale,no_multi,allow_busy admin,dangerous
sinter -2 readonly read,set 1,-1,1 R:1..-1
sintercard -3 readonly,movablekeys read,set 0,0,0 R:1#
sinterstore -3 write,denyoom write,set 1,-1,1 W:1 R:2..-1
sismember 3 readonly,fast read,set,fast 1,1,1 :1
slaveof 3 admin,noscript,stale,no_async_loading admin,dangerous
slowlog -2 - -
slowlog|get -2 admin,loading,stale admin,dangerous
slowlog|help 2 loading,stale -
slowlog|len 2 admin,loading,stale admin,dangerous
slowlog|reset 2 admin,loading,stale admin,dangerous
smembers 2 readonly read,set 1,1,1 R:1
smismember -3 readonly,fast read,set,fast 1,1,1 R:1
smove 4 write,fast write,set,fast 1,2,1 RW:1 W:2
sort -2 write,denyoom,movablekeys write,set,sortedset,list,dangerous 1,1,1 R:1 W:STORE
sort_ro -2 readonly,movablekeys read,set,sortedset,list,dangerous 1,1,1 R:1
spop -2 write,fast write,set,fast 1,1,1 RW:1
spublish 3 pubsub,loading,stale,fast pubsub,fast 1,1,1
srandmember -2 readonly read,set 1,1,1 R:1
srem -3 write,fast write,set,fast 1,1,1 W:1
sscan -3 readonly read,set 1,1,1 R:1
ssubscribe -2 pubsub,noscript,loading,stale pubsub 1,-1,1
strlen 2 readonly,fast read,string,fast 1,1,1 :1
subscribe -2 pubsub,noscript,loading,stale pubsub
substr 4 readonly read,string 1,1,1 R:1
sunion -2 readonly read,set 1,-1,1 R:1..-1
sunionstore -3 write,denyoom write,set 1,-1,1 W:1 R:2..-1
sunsubscribe -1 pubsub,noscript,loading,stale pubsub 1,-1,1
swapdb 3 write,fast keyspace,write,fast,dangerous
sync 1 admin,noscript,no_async_loading,no_multi admin,dangerous
time 1 loading,stale,fast fast
touch -2 readonly,fast keyspace,read,fast 1,-1,1 :1..-1
ttl 2 readonly,fast keyspace,read,fast 1,1,1 R:1
type 2 readonly,fast keyspace,read,fast 1,1,1 :1
unlink -2 write,fast keyspace,write,fast 1,-1,1 W:1..-1
unsubscribe -1 pubsub,noscript,loading,stale pubsub
unwatch 1 noscript,loading,stale,fast,allow_busy fast,transaction
wait 3 noscript connection
watch -2 noscript,loading,stale,fast,allow_busy fast,transaction 1,-1,1 :1..-1
xack -4 write,fast write,stream,fast 1,1,1 W:1
xadd -5 write,denyoom,fast write,stream,fast 1,1,1 W:1
xautoclaim -6 write,fast write,stream,fast 1,1,1 W:1
xclaim -6 write,fast write,stream,fast 1,1,1 W:1
xdel -3 write,fast write,stream,fast 1,1,1 W:1
xgroup -2 - -
xgroup|create -5 write,denyoom write,stream 2,2,1 W:2
xgroup|createconsumer 5 write,denyoom write,stream 2,2,1 W:2
xgroup|delconsumer 5 write write,stream 2,2,1 W:2
xgroup|destroy 4 write write,stream 2,2,1 W:2
xgroup|help 2 loading,stale stream
xgroup|setid -5 write write,stream 2,2,1 W:2
xinfo -2 - -
xinfo|consumers 4 readonly read,stream 2,2,1 R:2
xinfo|groups 3 readonly read,stream 2,2,1 R:2
xinfo|help 2 loading,stale stream
xinfo|stream -3 readonly read,stream 2,2,1 R:2
xlen 2 readonly,fast read,stream,fast 1,1,1 :1
xpending -3 readonly read,stream 1,1,1 R:1
xrange -4 readonly read,stream 1,1,1 R:1
xread -4 readonly,blocking,movablekeys read,stream,blocking 0,0,0 R:STREAMS/2
xreadgroup -7 write,blocking,movablekeys write,stream,blocking 0,0,0 R:STREAMS/2
xrevrange -4 readonly read,stream 1,1,1 R:1
xsetid -3 write,denyoom,fast write,stream,fast 1,1,1 W:1
xtrim -4 write write,stream 1,1,1 W:1
zadd -4 write,denyoom,fast write,sortedset,fast 1,1,1 W:1
zcard 2 readonly,fast read,sortedset,fast 1,1,1 :1
zcount 4 readonly,fast read,sortedset,fast 1,1,1 R:1
zdiff -3 readonly,movablekeys read,sortedset 0,0,0 R:1#
zdiffstore -4 write,denyoom,movablekeys write,sortedset 1,1,1 W:1 R:2#
zincrby 4 write,denyoom,fast write,sortedset,fast 1,1,1 RW:1
zinter -3 readonly,movablekeys read,sortedset 0,0,0 R:1#
zintercard -3 readonly,movablekeys read,sortedset 0,0,0 R:1#
zinterstore -4 write,denyoom,movablekeys write,sortedset 1,1,1 W:1 R:2#
zlexcount 4 readonly,fast read,sortedset,fast 1,1,1 R:1
zmpop -4 write,movablekeys write,sortedset 0,0,0 RW:1#
zmscore -3 readonly,fast read,sortedset,fast 1,1,1 R:1
zpopmax -2 write,fast write,sortedset,fast 1,1,1 RW:1
zpopmin -2 write,fast write,sortedset,fast 1,1,1 RW:1
zrandmember -2 readonly read,sortedset 1,1,1 R:1
zrange -4 readonly read,sortedset 1,1,1 R:1
zrangebylex -4 readonly read,sortedset 1,1,1 R:1
zrangebyscore -4 readonly read,sortedset 1,1,1 R:1
zrangestore -5 write,denyoom write,sortedset 1,2,1 W:1 R:2
zrank 3 readonly,fast read,sortedset,fast 1,1,1 R:1
zrem -3 write,fast write,sortedset,fast 1,1,1 W:1
zremrangebylex 4 write write,sortedset 1,1,1 W:1
zremrangebyrank 4 write write,sortedset 1,1,1 W:1
zremrangebyscore 4 write write,sortedset 1,1,1 W:1
zrevrange -4 readonly read,sortedset 1,1,1 R:1
zrevrangebylex -4 readonly read,sortedset 1,1,1 R:1
zrevrangebyscore -4 readonly read,sortedset 1,1,1 R:1
zrevrank 3 readonly,fast read,sortedset,fast 1,1,1 R:1
zscan -3 readonly read,sortedset 1,1,1 R:1
zscore 3 readonly,fast read,sortedset,fast 1,1,1 R:1
zunion -3 readonly,movablekeys read,sortedset 0,0,0 R:1#
zunionstore -4 write,denyoom,movablekeys write,sortedset 1,1,1 W:1 R:2#
hexpire -6 write,fast write,hash,fast 1,1,1 W:1
hexpireat -6 write,fast write,hash,fast 1,1,1 W:1
hexpiretime -5 readonly,fast read,hash,fast 1,1,1 R:1
hgetdel -5 write,fast write,hash,fast 1,1,1 RW:1
hgetex -5 write,fast write,hash,fast 1,1,1 RW:1
hpersist -5 write,fast write,hash,fast 1,1,1 W:1
hpexpire -6 write,fast write,hash,fast 1,1,1 W:1
hpexpireat -6 write,fast write,hash,fast 1,1,1 W:1
hpexpiretime -5 readonly,fast read,hash,fast 1,1,1 R:1
hpttl -5 readonly,fast read,hash,fast 1,1,1 R:1
hsetex -6 write,denyoom,fast write,hash,fast 1,1,1 W:1
httl -5 readonly,fast read,hash,fast 1,1,1 R:1
`;
