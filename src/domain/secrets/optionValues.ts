/** `--set` takes any variable of Ansible, so its value may be a secret under any name. */

import { isName, isOrdinary, rememberPasswords } from '../../util/text/knownPasswords.ts';
import { wordsOf } from '../../util/text/randomTokens.ts';
import type { Setting } from '../deployment/loadOptions.ts';
import { isPlainSetting } from './publicWords.ts';

const OWN_KEYS = ['allow', 'require', 'release', 'namespace', 'workload', 'api-versions', 'kube-version'];
const PASSWORD_SIGN = /[!#$%&*?^~]/;

/** Whether the value is more than small numbers, words of Redis, and names and settings of the deployment. */
export function isUnrecognised({ key, value }: Setting): boolean {
  if (OWN_KEYS.includes(key) || isName(value)) return false;
  return PASSWORD_SIGN.test(value) || !wordsOf(value).every((word) => isPlainSetting(word) || isName(word));
}

/** Reports repeat the options in the commands that they suggest. There, ordinary words stay. */
export function rememberOptionValues(settings: readonly Setting[]): void {
  const values = settings.filter(isUnrecognised).map(({ value }) => value);
  rememberPasswords(values.filter((value) => PASSWORD_SIGN.test(value) || !wordsOf(value).every(isOrdinary)));
}
