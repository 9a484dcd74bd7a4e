/** External programs that some tests need. A missing one skips those tests, except in CI, where it fails them. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const CHROMIUM_PATHS = [
  process.env.CHROMIUM ?? '',
  // The full browser also renders its own window for each test.
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

function requiredInCi(name: string, isInstalled: boolean): boolean {
  if (!isInstalled && process.env.CI) throw new Error(`${name} is not installed, and CI does not skip tests`);
  return isInstalled;
}

/** @param version text that `program --version` must print */
export function hasProgram(program: string, version = '', flag = '--version'): boolean {
  const { status, stdout } = spawnSync(program, [flag], { encoding: 'utf8' });
  return requiredInCi(`${program} ${version}`.trim(), status === 0 && stdout.includes(version));
}

/** Where `.ci/steps/install-programs` puts Redis 8. It is not on the path, which has Debian's Redis 7.0.15. */
export const REDIS_8 = process.env.REDIS_8 ?? '/opt/redis8/bin/redis-server';

export const ANSIBLE_PLAYBOOK = process.env.ANSIBLE_PLAYBOOK ?? '/opt/ansible/bin/ansible-playbook';

export const HELM = process.env.HELM ?? '/opt/helm/bin/helm';

/** The Compose client, which reads projects without an engine. */
export const COMPOSE = process.env.COMPOSE ?? '/opt/compose/bin/docker-compose';

export const FIREFOX = process.env.FIREFOX ?? '/usr/bin/firefox-esr';

/** Null if Chromium is not installed. */
export function findChromium(): string | null {
  const path = CHROMIUM_PATHS.find((each) => existsSync(each)) ?? null;
  return requiredInCi('Chromium', path !== null) ? path : null;
}

/** Debian's Python, which finds the modules that apt installs. */
export const SYSTEM_PYTHON = '/usr/bin/python3';

export function hasPythonModule(name: string): boolean {
  return requiredInCi(`python3-${name}`, spawnSync(SYSTEM_PYTHON, ['-c', `import ${name}`]).status === 0);
}
