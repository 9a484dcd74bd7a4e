import { field, listAt, scalarsBelow, textAt } from './fields.ts';
import type { Manifests } from './objects.ts';
import type { PlannedPod } from './pods.ts';

export const isPasswordKey = (key: string): boolean =>
  /(?:pass(?:word|wd)?|auth|secret|token|[-_]pwd?)$/i.test(key);

/** What stands before a password in a config line, a command or a URL. */
const BEFORE_PASSWORD =
  /(?:(?:requirepass|(?:master|primary)auth|sentinel-pass|auth-pass\s+\S+|\s-a|--pass)["']?\s+|\w*(?:PASSWORD|_AUTH)=|\s>|:\/\/[^\s:@]*:)\\?["']?$/i;

/** The pod's definition, and the ConfigMaps that it names. */
function textOf({ spec }: PlannedPod, { objects }: Manifests): string {
  const own = scalarsBelow(spec).map(({ text }) => text);
  const data = objects
    .filter(({ kind, name }) => kind === 'ConfigMap' && own.includes(name))
    .flatMap(({ root }) => scalarsBelow(field(root, 'data')));
  return [own.join(' '), ...data.map(({ text }) => text)].join('\n').replace(/^[ \t]*#.*/gm, '');
}

/** The variables that are read as passwords, and that no script sets. */
export function expectedVariables(pod: PlannedPod, manifests: Manifests): string[] {
  const text = textOf(pod, manifests);
  const names = [...text.matchAll(/\$[{(]?([A-Z][A-Z\d_]*)\b/g)]
    .filter(
      ({ 1: name, index }) =>
        isPasswordKey(name!) || BEFORE_PASSWORD.test(text.slice(Math.max(0, index - 100), index)),
    )
    .map(([, name]) => name!);
  return [...new Set(names)].filter((name) => !new RegExp(`\\b${name}=(?!"?\\$\\{?${name}\\b)`).test(text));
}

/** The files that are named within the mounts of a volume. */
export function expectedFiles(volume: string, pod: PlannedPod, manifests: Manifests): string[] {
  const paths = textOf(pod, manifests).match(/\/[\w./-]+/g) ?? [];
  return ['initContainers', 'containers']
    .flatMap((key) => listAt(pod.spec, key))
    .flatMap((container) => listAt(container, 'volumeMounts'))
    .filter((mount) => textAt(mount, 'name') === volume)
    .flatMap((mount) => {
      const folder = (textAt(mount, 'mountPath') ?? '').replace(/\/?$/, '/');
      return (
        textAt(mount, 'subPath') ??
        paths.flatMap((path) => (path.startsWith(folder) ? path.slice(folder.length) : []))
      );
    })
    .filter((name) => /^[\w.-]*\w$/.test(name));
}
