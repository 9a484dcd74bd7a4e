import { resolveExample } from '../util/parsing/examples.ts';
import type { Request } from './parseArguments.ts';

/** The keys of all requests that name input files. */
const INPUT_KEYS = [
  'target',
  'targets',
  'moreTargets',
  'file',
  'files',
  'deployment',
  'scenario',
  'recordings',
  'logs',
  'faults',
];

function resolved(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(resolved);
  return typeof value === 'string' ? resolveExample(value) : value;
}

/** Replaces each `example:` target by its path. Output shows the name again. */
export function withExamplePaths(request: Request): Request {
  const inputs = Object.entries(request).filter(([key]) => INPUT_KEYS.includes(key));
  return { ...request, ...Object.fromEntries(inputs.map(([key, value]) => [key, resolved(value)])) };
}
