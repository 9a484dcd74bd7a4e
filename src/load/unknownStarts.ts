/** Finds containers that may start a Sentinel or a replica in a way that is not simulated. */

import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { field, listAt, type ManifestField, scalarsBelow, textAt } from '../input/kubernetes/fields.ts';
import { COPY_HINT } from '../input/waysOut.ts';
import { isAssumedCopy } from '../platforms/containers/images/knownImages.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { addNote, type Problems } from '../util/parsing/problems.ts';
import type { YamlNode } from '../util/parsing/yamlTree.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { addsMissingNodes } from './setupFiles.ts';

/** A container that runs the default command of its image. */
interface PlainContainer {
  readonly at: Position;
  readonly image: string;
  readonly variables: readonly (readonly [name: string, value: string])[];
  readonly ports: readonly string[];
}

const ROLE = /(?<![a-z])(?:sentinels?|slave(?:of)?|replica(?:of|tion)?|master|primary|quorum)(?![a-z])/i;
const STARTS_SENTINEL = /--sentinel\b|(?:redis|valkey)-sentinel\b/;
const SENTINEL_PORT = /^26\d{3}$/;

const podContainersOf = ({ objects = [] }: DeploymentDraft): YamlNode[] =>
  objects.flatMap(({ root }) => listAt(root, 'spec', 'template', 'spec', 'containers'));

function containersOf({ compose, draft }: SourcedDeployment): PlainContainer[] {
  if (compose !== undefined)
    return [...compose.nodes.origins.values()]
      .map(({ instance }) => instance.service)
      .filter(({ command, entrypoint, build }) => (command ?? entrypoint ?? build) === null)
      .map(({ at, image, environment, ports }) => ({
        at,
        image,
        variables: [...environment],
        ports: ports.map(({ target }) => String(target)),
      }));
  return podContainersOf(draft)
    .filter((container) => (field(container, 'command') ?? field(container, 'args')) === undefined)
    .map((container) => ({
      at: (field(container, 'image') ?? container).at,
      image: textAt(container, 'image') ?? '',
      variables: listAt(container, 'env').map((each) => [
        textAt(each, 'name') ?? '',
        textAt(each, 'value') ?? '',
      ]),
      ports: listAt(container, 'ports').map((each) => textAt(each, 'containerPort') ?? ''),
    }));
}

function contradictionIn({ variables, ports }: PlainContainer): string | undefined {
  const [name] = variables.find(([key, value]) => ROLE.test(key) || ROLE.exec(value)?.[0] === value) ?? [];
  if (name !== undefined) return `does not read ${name}`;
  const port = ports.find((each) => SENTINEL_PORT.test(each));
  return port && `does not listen on port ${port}`;
}

/** An image of another registry is taken for a copy of the official one, unless its container contradicts that. */
function reportUnknownImage(source: SourcedDeployment, problems: Problems): void {
  for (const container of containersOf(source)) {
    const contradiction = isAssumedCopy(container.image) && contradictionIn(container);
    if (!contradiction) continue;
    const message = `the image ${container.image} seems to have its own start script, which is unknown: the official image ${contradiction}`;
    addNote(problems, container.at, message, {
      notChecked: 'image',
      code: 'unknown-roles',
      hint: `mount the script and make it the command; or ${COPY_HINT}`,
    });
    return;
  }
}

/** Whether the commands, or a script of a ConfigMap that they name, set up nodes that the deployment lacks. */
function setsUpNodes(commands: ManifestField, draft: DeploymentDraft): boolean {
  const line = scalarsBelow(commands)
    .map(({ text }) => text)
    .join(' ');
  const words = line.split(/[^\w.-]+/);
  const scripts = (draft.objects ?? [])
    .filter(({ kind }) => kind === 'ConfigMap')
    .flatMap(({ root }) => words.flatMap((word) => textAt(root, 'data', word) ?? []));
  const text = [line, ...scripts].join('\n').replace(/^\s*#.*/gm, '');
  return addsMissingNodes(text, draft) || (draft.sentinels.length === 0 && STARTS_SENTINEL.test(text));
}

function reportSetupHook(draft: DeploymentDraft, problems: Problems): void {
  const hook = podContainersOf(draft)
    .flatMap((container) => field(container, 'lifecycle', 'postStart') ?? [])
    .find((each) => setsUpNodes(each, draft));
  if (hook === undefined) return;
  addNote(
    problems,
    hook.at,
    'this hook sets up a Sentinel or a replica, but the first start is simulated without it',
    {
      notChecked: 'postStart',
      code: 'unknown-roles',
      hint: COPY_HINT,
    },
  );
}

/** The reader has already reported the Jobs that send commands to these pods. */
function markSetupJobs(draft: DeploymentDraft): void {
  for (const [index, problem] of draft.problems.entries()) {
    if (problem.notChecked !== 'Job') continue;
    const job = draft.objects?.find(({ at }) => at === problem.at);
    if (setsUpNodes(field(job?.root, 'spec'), draft))
      draft.problems[index] = { ...problem, code: 'unknown-roles', hint: COPY_HINT };
  }
}

export function reportUnknownStarts(source: SourcedDeployment): void {
  const problems: Problems = [];
  reportUnknownImage(source, problems);
  reportSetupHook(source.draft, problems);
  markSetupJobs(source.draft);
  source.draft.problems.unshift(...problems);
}
