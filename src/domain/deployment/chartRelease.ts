/** What Helm needs to render a chart. */
export interface ChartRelease {
  readonly chart: string;
  readonly name: string;
  readonly namespace: string;
  /** Later ones take precedence. */
  readonly valuesFiles: readonly string[];
  /** False or missing if the name is our guess. */
  readonly isNameGiven?: boolean;
  /** The cluster's APIs besides those of Kubernetes itself. Missing if they are unknown. */
  readonly apiVersions?: readonly string[] | undefined;
  readonly kubeVersion?: string | undefined;
  readonly isUpgrade?: boolean;
}
