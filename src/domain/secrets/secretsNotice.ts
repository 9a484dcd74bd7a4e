/** The first line of an output that was made with `--with-secrets`. */
export const SECRETS_NOTICE = 'Contains secrets: this holds your files as they are, and nothing is masked.';
