/** Tools that look up names and addresses or open connections. */
import { cliQueries } from '../cliQueries.ts';
import { refuse } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import { inBusyboxOr, type ScriptHost, type Tool, type ToolEntry } from '../scriptHost.ts';
import { joinLines, type OptionTool, withOptions } from './toolCalls.ts';

const isAddress = (name: string) => /^\d+(\.\d+){3}$/.test(name);

async function addressesOf(name: string, host: ScriptHost): Promise<readonly string[]> {
  if (name === host.container.hostname) return [await host.ownAddress()];
  if (name === 'localhost') return ['127.0.0.1'];
  if (name === '') return [];
  return isAddress(name) ? [name] : host.addressesOf(name);
}

function firstOperand(args: readonly string[]): string {
  return args.filter((word) => !/^[-+@]/.test(word))[0] ?? '';
}

const nslookup: OptionTool = async ({ rest: args }, _, { host }) => {
  const name = firstOperand(args);
  if (isAddress(name)) {
    const reverse = `${name.split('.').reverse().join('.')}.in-addr.arpa`;
    const [known] = await host.namesOf(name);
    return known === undefined
      ? execResult('', 1, `** server can't find ${reverse}: NXDOMAIN\n`)
      : execResult(`Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n${reverse}\tname = ${known}\n\n`);
  }
  const found = joinLines(
    (await addressesOf(name, host)).map((address) => `Name:\t${name}\nAddress: ${address}`),
  );
  return found === ''
    ? execResult('', 1, `** server can't find ${name}: NXDOMAIN\n`)
    : execResult(`Server:\t\t127.0.0.11\nAddress:\t127.0.0.11#53\n\nNon-authoritative answer:\n${found}\n`);
};

/** The name that `getent hosts` prints. In a pod, the search domains complete a short name. */
async function canonicalName(
  key: string,
  [address]: readonly string[],
  host: ScriptHost,
): Promise<string | undefined> {
  if (address === undefined) return undefined;
  if (isAddress(key)) return address === '127.0.0.1' ? 'localhost' : (await host.namesOf(key))[0];
  const [, namespace, domain] = /\.([^.]+)\.svc\.(.+)$/.exec(await host.ownFullName()) ?? [];
  if (domain === undefined || key === 'localhost' || key.includes('.svc.')) return key;
  if (key === host.container.hostname) return host.ownFullName();
  const inNamespace = key.replace(/\.svc$/, '');
  return `${inNamespace.endsWith(`.${namespace}`) || inNamespace !== key ? inNamespace : `${key}.${namespace}`}.svc.${domain}`;
}

const getent: OptionTool = async ({ rest: [database = '', ...names] }, _, { host }) => {
  if (!/^(?:a?hosts|ahostsv4)$/.test(database) || names.length > 1) refuse('getent for more than one host');
  const key = firstOperand(names);
  const addresses = await addressesOf(key, host);
  const name = database === 'hosts' ? await canonicalName(key, addresses, host) : key;
  if (name === undefined) return execResult('', 2);
  const kind = database === 'hosts' ? '' : 'STREAM ';
  const found = addresses.map((address) => `${address.padEnd(15)} ${kind}${name}`);
  return execResult(joinLines(found), found.length === 0 ? 2 : 0);
};

const dig: OptionTool = async ({ values, rest: args }, _, { host }) => {
  if (
    !args.includes('+short') ||
    args.some((word) => /^(?:AAAA|SRV|TXT|CNAME|\+(?!short|search|time|tries|retry).*)$/i.test(word))
  )
    refuse('dig for more than +short addresses and names');
  const name = firstOperand(args.filter((word) => !/^(A|IN)$/i.test(word)));
  if (values.has('x')) return execResult(joinLines((await host.namesOf(name)).map((found) => `${found}.`)));
  return execResult(joinLines(await addressesOf(name, host)));
};

const ping: OptionTool = async ({ rest: [name = ''] }, _, { host }) => {
  const [address] = await addressesOf(name, host);
  return address === undefined
    ? execResult('', 1, `ping: bad address '${name}'\n`)
    : execResult(
        `PING ${name} (${address}): 56 data bytes\n64 bytes from ${address}: seq=0 ttl=64 time=0.1 ms\n`,
      );
};

const hostname: OptionTool = async ({ values, rest }, _, { host }) => {
  if (values.size > 1 || rest.length > 0) refuse('this form of hostname');
  if (values.has('i') || values.has('I'))
    return execResult(`${await host.ownAddress()}${values.has('I') ? ' ' : ''}\n`);
  const name = host.container.hostname;
  if (values.size === 0 || values.has('s'))
    return execResult(`${values.has('s') ? name.split('.')[0] : name}\n`);
  const fullName = await host.ownFullName();
  return execResult(`${values.has('d') ? fullName.replace(/[^.]*\.?/, '') : fullName}\n`);
};

const ip: OptionTool = async ({ values, rest }, _, { host }) => {
  const address = await host.ownAddress();
  const via = `via ${address.replace(/\d+$/, '1')} dev eth0`;
  if (/^r\w*(?: show| list)?(?: default)?$/.test(rest.join(' '))) return execResult(`default ${via}\n`);
  if (/^r\w* get (?:1|1\.1\.1\.1|8\.8\.8\.8)$/.test(rest.join(' ')))
    return execResult(`${rest[2]} ${via} src ${address}${host.container.isAlpine ? '' : ' uid 0'} \n`);
  if (!/^a\w*(?: (?:s|show|list|dev|eth0|scope global))*$/.test(rest.join(' '))) refuse('this form of ip');
  const device = (name: string, link: string, inet: string) =>
    `${name}${values.has('o') ? '' : `${link}\n`}    inet ${inet}\n`;
  const loopback =
    rest.length > 2
      ? ''
      : device(
          '1: lo',
          ': <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN',
          '127.0.0.1/8 scope host lo',
        );
  return execResult(
    loopback +
      device(
        '2: eth0',
        '@if3: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1500 qdisc noqueue state UP',
        `${address}/16 brd 172.18.255.255 scope global eth0`,
      ),
  );
};

const ifconfig: OptionTool = async (_, __, { host }) => {
  const address = await host.ownAddress();
  const inet = host.container.isAlpine ? `inet addr:${address}  Bcast:` : `inet ${address}  broadcast `;
  return execResult(`eth0      Link encap:Ethernet\n          ${inet}172.18.255.255\n`);
};

/** Checks a port, as `nc -z host port` does. */
const netcat: OptionTool = async ({ values, rest: [host = '', port = ''] }, context, process) => {
  if (!/^\d+$/.test(port) || (!values.has('z') && context.stdin.trim() !== '')) {
    await process.host.unsimulated('it uses nc for more than a port check');
  }
  if (!/^\d+$/.test(port)) return execResult();
  const connectTimeoutUs = Number(values.get('w')) * 1e6 || null;
  const query = { host, port: Number(port), commands: [], connectTimeoutUs, timeoutUs: null };
  return execResult('', (await process.host.query(process, query)).failure === null ? 0 : 1);
};

const redisCli: Tool = async (args, context, process) => {
  const { host } = process;
  const { version } = host.container.placement;
  const readInput = () => context.stdin;
  const run = cliQueries(args, { env: context.exportedEnv, version, readInput }, process.neededText);
  let step = run.next();
  while (!step.done) {
    const outcome = await host.query(process, step.value);
    step = run.next(process.fatalSignal === null ? outcome : { ...outcome, failure: 'interrupted' });
  }
  const { stdout, stderr, exitCode, unsimulated } = step.value;
  if (unsimulated === undefined)
    return execResult(stdout, process.fatalSignal === null ? exitCode : 143, stderr);
  await host.unsimulated(`it calls redis-cli ${unsimulated}, which is not simulated`);
  return execResult();
};

const hasNetworkTools = inBusyboxOr(/dnsutils|bind-tools|busybox|iputils|netcat|nmap-ncat/);

export const NETWORK_TOOLS: readonly ToolEntry[] = [
  ['redis-cli', redisCli],
  ['valkey-cli', redisCli],
  ['getent', withOptions(getent)],
  ['hostname', withOptions(hostname)],
  ['nc', withOptions(netcat), hasNetworkTools],
  ['nslookup', withOptions(nslookup), hasNetworkTools],
  ['ping', withOptions(ping), hasNetworkTools],
  ['dig', withOptions(dig), ({ installed }) => /dnsutils|bind-tools|bind9/.test(installed)],
  ['ip', withOptions(ip), inBusyboxOr(/iproute/)],
  ['ifconfig', withOptions(ifconfig), inBusyboxOr(/net-tools/)],
];
