/** The steps that bring edited files into the containers of a running Compose project. */

import { withNames } from '../../domain/causes/cause.ts';
import {
  commandsText,
  FAIL_OVER_TO_SERVER,
  SET_ON_SERVERS,
  stepsText,
} from '../../domain/causes/manualRepairs.ts';
import { composeCommand, invocationOf } from '../../input/compose/composeCommand.ts';
import type {
  ComposeInvocation,
  ComposeProject,
  ComposeService,
} from '../../input/compose/composeProject.ts';
import { configPathOf } from '../../input/compose/lifecycles.ts';
import { isForSwarm } from '../../input/compose/parser/swarm.ts';
import { dataPathOf } from '../../input/compose/serverToNode.ts';
import { buildsOf, withDefaultTag } from '../../input/compose/serviceImages.ts';
import { mountOf } from '../../platforms/containers/containerFiles.ts';
import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import { formatList } from '../../util/text/format.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import { lacksDataVolume } from '../dataFolders.ts';
import { type ComposeContext, type LintContext, nameOf } from '../lintContext.ts';

export interface RepairInstruction {
  readonly text: string;
  readonly commands?: readonly string[];
}

export const when = (condition: boolean, text: string): RepairInstruction[] => (condition ? [{ text }] : []);

const projectOf = (compose: ComposeContext): ComposeProject => (compose.withUnrelated ?? compose).project;

const nodeServicesOf = ({ origins }: ComposeContext): ComposeService[] =>
  [...origins.values()].map(({ instance }) => instance.service);

/** In the order of their start, because one may create the network of another. */
function invocationsOf(compose: ComposeContext): ComposeInvocation[] {
  const project = projectOf(compose);
  return [...new Set(project.services.map((service) => invocationOf(project, service)))];
}

const scaleOptions = ({ name, count }: ComposeService): string[] => ['--scale', `${name}=${count}`];

/**
 * Without `--build`, an image keeps the old config. Without `--scale`, Compose removes containers.
 * `endingsOf` gives the last arguments of each command.
 */
function startCommands(
  compose: ComposeContext,
  verb: readonly string[],
  endingsOf = (scaled: readonly ComposeService[]): string[][] => [scaled.flatMap(scaleOptions)],
): string[] {
  const project = projectOf(compose);
  return invocationsOf(compose).flatMap((invocation) => {
    const isOwn = (each: ComposeService) => invocationOf(project, each) === invocation;
    const isBuilt = nodeServicesOf(compose).some((each) => isOwn(each) && each.build !== null);
    const scaled = project.services.filter((each) => isOwn(each) && each.scale?.count === each.count);
    return endingsOf(scaled).map((ending) =>
      composeCommand(invocation, [...verb, ...(isBuilt ? ['--build'] : []), ...ending]),
    );
  });
}

/** For the images of nodes whose own service has no `build`. */
function buildSteps(compose: ComposeContext): RepairInstruction[] {
  const { fromServices, findManual } = buildsOf(projectOf(compose));
  const images = new Set(
    nodeServicesOf(compose).flatMap(({ build, image }) => (build === null ? image : [])),
  );
  return [...images].flatMap((image) => {
    const build =
      fromServices.get(withDefaultTag(image)) ??
      (imageFromName(image).vendor === 'other' ? findManual(image) : undefined);
    return build === undefined
      ? []
      : { text: `Build the image ${image} again, as ${build.at.file} describes.` };
  });
}

/** The files do not tell how the project was started, so the user must confirm that. */
export function prepareProject(compose: ComposeContext): RepairInstruction[] {
  const names = formatList([...new Set(invocationsOf(compose).map(({ name }) => name))]);
  return [
    {
      text: `Check that Compose runs these files as ${names}. If you start them with a -p or --env-file of your own, add it below. Unset a COMPOSE_FILE or COMPOSE_PROJECT_NAME that your shell has for another project.`,
    },
    ...when(
      [...compose.origins.values()].some(({ instance }) => instance.machine !== undefined),
      'Copy each folder to its machine, and run the commands for that folder there.',
    ),
    ...when(
      nodeServicesOf(compose).some(({ yaml }) => isForSwarm(yaml)),
      'If this is a stack of a swarm, the commands below do not reach it. Back up the data, and deploy the stack again.',
    ),
    ...buildSteps(compose),
  ];
}

export function updateServices(compose: ComposeContext): RepairInstruction {
  return {
    text: 'A restart does not apply a change of a Compose file or an image. For that, recreate the service:',
    commands: startCommands(compose, ['up', '-d', '--no-deps'], (scaled) => [
      ...scaled.map((each) => [...scaleOptions(each), each.name]),
      ['SERVICE'],
    ]),
  };
}

/** `docker compose down` leaves behind what is in no named volume, so that data is copied out and back. */
export function recreateProject(
  before: LintContext,
  repaired: ComposeContext,
  hasNewAddresses: boolean,
): RepairInstruction[] {
  const { draft, groups } = before;
  const { origins } = before.compose ?? repaired;
  // A replica gets its data from the master.
  const copies = groups.flatMap(({ master }) => {
    const origin = origins.get(nameOf(master));
    if (origin === undefined || !lacksDataVolume(before, master)) return [];
    const { service } = origin.instance;
    const invocation = invocationOf(repaired.project, service);
    const folder = `${service.name}:${dataPathOf(origin, master.node.config)}`;
    const archive = shellQuote(`${nameOf(master)}.tar`);
    return {
      out: `${composeCommand(invocation, ['cp', `${folder}/.`, '-'])} > ${archive}`,
      back: `${composeCommand(invocation, ['cp', '-a', '-', folder])} < ${archive}`,
    };
  });
  const stale = [...draft.redis, ...draft.sentinels].flatMap(({ node }) => {
    const origin = origins.get(node.name);
    const path = origin?.keepsFile === true ? configPathOf(origin) : null;
    return path !== null &&
      mountOf(origin!.server.files, path)?.readOnly === false &&
      node.configFile === 'writable'
      ? `${path} of ${node.name}`
      : [];
  });
  const masters = formatList(groups.map(({ master }) => nameOf(master)));
  const stopCommands = (verb: string) =>
    invocationsOf(repaired)
      .reverse()
      .map((invocation) => composeCommand(invocation, [verb]));
  return [
    {
      text: `Stop the applications. If ${masters} is not the master now, run ${withNames(stepsText(FAIL_OVER_TO_SERVER))}. Once it is, restore its priority with ${commandsText(SET_ON_SERVERS)}. Run SAVE there.`,
    },
    {
      text: `Remove the containers, but not their volumes.${copies.length > 0 ? ' Go on only if the copy has worked.' : ''}`,
      commands: [...stopCommands('stop'), ...copies.map(({ out }) => out), ...stopCommands('down')],
    },
    ...when(
      hasNewAddresses && stale.length > 0,
      `Replace the old addresses that the nodes have saved, and delete their known-replica and known-sentinel lines: ${formatList(stale)}.`,
    ),
    {
      text: 'Start them again, and compare DBSIZE before you start the applications.',
      commands: [
        ...(copies.length > 0 ? startCommands(repaired, ['create']) : []),
        ...copies.map(({ back }) => back),
        ...startCommands(repaired, ['up', '-d']),
      ],
    },
  ];
}
