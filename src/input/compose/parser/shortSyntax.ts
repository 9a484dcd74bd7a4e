/** Expands the short syntax of volumes and ports into long-syntax mappings. */
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import type { YamlNode, YamlScalar } from '../../../util/parsing/yamlTree.ts';
import { isHostPath } from './paths.ts';
import { mapping, scalar } from './yamlNodes.ts';

/** Splits a volume such as `C:\conf:/conf:ro` at its colons, except the one after a drive letter. */
function volumeParts(text: string): readonly string[] {
  const parts: string[] = [];
  for (const part of text.split(':')) {
    const before = parts.at(-1);
    if (before !== undefined && /^[A-Za-z]$/.test(before)) parts[parts.length - 1] = `${before}:${part}`;
    else parts.push(part);
  }
  return parts;
}

/** Expands `source:target:options`, or the bare target of an anonymous volume. */
export function expandVolume(node: YamlScalar, problems: Problems): YamlNode {
  const { text, at } = node;
  const parts = text.length <= 2 ? [text] : volumeParts(text);
  if (parts.length > 3 || parts.includes('')) {
    addError(problems, at, 'invalid volume specification', {
      found: text,
      expected: 'source:target, or source:target:ro',
    });
  }
  const [source, target, options = ''] = parts.length === 1 ? [undefined, parts[0]!] : parts;
  const isReadOnly = options.split(',').includes('ro');
  return mapping(
    {
      type: scalar(source !== undefined && isHostPath(source) ? 'bind' : 'volume', at),
      source: source === undefined ? undefined : scalar(source, at),
      target: scalar(target ?? '', at),
      read_only: scalar(String(isReadOnly), at),
    },
    at,
  );
}

type PortGroups = Readonly<Record<string, string | undefined>>;

const PORT =
  /^(?:(?:(?<address>\[[^\]]*\]|[^:]*|[\da-f:]+):)?(?<published>\d*(?:-\d+)?):)?(?<target>\d+(?:-\d+)?)(?:\/(?<protocol>\w+))?$/;

const PORT_MAX = 65_535;

function isPort(range: string): boolean {
  const [first = 0, last = first] = range.split('-').map(Number);
  return first <= last && last <= PORT_MAX;
}

/** Reports a port out of range. Docker Compose rejects the whole file for it, whichever service it is in. */
function reportInvalidPort({ text, at }: YamlScalar, groups: PortGroups, problems: Problems): void {
  const { target = '', published = '' } = groups;
  const [field, range] = isPort(target) ? ['hostPort', published] : ['containerPort', target];
  if (isPort(range)) return;
  const isHyphenForColon = /^\d+-\d+$/.test(text);
  addError(problems, at, `Docker Compose refuses the file: 'invalid ${field}: ${range}'`, {
    code: 'refused-by-docker',
    found: text,
    expected: `published:target, each up to ${PORT_MAX}`,
    hint: isHyphenForColon ? `use "${text.replace('-', ':')}"` : '',
  });
}

/** Expands a port such as `127.0.0.1:8000-8005:9000-9005/tcp`; only the target is required. */
export function expandPort(node: YamlScalar, problems: Problems): YamlNode {
  const { text, at } = node;
  const groups: PortGroups | undefined = PORT.exec(text)?.groups;
  if (groups === undefined) {
    addError(problems, at, 'invalid port', {
      found: text,
      expected: 'published:target, such as "6380:6379"',
    });
    return node;
  }
  reportInvalidPort(node, groups, problems);
  const group = (name: string) => {
    const value = groups[name]?.replace(/^\[|\]$/g, '') ?? '';
    return value === '' ? undefined : scalar(value, at);
  };
  return mapping(
    {
      host_ip: group('address'),
      published: group('published'),
      target: group('target'),
      protocol: group('protocol'),
    },
    at,
  );
}
