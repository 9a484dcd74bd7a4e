import type { StaticRule } from '../rule.ts';
import { serverImagesOf } from '../serverImages.ts';

export const versionNotPinned: StaticRule = {
  id: 'version-not-pinned',
  severity: 'note',
  when: 'An image tag has no version.',
  costs: "A pull can change one node's major version.",
  fix: 'Pin at least the minor version, such as redis:7.2.',
  source: 'Docker Hub tags latest and alpine',
  notSimulated: 'outside-of-redis',
  find: (context) => {
    const unpinned = serverImagesOf(context).filter(
      ({ image }) =>
        image.server !== null && image.server.version.length === 0 && !image.name.includes('@sha256:'),
    );
    const [first] = unpinned;
    if (first === undefined) return [];
    return [
      {
        at: first.at,
        message: `The image ${first.image.name} has no pinned version.`,
        detail: `The next pull can move some nodes to another major version.`,
      },
    ];
  },
};
