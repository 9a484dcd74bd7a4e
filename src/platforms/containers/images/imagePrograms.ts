/** Decides which programs are installed in a Redis image. */
import type { Container } from '../container.ts';
import type { Image } from './image.ts';

/** Programs that BusyBox (Alpine) provides and Debian's slim images lack. */
const ALPINE_ONLY =
  /^(?:ping|nc|ps|top|vi|wget|nslookup|ip|ifconfig|pidof|pgrep|killall|pkill|free|less|watch|telnet)$/;
/** Programs that neither the Alpine nor the Debian images have. */
const NOT_INSTALLED =
  /^(?:curl|vim|nano|python3?|node|dig|jq|tcpdump|ss|netstat|sudo|systemctl|journalctl|tc|iptables|docker|redis-commander)$/;

const basenameOf = (program: string): string => program.slice(program.lastIndexOf('/') + 1);

/**
 * Whether an image has a program. Unknown, custom-built and non-Redis images are assumed to have every
 * program.
 */
export function hasProgram(image: Image | null, program: string): boolean {
  const name = basenameOf(program);
  if (image === null || image.steps.length > 0 || image.server === null) return true;
  if (name === 'bash') return !image.isAlpine;
  if (ALPINE_ONLY.test(name)) return image.isAlpine;
  return !NOT_INSTALLED.test(name);
}

const wordsOf = (text: string) => new Set(text.trim().split(/\s+/));

/** Programs of both Debian's essential packages and BusyBox, and Redis's own tools. */
const IN_EVERY_IMAGE = wordsOf(`
  addgroup adduser arch base64 chroot cksum cmp dd dmesg expand factor fallocate flock fold getconf getopt groups
  gunzip gzip hostid iconv ldd link logname mkfifo mknod mount mountpoint nl nsenter od paste printenv renice shred
  shuf sha1sum sha256sum sha512sum split stty sum tac tar truncate tty umount unexpand unlink unshare who whoami yes
  zcat redis-benchmark redis-check-aof redis-check-rdb valkey-benchmark valkey-check-aof valkey-check-rdb`);
const IN_DEBIAN = wordsOf(`
  b2sum base32 chrt csplit dpkg findmnt fmt groupadd groupmod join locale lscpu mawk more numfmt openssl perl pidof pr
  prlimit script start-stop-daemon tput tsort useradd usermod`);
const IN_BUSYBOX = wordsOf(`
  arp busybox crond crontab dos2unix hexdump less lsof netstat pkill route strings top traceroute unix2dos unzip
  uptime usleep vi watch wget xxd`);
const IN_BITNAMI = wordsOf('curl free install_packages pgrep pkill ps top uptime wait-for-port');

export function isInBaseImage(program: string, isAlpine: boolean, isBitnami: boolean): boolean {
  return (
    IN_EVERY_IMAGE.has(program) ||
    (isAlpine ? IN_BUSYBOX : IN_DEBIAN).has(program) ||
    (isBitnami && IN_BITNAMI.has(program))
  );
}

/** Whether the base image has a program, or the container installs a package of its name. */
export function isInstalled({ isAlpine, installed, call }: Container, program: string): boolean {
  const installs = installed.match(/\b(?:install|add|install_packages) (?:\\\n|[^\n;&|])*/g) ?? [];
  return (
    isInBaseImage(program, isAlpine, call.environment.has('BITNAMI_APP_NAME')) ||
    installs.some((line) => line.split(/[\s=]+/).includes(program))
  );
}
