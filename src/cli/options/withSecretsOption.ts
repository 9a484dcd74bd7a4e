/** The one way to get text of the user's files into an output. */

import { Option } from 'commander';

export interface WithSecretsOption {
  readonly withSecrets?: true;
}

/** `output` names what then holds the files, such as "the page". */
export function withSecretsOption(output: string): Option {
  return new Option('--with-secrets', `put your files into ${output} as they are, with their secrets`);
}
