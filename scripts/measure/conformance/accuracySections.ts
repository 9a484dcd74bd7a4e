/** Builds the parts of the docs that state how well the simulation agrees with the recordings. */
import type { ScenarioComparison } from '../../../test/conformance/compareScenario.ts';
import { EXCLUSIONS, isExcluded } from './excludedScenarios.ts';
import { formatAgreement, summaryTable } from './summaryTable.ts';

export const ACCURACY_PAGES = ['docs/accuracy.md', 'docs/contributing/conformance.md'];

/** The scenarios that have a row in the manual. */
const BASIC_FAULTS = [
  'manual-failover',
  'master-kill',
  'master-pause-long',
  'master-reboot-quick',
  'min-replicas-2',
  'partition-master-with-client',
];

function agreementText(comparisons: readonly ScenarioComparison[]): string {
  const measures = comparisons.flatMap((each) => each.measures);
  const recordings = comparisons.reduce((sum, each) => sum + each.recordings, 0);
  return `${formatAgreement(measures)} of ${measures.length.toLocaleString('en')} measures agree with ${recordings} recordings of ${comparisons.length} scenarios`;
}

/** Returns the Markdown of each part by the name of its marker. */
export function accuracySections(
  comparisons: readonly ScenarioComparison[],
  seeds: number,
  shown: readonly string[] = BASIC_FAULTS,
): Record<string, string> {
  const included = comparisons.filter(({ name }) => !isExcluded(name));
  const excluded = comparisons.filter(({ name }) => isExcluded(name));
  const reasons = EXCLUSIONS.map(
    ({ kind, scenarios, reason }) => `| ${scenarios.join(', ')} | ${kind} | ${reason} |\n`,
  );
  return {
    agreement: agreementText(included),
    'excluded agreement': agreementText(excluded),
    conformance: `\n${summaryTable(included, seeds, shown)}`,
    'excluded conformance': `\n| scenarios | kind | reason |\n|---|---|---|\n${reasons.join('')}`,
  };
}

/** Replaces the text between `<!-- NAME -->` and the next `<!-- end -->`. */
export function withSections(page: string, sections: Readonly<Record<string, string>>): string {
  return Object.entries(sections).reduce(
    (text, [name, section]) =>
      text.replace(new RegExp(`(?<=<!-- ${name} -->).*?(?=<!-- end -->)`, 's'), () => section),
    page,
  );
}
