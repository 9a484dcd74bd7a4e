import { child } from '../../../util/parsing/yamlTree.ts';
import type { StaticRule } from '../rule.ts';

export const versionNotPinned: StaticRule = {
  id: 'version-not-pinned',
  severity: 'note',
  when: 'The image of a node has no version.',
  costs: 'The next pull may bring another major version, on one node only.',
  fix: 'A version in the tag, at least the minor one: redis:7.2.',
  source: 'latest and alpine name the newest image',
  unplayed: 'outside-of-redis',
  find: ({ compose }) => {
    const unpinned = [...(compose?.origins.values() ?? [])].filter(
      ({ image }) =>
        image.server !== null && image.server.version.length === 0 && !image.name.includes('@sha256:'),
    );
    const [first] = unpinned;
    if (first === undefined) return [];
    const { service } = first.instance;
    const at = child(service.yaml, 'image')?.at ?? service.at;
    return [
      {
        at,
        message: `${first.image.name} may be another major version after the next pull, on one node only.`,
      },
    ];
  },
};
