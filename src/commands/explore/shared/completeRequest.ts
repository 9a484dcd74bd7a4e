/** What every kind of study adds to the user's request. */
import { prepare } from '../../../load/prepare.ts';
import { passwordNumbering } from './dimensions.ts';
import type { StudyRequest } from './studyFile.ts';
import { suggestDimensions } from './suggestDimensions.ts';

export function withNumberedPasswords(request: StudyRequest): StudyRequest {
  const numbered = passwordNumbering();
  return {
    ...request,
    dimensions: request.dimensions.map((settings) => settings.map(numbered)),
    namedVariants: request.namedVariants.map((each) => ({ ...each, settings: each.settings.map(numbered) })),
  };
}

/** True if the request has a single deployment and varies nothing. */
export const asksAboutCurrent = ({ sources, dimensions, namedVariants }: StudyRequest): boolean =>
  sources.length === 1 && dimensions.length + namedVariants.length === 0;

/** Adds suggested settings to vary if the request names none. */
export function withSuggestions(request: StudyRequest): {
  readonly request: StudyRequest;
  readonly because: readonly string[];
} {
  if (!asksAboutCurrent(request)) return { request, because: [] };
  const { sources } = request;
  const { scenario } = sources[0]!.prepared ?? prepare(sources[0]!.path, sources[0]!.reading);
  const suggestions = suggestDimensions(scenario.deployment);
  return { request: { ...request, dimensions: suggestions.dimensions }, because: suggestions.because };
}
