/** Which programs an image has. */
import type { Image } from '../../../input/docker/image.ts';

/** What busybox has, and Debian's small images have not. */
const IN_ALPINE =
  /^(?:ping|nc|ps|top|vi|wget|nslookup|ip|ifconfig|pidof|pgrep|killall|pkill|free|less|watch|telnet)$/;
/** What neither of them has. */
const NOWHERE =
  /^(?:curl|vim|nano|python3?|node|dig|jq|tcpdump|ss|netstat|sudo|systemctl|journalctl|tc|iptables|docker|redis-commander)$/;

const nameOf = (word: string): string => word.slice(word.lastIndexOf('/') + 1);

/** An image that is not known, or that others built, may have everything. */
export function hasProgram(image: Image | null, word: string): boolean {
  const name = nameOf(word);
  if (image === null || image.steps.length > 0 || image.server === null) return true;
  if (name === 'bash') return !image.isAlpine;
  if (IN_ALPINE.test(name)) return image.isAlpine;
  return !NOWHERE.test(name);
}
