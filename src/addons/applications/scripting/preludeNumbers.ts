/** The parts of the prelude that give Lua's libraries 64-bit integers and Redis's random numbers. They use its locals. */

export const NUMBERS = `
local function truncate(number) return (number < 0 and -floor(-number) or floor(number)) + 0 end

-- What a cast to a 64-bit integer gives on x86.
local function toInt64(number) return (number >= -2^63 and number < 2^63) and truncate(number) or -2^63 end

local random = math.random
function math.random(...)
  -- The native function checks the arguments.
  random(...)
  local fraction = host('random') % 2147483647 / 2147483647
  local low, high = ...
  if not low then return fraction end
  if not high then low, high = 1, low end
  low, high = truncate(tonumber(low)), truncate(tonumber(high))
  return floor(fraction * (high - low + 1)) + low
end

local randomseed = math.randomseed
function math.randomseed(seed)
  randomseed(seed)
  host('seedRandom', format('%.0f', toInt64(tonumber(seed)) % 2^32))
end

local function formatInt64(flags, width, precision, conversion, number)
  local sign, digits = '', nil
  if conversion == 'd' or conversion == 'i' then
    number = toInt64(number)
    sign = number < 0 and '-' or flags:match('%+') or flags:match(' ') or ''
    digits = format('%.0f', math.abs(number))
  else
    digits = host('unsigned', format('%.0f', truncate(number)), conversion)
    if find(flags, '#') then sign = ({x = '0x', X = '0X', o = '0', u = ''})[conversion] end
  end
  digits = ('0'):rep((tonumber(precision) or 0) - #digits) .. digits
  local padding = (tonumber(width) or 0) - #sign - #digits
  if find(flags, '%-') then return sign .. digits .. (' '):rep(padding) end
  if find(flags, '0') and precision == '' then return sign .. ('0'):rep(padding) .. digits end
  return (' '):rep(padding) .. sign .. digits
end

function string.format(...)
  local native, args = format(...), {...}
  local index, isChanged = 1, false
  local pattern = tostring(args[1]):gsub('%%([-+ #0]*)(%d*)%.?(%d*)(.)', function(flags, width, precision, conversion)
    if conversion == '%' then return nil end
    index = index + 1
    local number = find('diouxX', conversion, 1, true) and tonumber(args[index])
    if not number or (number >= 0 and number < 2^31) or number - number ~= 0 then return nil end
    args[index], isChanged = formatInt64(flags, width, precision, conversion, number), true
    return '%s'
  end)
  return isChanged and format(pattern, unpack(args, 2, index)) or native
end

function _G.tonumber(...)
  local number = tonumber(...)
  local text, base = ...
  if number ~= 4294967295 or not base or tonumber(base) == 10 then return number end
  number = 0
  for digit in tostring(text):gsub('^%s*0[xX]', ''):gmatch('%w') do number = number * base + tonumber(digit, base) end
  return number
end
`;

/** `l`, `L`, `T`, `i8` and `I8` have 8 bytes in Redis. Here each is packed as two halves. */
export const STRUCT = `
local pack, unpackStruct, size = struct.pack, struct.unpack, struct.size

-- Nil if the layout has no item of 8 bytes. Otherwise its items, each with the byte order in force.
local function itemsOf(layout)
  if type(layout) ~= 'string' or not (find(layout, '[lLT]') or find(layout, '[iI]8')) then return nil end
  if find(layout, '!') then failUnsimulated('aligned structs with 8-byte integers') end
  local items, order = {}, '<'
  for item in layout:gmatch('%S%d*') do
    if item == '<' or item == '>' then order = item
    else
      local high = (item == 'l' or item == 'i8') and 'i4' or (item == 'L' or item == 'T' or item == 'I8') and 'I4'
      items[#items + 1] = {order = order, code = item, halves = high and (order == '<' and 'I4' .. high or high .. 'I4')}
    end
  end
  return items
end

function struct.pack(layout, ...)
  local items = itemsOf(layout)
  if not items then return (pack(layout, ...)) end
  local parts, index = {}, 0
  for at, item in ipairs(items) do
    if item.code ~= 'x' then index = index + 1 end
    local value = select(math.max(index, 1), ...)
    if item.halves and tonumber(value) then
      local low, high = truncate(tonumber(value)) % 2^32, floor(truncate(tonumber(value)) / 2^32) % 2^32
      parts[at] = item.order == '<' and pack('<I4I4', low, high) or pack('>I4I4', high, low)
    else
      parts[at] = pack(item.order .. item.code, value)
    end
  end
  return table.concat(parts)
end

function struct.unpack(layout, data, position)
  local items = itemsOf(layout)
  if not items then return unpackStruct(layout, data, position) end
  local values = {}
  for _, item in ipairs(items) do
    -- The length of c0 is the value before it, which is then not returned.
    local length = item.code == 'c0' and table.remove(values)
    local read = length == 0 and {'', position} or {unpackStruct(item.order .. (item.halves or length and 'c' .. length or item.code), data, position)}
    position = table.remove(read)
    if item.halves then read[1] = item.order == '<' and read[1] + read[2] * 2^32 or read[1] * 2^32 + read[2] end
    values[#values + 1] = read[1]
  end
  values[#values + 1] = position
  return unpack(values)
end

function struct.size(layout) return (size(type(layout) == 'string' and layout:gsub('[lLT]', 'i8') or layout)) end
`;
