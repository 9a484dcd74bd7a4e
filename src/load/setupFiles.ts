/** The files that set up Sentinel, or a proxy for it, and that a reader may have left out. */
import { basename, join } from 'node:path';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { COPY_HINT } from '../input/waysOut.ts';
import { readLineAt } from '../lint/sourceLine.ts';
import { type Diagnostic, type Position, positionAt } from '../util/parsing/diagnostic.ts';
import { addError, type Problems, throwIfErrors, UNSUPPORTED_RULE } from '../util/parsing/problems.ts';
import { readText } from '../util/parsing/readFiles.ts';
import type { RepositoryFolder } from './repositoryFiles.ts';

interface SetupFileKind {
  readonly role: 'template' | 'script' | 'proxy' | 'deployment';
  readonly name: RegExp;
  readonly content: RegExp;
  readonly description: string;
  /** Set if it is not read even when a container mounts it. */
  readonly hasNoReader?: true;
}

export interface SetupFile extends Pick<SetupFileKind, 'role' | 'description' | 'hasNoReader'> {
  readonly at: Position;
  /** Without comments. */
  readonly text: string;
}

const NAMED_MAX = 3;
/** Those of shells, Terraform, Jinja, Go, ERB and of `sed` commands. */
const PLACEHOLDER =
  /[$%]\{|\{[{%]|<%|monitor +\S+ +[A-Z]+(?:_[A-Z]+)+ |(?<![^\s"'])(?:\$[A-Z_]{2}\w*|(__|%+|@+)[A-Za-z]\w*\1|<[\w -]+>|\{\w+\})(?![^\s"'])/;

export const ADDS_SENTINEL = /\bsentinel +monitor +\S+ +\S+ +\S/i;
const ADDS_REPLICA = /\b(?:replicaof|slaveof) +(?!no one)\S+ +["']?[\d$]/i;
const SETS_UP = new RegExp(`${ADDS_SENTINEL.source}|${ADDS_REPLICA.source}`, 'i');

/** The first that matches counts. */
const KINDS: readonly SetupFileKind[] = [
  {
    role: 'proxy',
    name: /haproxy|\.cfg(?:\.\w+)?$/i,
    content:
      /^ *(?:tcp-check .*(?:master|PING)|option redis-check|server .*:(?:6379\b|\{\{ *(?:redis|valkey)))/m,
    description: 'a configuration of HAProxy',
  },
  {
    role: 'proxy',
    name: /^(?:nutcracker|twemproxy|predixy|envoy|keepalived|nginx).*\.(?:conf|ya?ml)(?:\.\w+)?$/i,
    content:
      /redis: *true|SentinelServerPool|redis_proxy|^ *script .*redis|^ *(?:server|proxy_pass) .*:2?6379\b/m,
    description: 'a configuration of a proxy or a virtual address',
    hasNoReader: true,
  },
  { role: 'template', name: /\.(?:j2|jinja2?)$/, content: ADDS_SENTINEL, description: 'a Jinja template' },
  {
    role: 'template',
    name: /\.(?:erb|epp)$/,
    content: ADDS_SENTINEL,
    description: 'a template of Chef or Puppet',
  },
  {
    role: 'template',
    name: /\.(?:tf|tftpl|hcl|nomad)$/,
    content: ADDS_SENTINEL,
    description: 'a file of Terraform or Nomad',
  },
  { role: 'template', name: /\.(?:tm?pl|template|in)$/, content: ADDS_SENTINEL, description: 'a template' },
  {
    role: 'template',
    name: /sentinel.*\.conf$/,
    content: /^ *sentinel +monitor .*\{\{/m,
    description: 'a template',
  },
  {
    role: 'template',
    name: /gitlab.*\.rb\b/,
    content: /sentinel/,
    description: 'a gitlab.rb with Sentinel settings',
  },
  {
    role: 'script',
    name: /\.(?:sh|bash|bat|ps1)$|^(?:Vagrant|Make)file$|user[-_]?data|cloud[-_]?(?:init|config)/,
    content: SETS_UP,
    description: 'a script',
  },
  {
    role: 'deployment',
    name: /\.ya?ml$/,
    content:
      /^kind: *(?:Redis(?:Failover|Sentinel)|(?:StatefulSet|Deployment)(?=[\s\S]*(?:--sentinel\b|sentinel\S*\.conf|sentinel monitor|containerPort: *26379)))/m,
    description: 'a manifest',
  },
];

/** Whether a script sets up Sentinels or replicas, of which the deployment has none. */
export function addsMissingNodes(script: string, { redis, sentinels }: DeploymentDraft): boolean {
  if (ADDS_SENTINEL.test(script) && sentinels.every(({ node }) => node.config.masters.length === 0))
    return true;
  return ADDS_REPLICA.test(script) && redis.every(({ node }) => node.config.replicaof === null);
}

export const lacksRoles = ({ redis, sentinels }: DeploymentDraft): boolean =>
  sentinels.every(({ node }) => node.config.masters.length === 0) ||
  redis.every(({ node }) => node.config.replicaof === null);

export function setupFileAt(file: string): SetupFile[] {
  const kinds = KINDS.filter(({ name }) => name.test(basename(file)) && !file.endsWith('.md'));
  const opened = kinds.length === 0 ? null : readText(file);
  if (opened === null || 'error' in opened) return [];
  const text = opened.text.replaceAll('\t', ' ').replace(/^ *#.*/gm, '');
  for (const { name: _, content, ...kind } of kinds) {
    const offset = text.search(content);
    if (offset >= 0) return [{ ...kind, text, at: positionAt(file, text, offset) }];
  }
  return [];
}

export const setupFilesIn = (folders: readonly RepositoryFolder[]): SetupFile[] =>
  folders.flatMap(({ path, names }) => names.flatMap((name) => setupFileAt(join(path, name))));

/** @throws InputError if one of the files is a template or a script. */
export function rejectSetupFiles(files: readonly SetupFile[]): void {
  const problems: Problems = [];
  const sources = files.filter(({ role }) => role === 'template' || role === 'script');
  for (const { at, description } of sources.slice(0, NAMED_MAX))
    addError(problems, at, `this is ${description}, and sentinelsim cannot tell which cluster it sets up`, {
      hint: COPY_HINT,
      rule: UNSUPPORTED_RULE,
    });
  throwIfErrors(problems);
}

export const hasPlaceholder = (line: string): boolean => PLACEHOLDER.test(line);

/** Redis may never see a line of a template, so an error in it is a limit of sentinelsim. */
export function templateLimitAt(at: Position): Diagnostic {
  const message = 'this line has a placeholder, so the file is a template. Redis itself fills in nothing';
  return { severity: 'error', at, message, found: '', expected: '', hint: COPY_HINT, rule: UNSUPPORTED_RULE };
}

export function asPlaceholderLimit(problem: Diagnostic): Diagnostic {
  const { severity, at } = problem;
  return severity === 'error' && hasPlaceholder(readLineAt(at)) ? templateLimitAt(at) : problem;
}
