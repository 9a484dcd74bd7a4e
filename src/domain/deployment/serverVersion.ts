/**
 * An image's server product, and its version as precisely as the tag gives it: `7.2.5` → [7, 2, 5], `latest`
 * → [].
 */
export interface ServerVersion {
  readonly product: 'redis' | 'valkey';
  readonly version: readonly number[];
}
