import { expect, test } from 'vitest';
import { diagnoseIncident } from '../../../../src/addons/incidents/analysis/diagnose.ts';
import { separateReplies } from '../../../../src/addons/incidents/replies/pastedReplies.ts';
import { KNOWN_CAUSES } from '../../../../src/domain/causes/allCauses.ts';
import { pointText } from '../../../../src/explain/replies/diagnosis/requests.ts';
import { stateFindings } from '../../../../src/explain/replies/liveState/stateFindings.ts';
import { LIVE_RULES } from '../../../../src/verdict/check/snapshotRules.ts';

const raw = (fields) => `${Object.entries(fields).flat().join('\n')}\n`;
const link = { 'last-ok-ping-reply': 300, 'last-ping-reply': 300 };
const silent = { 'last-ok-ping-reply': 900_000, 'last-ping-reply': 900_000 };
const id = (digit) => `${digit}`.repeat(40);
const master = (fields = {}) =>
  raw({
    name: 'm',
    ip: '10.0.0.1',
    port: 6379,
    runid: id(1),
    flags: 'master',
    ...link,
    'down-after-milliseconds': 5000,
    'num-slaves': 2,
    'num-other-sentinels': 2,
    quorum: 2,
    ...fields,
  });
const replica = (host, fields = {}) =>
  raw({
    name: `10.0.0.${host}:6379`,
    ip: `10.0.0.${host}`,
    port: 6379,
    runid: id(host),
    flags: 'slave',
    ...link,
    'master-link-status': 'ok',
    'master-host': '10.0.0.1',
    'master-port': 6379,
    'slave-priority': 100,
    ...fields,
  });
const peer = (host, fields = {}) =>
  raw({
    name: id(host),
    ip: `10.0.0.${host}`,
    port: 26379,
    flags: 'sentinel',
    ...link,
    'last-hello-message': 500,
    ...fields,
  });
const gone = { flags: 's_down,sentinel,disconnected', ...silent, 'last-hello-message': 900_000 };
const at = (host, text) => `10.0.0.${host}:6379> info\n${text}\n`;
const following = (host, status = 'up') =>
  `role:slave\nmaster_host:10.0.0.${host}\nmaster_port:6379\nmaster_link_status:${status}\n`;
const explainState = (state) => diagnoseIncident({ states: [state] });
const stateOf = (text) => separateReplies([{ path: 'paste.txt', text }]).state;

test.each([
  [
    master() + master({ ip: '10.0.0.2', runid: id(2) }),
    'error',
    /disagree about the master.*whether these replies come from one cluster at one time/,
  ],
  [master() + master({ ip: 'redis-1' }), 'warning', /disagree about the address/],
  [master() + master({ quorum: 3 }), 'warning', /Settings differ.*quorum 2.*quorum 3/],
  [master() + master({ 'num-other-sentinels': 4 }), 'warning', /different numbers/],
  [
    peer(2) + peer(3) + peer(4, gone) + peer(5, gone),
    'warning',
    /down or stale.*counts 5 Sentinels and reaches 3.*no other Sentinel may fail/,
  ],
  [peer(2) + peer(4, gone) + peer(5, gone), 'error', /too few votes.*needs 3 votes/],
  [master({ 'num-other-sentinels': 6 }) + peer(4, gone) + peer(5, gone), 'warning', /the list is incomplete/],
  [peer(2) + peer(3, { ...gone, port: 0 }), 'warning', /"Stale Sentinel entries/],
  [peer(2, { ...gone, 'last-hello-message': 400 }), 'error', /announced address.*wrong-announced-address/],
  [peer(2, { ...gone, 'last-ping-reply': 400 }), 'error', /only with errors.*peer-password/],
  [master({ 'num-other-sentinels': 0 }), 'error', /fewer Sentinels than the quorum.*duplicate-id/],
  [
    '(error) NOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the majority and authorize a failover',
    'error',
    /too few for the majority.*SENTINEL SENTINELS NAME/,
  ],
  [
    replica(2, { 'slave-priority': 0 }) + replica(3, { 'slave-priority': 0 }),
    'error',
    /No replica.*"priority-zero"/,
  ],
  [master() + replica(2, { 'slave-priority': 0 }), 'warning', /No listed replica/],
  [
    replica(2) + replica(3, { flags: 's_down,slave', ...silent }),
    'warning',
    /cannot use a replica.*rules out 10.0.0.2/,
  ],
  [
    master({ 'num-slaves': 1 }) + replica(2, { 'master-link-down-time': 51_000 }),
    'error',
    /replicas-outdated/,
  ],
  [master({ 'num-slaves': 0 }), 'error', /no-replica-known/],
  [master() + replica(2, { runid: id(1) }), 'error', /its own replica/],
  [master({ ip: '127.0.0.1' }) + peer(2) + peer(3), 'warning', /loopback/],
  [master({ 'role-reported': 'slave' }), 'error', /master-is-replica/],
  [master({ flags: 's_down,master', ...silent }), 'error', /no quorum agrees/],
  [master({ flags: 's_down,o_down,master', ...silent }), 'error', /what prevents a failover/],
  [
    master({ flags: 's_down,master', 'last-ok-ping-reply': 60_000, 'info-refresh': 2000 }),
    'error',
    /only PING failed.*MISCONF/,
  ],
  [replica(2, { 'master-link-status': 'err' }), 'warning', /no link.*replica-password/],
  [replica(2, { 'role-reported': 'master' }), 'warning', /reports that it is a master/],
  [master({ ip: '127.0.1.1' }), 'warning', /gives clients a loopback address/],
  [
    [1, 2]
      .map(
        (host) =>
          `10.0.0.${host}:26379> sentinel get-master-addr-by-name m\n1) "10.0.0.${host}"\n2) "6379"\n`,
      )
      .join(''),
    'error',
    /disagree/,
  ],
  [
    'master0:name=m,status=sdown,address=10.0.0.1:6379,slaves=0,sentinels=1',
    'error',
    /marks the master m as down/,
  ],
  [
    '10) "s_down,sentinel,disconnected"\n11) "last-ok-ping-reply"\n12) "90000"\n13) "last-hello-message"\n14) "200"\n',
    'warning',
    /announced address/,
  ],
  ['master0:name=m,status=odown,address=10.0.0.1:6379,slaves=1,sentinels=3', 'error', /-p 6379 ROLE/],
  ['sentinel_tilt:1', 'error', /TILT.*slow-dns/],
  ['master0:name=m,status=sdown,address=10.0.0.1:6379,slaves=2,sentinels=3', 'error', /SENTINEL SENTINELS m/],
  ['master0:name=m,status=sdown,address=10.0.0.1:6379,slaves=0,sentinels=1', 'error', /sentinel-password/],
  [at(1, 'role:master') + at(2, 'role:master'), 'warning', /each show a different master/],
  [at(1, following(2, 'down')) + at(2, following(1, 'down')), 'error', /replication-cycle/],
  [at(1, following(1, 'down')), 'error', /follows itself/],
  [at(2, following(1)) + at(3, following(2)), 'warning', /10.0.0.2:6379 has replicas of its own/],
  [`${following(1, 'down')}master_sync_in_progress:1`, 'warning', /full resync/],
  [
    'role:master\nslave0:ip=10.0.0.2,port=6379,state=online,offset=10,lag=40\nmaster_repl_offset:5010',
    'warning',
    /5,000 bytes behind/,
  ],
  [
    'role:master\nslave0:ip=172.17.0.1,port=6379\nslave1:ip=172.17.0.1,port=6379',
    'warning',
    /wrong-announced-address/,
  ],
  ['role:master\nconnected_slaves:0\nmin_slaves_good_slaves:0', 'error', /refuses writes/],
  ['rdb_last_bgsave_status:err', 'error', /disk-full/],
  [
    at(1, 'role:master\nmaxmemory:100') + at(2, `${following(1)}maxmemory:0`),
    'warning',
    /servers: maxmemory/,
  ],
  ['(error) DENIED Redis is running in protected mode', 'error', /protected-mode/],
  ['(error) NOAUTH Authentication required.', 'warning', /this client had not logged in/],
])('reply %#', (text, severity, pattern) => {
  const findings = stateFindings(stateOf(text)).map((each) => ({
    ...each,
    unknown: each.unknown?.map(pointText) ?? [],
  }));
  const { title, shown, follows, unknown, fixes, causes } = findings[0];
  expect(JSON.stringify([title, shown, follows, unknown, fixes, causes])).toMatch(pattern);
  expect(findings[0].severity).toBe(severity);
  expect(JSON.stringify(findings.map(({ diagnosis, ...texts }) => texts))).not.toMatch(
    /undefined|null|NaN|<\w+>/,
  );
  for (const cause of findings.flatMap((each) => each.causes ?? []))
    expect(KNOWN_CAUSES.map((each) => each.id)).toContain(cause);
  const hits = LIVE_RULES.flatMap(({ find }) => find({ draft: { snapshot: stateOf(text), file: '.' } }));
  for (const note of findings.flatMap((each) => each.unknown))
    expect(hits.map(({ detail }) => detail).join()).toContain(note);
});

test.each([
  ['a healthy Sentinel', master() + replica(2) + replica(3) + peer(2) + peer(3)],
  ['one of two replicas with priority 0', replica(2, { 'slave-priority': 0 }) + replica(3)],
  ['one Sentinel before and after a failover', at(9, master()) + at(9, master({ ip: '10.0.0.2' }))],
  ['hidden addresses', 'role:master\nslave0:ip=x.x.x.x,port=6379\nslave1:ip=x.x.x.x,port=6379\n'],
  ['one master twice', `role:master\nmaster_replid:${id(1)}\n`.repeat(2)],
  [
    'a replica that has not answered INFO yet',
    replica(2, { runid: '', 'master-host': '?', 'master-link-status': 'err' }),
  ],
  [
    'a loopback prompt, which may be any host',
    '127.0.0.1:6379> role\nslave\n127.0.0.1\n6379\nconnected\n5\n',
  ],
])('%s is no problem', (_, text) => {
  expect(stateFindings(stateOf(text))).toEqual([]);
});

test('an entry without its flags is not called healthy', () => {
  expect(
    explainState(stateOf('last-ping-reply\n300\nlast-hello-message\n200\n')).findings[0].title,
  ).toContain('too incomplete');
});

test('a healthy reply names the replies that are missing', () => {
  const [{ title, unknown }] = explainState(stateOf(master())).findings;
  expect(title).toBe('These replies match none of the problems that were checked');
  expect(unknown.join()).toMatch(/SENTINEL SENTINELS m.*SENTINEL REPLICAS m/);
});

test.each([
  [
    'own host',
    '127.0.0.1',
    (host) => `role:slave\nmaster_host:${host}\nmaster_port:6379\nmaster_link_status:down`,
  ],
  ['link-local', 'fe80::5', (ip) => master({ ip, runid: '', flags: 's_down,master', ...silent })],
])('the address of a master that is not reached is told as %s', (words, host, replyFor) => {
  const textOf = (each) =>
    JSON.stringify(stateFindings(separateReplies([{ path: 'paste.txt', text: replyFor(each) }]).state));
  expect(textOf(host)).toContain(words);
  expect(textOf('10.0.0.1')).not.toContain(words);
});
