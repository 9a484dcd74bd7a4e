/**
 * Predicts whether a container may start a Redis server or Sentinel, so that clients and jobs need not be
 * emulated.
 */
import type { Container, Invocation } from '../../platforms/containers/container.ts';
import { FileError, readFile } from '../../platforms/containers/containerFiles.ts';
import type { Image } from '../../platforms/containers/images/image.ts';
import { copiedLayer } from '../../platforms/containers/images/imageLayer.ts';
import { findExecutable, resolveInvocation } from '../../platforms/containers/programs.ts';
import type { ComposeService } from './composeProject.ts';
import { looksLikeServer } from './serverHeuristics.ts';

export const SERVER_MENTION =
  /\b(?:redis|valkey|keydb)-(?:server|sentinel)(?![\w-])|redis[\w-]*\.conf|sentinel[\w-]*\.conf|-cli\b.*\b(?:replicaof|slaveof)\b/i;

/** A command for a running server, or a hostname such as `redis-sentinel`. */
const CLIENT_TEXT =
  /-cli\b[^\n;&|]*|\b(?:nc|ping|nslookup|getent) [^\n;&|]*|\bfor \w*(?:host|node|sentinel|\b[hns])\w* in [^\n;]*|host\w*=\S+/gi;

/** Maximum number of files searched per container. */
const FILES_MAX = 50;

function readTextOrEmpty({ files }: Container, path: string): string {
  try {
    return readFile(files, path).text;
  } catch (error) {
    if (error instanceof FileError) return '';
    throw error;
  }
}

/** Yields the given texts, then the contents of the container files they mention, transitively. */
export function* referencedTexts(
  container: Container,
  call: Invocation,
  initialTexts: readonly string[],
): Generator<string> {
  const paths = new Set<string>();
  const texts = [...initialTexts];
  for (const text of texts) {
    yield text;
    for (const word of new Set(text.split(/[\s;&|"'`()]+/))) {
      const isPath = /^[\w./-]+$/.test(word);
      // Also try the working directory, where `sh start.sh` finds its script.
      const path = isPath
        ? (findExecutable(container, word, call) ?? findExecutable(container, `./${word}`, call))
        : null;
      if (path === null || paths.has(path) || paths.size >= FILES_MAX) continue;
      paths.add(path);
      texts.push(readTextOrEmpty(container, path));
    }
  }
}

/** @param ignoresClients whether mentions of a server count only outside the calls of a client. */
export function mayStartServer(
  original: Container,
  service: ComposeService,
  { vendor }: Image,
  ignoresClients = false,
): boolean {
  const image = copiedLayer(original.files.image, original.build);
  // Following a Bitnami command writes its config file, which the real start must not find.
  const container: Container = { ...original, files: { ...original.files, image, written: new Map() } };
  const step = resolveInvocation(container, container.call);
  if (step.do === 'serve') return true;
  // A RUN step of the Dockerfile may create the script or install the program, so a command that seems to be
  // missing may still start a server.
  const mayComeFromBuild =
    original.build.length > 0 && (vendor !== 'other' || SERVER_MENTION.test(original.installed));
  if (step.do === 'fail') {
    if (mayComeFromBuild) return true;
    const [program = ''] = container.call.words;
    const path = findExecutable(container, program, container.call);
    const isRelevant = () =>
      looksLikeServer(service) || (path !== null && SERVER_MENTION.test(readTextOrEmpty(container, path)));
    return step.failure.why === 'ended' && isRelevant();
  }
  // Other images also have a docker-entrypoint.sh, so that name counts only in the official image.
  const mentionsServer = (text: string) =>
    SERVER_MENTION.test(ignoresClients ? text.replace(CLIENT_TEXT, '') : text) ||
    (vendor === 'official' && text.includes('docker-entrypoint.sh'));
  for (const text of referencedTexts(container, step.call, [step.text, ...step.call.words])) {
    if (mentionsServer(text)) return true;
  }
  return false;
}

const SETTING_COMMAND =
  /\b(?:sentinel\s+(?:set|monitor|remove)|config\s+set|acl\s+(?:setuser|deluser)|replicaof|slaveof)\s/i;

/** Whether the container's command, or a script that it calls, changes a server's settings with redis-cli. */
export function maySendSettings(original: Container): boolean {
  const image = copiedLayer(original.files.image, original.build);
  const container: Container = { ...original, files: { ...original.files, image, written: new Map() } };
  const step = resolveInvocation(container, container.call);
  const command = container.call.words.join(' ');
  const texts =
    step.do === 'script' ? [...referencedTexts(container, step.call, [step.text, command])] : [command];
  return texts.some((text) => /\b(?:redis|valkey)-cli\b/.test(text) && SETTING_COMMAND.test(text));
}
