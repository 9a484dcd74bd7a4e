/**
 * Keeps the placeholder of a missing Secret from causing a finding. The Secret is assumed to hold the password that
 * the other manifests expect. If no such assumption works, the user is asked for it.
 */

import { type Accounts, logIn, needsNoAuth } from '../../../models/acl/access.ts';
import { sha256 } from '../../../models/acl/sha256.ts';
import { DEFAULT_USER } from '../../../models/acl/user.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { MISSING_SECRET_VALUE } from '../../domain/deployment/missingSecret.ts';
import { secretsOf } from '../../domain/secrets/secretFields.ts';
import {
  addError,
  hasErrors,
  type Problems,
  toInputError,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import type { AssumedSecret } from './objects.ts';

interface MissingLogin {
  readonly user: string;
  readonly password: string;
  /** The nodes that may be asked, and that need a password. */
  readonly targets: readonly Accounts[];
}

const hasPlaceholder = (value: unknown) =>
  [MISSING_SECRET_VALUE, sha256(MISSING_SECRET_VALUE)].some((text) => JSON.stringify(value).includes(text));

function loginsOf({ redis, sentinels }: DeploymentDraft): MissingLogin[] {
  const [servers, peers] = [redis, sentinels].map((drafts) =>
    drafts.map(({ node }) => node.config).filter((config) => !needsNoAuth(config) || config.users.length > 0),
  );
  const login = (user: string, password: string, targets = servers!) => ({
    user: user || DEFAULT_USER,
    password,
    targets,
  });
  const logins = [
    ...redis.map(({ node: { config } }) => login(config.masteruser, config.masterauth)),
    ...sentinels.flatMap(({ node: { config } }) => [
      ...config.masters.map(({ authUser, authPass }) => login(authUser, authPass)),
      login(config.sentinelUser, config.sentinelPass || config.requirepass, peers),
    ]),
  ];
  return logins.filter(({ password, targets }) => password !== '' && targets.length > 0);
}

function expectedBy(
  { users, requirepass }: Accounts,
  name: string,
): { readonly passwords: readonly string[]; readonly digests: readonly string[] } {
  return (
    users.find((user) => user.name === name) ?? {
      passwords: name === DEFAULT_USER ? [requirepass] : [],
      digests: [],
    }
  );
}

/** The logins that a node refuses only because one side has the placeholder. */
function refusedLogins(draft: DeploymentDraft): MissingLogin[] {
  return loginsOf(draft).flatMap(({ user, password, targets }) => {
    const refusing = targets.filter((target) => {
      const { passwords, digests } = expectedBy(target, user);
      const expected = [...passwords, ...digests];
      const isInDoubt =
        expected.length === 0
          ? hasPlaceholder([user, target.users.map(({ name }) => name)])
          : hasPlaceholder(password) !== hasPlaceholder(expected);
      return isInDoubt && 'refusal' in logIn(target, { kind: 'AUTH', user, password });
    });
    return refusing.length === 0 ? [] : { user, password, targets: refusing };
  });
}

function assumptionFor(draft: DeploymentDraft): AssumedSecret | null {
  const configs = [...draft.redis, ...draft.sentinels].map(({ node }) => node.config);
  // A placeholder that no node has may be the password of probes and scripts.
  const logins = hasPlaceholder(secretsOf(configs))
    ? refusedLogins(draft)
    : [{ user: DEFAULT_USER, password: '', targets: configs.slice(0, 1) }];
  const expected = logins.flatMap(({ user, targets }) => targets.map((target) => expectedBy(target, user)));
  const isGiven = (text: string) => text !== '' && !hasPlaceholder(text);
  const digests = expected
    .flatMap((each) => (each.passwords.length === 0 ? each.digests.slice(0, 1) : []))
    .filter(isGiven);
  const password = [
    ...expected.flatMap(({ passwords }) => passwords),
    ...logins.map((login) => login.password),
    ...secretsOf(configs).filter((text) => digests.includes(sha256(text))),
  ].find(isGiven);
  if (password !== undefined) return { password, digests: [] };
  return digests.length === 0 ? null : { password: MISSING_SECRET_VALUE, digests };
}

const missingIn = ({ problems }: DeploymentDraft) =>
  problems.filter(({ code }) => code === 'missing-secret' || code === 'missing-settings');

function askForSecrets(draft: DeploymentDraft): never {
  const namespace = draft.kubernetes?.workloads[0]?.namespace ?? 'default';
  const scope = namespace === 'default' ? '' : ` -n ${shellQuote(namespace)}`;
  const errors: Problems = [];
  for (const { at, found } of new Map(missingIn(draft).map((each) => [each.found, each])).values())
    addError(
      errors,
      at,
      `the Secret ${found} is not in these manifests, and the pods cannot be simulated without it`,
      {
        hint: `add it with -f <(kubectl get secret ${shellQuote(found)} -o yaml${scope}), or a copy with made-up passwords`,
        rule: UNSUPPORTED_RULE,
      },
    );
  throw toInputError(errors);
}

/** @throws InputError if a problem of the deployment may come from a missing Secret. */
export function assertSecretsSuffice(draft: DeploymentDraft): void {
  const missing = missingIn(draft);
  const hosts = [
    draft.redis.map(({ node }) => node.config.replicaof),
    draft.sentinels.map(({ node }) => node.config.masters.map(({ host }) => host)),
  ];
  const mayLackSettings =
    missing.some(({ code }) => code === 'missing-settings') && hasErrors(draft.problems);
  const isMisplaced = () =>
    hasPlaceholder([
      hosts,
      draft.problems.filter(({ severity }) => severity === 'error').map(({ message }) => message),
    ]);
  if (missing.length > 0 && (mayLackSettings || isMisplaced() || refusedLogins(draft).length > 0))
    askForSecrets(draft);
}

/** Starts the pods again if the manifests show which password the missing Secrets must have. */
export function withFittingSecrets<Started extends { readonly draft: DeploymentDraft }>(
  start: (assumed?: AssumedSecret) => Started,
): Started {
  const first = start();
  const assumed = missingIn(first.draft).length === 0 ? null : assumptionFor(first.draft);
  if (assumed === null) return first;
  const second = start(assumed);
  // One password for all missing keys is wrong if it repairs some of the refused logins only.
  const refusals = ({ draft }: Started) =>
    loginsOf(draft).filter(({ user, password, targets }) =>
      targets.every((target) => 'refusal' in logIn(target, { kind: 'AUTH', user, password })),
    ).length;
  return refusals(second) > Math.max(0, refusals(first) - refusedLogins(first.draft).length) ? first : second;
}
