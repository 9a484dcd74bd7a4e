import type fc from 'fast-check';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import type { ArbitraryRun } from '../experiment/arbitraries/printableRun.ts';
import type { SyncProperty } from './fastCheckTypes.ts';

/** One check of `sentinelsim test`, as a fast-check property. */
export interface DeploymentProperty {
  readonly name: string;
  readonly statement: string;
  /** A plain title for the test, such as "A failed master is replaced". */
  readonly title: string;
  /**
   * What makes `sentinelsim test` say WARN although the checks pass.
   * Reading it may simulate the runs.
   */
  readonly knownFailures: readonly KnownFailure[];
  /** For `protocolPropertiesOf`: why a pass says nothing, or null if a run exercises it. Reading it may simulate runs. */
  readonly notApplicable: string | null;
  /** Pass this to `assertProperty`. It throws an error that describes the violation. */
  readonly property: fc.IProperty<[ArbitraryRun]> & SyncProperty<[ArbitraryRun]>;
}
