import { ENTRY_POINT_CAVEAT } from '../../domain/deployment/versions/addedModules.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import type { StaticRule } from '../rule.ts';
import { serverImagesOf } from '../serverImages.ts';

/** The scripts of Bitnami's charts need the libraries of its images, so an official image cannot replace them. */
const MANIFEST_FIX =
  'Use a copy of the image in your own registry, or scripts that run in the official image.';
const CHART_FIX =
  'Point image.registry and sentinel.image.registry at your own copies, with global.security.allowInsecureImages: true.';

export const versionOutdated: StaticRule = {
  id: 'version-outdated',
  severity: 'warning',
  when: 'Redis is older than 6.2, or the image is a versioned Bitnami tag.',
  costs: 'No security fixes, or the image cannot be pulled.',
  fix: `Use a current official image. ${ENTRY_POINT_CAVEAT}`,
  source: "Redis release notes; bitnami's announcement of August 2025",
  notSimulated: 'outside-of-redis',
  find: (context) => {
    for (const { image, at } of serverImagesOf(context)) {
      if (image.server === null) continue;
      const isGone =
        /^(?:docker\.io\/)?bitnami\//.test(image.name) &&
        image.server.version.length > 0 &&
        !image.name.includes('@');
      if (isGone)
        return [
          {
            at,
            message: `Docker Hub no longer has ${image.name}, so a new host cannot pull it.`,
            ...(context.draft.kubernetes && { fix: context.draft.chart ? CHART_FIX : MANIFEST_FIX }),
          },
        ];
      if (!isVersionAtLeast(image.server, '6.2'))
        return [{ at, message: `${image.name} no longer receives security fixes.` }];
    }
    return [];
  },
};
