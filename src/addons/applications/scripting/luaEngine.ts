/** The models' script engine, on Redis's own Lua 5.1 compiled to WebAssembly (lua-redis-wasm). */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type * as Library from 'lua-redis-wasm';
import { errorReply, type Protocol, type Reply } from '../../../../models/commands.ts';
import type { Script, ScriptContext, ScriptEngine } from '../../../../models/scriptEngine.ts';
import { distFile } from '../../../util/distFile.ts';
import { fromLua, toBytes, toLua, toText } from './luaValues.ts';
import { PRELUDE, STOPPED } from './prelude.ts';
import { withTimeLimit } from './timeLimit.ts';

/** A script takes no simulated time, so an endless one has to be stopped by counting. */
const MAX_INSTRUCTIONS = 100_000_000;
const MAX_COMMANDS = 500_000;
/** Lua's patterns backtrack in C, where no instructions are counted, and can take exponential time. */
const PATTERN_FUNCTION = /\b(?:find|gfind|match|gmatch|gsub)\b/;
/** Redis's default `busy-reply-threshold`. */
const MAX_PATTERN_SCRIPT_MS = 5000;

const PROBE_BYTES = 256 * 1024;

const TOO_LONG = errorReply(
  'ERR sentinelsim stopped the script after 100 million Lua instructions or 500,000 commands, or after 5 s if it matches patterns. A real server would answer BUSY to other clients until it ends.',
);
const OUT_OF_MEMORY = errorReply(
  'ERR sentinelsim stopped the script, which needs more memory (64 MB) or stack than its Lua engine has.',
);

/** The private members of the pinned library version that are needed to run the prelude. */
interface ModuleInternals {
  readonly exports: ConstructorParameters<typeof Library.LuaEngine>[0];
  readonly handlers: { props: (...args: number[]) => unknown };
}

/** Comments and strings, which stay as they are, or the `return` before a call of `redis.call`. */
const TAIL_CALL =
  /(?:--)?\[(=*)\[[\s\S]*?(?:\]\1\]|$)|--.*|"(?:\\[\s\S]|[^"\\\n])*"?|'(?:\\[\s\S]|[^'\\\n])*'?|(\breturn\s+)(?=(?:(?:redis|server)\.call|rcall)\s*\()/g;

/** A tail call drops the caller's frame, and with it the line that an error should name. */
function withoutTailCalls(source: string): string {
  return source.replace(TAIL_CALL, (match, _level, keyword) =>
    keyword === undefined ? match : `${match}nil or `,
  );
}

/** One for the whole process, because an instance takes 64 MB. */
class LuaInterpreter {
  readonly #lua: Library.LuaEngine;
  readonly #memory: Uint8Array;
  /** The used part of the memory before any script ran. */
  readonly #initialMemory: Uint8Array;
  #lastUser: object | null = null;
  #script: Script | null = null;
  #context: ScriptContext | null = null;
  #protocol: Protocol = 2;
  #commands = 0;
  /** An exception of the model. The library would turn it into an error that the script can catch. */
  #failure: { readonly error: unknown } | null = null;

  constructor(library: typeof Library, module: Library.LuaWasmModule) {
    const { exports, handlers } = module as unknown as ModuleInternals;
    const { props } = handlers;
    // The interpreter asks for these properties just before it locks its globals.
    handlers.props = (...args) => {
      const result = new library.LuaEngine(exports, undefined).evalWithArgs(
        "assert(loadstring(ARGV[1], '@prelude'))()",
        [],
        [PRELUDE],
      );
      if (result !== null)
        throw new Error(`the Lua prelude failed: ${toText((result as { err: Buffer }).err)}`);
      return props(...args);
    };
    this.#lua = module.create({
      redisPcall: (words) => this.#call(words.map(toText)),
      redisCall: (words) => this.#answerPrelude(words.map(toText)),
      onSetResp: (protocol) => {
        this.#protocol = protocol;
      },
      log: () => {},
    });
    this.#memory = exports.HEAPU8;
    // The allocator hands out a block this large from the end of what it has used so far.
    const end = exports._alloc(PROBE_BYTES);
    exports._free_mem(end);
    this.#initialMemory = this.#memory.slice(0, end + 2 * PROBE_BYTES);
  }

  /** Resets the interpreter when another simulation has used it last, so that no simulation depends on another. */
  usedBy(user: object): this {
    if (user !== this.#lastUser) this.#memory.set(this.#initialMemory);
    this.#lastUser = user;
    return this;
  }

  syntaxError(script: Script): string | null {
    const result = this.#enter('__syntaxError', script, [], []);
    if (result === null) return null;
    return Buffer.isBuffer(result) ? toText(result) : 'not enough memory';
  }

  run(script: Script, keys: readonly string[], args: readonly string[], context: ScriptContext): Reply {
    this.#context = context;
    this.#protocol = 2;
    this.#commands = 0;
    this.#failure = null as { readonly error: unknown } | null;
    const result = this.#enter('__run', script, keys, args);
    if (this.#failure !== null) throw this.#failure.error;
    if (Array.isArray(result)) {
      const reply = fromLua(result);
      // Deep recursion in C can overwrite the interpreter's own data before Lua's limit stops it.
      if (reply.kind === 'error' && /stack overflow|nest/.test(reply.text)) this.#lastUser = null;
      return reply;
    }
    this.#lastUser = null;
    const message = result === undefined ? '' : toText((result as { err: Buffer }).err);
    const isTooLong = message.includes(STOPPED);
    context.reportUnsimulated(`a Lua script that ${isTooLong ? 'runs this long' : 'needs this much memory'}`);
    return isTooLong ? TOO_LONG : OUT_OF_MEMORY;
  }

  /** Undefined if the interpreter ran out of memory or stack. */
  #enter(
    entry: string,
    script: Script,
    keys: readonly string[],
    args: readonly string[],
  ): Library.ReplyValue | undefined {
    this.#script = script;
    try {
      const evaluate = () =>
        this.#lua.evalWithArgs(`return ${entry}('${script.sha}')`, keys.map(toBytes), args.map(toBytes));
      return entry === '__run' && PATTERN_FUNCTION.test(script.source)
        ? withTimeLimit(evaluate, MAX_PATTERN_SCRIPT_MS, { err: toBytes(STOPPED) })
        : evaluate();
    } catch {
      this.#lastUser = null;
      return undefined;
    }
  }

  #call(words: readonly string[]): Library.ReplyValue {
    try {
      if (++this.#commands <= MAX_COMMANDS) return toLua(this.#context!.call(words), this.#protocol);
    } catch (error) {
      this.#failure = { error };
    }
    return { err: toBytes(STOPPED) };
  }

  #answerPrelude([question, ...args]: readonly string[]): Library.ReplyValue {
    switch (question) {
      case 'source':
        return toBytes(withoutTailCalls(this.#script!.source));
      case 'release':
        return toBytes(this.#context!.release);
      case 'hasServerAlias':
        return this.#context!.hasServerAlias;
      case 'mayCall':
        return toLua(this.#context!.mayCall(args), 3);
      case 'unsimulated':
        this.#context!.reportUnsimulated(args[0]!);
        return null;
      case 'random':
        return this.#context!.random();
      case 'seedRandom':
        this.#context!.seedRandom(Number(args[0]));
        return null;
      default:
        return toBytes(formatUnsigned(args[0]!, args[1]!));
    }
  }
}

/** `conversion` is one of C's `u`, `o`, `x` and `X`. */
function formatUnsigned(digits: string, conversion: string): string {
  const text = BigInt.asUintN(64, BigInt(digits)).toString({ u: 10, o: 8 }[conversion] ?? 16);
  return conversion === 'X' ? text.toUpperCase() : text;
}

let loading: Promise<() => LuaInterpreter> | undefined;

/** Only reading the module is asynchronous. The interpreter starts when the first script needs it. */
async function loadInterpreter(): Promise<() => LuaInterpreter> {
  const library: typeof Library = createRequire(import.meta.url)(fileURLToPath(distFile('lua/engine.cjs')));
  const wasmBytes = readFileSync(distFile('lua/engine.wasm'));
  const module = await library.load({
    wasmBytes,
    profile: 'redis-7.0',
    limits: { maxFuel: MAX_INSTRUCTIONS },
  });
  let interpreter: LuaInterpreter | undefined;
  return () => (interpreter ??= new LuaInterpreter(library, module));
}

/** Call it once for each simulation. Only the first call of a process takes time. */
export async function loadScriptEngine(): Promise<ScriptEngine> {
  loading ??= loadInterpreter();
  const interpreter = await loading;
  const engine: ScriptEngine = {
    sha1: (text) => createHash('sha1').update(text, 'latin1').digest('hex'),
    syntaxError: (script) => interpreter().usedBy(engine).syntaxError(script),
    run: (...args) =>
      interpreter()
        .usedBy(engine)
        .run(...args),
  };
  return engine;
}
