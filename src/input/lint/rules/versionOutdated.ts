import { isVersionAtLeast } from '../../../domain/deployment/versions.ts';
import { child } from '../../../util/parsing/yamlTree.ts';
import type { StaticRule } from '../rule.ts';

export const versionOutdated: StaticRule = {
  id: 'version-outdated',
  severity: 'warning',
  when: 'Redis before 6.2; or an image of bitnami with a version, which Docker Hub no longer has.',
  costs: 'No security fixes; or a new machine cannot pull the image.',
  fix: 'A current official image.',
  source: "Redis release notes; bitnami's announcement of August 2025",
  unplayed: 'outside-of-redis',
  find: ({ compose }) => {
    for (const { image, instance } of compose?.origins.values() ?? []) {
      if (image.server === null) continue;
      const at = child(instance.service.yaml, 'image')?.at ?? instance.service.at;
      const isGone = /^(?:docker\.io\/)?bitnami\//.test(image.name) && image.server.version.length > 0;
      if (isGone)
        return [{ at, message: `Docker Hub no longer has ${image.name}: a new machine cannot pull it.` }];
      if (!isVersionAtLeast(image.server, '6.2'))
        return [{ at, message: `${image.name} gets no security fixes any more.` }];
    }
    return [];
  },
};
