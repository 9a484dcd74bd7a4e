/** Encryption, as the scripts of all bitnami's images set it up: what they refuse, and the lines that they write. */
import { REDIS_PORT, SENTINEL_PORT } from '../../../../models/network/ports.ts';
import { entryOf } from '../files.ts';
import { isFrom, type Starting } from './apps.ts';
import { isYes } from './variables.ts';

/** What the variables say. */
export interface Tls {
  /** Of all its variables: `REDIS_SENTINEL_TLS`. */
  readonly prefix: string;
  /** The port without encryption, as it is given, and the one that is the default of both. */
  readonly port: string;
  readonly usualPort: string;
  readonly tlsPort: string;
}

/** Null: nothing is encrypted. */
export function tlsOf({ app, get, version }: Starting): Tls | null {
  const prefix = app.isSentinel ? `${app.prefix}_SENTINEL` : app.prefix;
  if (!isFrom(version, 6, 0) || !isYes(get(`${prefix}_TLS_ENABLED`))) return null;
  const usualPort = String(app.isSentinel ? SENTINEL_PORT : REDIS_PORT);
  return {
    prefix: `${prefix}_TLS`,
    port: get(`${prefix}_PORT_NUMBER`, usualPort),
    usualPort,
    tlsPort: get(`${prefix}_TLS_PORT_NUMBER`, get(`${prefix}_TLS_PORT`, usualPort)),
  };
}

/** A file that has to be there, or may be. */
function missingFile(
  { files, get }: Starting,
  variable: string,
  what: string,
  wanted = '',
): readonly string[] {
  const path = get(variable);
  if (path === '') return wanted === '' ? [] : [wanted];
  return entryOf(files, path)?.kind === 'file'
    ? []
    : [`The ${what} file in the specified path ${path} does not exist`];
}

function missingAuthority(starting: Starting, prefix: string): readonly string[] {
  const { app, files, get, version } = starting;
  const folder = get(`${prefix}_CA_DIR`);
  const knowsFolder = app.product === 'redis' && isFrom(version, 7, 4);
  if (get(`${prefix}_CA_FILE`) !== '' || !knowsFolder)
    return missingFile(
      starting,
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

/** What keeps the container from starting, in its words. */
export function tlsRefusals(starting: Starting, tls: Tls | null): readonly string[] {
  if (tls === null) return [];
  const { prefix, port, usualPort, tlsPort } = tls;
  const isOnePort = port === tlsPort && port !== usualPort;
  const names = [prefix.replace(/_TLS$/, '_PORT_NUMBER'), `${prefix}_PORT_NUMBER`] as const;
  return [
    ...(isOnePort
      ? [
          `Environment variables ${names[0]} and ${names[1]} point to the same port number (${port}). Change one of them or disable non-TLS traffic by setting ${names[0]}=0`,
        ]
      : []),
    ...missingFile(
      starting,
      `${prefix}_CERT_FILE`,
      'X.509 certificate',
      'You must provide a X.509 certificate in order to use TLS',
    ),
    ...missingFile(
      starting,
      `${prefix}_KEY_FILE`,
      'private key',
      'You must provide a private key in order to use TLS',
    ),
    ...missingAuthority(starting, prefix),
    ...missingFile(starting, `${prefix}_DH_PARAMS_FILE`, 'DH param'),
  ];
}

/** Where both ports are the usual one, only TLS is spoken there. */
export function tlsLines({ get }: Starting, tls: Tls | null): readonly (readonly [string, string])[] {
  if (tls === null) return [];
  const { prefix, port, usualPort, tlsPort } = tls;
  const isAlone = tlsPort === usualPort && (port === usualPort || port === '0');
  const named = (directive: string, variable: string) => [directive, get(`${prefix}_${variable}`)] as const;
  const all = [
    ['port', isAlone ? '0' : port] as const,
    ['tls-port', tlsPort] as const,
    named('tls-cert-file', 'CERT_FILE'),
    named('tls-key-file', 'KEY_FILE'),
    named('tls-ca-cert-file', 'CA_FILE'),
    named('tls-ca-cert-dir', 'CA_DIR'),
    named('tls-dh-params-file', 'DH_PARAMS_FILE'),
    ['tls-auth-clients', get(`${prefix}_AUTH_CLIENTS`, 'yes')] as const,
  ];
  return all.filter(([, value]) => value !== '');
}
