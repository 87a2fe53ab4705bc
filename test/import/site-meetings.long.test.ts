// Where a DHCP server's files meet hosts that are here: only what a zone or hosts file alone has made gives way.
import { t } from '../support/tap.js'
import { parseImportFile } from './read.js'
import { Site, siteFiles } from './site-files.js'

const NETWORKS = 'Subnet\n10.7.0.0/24'
const RANGE = 'subnet 10.7.0.0 netmask 255.255.255.0 { range 10.7.0.100 10.7.0.102; }\n'

const linesAbout = ({ lines }: { readonly lines: string[] }, text: string): string[] =>
  lines.filter(line => line.includes(text))

t.test('a host that somebody has made or edited stays, and the range lies around it', async t => {
  const site = await Site.start(t)
  site.import(NETWORKS)
  await site.call('POST', 'allocations', { network_id: 'net-1', ip: '10.7.0.100', hostname: 'web' })
  site.import('10.7.0.101 edited\n10.7.0.102 only-a-name\n')
  const edit = await site.call('PATCH', 'allocations/alloc-2', { description: 'It is real' })
  t.equal(edit.status, 200)
  t.strictSame(linesAbout(site.import(RANGE), '10.7.0.10'), [
    'change 10.7.0.102: it is released for DHCP; no zone here publishes only-a-name, so import its file again once one does',
    'add 10.7.0.100-10.7.0.102: addresses in it that are in use here, and are not leased: 2',
  ])
  t.strictSame(await site.addresses(), [
    '10.7.0.100',
    '10.7.0.100 10.7.0.102 status=dhcp',
    '10.7.0.101',
  ])
})

t.test('an address that was in use before a file named it is not only a name', async t => {
  const site = await Site.start(t)
  site.import(NETWORKS)
  await site.call('POST', 'allocations', { network_id: 'net-1', ip: '10.7.0.100' })
  site.import(siteFiles.forward)
  site.import(RANGE)
  t.ok((await site.addresses()).includes('10.7.0.100'))
})

t.test('a fixed host gets its MAC and keeps its name in DNS, whatever the mode', async t => {
  for (const existing of ['fill', 'overwrite', 'keep'] as const) {
    const site = await Site.start(t)
    site.import(NETWORKS)
    site.import(siteFiles.forward)
    site.import(siteFiles.config, { existing })
    t.ok((await site.addresses()).includes('10.7.0.21 52:54:00:00:01:21 status=reserved'), existing)
    const answers = (await site.answers()).filter(line => line.endsWith(' 10.7.0.21'))
    t.strictSame(answers, ['mill A 10.7.0.21'], existing)
  }
})

t.test('a hosts file names an address of a range by a record, before or after it', async t => {
  const names = '10.7.0.100 dhcp-100\n'
  for (const files of [
    [names, RANGE],
    [RANGE, names],
  ]) {
    const site = await Site.start(t)
    site.import(NETWORKS)
    await site.call('POST', 'zones', { name: 'lab.example', networks: ['10.7.0.0/24'] })
    for (const file of files) site.import(file)
    t.strictSame(await site.addresses(), ['10.7.0.100 10.7.0.102 status=dhcp'])
    const records = (await site.importer.entries()).filter(({ entry }) => entry === 'record')
    t.match(records, [{ name: 'dhcp-100.lab.example', data: '10.7.0.100' }])
  }
})

t.test("newer files of a site do not make its clients' names permanent", async t => {
  const site = await Site.start(t)
  for (const file of ['config', 'forward', 'reverse'] as const) site.import(siteFiles[file])
  for (const file of ['forward', 'reverse', 'leases'] as const) site.import(siteFiles[file])
  const records = (await site.importer.entries()).filter(({ entry }) => entry === 'record')
  t.notMatch(JSON.stringify(records), /anna|gone/)
})

t.test("dnsmasq's host gets its MAC from one line, and its name from another", async t => {
  const site = await Site.start(t)
  await site.call('POST', 'zones', { name: 'lab.example', networks: ['10.7.0.0/24'] })
  const { lines } = site.import(`dhcp-range=10.7.0.100,10.7.0.101,255.255.255.0
dhcp-host=52:54:00:00:01:20,10.7.0.20
host-record=lathe,files,10.7.0.20
host-record=dhcp-100,10.7.0.100
host-record=dhcp-101,10.7.0.101`)
  t.notMatch(lines.join('\n'), /^(refused|left-out)/m)
  const [host] = (await site.importer.entries()).filter(({ mac }) => mac !== undefined)
  t.match(host, { hostname: 'lathe', dhcp_host_settings: { dhcp_send_hostname: true } })
  t.ok((await site.addresses()).includes('10.7.0.100 10.7.0.101 status=dhcp'))
  t.strictSame(
    (await site.answers()).filter(line => line.includes(' A ')),
    ['dhcp-100 A 10.7.0.100', 'dhcp-101 A 10.7.0.101', 'files A 10.7.0.20', 'lathe A 10.7.0.20'],
  )
})

t.test('a lease file without leases says so', async t => {
  const site = await Site.start(t)
  for (const file of [
    '# The format of this file is documented in the dhcpd.leases(5) manual page.\nserver-duid "a";\n',
    'address,hwaddr,client_id,valid_lifetime,expire,subnet_id,hostname,state\n',
    'duid 00:01:00:01:2a:2b:2c:2d:52:54:00:00:00:01\n',
    '',
  ]) {
    const { rows, notes } = site.import(file)
    t.strictSame({ rows, notes }, { rows: [], notes: ['No leases are in the file.'] }, file)
  }
})

t.test('the zones that dhcpd updated are listed in one line', async t => {
  const subnets = [1, 2, 3].map(
    n => `zone ${n}.7.10.in-addr.arpa. { primary 127.0.0.1; }
subnet 10.7.${n}.0 netmask 255.255.255.0 { option routers 10.7.${n}.1; range 10.7.${n}.5 10.7.${n}.9; }`,
  )
  const file = ['ddns-update-style standard; subnet 10.8.0.0 netmask 255.255.0.0 { }', ...subnets]
  const { dhcp } = parseImportFile(Buffer.from(file.join('\n')))
  t.match(dhcp?.losses, [
    { statement: /^ddns-update-style/, networks: null },
    { statement: /^zone 1\..*\(and 2 more\)$/, networks: null },
  ])
  t.equal(dhcp?.losses.length, 2)
})

t.test("the configuration deletes the clients' records that an earlier release stored", async t => {
  const site = await Site.start(t)
  for (const file of ['config', 'forward', 'reverse', 'leases'] as const)
    site.import(siteFiles[file])
  t.equal((await site.call('PUT', 'networks/net-1/dhcp', { take_over: true })).status, 200)
  const before = await site.answers()
  for (const [zone, name, type, data] of [
    ['lab.example', 'gone', 'A', '10.7.0.111'],
    ['lab.example', 'gone', 'TXT', '31b5c0c2f400004000800000000000000a'],
    ['0.7.10.in-addr.arpa', '111', 'PTR', 'gone.lab.example.'],
  ])
    t.equal((await site.call('POST', `zones/${zone}/records`, { name, type, data })).status, 201)
  site.import(siteFiles.config)
  t.strictSame(await site.answers(), before)
})

t.test('zones that come after the take-over leave the range and the leases alone', async t => {
  const site = await Site.start(t)
  for (const file of ['config', 'leases'] as const) site.import(siteFiles[file])
  t.equal((await site.call('PUT', 'networks/net-1/dhcp', { take_over: true })).status, 200)
  const before = await site.addresses()
  for (const file of ['reverse', 'forward'] as const) site.import(siteFiles[file])
  t.strictSame(await site.addresses(), [...before, '10.7.0.53'])
  const records = (await site.importer.entries()).filter(({ entry }) => entry === 'record')
  t.notMatch(JSON.stringify(records), /anna|gone/)
  t.ok((await site.answers()).includes('anna A 10.7.0.110'))
})
