/** Builds `dist/`, without the lab and the declarations: `npm run build [-- part…]`. */

import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { parseRuleCatalogue } from '../rules/catalogue.ts';
import { bundleLua } from './bundle/lua.ts';
import { bundleCommonJsTesting, bundleJinja, bundleModules } from './bundle/node.ts';
import { NOTICES_FILE, noticesText } from './bundle/notices.ts';
import { shellExpressions } from './bundle/shell.ts';

/** Scripts, because Windows lets few users create a symbolic link. */
const LAUNCHERS: Readonly<Record<string, string>> = {
  sentinelsim: '#!/bin/sh\nexec node "$(dirname "$0")/../../dist/cli.js" "$@"\n',
  'sentinelsim.cmd': '@node "%~dp0..\\..\\dist\\cli.js" %*\r\n',
};

/** npm installs only the commands of dependencies. This makes `npx sentinelsim` work in the checkout. */
function installCommand(): void {
  if (!existsSync('node_modules/.bin')) return;
  chmodSync('dist/cli.js', 0o755);
  for (const [name, script] of Object.entries(LAUNCHERS)) {
    const file = `node_modules/.bin/${name}`;
    // An earlier build may have left a link, whose target must not be overwritten.
    rmSync(file, { force: true });
    writeFileSync(file, script, { mode: 0o755 });
  }
}

const PARTS: Readonly<Record<string, (packages: Set<string>) => Promise<void>>> = {
  async node(packages) {
    await Promise.all([bundleModules(packages), bundleJinja(packages), bundleLua('dist/lua', packages)]);
    // `explain --glossary` reads the protocol rules from this file.
    const { rules } = parseRuleCatalogue(readFileSync('docs/reference/protocol-rules.md', 'utf8'));
    writeFileSync('dist/rules.json', JSON.stringify(rules));
    installCommand();
  },
  async shell(packages) {
    for (const [name, expression] of Object.entries(await shellExpressions(packages)))
      writeFileSync(`dist/${name}.cjs`, `module.exports = ${expression};\n`);
  },
  jest: bundleCommonJsTesting,
};

const asked = process.argv.slice(2);
const unknown = asked.find((name) => !Object.hasOwn(PARTS, name));
if (unknown !== undefined) throw new Error(`no part "${unknown}": use ${Object.keys(PARTS).join(', ')}`);

const isWhole = asked.length === 0;
if (isWhole) rmSync('dist', { recursive: true, force: true });
const packages = new Set<string>();
for (const [name, buildPart] of Object.entries(PARTS))
  if (isWhole || asked.includes(name)) await buildPart(packages);
if (isWhole) writeFileSync(NOTICES_FILE, noticesText(packages));
