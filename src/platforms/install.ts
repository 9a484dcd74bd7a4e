/**
 * Importing this module lets the simulator run containers and pods. The readers import it, because they return
 * such deployments, and so does a worker process, which receives them.
 */
import { installPlatforms } from '../simulation/run/platform.ts';
import { PLATFORMS } from './platforms.ts';

installPlatforms(() => PLATFORMS);
