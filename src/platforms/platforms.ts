import type { Platforms } from '../simulation/run/platform.ts';
import { dockerPlatform } from './docker/dockerPlatform.ts';
import { kubernetesPlatform } from './kubernetes/kubernetesPlatform.ts';

export const PLATFORMS: Platforms = { docker: dockerPlatform, kubernetes: kubernetesPlatform };
