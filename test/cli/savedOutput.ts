import { readFileSync } from 'node:fs';
import { expectGoldenFile } from '../support/golden.ts';

const fileOf = (name: string) => new URL(`./savedOutputs/${name}.txt`, import.meta.url);

/** Without timings, and without the last digits of fractions, which differ between releases of Node. */
function portable(text) {
  return text
    .replace(/\d+\.\d{10,}/g, (number) => String(Number(Number(number).toPrecision(10))))
    .replace(/\s+([\d,]+ s simulated) in .*? real time/g, ' $1')
    .replace(/[\d,.]+ runs\/s per core.*/g, '<speed>');
}

/** Compares all that a command has printed with its golden screen. */
export function expectScreen(name: string, args: readonly string[], { status, out, err }) {
  expectGoldenFile(
    fileOf(name),
    portable(`$ sentinelsim ${args.join(' ')}\n${out}--- stderr\n${err}--- exit ${status}\n`),
  );
}

/** `expectScreen` keeps these equal to what the commands print, so other tests need not simulate again. */
export function savedOutput(name: string) {
  const text = readFileSync(fileOf(name), 'utf8');
  const [, out, err, status] = /\n(.*)--- stderr\n(.*)--- exit (\d+)/s.exec(text);
  return { out, err, status: Number(status) };
}
