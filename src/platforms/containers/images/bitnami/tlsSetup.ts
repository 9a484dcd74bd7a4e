/**
 * The TLS setup shared by all Bitnami images: its validation errors and the configuration lines that it
 * writes.
 */
import { REDIS_PORT, SENTINEL_PORT } from '../../../../../models/network/ports.ts';
import { entryOf } from '../../containerFiles.ts';
import { isYes } from './environment.ts';
import { isImageAtLeast, type SetupContext } from './imageVariants.ts';

/** The TLS settings from the environment. */
export interface BitnamiTlsSettings {
  /** The prefix of the TLS variables, such as `REDIS_SENTINEL_TLS`. */
  readonly prefix: string;
  /** The configured plaintext port. `defaultPort` is the default for both this port and the TLS port. */
  readonly port: string;
  readonly defaultPort: string;
  readonly tlsPort: string;
}

/** Reads the TLS settings. Null if TLS is disabled. */
export function tlsSettingsOf({ app, get, version }: SetupContext): BitnamiTlsSettings | null {
  const prefix = app.isSentinel ? `${app.prefix}_SENTINEL` : app.prefix;
  if (!isImageAtLeast(version, 6, 0) || !isYes(get(`${prefix}_TLS_ENABLED`))) return null;
  const defaultPort = String(app.isSentinel ? SENTINEL_PORT : REDIS_PORT);
  return {
    prefix: `${prefix}_TLS`,
    port: get(`${prefix}_PORT_NUMBER`, defaultPort),
    defaultPort,
    tlsPort: get(`${prefix}_TLS_PORT_NUMBER`, get(`${prefix}_TLS_PORT`, defaultPort)),
  };
}

/**
 * Checks that the file named by a variable exists. `unsetError` is the error for an unset variable; empty if
 * the file is optional.
 */
function missingFileErrors(
  { files, get }: SetupContext,
  variable: string,
  description: string,
  unsetError = '',
): readonly string[] {
  const path = get(variable);
  if (path === '') return unsetError === '' ? [] : [unsetError];
  return entryOf(files, path)?.kind === 'file'
    ? []
    : [`The ${description} file in the specified path ${path} does not exist`];
}

function missingCaErrors(setup: SetupContext, prefix: string): readonly string[] {
  const { app, files, get, version } = setup;
  const folder = get(`${prefix}_CA_DIR`);
  const supportsCaFolder = app.product === 'redis' && isImageAtLeast(version, 7, 4);
  if (get(`${prefix}_CA_FILE`) !== '' || !supportsCaFolder)
    return missingFileErrors(
      setup,
      `${prefix}_CA_FILE`,
      'CA X.509 certificate',
      'You must provide a CA X.509 certificate in order to use TLS',
    );
  if (folder === '')
    return [
      'You must provide either a CA X.509 certificate or a CA certificates directory in order to use TLS',
    ];
  return entryOf(files, folder)?.kind === 'folder'
    ? []
    : [`The CA certificates directory specified by path ${folder} does not exist`];
}

/** The image's error messages for TLS settings that prevent the container from starting. */
export function tlsErrors(setup: SetupContext, tls: BitnamiTlsSettings | null): readonly string[] {
  if (tls === null) return [];
  const { prefix, port, defaultPort, tlsPort } = tls;
  const isPortConflict = port === tlsPort && port !== defaultPort;
  const names = [prefix.replace(/_TLS$/, '_PORT_NUMBER'), `${prefix}_PORT_NUMBER`] as const;
  return [
    ...(isPortConflict
      ? [
          `Environment variables ${names[0]} and ${names[1]} point to the same port number (${port}). Change one of them or disable non-TLS traffic by setting ${names[0]}=0`,
        ]
      : []),
    ...missingFileErrors(
      setup,
      `${prefix}_CERT_FILE`,
      'X.509 certificate',
      'You must provide a X.509 certificate in order to use TLS',
    ),
    ...missingFileErrors(
      setup,
      `${prefix}_KEY_FILE`,
      'private key',
      'You must provide a private key in order to use TLS',
    ),
    ...missingCaErrors(setup, prefix),
    ...missingFileErrors(setup, `${prefix}_DH_PARAMS_FILE`, 'DH param'),
  ];
}

/**
 * The configuration lines for TLS. If the TLS port and the plaintext port are both left at the default, TLS
 * takes that port and plaintext is disabled.
 */
export function tlsLines(
  { get }: SetupContext,
  tls: BitnamiTlsSettings | null,
): readonly (readonly [string, string])[] {
  if (tls === null) return [];
  const { prefix, port, defaultPort, tlsPort } = tls;
  const isTlsOnly = tlsPort === defaultPort && (port === defaultPort || port === '0');
  const lineFromVariable = (directive: string, variable: string) =>
    [directive, get(`${prefix}_${variable}`)] as const;
  const all = [
    ['port', isTlsOnly ? '0' : port] as const,
    ['tls-port', tlsPort] as const,
    lineFromVariable('tls-cert-file', 'CERT_FILE'),
    lineFromVariable('tls-key-file', 'KEY_FILE'),
    lineFromVariable('tls-ca-cert-file', 'CA_FILE'),
    lineFromVariable('tls-ca-cert-dir', 'CA_DIR'),
    lineFromVariable('tls-dh-params-file', 'DH_PARAMS_FILE'),
    ['tls-auth-clients', get(`${prefix}_AUTH_CLIENTS`, 'yes')] as const,
  ];
  return all.filter(([, value]) => value !== '');
}
