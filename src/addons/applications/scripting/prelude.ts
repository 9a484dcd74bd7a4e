/**
 * Lua that runs once in each interpreter, before its globals are locked. It removes the differences between
 * lua-redis-wasm and Redis 7.0: the shape and wording of errors, the conversion of replies, the random numbers, and the
 * C types that have only 32 bits in WebAssembly.
 *
 * It has two channels to the host. The native `redis.pcall` sends commands, and the native `redis.call` everything else.
 */
import { NOT_SIMULATED_MARKER } from '../../../../models/connection/notSimulated.ts';
import { NUMBERS, STRUCT } from './preludeNumbers.ts';

/** The errors of a script that has run too long contain this text. Scripts cannot catch them. */
export const STOPPED = 'Script killed by fuel limit';

const ERRORS = `
local host, send, nativePcall, nativeXpcall, resume = redis.call, redis.pcall, pcall, xpcall, coroutine.resume
local format, find, floor, tonumber = string.format, string.find, math.floor, tonumber

local function fail(message) error({err = message}) end

local function failUnsimulated(name)
  host('unsimulated', name)
  fail('ERR ${NOT_SIMULATED_MARKER} ' .. name)
end

-- The line of the innermost call in the script. There is no debug library, but error() tells positions.
local function scriptLine()
  for level = 2, 200 do
    local line = select(2, nativePcall(error, '', level)):match('^user_script:(%d+):')
    if line then return line end
  end
  return '1'
end

-- Gives an error of a wrapped library function the position of the script's call.
local function relocate(problem)
  if type(problem) ~= 'string' then return problem end
  local rest = problem:match('^prelude:%d+: (.*)')
  if rest then problem = 'user_script:' .. scriptLine() .. ': ' .. rest end
  return (problem:gsub('__RLUA_E__:global%-read:(.*)', "Script attempted to access nonexistent global variable '%1'"))
end

local function isStop(problem) return type(problem) == 'string' and find(problem, '${STOPPED}', 1, true) end

local function unlessStopped(ok, ...)
  if not ok and isStop((...)) then error((...), 0) end
  return ok, ...
end

local function caught(problem)
  if type(problem) == 'table' and type(problem.err) == 'string' then return problem.err end
  return relocate(problem)
end

function pcall(body, ...)
  local args, count = {...}, select('#', ...)
  return unlessStopped(nativeXpcall(function() return body(unpack(args, 1, count)) end, caught))
end

function xpcall(body, handler)
  return unlessStopped(nativeXpcall(body, function(problem)
    if isStop(problem) then return problem end
    return handler(relocate(problem))
  end))
end

function coroutine.resume(...) return unlessStopped(resume(...)) end
`;

const REDIS_API = `
local protocol = 2

-- Returns the words of a command, or nil. Lua's own conversion of numbers would keep only 14 digits.
local function wordsOf(...)
  local words = {...}
  for index = 1, select('#', ...) do
    local kind = type(words[index])
    if kind == 'number' then words[index] = format('%.17g', words[index])
    elseif kind ~= 'string' then return nil end
  end
  return words
end

local function ask(channel, ...)
  local words = wordsOf(...)
  if not words then return {err = 'ERR Lua redis lib command arguments must be strings or integers'} end
  if #words == 0 then return {err = 'ERR Please specify at least one argument for this redis lib call'} end
  return channel(unpack(words))
end

local function nullsToNil(reply)
  if type(reply) ~= 'table' then return reply or nil end
  for key, item in pairs(reply) do reply[key] = nullsToNil(item) end
  return reply
end

function redis.pcall(...)
  local reply = ask(send, ...)
  if type(reply) == 'table' and reply.err == '${STOPPED}' then error(reply.err, 0) end
  if protocol == 3 then return nullsToNil(reply) end
  return reply
end

local function raise(reply)
  if type(reply) == 'table' and reply.err then error(reply) end
  return reply
end

local protectedCall = redis.pcall
function redis.call(...) return raise(protectedCall(...)) end

function redis.acl_check_cmd(...)
  local ok, answer = nativePcall(ask, function(...) return host('mayCall', ...) end, ...)
  return raise(ok and answer or not ok and {err = answer})
end

local setresp, sha1hex = redis.setresp, redis.sha1hex
function redis.setresp(version)
  if tonumber(version) ~= 2 and tonumber(version) ~= 3 then fail('ERR RESP version must be 2 or 3.') end
  protocol = tonumber(version)
  setresp(protocol)
end

function redis.sha1hex(...)
  if select('#', ...) ~= 1 then fail('ERR wrong number of arguments') end
  local text = ...
  return sha1hex((type(text) == 'string' or type(text) == 'number') and text or '')
end

local BAD_ARGUMENTS = 'ERR wrong number or type of arguments'
function redis.status_reply(...)
  if select('#', ...) ~= 1 or type((...)) ~= 'string' then return {err = BAD_ARGUMENTS} end
  return {ok = ...}
end

function redis.error_reply(...)
  if select('#', ...) ~= 1 or type((...)) ~= 'string' then return {err = BAD_ARGUMENTS} end
  local text = (...):gsub('^%-', '')
  return {err = find(text, ' ', 1, true) and text or 'ERR ' .. text}
end

function redis.log(...)
  if select('#', ...) < 2 then fail('ERR redis.log() requires two arguments or more.') end
  local level = tonumber((...))
  if not level then fail('ERR First argument must be a number (log level).') end
  if level < 0 or level > 3 then fail('ERR Invalid debug level.') end
end

redis.REPL_NONE, redis.REPL_AOF, redis.REPL_SLAVE, redis.REPL_REPLICA, redis.REPL_ALL = 0, 1, 2, 2, 3
function redis.set_repl(flags)
  if flags == 0 or flags == 1 or flags == 2 then failUnsimulated('redis.set_repl') end
  if flags ~= 3 then fail('ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.') end
end

function redis.replicate_commands() return true end
function redis.breakpoint() return false end
function redis.debug() end

server = setmetatable({}, {__index = function(_, name)
  if host('hasServerAlias') then return redis[name] end
  error("Script attempted to access nonexistent global variable 'server'", 2)
end})

setmetatable(redis, {__index = function(_, name)
  if name == 'REDIS_VERSION' then return host('release') end
  if name ~= 'REDIS_VERSION_NUM' then return nil end
  local major, minor, patch = host('release'):match('(%d+)%.(%d+)%.(%d+)')
  return major * 65536 + minor * 256 + patch
end})
`;

/** A reply travels to the host as one flat list: each value is a tag, then a text or a number of items. */
const ENTRY_POINTS = `
local MAX_DEPTH = 1000

local function flatten(value, out, depth)
  local at, kind = #out + 1, type(value)
  local function emit(tag, content) out[at], out[at + 1] = tag, content end
  if depth > MAX_DEPTH then return emit('error', 'ERR reached lua stack limit') end
  if kind == 'string' then return emit('bulk', value) end
  if kind == 'number' then return emit('int64', format('%.0f', toInt64(value))) end
  if kind == 'boolean' and protocol == 3 then return emit('boolean', value and 1 or 0) end
  if value == true then return emit('int64', '1') end
  if kind ~= 'table' then return emit('null', 0) end
  local function field(name, wanted) return type(rawget(value, name)) == wanted and rawget(value, name) end
  if field('err', 'string') then return emit('error', value.err) end
  if field('ok', 'string') then return emit('status', value.ok) end
  if field('double', 'number') then return emit('double', format('%.17g', value.double)) end
  if field('big_number', 'string') then return emit('bigNumber', value.big_number) end
  local verbatim = field('verbatim_string', 'table')
  if verbatim and type(verbatim.format) == 'string' and type(verbatim.string) == 'string' then
    return emit('verbatim', verbatim.string)
  end
  local map, set, count = field('map', 'table'), field('set', 'table'), 0
  local function add(item)
    count = count + 1
    flatten(item, out, depth + 1)
  end
  emit(map and 'nestedMap' or set and 'set' or 'array', 0)
  if map or set then
    for key, item in pairs(map or set) do
      add(key)
      if map then add(item) end
    end
  else
    for _, item in ipairs(value) do add(item) end
  end
  out[at + 1] = count
end

local MAX_COMPILED = 500
local compiled, compiledCount = {}, 0

local function compile(sha)
  if compiled[sha] then return compiled[sha] end
  local script, problem = loadstring(host('source'), '@user_script')
  if not script then return nil, problem end
  if compiledCount == MAX_COMPILED then compiled, compiledCount = {}, 0 end
  compiled[sha], compiledCount = script, compiledCount + 1
  return script
end

function __syntaxError(sha) return (select(2, compile(sha))) end

function __run(sha)
  protocol = 2
  local _, result = unlessStopped(nativeXpcall(compile(sha), function(problem)
    if isStop(problem) then return problem end
    local text = type(problem) == 'table' and problem.err or 'ERR ' .. tostring(relocate(problem))
    return {err = tostring(text) .. ' script: ' .. sha .. ', on @user_script:' .. scriptLine() .. '.'}
  end))
  local out = {}
  flatten(result, out, 0)
  return out
end
`;

export const PRELUDE = ERRORS + REDIS_API + NUMBERS + STRUCT + ENTRY_POINTS;
