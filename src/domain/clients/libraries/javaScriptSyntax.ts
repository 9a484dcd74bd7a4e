/** Formats options as JavaScript. */
import type { LibraryOptionValues } from '../libraryProfile.ts';
import { HOSTS } from './snippetParts.ts';

function jsLiteral(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  return `{ ${jsProperties(value as LibraryOptionValues).join(', ')} }`;
}

export function jsProperties(options: LibraryOptionValues): string[] {
  return Object.entries(options).map(([name, value]) => `${name}: ${jsLiteral(value)}`);
}

export const JS_ENDPOINTS = `[${HOSTS.map((host) => `'${host}'`).join(', ')}].map((host) => ({ host, port: 26379 }))`;
