/**
 * The files of Maven and Gradle. `group:artifact` also matches the modules that extend its name, such as
 * `redisson-all`, which share its version.
 */
import {
  type EcosystemFiles,
  elementText,
  escapeName,
  parseToml,
  stringOf,
  tableOf,
  withoutXmlComments,
} from './ecosystem.ts';

function coordinatesOf(name: string) {
  const [group = '', artifact = ''] = name.split(':');
  return { group, artifact, module: `${escapeName(artifact)}(?:-[\\w.-]+)?` };
}

/** The property by which a parent or a BOM lets a project override a version: `lettuce.version`. */
const overrideOf = (name: string) => `${coordinatesOf(name).artifact.replace(/-core$/, '')}.version`;

function inPom(source: string, name: string): string | undefined {
  const { group, module } = coordinatesOf(name);
  const text = withoutXmlComments(source).replace(/<exclusions>[\s\S]*?<\/exclusions>/g, '');
  const blocks = text
    .split(/<\/?(?:dependency|parent|plugin)>/)
    .filter((block) => (elementText(block, 'groupId') ?? group) === group);
  const withArtifact = (pattern: string) =>
    blocks.filter((block) => new RegExp(`^${pattern}$`).test(elementText(block, 'artifactId') ?? ''));
  const own = withArtifact(module);
  if (own.length === 0) return undefined;
  // Without a version of its own, a dependency has that of its group's parent or BOM.
  const managing = withArtifact('.*-(?:parent|dependencies|bom)').filter((block) => block.includes(group));
  const versionsIn = (some: readonly string[]) =>
    some.flatMap((block) => elementText(block, 'version') ?? []);
  const [version = ''] = [...versionsIn(own), ...versionsIn(managing)];
  const resolved = version.replace(
    /\$\{([^}]+)\}/g,
    (_, property: string) => elementText(text, property) ?? '',
  );
  return resolved;
}

const withoutGradleComments = (text: string) => text.replace(/^\s*\/\*[\s\S]*?\*\/|(?:^|\s)\/\/.*$/gm, '');

function gradleProperty(text: string, name: string): string | undefined {
  return new RegExp(
    `(?<![\\w.])(?:ext\\.)?${escapeName(name)}(?:["']\\]?)?\\s*[=,]\\s*["']?(\\d[\\w.+-]*)`,
  ).exec(text)?.[1];
}

function inGradle(source: string, name: string): string | undefined {
  const { group, module } = coordinatesOf(name);
  const text = withoutGradleComments(source).replace(/\bexclude\b.*/g, '');
  const own = escapeName(group);
  const match =
    new RegExp(`["']${own}:${module}(?::([^"']*))?["']`).exec(text) ??
    new RegExp(
      `["']${own}["'],\\s*name\\s*[:=]\\s*["']${module}["'](?:,\\s*version\\s*[:=]\\s*["']?([^"'\\s)]*))?`,
    ).exec(text);
  if (match === null) return undefined;
  const plugin = new RegExp(
    `id[ (]+["']${own}["']\\)?\\s+version[ (]+["']([^"']+)|${own}:[\\w-]+-(?:dependencies|bom):([^"']+)`,
  ).exec(text);
  const version = match[1] ?? plugin?.[1] ?? plugin?.[2] ?? '';
  return version.replace(
    /^\$\{?([\w.]+)\}?$|^([a-z]\w*)$/i,
    (_, quoted, bare) => gradleProperty(text, quoted ?? bare) ?? '',
  );
}

function inVersionCatalog(text: string, name: string): string | undefined {
  const { group, module } = coordinatesOf(name);
  const { versions, libraries, plugins } = parseToml(text);
  /** Each entry in its short form, `group:artifact:version` or `plugin:version`. */
  const entries = [libraries, plugins]
    .flatMap((table) => Object.values(tableOf(table)))
    .map((value) => {
      const entry = tableOf(value);
      const version = tableOf(versions)[stringOf(tableOf(entry.version).ref) ?? ''] ?? entry.version;
      const parts = [value, entry.id, entry.module, entry.group, entry.name, version];
      return parts.flatMap((part) => stringOf(part) ?? []).join(':');
    });
  const versionOf = (pattern: string) =>
    new RegExp(`^${pattern}(?::(\\d.*)|:.*)?$`, 'm').exec(entries.join('\n'));
  const library = versionOf(`${escapeName(group)}:${module}`);
  return library === null ? undefined : (library[1] ?? versionOf(escapeName(group))?.[1] ?? '');
}

function excludes(text: string, name: string): boolean {
  const { group, artifact } = coordinatesOf(name);
  const exclusions =
    withoutXmlComments(withoutGradleComments(text)).match(
      /<exclusion>[\s\S]*?<\/exclusion>|\bexclude\b.*/g,
    ) ?? [];
  return exclusions.some((each) => each.includes(group) || each.includes(artifact));
}

export const maven: EcosystemFiles = {
  manifests: [
    [/^(?:[^/]+\/)?pom\.xml$/, inPom],
    [/^(?:[^/]+\/)?build\.gradle(?:\.kts)?$/, inGradle],
    [/^gradle\/libs\.versions\.toml$/, inVersionCatalog],
  ],
  locks: [
    [/^gradle\.lockfile$/, (text, name) => new RegExp(`^${escapeName(name)}:([^=]+)=`, 'm').exec(text)?.[1]],
    [/^pom\.xml$/, (text, name) => elementText(withoutXmlComments(text), overrideOf(name))],
    [
      /^(?:build\.gradle(?:\.kts)?|gradle\.properties)$/,
      (text, name) => gradleProperty(withoutGradleComments(text), overrideOf(name)),
    ],
  ],
  excludes,
};
