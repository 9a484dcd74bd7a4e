/**
 * Tells whether a program or file that the emulation lacks is missing in the real container too. Only then is
 * its absence the user's mistake.
 */

import { basename, posix } from 'node:path';
import { type ContainerFiles, type Mount, mountOf } from '../../platforms/containers/containerFiles.ts';
import { findDockerfile } from '../../platforms/containers/images/dockerfile.ts';
import { type Image, runStepsText } from '../../platforms/containers/images/image.ts';
import { isInBaseImage } from '../../platforms/containers/images/imagePrograms.ts';
import { listFolder, readText } from '../../util/parsing/readFiles.ts';
import { isWithin } from '../../util/paths.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { serviceArgs } from './serviceArgs.ts';

export interface ServiceImage {
  readonly service: ComposeService;
  readonly image: Image;
  readonly project: ComposeProject;
}

const INSTALLS_PACKAGES =
  /\b(?:apt(?:-get)?|apk|yum|dnf|microdnf|pip3?)\b[^\n;&]*\b(?:install|add)\b|install_packages/;

export function mayHaveProgram({ service, image }: ServiceImage, program: string): boolean {
  const providesProgram = (path: string) => basename(path) === program || listFolder(path).includes(program);
  const isAddedByBuild = image.steps.some((step) =>
    step.do === 'run'
      ? step.script.includes(program)
      : 'path' in step.from && providesProgram(step.from.path),
  );
  return (
    baseImageMayHave(image, program) ||
    isAddedByBuild ||
    service.mounts.some(({ source }) => source !== null && providesProgram(source))
  );
}

export function baseImageMayHave(image: Image, program: string): boolean {
  return (
    image.vendor === 'other' ||
    // Redis Stack is built on Ubuntu, with more programs than a slim image.
    image.name.includes('redis-stack') ||
    isInBaseImage(program, image.isAlpine, image.vendor === 'bitnami')
  );
}

/** A package often has another name than its programs. */
export function installsPackages({ service, image }: ServiceImage): boolean {
  return INSTALLS_PACKAGES.test([runStepsText(image), ...serviceArgs(service)].join('\n'));
}

/** Paths that the kernel, Docker or the base image fill, of which the emulation has only a few. */
const SYSTEM_PATH = new RegExp(
  [
    '^/(?:proc|sys|dev|lib|s?bin|usr/(?:s?bin|lib|share)|opt/redis-stack|opt/bitnami/(?:scripts|common))/',
    '^/etc/(?:[\\w-]+[-_](?:release|version)|resolv.conf|passwd|group|profile|localtime|timezone|issue|sysctl.conf)$',
    '^/etc/(?:ssl|apt|apk|security|sysctl.d|profile.d)/',
    '^/opt/bitnami/[\\w-]+/(?:bin/|etc.default|etc/\\w+-default.conf$)',
  ].join('|'),
);

/** Build commands that write files which the emulation does not get. */
const GENERATOR =
  /(?:^|[\s;&|(])(python[\d.]*|perl|ruby|node|php|make|git|tar|unzip|gomplate|confd|j2)\s+(?!-m pip|\\|&&)/m;

function dockerfileOf({ build }: ComposeService): string {
  if (build === null) return '';
  if ('text' in build.dockerfile) return build.dockerfile.text;
  const opened = readText(findDockerfile(build) ?? '');
  return 'text' in opened ? opened.text.replace(/\\\r?\n/g, ' ') : '';
}

function unreadBuildStep({ service, image }: ServiceImage, path: string): string | null {
  const dockerfile = dockerfileOf(service);
  const pathsIn = (text: string) => text.split(/[\s"',[\]]+/).filter((word) => word !== '');
  const resolved = (word: string) => posix.resolve(image.workingFolder, word);
  const copies = dockerfile.match(/^\s*(?:COPY\s.*--from=|ADD\s.*(?::\/\/|\.t(?:ar|gz)\b)).*/gim) ?? [];
  const volumes = dockerfile.match(/^\s*VOLUME\s.*/gim) ?? [];
  const line =
    copies.find((each) => isWithin(path, resolved(pathsIn(each).at(-1)!))) ??
    volumes.find((each) => pathsIn(each).some((word) => isWithin(resolved(word), path)));
  if (line !== undefined) return line.trim().split(/\s/)[0]!.toUpperCase();
  const commands = runStepsText(image).replace(/\\\r?\n/g, ' ');
  const withoutInstalls = commands.replace(/\b(?:install|add|install_packages)\b[^\n;&]*/g, '');
  const isNamed = commands.includes(posix.basename(path));
  const [, program] =
    GENERATOR.exec(withoutInstalls) ??
    (isNamed ? /\b(curl|wget|useradd|adduser)\b/.exec(withoutInstalls) : null) ??
    [];
  return program === undefined ? null : `RUN ${program}`;
}

/** Whether `other` runs code of its own, and can write to the storage of a mount of `service`. */
export function mayWriteTo(
  other: ComposeService,
  service: ComposeService,
  { target, source }: Mount,
): boolean {
  const volume = service.volumes.get(target);
  const [program = ''] = serviceArgs(other);
  const runsOwnCode =
    other.build !== null || (program !== '' && !/^-|(?:redis|valkey)-\w+$|\.conf$/.test(program));
  const sharesStorage = other.mounts.some(
    (mount) =>
      !mount.readOnly &&
      (source === null
        ? volume !== undefined && other.volumes.get(mount.target) === volume
        : mount.source !== null && isWithin(source, mount.source)),
  );
  return runsOwnCode && sharesStorage;
}

/** Whether `other` starts before `service`, and may write to the storage of its mount. */
export function mayWriteFor(other: ComposeService, service: ComposeService, mount: Mount): boolean {
  return mayWriteTo(other, service, mount) && service.dependsOn.includes(other.name);
}

/** Why the real container may have a path that the emulated one lacks, as a clause. Null if it cannot. */
export function whyPathMayExist(source: ServiceImage, files: ContainerFiles, path: string): string | null {
  const { service, image, project } = source;
  if (SYSTEM_PATH.test(path)) return `the simulated image has no ${path}`;
  const mount = mountOf(files, path);
  if (mount !== undefined) {
    const writer = project.services.find((other) => mayWriteFor(other, service, mount));
    if (writer !== undefined) return `${path} may be written by ${writer.name}, but is not in the simulation`;
    if (mount.source !== null) return null;
    const volume = project.volumeNames.get(service.volumes.get(mount.target) ?? '');
    if (volume !== undefined && !volume.startsWith(`${project.name}_`))
      return `${path} is in the volume ${volume}, whose contents are unknown`;
  }
  const step = unreadBuildStep(source, path);
  if (step !== null) return `${path} may come from the build step ${step}, which is not simulated`;
  const isPlainSystem =
    /^(?:docker\.io\/)?(?:library\/)?(?:alpine|debian|ubuntu|centos|busybox)(?:[:@]|$)/.test(image.name);
  return image.vendor === 'other' && !isPlainSystem
    ? `${path} may be in the image ${image.name}, whose files are unknown`
    : null;
}
