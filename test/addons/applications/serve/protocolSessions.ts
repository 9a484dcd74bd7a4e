/** Sessions whose replies must be the same bytes on a real and a simulated node. Each has its own connection. */
import type { Command } from './servedTestCluster.ts';

const sessions = (text: string): Command[][] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.split('; '));

export const SHARED_SESSIONS = sessions(`
hello; hello 3; ping; hello; hello 2 setname a; client getname; client getredir
hello 4; hello x; hello 3 auth a; hello 3 auth a b; hello 3 auth default b setname "a b"; hello 3 foo; client getname
hello 3 auth default x setname n; client getname; acl whoami; client setname ""; client getname; client setname "\\xe9"
client; client foo; client setinfo lib-name x; client id x; client no-evict on; client no-evict x; client setname
client list type foo; client list id 0; client list id x; client list foo; client list type master; client pause x; client pause -1; client pause 1 x
client kill id 0; client kill id 99999; client kill user nobody; client kill type foo; client kill a b; client kill skipme x; client kill laddr a; client kill 1.2.3.4:5
command count; command count x; command info nosuch; command docs2; command list filterby x y; command getkeys ping a; command getkeys nosuch a
ping a; ping a b; publish a b c; auth a b c; auth; auth a; subscribe; nosuch a "b\\r\\nc"; role x
unsubscribe; punsubscribe; unsubscribe a; subscribe a b a; psubscribe p* q*; ping; ping x; role; nosuch; client id; hello 3; unsubscribe b c; unsubscribe; punsubscribe p*; punsubscribe; ping
hello 3; subscribe a; psubscribe b; ping; client getname; unsubscribe; unsubscribe; hello 2; ping
echo "\\xff"; subscribe a; reset; ping; quit; ping
`);

export const SENTINEL_SESSIONS = sessions(`
hello 3; sentinel debug; sentinel config get *; sentinel get-master-addr-by-name x; sentinel master x; sentinel sentinels mymaster; role; info x; time
`);

export const SERVER_SESSIONS = sessions(`
hello 3; subscribe a; psubscribe a*; ssubscribe a; publish a "\\x00\\xff\\r\\n"; spublish a x; sunsubscribe; spublish a x; reset; publish a x; get nosuch
hello 3; subscribe a; psubscribe x y; ssubscribe b; pubsub channels a*; pubsub numsub a b; pubsub numpat; pubsub shardchannels; pubsub shardnumsub a b
pubsub; pubsub foo; pubsub channels a b; pubsub numpat a; pubsub numsub; sunsubscribe; ssubscribe a; subscribe b; get a; hset a; pubsub numpat; quit
select 1; set k 1; client setname a; multi; reset; get k; client getname; exec
multi; hello 3; get nosuch; exec; get nosuch; config get maxclients; config set a b c; multi; quit; ping
command getkeys mset a 1 b 2; command getkeys get a b; command getkeys eval s 2 a b c; command list filterby pattern zunions*
script load "return 1"; script exists E0E1F9FABFC9D4800C877A703B823AC0578FF8DB x; evalsha E0E1F9FABFC9D4800C877A703B823AC0578FF8DB 0; script flush x; script flush async; evalsha e0e1f9fabfc9d4800c877a703b823ac0578ff8db 0
script; script foo; script exists; script kill; script load "return +"; evalsha abc 0; eval a; eval "return 1" -1; eval "return 1" 1; eval "return 1" x
eval "return {KEYS, ARGV}" 1 "\\x00\\xff" a ""; eval_ro "return redis.call('set','a','b')" 0; eval_ro "return redis.call('publish','a','b')" 0; eval_ro "#!lua\\nreturn 1" 0
multi; eval "redis.call('select',2) return redis.call('incr','n')" 0; eval "return x" 0; get n; exec
`);

export const SCRIPTS: readonly string[] = String.raw`
return {true, false, 3.9, -0.5, 'a', {}, {1, nil, 2}, function() end, cjson.null}
return 1, 2
return {1e30, 0/0, 2^53, -2^63}
return {{double=0.1}, {double=1/0}, {map={a=1}}, {set={a=true}}, {big_number='12'}, {verbatim_string={format='txt',string='a'}}}
return {{ok='a'}, {err='b c'}, {err=1}, {err='a\nb'}}
redis.setresp(3) return {true, false, redis.call('get', 'nosuch') == nil}
redis.setresp(3) redis.call('hset', 'h', 'f', 'v') redis.call('zadd', 'z', 1.5, 'm') return {redis.call('hgetall', 'h').map.f, redis.call('zscore', 'z', 'm')}
return {redis.call('set', 'k', 'v'), redis.call('get', 'nosuch') == false, redis.call('hgetall', 'h'), redis.call('ping')}
return +
return x
x = 1
redis.call = 1
error('a')
error({err='MY a'})
error()
error('FOO a', 0)
local a = nil; return a.b
return redis.call()
return redis.pcall()
return redis.call('nosuch')
return redis.pcall('get')
return redis.pcall('get', {})
return redis.call('get', nil)
return redis.call('multi')
return redis.call('config', 'foo')
local a = 1; -- return redis.call( ; local b = "return redis.call(" ; return redis.call('incrby', b, 'x')
return {[[return redis.call(]], 'return redis.call('}
local function f() ; local v = redis.call('incrby', 'a', 'x') ; return v end ; return f()
return {pcall(redis.call, 'incrby', 'a', 'x')}
return {pcall(function() return y end)}
return {pcall(function(...) return select('#', ...) end, nil, nil)}
return {xpcall(function() redis.call('incrby', 'a', 'x') end, type)}
return {coroutine.resume(coroutine.create(function(a) coroutine.yield(redis.call('echo', a)) end), 1)}
return {redis.error_reply('a'), redis.error_reply('-a b'), redis.error_reply(), redis.status_reply(1), redis.status_reply('a')}
return {redis.call('echo', 1700000000000123), redis.call('echo', 0.1), redis.call('echo', 1e20), 1700000000000123 .. ''}
local t = {} for i = 1, 7000 do t[i] = i end return {redis.call('del', unpack(t))}
return {math.random(100), math.random(5, 10), tostring(math.random())}
math.randomseed(5) return {math.random(100), math.random(100)}
math.randomseed(-5) return math.random(100000)
return math.random(0)
return string.format('%d %i %x %X %o %u %5d|%-15d|%015d|%+d|%.14d|%#x %%d %s %5.1f', 2^40, -2^40, -1, 2^40 + 255, 2^33, 2^33, -3, 2^33, -2^33, 2^33, 2^33, 2^33, 'a', 1.25)
return ('%d:%d'):format('1767603600000', 1767603600000.7)
return string.format('%d', 'x')
return {tonumber('ffffffffff', 16), tonumber('ffffffff', 16), tonumber('12'), tonumber('x') == nil}
return {cmsgpack.pack(2^40, -2^40, {1, 'a'}), cmsgpack.unpack(cmsgpack.pack(1700000000000123))}
return {struct.pack('>lI8<i8', -2^40, 2^40, 5), struct.size('lB'), struct.unpack('dLc0', struct.pack('dLc0', 2, 3, 'abc'))}
return {cjson.encode({2^40, 1700000000000123, 'a/b'}), cjson.decode('{"a":[1,2]}').a, bit.band(2^33 + 7, 255), bit.tohex(-1)}
return {redis.sha1hex(''), redis.REDIS_VERSION, redis.REDIS_VERSION_NUM, redis.replicate_commands(), redis.acl_check_cmd('get', 'a'), redis.LOG_WARNING}
redis.log(redis.LOG_DEBUG, 'a') redis.set_repl(redis.REPL_ALL)
redis.log(1)
redis.setresp(4)
redis.set_repl(9)
return redis.acl_check_cmd('nosuch')
return os.time()
return server.call('ping')
#!lua flags=no-writes ; return redis.call('set', 'a', 'b')
#!lua flags=x ; return 1
#!foo ; return 1
#!lua a=b ; return 1
#!lua
`
  .trim()
  .split('\n')
  .map((script) => script.replaceAll(/ ?; /g, '\n'));
