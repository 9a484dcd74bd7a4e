/** Runs a call in every format that its command defines, so that a law on outputs cannot leave one out. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { attempt } from 'es-toolkit';
import { defineCommands } from '../../src/cli/parseArguments.ts';
import { COMMANDS, parseArguments } from '../../src/main.ts';
import { runCli } from './cli.ts';
import { runInFormats } from './stages.ts';

/** Any other switch, and each choice of an option, counts as a format. */
const NO_FORMATS = [
  ...['--with-secrets', '--lab', '--watch', '--no-color', '--fail-on', '--about', '--glossary'],
  ...['--all-properties', '--drill', '--fix', '--unsafe-fixes', '--errors-only', '--yes'],
];

/** The first list is `--verbose` with each file that the command can write. */
function formatsOf(name) {
  const { options } = defineCommands(COMMANDS).program.commands.find((each) => each.name() === name);
  const fileOptions = Object.keys(COMMANDS.find((each) => each.name === name).outputFiles?.({}) ?? {});
  const files = fileOptions.flatMap((option) => [option, `${name}.${option === '--out' ? 'json' : 'html'}`]);
  const formats = options.flatMap(({ long, required, argChoices }) => {
    if (NO_FORMATS.includes(long)) return [];
    return required ? (argChoices ?? []).map((choice) => [long, choice]) : [[long]];
  });
  const verbose = formats.find(([flag]) => flag === '--verbose');
  if (verbose === undefined) return [files, ...formats];
  return [[...verbose, ...files], [], ...formats.filter((each) => each !== verbose)];
}

/** The data that a page embeds in compressed form, or has in its links to the lab. */
export function unpacked(page) {
  const decode = (pattern, inflate) =>
    [...page.matchAll(pattern)].map(([, data]) => inflate(Buffer.from(data, 'base64')).toString());
  return [...decode(/id="lab">([^<]+)</g, gunzipSync), ...decode(/#run=([\w-]{40,})/g, inflateRawSync)];
}

const filesIn = (folder) =>
  new Map(
    readdirSync(folder, { recursive: true })
      .filter((file) => statSync(join(folder, file)).isFile())
      .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );

/** The exit status of the first format, and all that any of them prints or writes in `cwd`. */
export async function inEveryFormat(args, cwd) {
  const before = filesIn(cwd);
  const [first, ...others] = formatsOf(args[0]);
  // Some formats need another option, as `test --md` does `--baseline`.
  const formats = [
    first,
    ...others.filter((flags) => attempt(() => parseArguments([...args, ...flags]))[0] === null),
  ];
  // A stage throws where the command line prints an error.
  const results = await runInFormats(args, formats, { cwd }).catch(async (error) => {
    const refused = await runCli([...args, ...formats[0]], { cwd });
    if (refused.status !== 2) throw error;
    return [refused];
  });
  const written = [...filesIn(cwd)].flatMap(([file, text]) => (before.get(file) === text ? [] : text));
  const printed = results.flatMap(({ out, err }) => [out, err]);
  const crash = results.find(({ status }) => status > 2);
  if (crash !== undefined) throw new Error(crash.err);
  return {
    status: results[0].status,
    text: [...printed, ...written, ...written.flatMap(unpacked)].join('\n'),
  };
}
