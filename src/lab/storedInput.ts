/** The form in which links and pages store an input of the lab. */

import { withoutLocalPaths } from '../domain/secrets/localPaths.ts';
import { parseWithMaps } from '../util/text/jsonWithMaps.ts';
import { VERSION } from '../util/version.ts';
import type { PageInput } from './labInput.ts';
import { isNewerRelease, migrate } from './migration.ts';

/** The format of a layout. One without it has version 1. */
const LAYOUT_VERSION = 1;

type StoredInput = PageInput & { readonly version?: string; readonly layoutVersion?: number };

export class NewerLinkError extends Error {}

export function storedInputOf(input: PageInput): StoredInput {
  return {
    ...withoutLocalPaths(input),
    version: VERSION,
    ...('layout' in input && { layoutVersion: LAYOUT_VERSION }),
  };
}

export function parseStoredInput(json: string): PageInput {
  const { version, layoutVersion = 1, ...input } = parseWithMaps<StoredInput>(json);
  if ('layout' in input ? layoutVersion > LAYOUT_VERSION : isNewerRelease(version ?? VERSION))
    throw new NewerLinkError(
      'error: this link is from a newer version of sentinelsim\n  Open it in that version, or ask the sender for the scenario file.',
    );
  return 'layout' in input || input.prepared === null
    ? input
    : { ...input, prepared: migrate(input.prepared, version) };
}
