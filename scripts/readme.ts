/** Updates the command output shown in the README: `tsx scripts/readme.ts`, after `npm run build`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { runConsoleBlocks } from './readme/consoleBlocks.ts';

const readme = readFileSync('README.md', 'utf8');
const updated = runConsoleBlocks(readme).reduce(
  (text, { block, command, printed }) =>
    text.replace(block, () => `\`\`\`console\n$ ${command}\n${printed}\n\`\`\``),
  readme,
);
writeFileSync('README.md', updated);
