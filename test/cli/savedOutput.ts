import { readFileSync } from 'node:fs';

/** savedOutputs.slow.test.ts keeps these equal to what the commands print, so other tests need not simulate again. */
export function savedOutput(name: string) {
  const text = readFileSync(`test/cli/savedOutputs/${name}.txt`, 'utf8');
  const [, out, err, status] = /\n(.*)--- stderr\n(.*)--- exit (\d+)/s.exec(text);
  return { out, err, status: Number(status) };
}
