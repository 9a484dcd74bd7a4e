/** Selects the faults of a study, which depend on whether its deployments are pods. */
import { DEFAULT_POD_PRESET, podPresetOf } from '../../../experiment/faults/podRates.ts';
import {
  DEFAULT_PRESET,
  POD_FAULT_KINDS,
  PRESETS,
  type YearlyFault,
} from '../../../experiment/faults/yearlyRates.ts';
import { addError, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { loadDrill } from '../shared/drills.ts';
import type { Variant } from '../shared/studyDefinition.ts';
import type { StudyRequest } from '../shared/studyFile.ts';

const lacksPods = ({ scenario }: Variant) => scenario.deployment.kubernetes === undefined;

/** Null if the request has faults of its own. */
export function presetNameOf({ faults }: StudyRequest, variants: readonly Variant[]): string | null {
  if (faults === null) return variants.some(lacksPods) ? DEFAULT_PRESET : DEFAULT_POD_PRESET;
  return Object.keys(PRESETS).find((name) => PRESETS[name] === faults) ?? null;
}

function requestedFaults(
  request: StudyRequest,
  variants: readonly Variant[],
): NonNullable<StudyRequest['faults']> {
  const hasPods = !variants.some(lacksPods);
  const preset = presetNameOf(request, variants);
  if (preset === null) return (hasPods ? request.podFaults : undefined) ?? request.faults!;
  return hasPods ? podPresetOf(PRESETS[preset]!) : PRESETS[preset]!;
}

export const hasSites = ({ scenario }: Variant): boolean => scenario.deployment.sites !== undefined;

/** The presets put each host in a zone of its own. Sites say which hosts share one. */
function withSiteScope(fault: YearlyFault): YearlyFault {
  return fault.name === 'zone' && fault.per === 'machine'
    ? { ...fault, about: 'all hosts of a site are down', hitsSite: true }
    : fault;
}

export function faultsOf(
  request: StudyRequest,
  variants: readonly Variant[],
  problems: Problems,
): YearlyFault[] {
  const faults = requestedFaults(request, variants).map((fault) =>
    'scenario' in fault ? loadDrill(fault, variants, problems) : fault,
  );
  const variant = variants.find(lacksPods);
  const podFault = faults.find(({ mishap }) => POD_FAULT_KINDS.some((kind) => kind === mishap));
  if (variant !== undefined && podFault !== undefined)
    addError(
      problems,
      fileStart(variant.path),
      'the fault rates name a fault of Kubernetes, but this deployment has no pods',
      {
        hint: 'remove the faults of pods from the rates, or give Kubernetes manifests as the deployment',
      },
    );
  return variants.some(hasSites) ? faults.map(withSiteScope) : faults;
}
