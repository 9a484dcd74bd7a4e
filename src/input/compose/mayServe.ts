/** Whether a server may start in a container: others are clients and jobs, which need not be run. */
import type { Call, Container } from '../docker/container.ts';
import { FileError, readFile } from '../docker/files.ts';
import type { Image } from '../docker/image.ts';
import { copiedLayer } from '../docker/imageLayer.ts';
import { fileOf, follow } from '../docker/programs.ts';
import { isMeantAsServer } from './meantServers.ts';
import type { ComposeService } from './project.ts';

const SERVER =
  /\b(?:redis|valkey|keydb)-(?:server|sentinel)(?![\w-])|redis[\w-]*\.conf|sentinel[\w-]*\.conf|-cli\b.*\b(?:replicaof|slaveof)\b/i;

/** Of files that are looked through. */
const FILES_MAX = 50;

function textAt({ files }: Container, path: string): string {
  try {
    return readFile(files, path).text;
  } catch (error) {
    if (error instanceof FileError) return '';
    throw error;
  }
}

/** These texts, those of the files that they name, and so on. */
function* textsFrom(container: Container, call: Call, first: readonly string[]): Generator<string> {
  const paths = new Set<string>();
  const texts = [...first];
  for (const text of texts) {
    yield text;
    for (const word of new Set(text.split(/[\s;&|"'`()]+/))) {
      const isPath = /^[\w./-]+$/.test(word);
      // `sh start.sh` finds it in its folder.
      const path = isPath ? (fileOf(container, word, call) ?? fileOf(container, `./${word}`, call)) : null;
      if (path === null || paths.has(path) || paths.size >= FILES_MAX) continue;
      paths.add(path);
      texts.push(textAt(container, path));
    }
  }
}

export function mayServe(described: Container, service: ComposeService, { flavour }: Image): boolean {
  const image = copiedLayer(described.files.image, described.build);
  const container: Container = { ...described, files: { ...described.files, image } };
  const step = follow(container, container.call);
  if (step.do === 'serve') return true;
  // A RUN may write the script, or install the program.
  const isMade = described.build.length > 0 && (flavour !== 'other' || SERVER.test(described.installed));
  if (step.do === 'fail') {
    if (isMade) return true;
    const [program = ''] = container.call.words;
    const path = fileOf(container, program, container.call);
    const isOurs = () => isMeantAsServer(service) || (path !== null && SERVER.test(textAt(container, path)));
    return step.failure.why === 'ended' && isOurs();
  }
  // Images of other servers have an entry point of that name, too.
  const speaks = (text: string) =>
    SERVER.test(text) || (flavour === 'official' && text.includes('docker-entrypoint.sh'));
  for (const text of textsFrom(container, step.call, [step.text, ...step.call.words])) {
    if (speaks(text)) return true;
  }
  return false;
}
