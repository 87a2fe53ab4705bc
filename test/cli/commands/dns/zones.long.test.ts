// Tests `ipam zone` and `ipam record` against a real HTTP server.

import { startHarness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

async function start(t: Parameters<typeof startHarness>[0], dnsListen: string[]) {
  const { url } = await startHarness(t, { dnsListen })
  return (line: string, more = {}) => ipam(line.split(' '), { IPAM_SERVER: url, ...more })
}

t.test('after adding a zone, it says what to ask', async t => {
  for (const [listen, out] of [
    [[], /dns\.listen is not set/],
    [['127.0.0.1:5300'], /^Ask with: dig @127.0.0.1 -p 5300 HOSTNAME.lab.example$/m],
    [['[::1]:53'], /^Ask with: dig @::1 HOSTNAME.lab.example$/m],
  ] as const) {
    const cli = await start(t, [...listen])
    t.match(await cli('zone add lab.example --networks 10.0.0.0/24'), { code: 0, out })
  }
})

t.test('an address shows its records, and the other addresses of its host', async t => {
  const cli = await start(t, [])
  for (const [line, text] of [
    ['zone add lab.example --networks 10.0.0.0/24,fd00::/64', /added/],
    ['network add 10.0.0.0/24', /added/],
    ['network add fd00::/64', /added/],
    ['record add lab.example vip A 10.0.0.1', /added/],
    ['who 10.0.0.1', /nobody.*records: +vip.lab.example \(A\)/s],
    ['allocate --ip 10.0.0.1 -H web --mac 02:00:00:00:00:01', /vip.lab.example points to 10.0.0.1/],
    ['allocate -n net-2 -H web.lab.example', /fd00::1/],
    ['allocate -n net-2 --mac 02:00:00:00:00:01', /fd00::2/],
    ['who 10.0.0.1', /same name: +fd00::1\nsame mac: +fd00::2\n/],
    ['who fd00::1', /same name: +10.0.0.1\n/],
    ['release 10.0.0.1', /vip.lab.example still points to 10.0.0.1/],
    ['network add 10.0.1.0/24', /added/],
    ['dhcp set 10.0.1.0/24 --range 10.0.1.100-199 --dns 10.0.0.53', /10.0.0.53/],
    ['who 10.0.0.53', /nobody.*dns server for: +DHCP scope 10.0.1.0\/24/s],
    ['allocate --ip 10.0.0.53', /10.0.0.53/],
    ['vrf add lab', /lab/],
    ['network move net-1 lab --dry-run', /10.0.0.53 is still a DNS server/],
    ['release 10.0.0.53', /still a DNS server in the DHCP scope 10.0.1.0\/24/],
  ] as const) {
    const run = await cli(line)
    t.match({ code: run.code, text: run.out + run.err }, { code: 0, text }, line)
  }
})

t.test('zones and records are added, listed, changed and deleted', async t => {
  const cli = await start(t, [])
  for (const [line, code, text] of [
    ['zone add lab.example --networks 10.0.0.0/24 --reverse', 0, /Zone 0.0.10.in-addr.arpa added/],
    ['network add 10.0.0.0/24', 0, /added/],
    ['allocate -n net-1 -H web-1', 0, /alloc-1\. Its name is web-1.lab.example\./],
    ['edit 10.0.0.1 -H web', 0, /changed\. Its name is web.lab.example\./],
    ['record add lab.example @ mx 10 web', 0, /^lab.example MX 10 web.lab.example added as rec/],
    ['record add lab.example @ TXT two words', 0, /TXT two words added as record-2/],
    ['record add lab.example www CNAME web', 0, /record-3/],
    ['record list lab.example --all', 0, /record-3 +www.*\nalloc-1 +web.lab.example +A +10.0.0.1/],
    ['record list 10.0.0.0/24 --all', 0, /PTR +web.lab.example/],
    ['zone set lab.example --ttl 30 --secondaries 10.0.0.5', 0, /changed/],
    ['zone set lab.example --serial 4294967295 -o json', 0, /"serial": 4294967295/],
    ['zone set lab.example --serial 4294967296', 1, /serial/],
    ['zone set lab.example', 2, /nothing to change/],
    ['zone set lab.example --tsig-key k', 2, /IPAM_TSIG_SECRET/],
    ['zone list -o wide', 0, /lab.example +default +10.0.0.0\/24 +30 +3 .*10.0.0.5:53/],
    ['zone delete lab.example --dry-run', 1, /still has records; delete them first/],
    ['record delete lab.example @', 1, /several records: record-1 .*record-2/],
    ['record delete lab.example www --dry-run', 0, /Nothing was changed/],
    ['record delete lab.example WWW', 0, /CNAME web.lab.example deleted/],
    ['record delete lab.example www', 1, /no such record www/],
    ['record delete lab.example @ txt', 0, /two words deleted/],
    ['record delete lab.example record-1', 0, /MX .* deleted/],
    ['zone delete lab.example', 0, /Zone lab.example deleted/],
    ['zone delete 10.0.0.0/24', 0, /Zone 0.0.10.in-addr.arpa deleted/],
  ] as const) {
    const run = await cli(line)
    t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
  }
  const secret = { IPAM_TSIG_SECRET: Buffer.alloc(32).toString('base64') }
  t.match((await cli('zone add a --tsig-key k -o json', secret)).out, /"tsig_key": "k"/)
  t.match((await cli('zone set a --tsig-key= -o json')).out, /"tsig_key": null/)
})
