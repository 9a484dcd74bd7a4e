/** The applications of a deployment, as they are wired. One whose addresses are not in the files is left out. */

import { passwordOfDigest } from '../../models/acl/access.ts';
import { sha256 } from '../../models/acl/sha256.ts';
import { DEFAULT_USER } from '../../models/acl/user.ts';
import { SENTINEL_PORT } from '../../models/network/ports.ts';
import { type ApplicationWiring, loginOf } from '../domain/deployment/applicationWiring.ts';
import { mayWrite, passwordsOf } from '../domain/deployment/credentials.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { acceptedLogin } from '../domain/logins/applicationLogins.ts';
import type { ComposeService } from '../input/compose/composeProject.ts';
import { applicationServices } from '../input/compose/usedLibraries.ts';
import { SUBSTITUTE_FILE_RULE } from '../util/parsing/problems.ts';
import { child } from '../util/parsing/yamlTree.ts';
import { mayBeClient } from './clientEvidence.ts';
import {
  type ClientEndpoint,
  configValuesOf,
  findClientEndpoints,
  findPinnedEndpoints,
  parseAddresses,
} from './composeServices.ts';
import { type ComposeContext, type LintContext, nameOf, serversOf } from './lintContext.ts';

function isHostOf({ project }: ComposeContext, { draft }: LintContext, host: string): boolean {
  const services = [...project.services, ...project.inactive];
  return (
    draft.aliases.has(host) ||
    services.some(({ name, containerName }) => name === host || containerName === host)
  );
}

/** Where an application lists Sentinels by names that nothing in a closed project has, as after a renaming. */
function deadAddressesOf(service: ComposeService, compose: ComposeContext, context: LintContext) {
  const isClosed =
    service.extraHosts.size === 0 &&
    service.networks.length > 0 &&
    service.networks.every(({ network }) => !compose.project.networks.get(network)?.isExternal);
  if (!isClosed || !mayBeClient(service)) return undefined;
  return configValuesOf(service).find((value) => {
    const listed = parseAddresses(value).filter(({ port }) => port === SENTINEL_PORT);
    const isDead = ({ host }: { readonly host: string }) =>
      /^[a-z][\w-]*$/i.test(host) && host !== 'localhost' && !isHostOf(compose, context, host);
    return /SENTINEL/i.test(value.name) && listed.length > 0 && listed.every(isDead);
  });
}

function composeWirings(compose: ComposeContext, context: LintContext): ApplicationWiring[] {
  const { draft, groups } = context;
  const [endpoints, pinned] = [findClientEndpoints(context), findPinnedEndpoints(context)];
  // A template such as .env.example has other passwords than the missing .env.
  const usesTemplate = context.problems.some(({ rule }) => rule === SUBSTITUTE_FILE_RULE);
  const sentinelsAt = ({ nodes, host, port }: ClientEndpoint): string[] =>
    draft.sentinels.flatMap(({ node: { name, config } }) => {
      const isListening =
        port === null || port === config.port || draft.wiring.published.has(`${host}:${port}`);
      return nodes.includes(name) && isListening ? name : [];
    });
  return applicationServices(compose.project.services, compose.origins).flatMap(
    (service): ApplicationWiring[] => {
      const own = endpoints.filter((each) => each.service === service);
      const direct = pinned.find((each) => each.service === service);
      // An application that connects to a replica may only read.
      const server = direct?.nodes.find((node) => groups.some(({ master }) => nameOf(master) === node));
      const toSentinels = own.filter(({ nodes }) =>
        draft.sentinels.some((each) => nodes.includes(nameOf(each))),
      );
      const first =
        direct ??
        toSentinels[0] ??
        (own.length === 0 ? deadAddressesOf(service, compose, context) : undefined);
      if (first === undefined || (direct !== undefined && server === undefined)) return [];
      const variables = configValuesOf(service).map(({ name, text, at }) => {
        const written =
          name === '' ? child(service.yaml, 'command') : child(child(service.yaml, 'environment'), name);
        const isDoubtful = usesTemplate || (written?.kind === 'scalar' && written.unset !== undefined);
        return { name, value: text, at, isDoubtful };
      });
      const isPublished = own.some(({ host, port }) => draft.wiring.published.has(`${host}:${port}`));
      const unreachable = [...compose.origins].flatMap(([node, { instance }]) => {
        const { networks } = instance.service;
        const isShared = networks.some(({ network }) =>
          service.networks.some((each) => each.network === network),
        );
        const isAnnounced = [...draft.wiring.published.values()].includes(node);
        return isShared ||
          isPublished ||
          isAnnounced ||
          networks.length === 0 ||
          service.networks.length === 0
          ? []
          : node;
      });
      const value =
        server === undefined
          ? { sentinels: [...new Set(toSentinels.flatMap(sentinelsAt))] }
          : { server, address: direct!.address };
      const addressVariable = variables.find(({ at }) => at === first.at)?.name ?? '';
      const login = loginOf(variables, addressVariable, (host) => isHostOf(compose, context, host));
      return [{ name: service.name, route: { value, at: first.at }, unreachable, ...login }];
    },
  );
}

export function applicationWiringsOf(context: LintContext): readonly ApplicationWiring[] {
  if (context.draft.sentinels.length === 0) return [];
  return context.compose === null
    ? (context.draft.applications ?? [])
    : composeWirings(context.compose, context);
}

/** The stated logins with which an application can write to every server of a group. The measuring client uses them. */
export function applicationLoginsOf(context: LintContext): NonNullable<Deployment['applicationLogins']> {
  const groups = context.groups.filter(({ master }) => master.node.config.users.length > 0);
  if (groups.length === 0) return [];
  const logins = applicationWiringsOf(context).flatMap((each) => each.logins);
  return logins.flatMap((login) =>
    groups.flatMap((group) => {
      const found = serversOf(group).map(({ node }) => {
        const accepted = acceptedLogin(node, login);
        const user =
          accepted && node.config.users.find(({ name }) => name === (accepted.user ?? DEFAULT_USER));
        return user && mayWrite(user) ? { user, password: accepted.password } : null;
      });
      if (found.includes(null)) return [];
      const { user, password } = found[0]!;
      const passwordIndex = passwordsOf(user).findIndex(
        (each) => each === password || each === passwordOfDigest(sha256(password ?? '')),
      );
      return { user: user.name, passwordIndex: Math.max(0, passwordIndex) };
    }),
  );
}
