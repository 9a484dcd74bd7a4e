/** What a reader makes of a deployment's files, before validation. */
import type { UsedLibrary } from '../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import type { ComposeDeployment } from '../input/compose/readNodes.ts';
import type { YamlNode } from '../util/parsing/yamlTree.ts';
import type { FoundDeployment } from './foundDeployment.ts';
import type { ReadFiles } from './unreadInstructions.ts';

export interface SourcedDeployment {
  readonly name: string;
  readonly draft: DeploymentDraft;
  /** True if each node runs in its own container. */
  readonly containers: boolean;
  readonly keepsNames?: true;
  /** Set for config files that this Dockerfile copies into an image. */
  readonly dockerfile?: string | undefined;
  /** The mapping that has the keys `hosts` and `sites`. */
  readonly placement?: YamlNode | undefined;
  readonly libraries?: readonly UsedLibrary[];
  /** Called once the nodes are known to be valid. */
  readonly withProxies?: (draft: DeploymentDraft) => DeploymentDraft;
  readonly compose?: ComposeDeployment;
  /** Without it, only the files of the nodes were read. */
  readonly readFiles?: ReadFiles;
  /** Set if the deployment was read from other files than the given path. */
  readonly found?: Pick<FoundDeployment, 'path' | 'overrides'>;
}
