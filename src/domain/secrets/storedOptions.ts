/** What is stored of the options with which a deployment was loaded. A replay asks for each value that is left out. */

import { OMITTED } from '../../util/text/shownWords.ts';
import { isChangeableIn } from '../deployment/changes/changes.ts';
import type { Deployment } from '../deployment/deployment.ts';
import type { Change, LoadOptions, Setting } from '../deployment/loadOptions.ts';
import { shownChangeValue, shownSetValue } from '../scenario/shownOptions.ts';

const storedSetting = ({ key, value }: Setting): Setting => ({ key, value: shownSetValue(key, value) });

function storedChange(change: Change): Change {
  return shownChangeValue(change) === change.value ? change : { name: change.name, value: OMITTED };
}

/** The faults, and the changes of the network, the data and the clients, are in the scenario itself. */
export function storedOptions(options: LoadOptions, deployment: Deployment): LoadOptions {
  const { set, change, fault } = options;
  return {
    ...options,
    ...(set && { set: set.map(storedSetting) }),
    ...(change && {
      change: change.filter(({ name }) => isChangeableIn(deployment, name)).map(storedChange),
    }),
    ...(fault && { fault: [] }),
  };
}

/** The arguments that a replay needs again, such as `--set`, `redis_password=…`. */
export function omittedArgs({ set = [], change = [] }: LoadOptions): string[] {
  return [
    ...set.flatMap(({ key, value }) => (value === OMITTED ? ['--set', `${key}=${OMITTED}`] : [])),
    ...change.flatMap(({ name, value }) => (value === OMITTED ? ['--change', `${name}=${OMITTED}`] : [])),
  ];
}

/** Puts the `given` values in the places of those that were left out. */
export function withGivenValues(stored: LoadOptions, given: LoadOptions): LoadOptions {
  const { set = [], change = [] } = stored;
  const givenSetting = (own: Setting): Setting => given.set?.findLast(({ key }) => key === own.key) ?? own;
  const givenChange = (own: Change): Change => given.change?.findLast(({ name }) => name === own.name) ?? own;
  return {
    ...stored,
    set: set.map((each) => (each.value === OMITTED ? givenSetting(each) : each)),
    change: change.map((each) => (each.value === OMITTED ? givenChange(each) : each)),
  };
}
