// Tests `ipam pool`, `ipam rtrd` (route targets and route distinguishers) and `ipam number` against a real HTTP server.

import { startHarness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

t.test('an address pool is created, used and deleted', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })

  t.match(await cli('pool', 'list'), { code: 0, out: 'No pools found.\n' })
  t.match(await cli('pool', 'create', 'dc1 / links', '10.100.0.7/24', '-d', 'links'), {
    code: 0,
    out: 'Pool dc1 / links created: 10.100.0.0/24.\n',
  })
  t.match(await cli('pool', 'list', 'dc1 / links'), { out: /has no allocated blocks/ })
  t.match(
    await cli('pool', 'allocate', 'dc1 / links', '30', '--owner', 'router-1', '-d', 'uplink'),
    {
      code: 0,
      out: '10.100.0.0/30 allocated from dc1 / links.\n',
    },
  )
  t.match(await cli('pool', 'list'), {
    out: /NAME +CIDR +ALLOCATED.*\ndc1 \/ links +10\.100\.0\.0\/24 +4 +252 +links/,
  })
  t.match(await cli('pool', 'list', 'dc1 / links'), {
    out: /BLOCK +OWNER.*\n10\.100\.0\.0\/30 +router-1 .*uplink/,
  })
  t.match(await cli('pool', 'edit', 'dc1 / links', '--cidr', '10.100.0.0/23'), {
    code: 0,
    out: 'Pool dc1 / links changed: 10.100.0.0/23.\n',
  })
  t.match(await cli('pool', 'show', 'dc1 / links'), { code: 0, out: /blocks: +1\n/ })
  t.match(await cli('pool', 'release', 'dc1 / links', '10.100.0.0/30'), {
    code: 0,
    out: '10.100.0.0/30 released.\n',
  })
  t.match(await cli('pool', 'release', 'dc1 / links', '10.100.0.0/30'), { code: 1, err: /404/ })
  t.match(await cli('pool', 'delete', 'dc1 / links'), {
    code: 0,
    out: 'Pool dc1 / links deleted.\n',
  })
  t.match(await cli('pool', 'show', 'dc1 / links'), { code: 1, err: /dc1 \/ links.*\(404\)/ })
})

t.test('counts above 2^53 are printed exactly, in tables and in JSON', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await cli('pool', 'create', 'site', '2001:db8::/48', '--strategy', 'sparse')
  await cli('pool', 'allocate', 'site', '126')
  const exact = String(2n ** 80n - 4n)
  t.match((await cli('pool', 'list')).out, exact)
  t.match((await cli('pool', 'show', 'site', '--json')).out, `"available_count": ${exact}`)
})

t.test('route targets, VLAN ids and AS numbers', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  t.match(await cli('rtrd', 'create', 'rts', 'rt', '65000', '1000', '1999'), {
    code: 0,
    out: 'Pool rts created: 65000:{1000-1999}.\n',
  })
  t.match(await cli('rtrd', 'create', 'rds', 'rd', '10.0.0.1', '1', '9'), { out: /10\.0\.0\.1:/ })
  t.match(await cli('rtrd', 'create', 'long', 'rd', '4200000000', '1', '9'), { code: 0 })
  t.match(await cli('rtrd', 'allocate', 'rts', '--owner', 'acme'), {
    code: 0,
    out: '65000:1000 allocated from rts.\n',
  })
  t.match(await cli('rtrd', 'list', 'rts'), { out: /65000:1000 +acme/ })
  t.match(await cli('rtrd', 'list'), { out: /rts +rt +65000:\{1000-1999\} +1 +999/ })
  t.match(await cli('rtrd', 'release', 'rts', '65000:1000'), { out: '65000:1000 released.\n' })
  t.match(await cli('number', 'create', 'vlans', 'vlan', '100', '199', '--domain', 'dc1'), {
    code: 0,
  })
  t.match(await cli('number', 'create', 'asns', 'asn', '64512', '65534'), { code: 0 })
  t.match(await cli('number', 'allocate', 'vlans'), { out: '100 allocated from vlans.\n' })
  t.match(await cli('number', 'list', 'vlans'), { out: /VALUE.*\n100 / })
  t.match(await cli('number', 'release', 'vlans', '100'), { out: '100 released.\n' })
  t.match(await cli('number', 'list'), { out: /vlans +vlan .*\n.*asns +asn/ })
  t.match(await cli('number', 'create', 'dotted', 'asn', '1.10', '1.20'), { out: /65546-65556/ })
  t.match(await cli('number', 'allocate', 'dotted'), { out: '65546 allocated from dotted.\n' })
  t.match(await cli('number', 'release', 'dotted', '1.10'), { code: 0 })
  t.match(await cli('rtrd', 'create', 'wide', 'rt', '1.10', '1', '9'), { out: /65546:\{1-9\}/ })
  t.match(await cli('number', 'delete', 'vlans'), { out: 'Pool vlans deleted.\n' })
})

t.test('invalid arguments are reported by the CLI or by the server', async t => {
  const harness = await startHarness(t)
  const server = ['--server', harness.url]
  const table: readonly [readonly string[], number, RegExp][] = [
    [['pool', 'create', 'p', '10.0.0.0/33', ...server], 1, /10\.0\.0\.0\/33.*\(400\)/],
    [['pool', 'create', 'p', '10.0.0.0/8', '--strategy', 'random', ...server], 2, /least_recently/],
    [['pool', 'allocate', 'p', 'x', ...server], 2, /whole number/],
    [['pool', 'allocate', 'p', '30', ...server], 1, /p.*\(404\)/],
    [['rtrd', 'create', 'r', 'rx', '1', '1', '1', ...server], 2, /rt, rd/],
    [['rtrd', 'create', 'r', 'rt', '0', '1', '1', ...server], 1, /admin_value.*\(400\)/],
    [['number', 'create', 'v', 'vlan', '1', '4095', ...server], 1, /range_end.*\(400\)/],
  ]
  for (const [args, code, message] of table)
    t.match(await ipam(args), { code, err: message }, args.join(' '))
})

t.test('two sites get the same VLAN id, and VLANs go by number or name', async t => {
  const harness = await startHarness(t)
  const steps: [line: string, code: number, printed: RegExp][] = [
    ['vlan add 20', 1, /no pool has the VLAN id 20; make one/],
    ['number create hamburg vlan 2 99', 0, /^Pool hamburg created/],
    ['number create apart vlan 100 199', 0, /^Pool apart created/],
    ['number create asns asn 2 99', 0, /^Pool asns created/],
    ['vlan add 20 --name servers', 0, /^VLAN hamburg\/20 \(servers\) added/],
    ['vlan add 20', 1, /VLAN 20 'servers' of pool hamburg\. \(409/],
    ['number list hamburg', 0, /20 +servers/],
    ['network add 10.1.0.0/24 --vlan 20', 0, /^warning: .*hamburg\/20 \(servers\).* num-1/],
    ['network edit 10.1.0.0/24 --vlan num-1', 0, /^Network/],
    ['number create munich vlan 2 99', 0, /^warning: The pool munich shares VLAN ids with hamburg/],
    ['vlan add 20', 2, /hamburg, munich; choose one with --pool/],
    ['vlan add --pool asns', 2, /not vlan/],
    ['vlan add 20 --pool munich', 1, /VLAN 20 'servers' of pool hamburg.*number edit --domain/],
    ['vlan add 30 --pool munich', 0, /added/],
    ['number edit asns --domain south', 1, /except in a VLAN pool/],
    ['number edit munich --domain south', 0, /^Pool munich changed/],
    ['number list', 0, /hamburg .* 1 +97 .*munich .* 1 +97 .*south/s],
    ['vlan add 20 --pool munich', 0, /added/],
    ['number edit munich --domain=', 1, /VLAN 20 'servers'.*cannot be in one layer-2 domain/],
    ['vlan show 20', 1, /hamburg\/20, munich\/20/],
    ['vlan edit munich/20 --name guests', 0, /\(guests\) changed/],
    ['vlan list', 0, /20 +servers +hamburg +10.1.0.0\/24.*\n20 +guests +munich.*\n30/],
    ['vlan list --pool apart', 0, /No VLANs/],
    ['vlan delete servers --dry-run', 0, /keep only its number: 10.1.0.0\/24/],
    ['vlan delete guests', 0, /deleted/],
    ['vlan show 20', 0, /networks: +10.1.0.0\/24/],
    ['number edit munich --domain=', 0, /^warning: .*shares/],
    ['vlan add 30 --pool hamburg', 1, /VLAN 30 of pool munich/],
  ]
  for (const [line, code, printed] of steps) {
    const ended = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
    t.match({ code: ended.code, printed: ended.err + ended.out }, { code, printed }, line)
  }
})
