/** The server that an image has, and its version as far as the tag tells: `7.2.5` → [7, 2, 5], `latest` → []. */
export interface ServerVersion {
  readonly product: 'redis' | 'valkey';
  readonly version: readonly number[];
}
