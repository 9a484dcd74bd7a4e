/**
 * The keywords of haproxy.cfg, from the manuals of HAProxy 2.6 and 3.5, each with what the simulation does about it.
 * For an option of a line, `=` after its name means that it takes a value.
 */

export type KeywordUse =
  | 'simulated'
  /** It changes nothing for a TCP connection to Redis, or only under load. */
  | 'irrelevant'
  /** The frontend is simulated without it, and it is reported as not checked. */
  | 'ignored'
  /** It may decide whether anything gets through, so the frontend is not simulated. */
  | 'decisive';

export interface Keyword {
  readonly use: KeywordUse;
  readonly hasValue: boolean;
}

export type Keywords = ReadonlyMap<string, Keyword>;

function keywords(uses: Partial<Record<KeywordUse, string>>): Keywords {
  return new Map(
    Object.entries(uses).flatMap(([use, names]) =>
      names
        .split(/\s+/)
        .map(
          (name) =>
            [name.replace('=', ''), { use: use as KeywordUse, hasValue: name.endsWith('=') }] as const,
        ),
    ),
  );
}

/** The first version that refuses each keyword. */
export const REMOVED_IN: ReadonlyMap<string, string> = new Map([
  ...`block clitimeout contimeout srvtimeout redisp redispatch reqadd reqallow reqiallow reqdel reqidel reqdeny reqideny
    reqpass reqipass reqrep reqirep reqtarpit reqitarpit rspadd rspdel rspidel rspdeny rspideny rsprep rspirep`
    .split(/\s+/)
    .map((name) => [name, '2.1'] as const),
  ['monitor-net', '2.3'],
  ['debug', '2.3'],
  ['nbproc', '2.5'],
  ['bind-process', '2.7'],
]);

/** The first words of the lines of `defaults`, `frontend`, `backend` and `listen`. */
export const PROXY_KEYWORDS = keywords({
  simulated: `balance bind default-server default_backend disabled enabled mode option retries server tcp-check timeout
    use_backend use-server`,
  irrelevant: `acl backlog bind-process capture compression cookie crt declare description email-alert errorfile errorfiles
    errorloc errorloc302 errorloc303 error-log-format external-check force-be-switch force-persist fullconn grace guid
    hash-balance-factor hash-preserve-affinity hash-type http-after-response http-check http-error http-request
    http-response http-reuse http-send-name-header id ignore-persist log log-format log-format-sd log-steps log-tag
    max-keep-alive-queue max-session-srv-conns maxconn monitor monitor-net monitor-uri persist quic-initial redirect
    retry-on server-state-file-name stats stick-table unique-id-format unique-id-header use-fcgi-app block reqadd
    reqallow reqiallow reqdel reqidel reqdeny reqideny reqpass reqipass reqrep reqirep reqtarpit reqitarpit rspadd rspdel
    rspidel rspdeny rspideny rsprep rspirep`,
  ignored: `clitcpka-cnt clitcpka-idle clitcpka-intvl srvtcpka-cnt srvtcpka-idle srvtcpka-intvl load-server-state-from-file
    rate-limit source clitimeout contimeout srvtimeout redisp redispatch`,
  decisive:
    'be-unpublished dispatch filter filter-sequence server-template stick tcp-request tcp-response transparent',
});

/** The options that choose a kind of health check. The last one counts. */
export const CHECK_OPTIONS: readonly string[] =
  'tcp-check redis-check httpchk external-check ldap-check mysql-check pgsql-check smtpchk spop-check ssl-hello-chk'.split(
    ' ',
  );

/** The second words of these lines. */
export const SUBKEYWORDS: ReadonlyMap<string, Keywords> = new Map([
  [
    'option',
    keywords({
      simulated: `redispatch ${CHECK_OPTIONS.join(' ')}`,
      irrelevant: `abortonclose accept-invalid-http-request accept-invalid-http-response
        accept-unsafe-violations-in-http-request accept-unsafe-violations-in-http-response checkcache clitcpka contstats
        disable-h2-upgrade dontlog-normal dontlognull forceclose forwarded forwardfor h1-case-adjust-bogus-client
        h1-case-adjust-bogus-server http-buffer-request http-drop-request-trailers http-drop-response-trailers
        http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive http-restrict-req-hdr-names
        http-server-close http-tunnel http-use-htx http-use-proxy-header http_proxy httpclose httplog httpslog
        idle-close-on-response log-health-checks log-separate-errors logasap nolinger originalto prefer-last-server
        socket-stats splice-auto splice-request splice-response srvtcpka tcp-smart-accept tcp-smart-connect tcpka tcplog
        use-small-buffers`,
      ignored: 'allbackups independent-streams persist',
      decisive: 'transparent',
    }),
  ],
  [
    'timeout',
    keywords({
      simulated: 'check client connect server tunnel',
      irrelevant: 'client-fin client-hs http-keep-alive http-request queue server-fin tarpit',
    }),
  ],
  [
    'tcp-check',
    keywords({
      simulated: 'connect expect send',
      irrelevant: 'comment',
      decisive: 'send-lf send-binary send-binary-lf set-var set-var-fmt unset-var',
    }),
  ],
]);

const TLS_OPTIONS = `allow-0rtt alpn= ca-file= crt= force-tlsv12 force-tlsv13 ktls= no-sslv3 no-tls-tickets no-tlsv10
  no-tlsv11 npn= ssl-min-ver= tls-tickets verify=`;
/** With these, a handshake may fail although the certificates are valid. */
const TLS_RESTRICTIONS = `ciphers= ciphersuites= client-sigalgs= crl-file= curves= force-sslv3 force-tlsv10 force-tlsv11
  no-tlsv12 no-tlsv13 sigalgs= ssl-max-ver=`;

const SERVER_OPTIONS = keywords({
  simulated: `backup no-backup check no-check disabled enabled inter= fastinter= downinter= rise= fall= init-addr=
    on-marked-down= on-marked-up= port= resolvers= weight= ssl no-ssl check-ssl no-check-ssl`,
  irrelevant: `${TLS_OPTIONS} agent-addr= agent-inter= agent-port= agent-send= cc= check-alpn= check-pool-conn-name=
    check-reuse-pool check-sni= check-sni-auto cookie= error-limit= guid= hash-key= id= idle-ping= log-bufsize= log-proto=
    max-reuse= maxconn= maxqueue= minconn= no-agent-check no-check-reuse-pool no-check-sni-auto no-check-send-proxy
    no-renegotiate no-send-proxy no-send-proxy-v2 no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-sni-auto
    no-ssl-reuse no-tfo no-verifyhost non-stick on-error= pool-conn-name= pool-low-conn= pool-max-conn= pool-purge-delay=
    proxy-v2-options= quic-cc-algo= redir= renegotiate resolve-net= resolve-opts= resolve-prefer= shard= sni= sni-auto
    ssl-reuse stick strict-maxconn tfo ws=`,
  ignored: `${TLS_RESTRICTIONS} verifyhost= init-state= slowstart= source= usesrc= interface= tcp-ut=`,
  decisive: `addr= agent-check check-proto= check-send-proxy check-via-socks4 from= healthcheck= namespace= observe= proto=
    send-proxy send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn socks4= tcp-md5sig= track=`,
});

/** By the keyword of a line: how many arguments come first, and the options that may follow them. */
export const LINE_OPTIONS: ReadonlyMap<string, readonly [argumentCount: number, options: Keywords]> = new Map(
  [
    ['server', [2, SERVER_OPTIONS]],
    ['server-template', [3, SERVER_OPTIONS]],
    ['default-server', [0, SERVER_OPTIONS]],
    [
      'bind',
      [
        1,
        keywords({
          irrelevant: `${TLS_OPTIONS} backlog= ca-ignore-err= ca-sign-file= ca-sign-pass= ca-verify-file= cc= crt-ignore-err=
          crt-list= default-crt= defer-accept ecdhe= ech= expose-fd= generate-certificates gid= group= guid-prefix= id=
          idle-ping= label= level= maxconn= mode= mss= name= nbconn= nice= no-alpn no-ca-names no-strict-sni
          prefer-client-ciphers process= quic-cc-algo= quic-force-retry quic-socket= severity-output= shards= strict-sni
          tcp-ss= tfo thread= tls-ticket-keys= transparent uid= user= v4v6`,
          ignored: `${TLS_RESTRICTIONS} ssl tcp-ut= interface= v6only`,
          decisive: 'accept-netscaler-cip= accept-proxy namespace= proto= tcp-md5sig=',
        }),
      ],
    ],
    [
      'tcp-check connect',
      [
        0,
        keywords({
          irrelevant: 'linger comment= sni= alpn=',
          simulated: 'default ssl',
          decisive: 'port= addr= send-proxy via-socks4 proto=',
        }),
      ],
    ],
    ['tcp-check send', [1, keywords({ irrelevant: 'comment=' })]],
    [
      'tcp-check expect',
      [
        0,
        keywords({
          simulated: '! string= rstring= !string= !rstring=',
          irrelevant: 'comment= tout-status= on-success= on-error= status-code=',
          decisive: `min-recv= ok-status= error-status= custom string-lf= binary= rbinary= binary-lf= !string-lf= !binary=
          !rbinary= !binary-lf=`,
        }),
      ],
    ],
  ],
);

export const RESOLVERS_KEYWORDS = keywords({
  irrelevant:
    'nameserver parse-resolv-conf accepted_payload_size resolution_pool_size resolve_retries timeout',
  ignored: 'hold',
});

/** Tuning, TLS and the modules of some builds. */
export const IRRELEVANT_GLOBAL_FAMILY = /^(?:\w[\w-]*\.|(?:ssl|h1|h2|cpu|51degrees|wurfl|deviceatlas)-)/;

export const GLOBAL_KEYWORDS = keywords({
  simulated: 'setenv presetenv',
  irrelevant: `anonkey busy-polling ca-base chroot cluster-secret crt-base daemon debug default-path description
    dns-accept-family expose-deprecated-directives expose-experimental-directives external-check fd-hard-limit
    force-cfg-parser-pause gid grace group hard-stop-after insecure-fork-wanted insecure-setuid-wanted issuers-chain-path
    key-base limited-quic localpeer log log-send-hostname log-tag master-worker max-spread-checks max-threads-per-group
    maxcompcpuusage maxcomprate maxconn maxconnrate maxpipes maxsessrate maxsslconn maxsslrate maxzlibmem
    mworker-max-reloads nbproc nbthread no-memory-trimming no-quic node noepoll noevports nogetaddrinfo nokqueue noktls
    nopoll noreuseport nosplice numa-cpu-mapping pidfile pp2-never-send-local prealloc-fd quiet server-state-base
    server-state-file set-dumpable set-var set-var-fmt spread-checks stats stats-file strict-limits thread-group
    thread-groups trace uid ulimit-n unix-bind user warn-blocked-traffic-after`,
  ignored: 'resetenv unsetenv zero-warning',
});

export const SECTION_KINDS: readonly string[] =
  `global defaults frontend backend listen resolvers userlist peers mailers cache program ring http-errors log-forward
  log-profile crt-store fcgi-app traces acme healthcheck`.split(/\s+/);
