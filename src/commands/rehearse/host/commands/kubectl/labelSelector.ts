/** The label selectors of `kubectl -l`. */
import { KubectlError } from './request.ts';

const REQUIREMENT = /^(!?)([\w./-]+)\s*(?:(!=|==?)\s*([\w.-]*)|\s(in|notin)\s*\((.*)\))?$/;

export function matchesLabels(selector: string, labels: Readonly<Record<string, string>>): boolean {
  return selector.split(/,(?![^(]*\))/).every((requirement) => {
    const match = REQUIREMENT.exec(requirement.trim());
    if (match === null) throw new KubectlError(`error: unable to parse requirement: ${requirement}`);
    const [, not, key = '', comparison, value, membership, list] = match;
    const isSet = Object.hasOwn(labels, key);
    if (comparison === undefined && membership === undefined) return isSet !== (not === '!');
    const values = list?.split(',').map((each) => each.trim()) ?? [value];
    return (isSet && values.includes(labels[key])) !== (comparison === '!=' || membership === 'notin');
  });
}
