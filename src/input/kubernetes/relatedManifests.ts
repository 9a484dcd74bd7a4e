/** Keeps a manifest that has nothing to do with Redis from deciding how its folder is read. */
import { basename } from 'node:path';
import { hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { hasSentinelResource } from './customResources.ts';
import { isKustomization, type ManifestFile } from './manifestFiles.ts';
import { parseManifests } from './objects.ts';
import { reportUnrendered } from './unrendered.ts';

/** A client only names Redis in its variables. */
const DEFINES_REDIS =
  /(?:redis|valkey)-server|--sentinel\b|sentinel\S*\.conf|sentinel monitor|(?:^ {0,4}name|\b(?:image|kind|chart|app))"?:.*(?:redis|valkey|sentinel)|\b(?:container|target)?port"?: *2?6379/im;
/** These act on pods without naming them. */
const SELECTS_PODS = /^kind: *["']?(?:\w*NetworkPolicy|PodDisruptionBudget)/m;
const IS_USED_BY_NAME = /^kind: *["']?(?:ConfigMap|Secret|Service)\b/m;

export const definesRedis = (file: ManifestFile): boolean =>
  DEFINES_REDIS.test(file.text.replace(/^ *#.*/gm, '')) || hasSentinelResource(file);

function isReadable(file: ManifestFile): boolean {
  const problems: Problems = [];
  reportUnrendered([file], problems);
  if (problems.length === 0) parseManifests([file], undefined, problems);
  return !hasErrors(problems);
}

/** Leaves out the templates, kustomizations and malformed files on which those of Redis do not depend. */
export function withoutUnrelated(files: readonly ManifestFile[]): readonly ManifestFile[] {
  const own = files.filter(definesRedis);
  const words = new Set(own.flatMap(({ text }) => text.split(/[^\w-]+/)));
  const isRelated = ({ file, text }: ManifestFile) =>
    isKustomization(file)
      ? own.some((each) => text.includes(basename(each.file)))
      : SELECTS_PODS.test(text) ||
        (IS_USED_BY_NAME.test(text) &&
          [...text.matchAll(/\bname: *["']?([\w-]+)/g)].some(([, name]) => words.has(name!)));
  return files.filter(
    (file) => own.length === 0 || own.includes(file) || isRelated(file) || isReadable(file),
  );
}
