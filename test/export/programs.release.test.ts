// Tests the export formats for DHCP servers, DNS servers and NetBox. If a server's own checker is installed, it is run
// on the exported file.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Importer } from '../import/importer.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

const entries = [
  { entry: 'network', vrf: 'default', network: '10.0.0.0/24', gateway: '10.0.0.1', vlan: 30 },
  ...[10, 11, 12].map(host => ({
    ...{ entry: 'address', vrf: 'default', network: '10.0.0.0/24', address: `10.0.0.${host}` },
    ...{ hostname: host === 12 ? 'db.example.com' : `web-${host}` },
    // One machine with two addresses.
    mac: host === 11 ? '00:00:5e:00:53:10' : `00:00:5e:00:53:${host}`,
    ...{ description: `Line one ${host}\nand two`, tags: ['lab'] },
  })),
  { entry: 'address', vrf: 'default', network: '10.0.0.0/24', address: '10.0.0.20' },
  {
    ...{ entry: 'range', vrf: 'default', network: '10.0.0.0/24', address: '10.0.0.100' },
    last_address: '10.0.0.120',
  },
  { entry: 'network', vrf: 'default', network: '2001:db8::/64' },
  {
    ...{ entry: 'address', vrf: 'default', network: '2001:db8::/64', address: '2001:db8::5' },
    ...{ hostname: 'web-10', mac: '00:00:5e:00:53:77' },
  },
  { entry: 'vrf', vrf: 'guests' },
  { entry: 'network', vrf: 'guests', network: '10.0.0.0/24' },
  {
    ...{ entry: 'address', vrf: 'guests', network: '10.0.0.0/24', address: '10.0.0.10' },
    ...{ hostname: 'kiosk', mac: '00:00:5e:00:53:aa' },
  },
]

/** Imports `entries`. Of the functions returned, `text` fetches an export; `file` saves one and returns its path. */
async function setUp(t: Test, plan: readonly object[] = entries) {
  const server = await startImportServer(t)
  const { json } = await server.ask('POST', '', JSON.stringify({ revision: 1, entries: plan }))
  await server.ask('POST', `/${json.id}/apply`)
  const result = await server.finished(json.id)
  t.equal(result.summary.refused, 0)
  const directory = mkdtempSync(join(tmpdir(), 'ipam-export-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  const text = async (query: string) => {
    const response = await fetch(`${server.harness.url}/api/v1/export?${query}`)
    const body = await response.text()
    return response.status === 200 ? body : `${response.status} ${body}`
  }
  const file = async (name: string, query: string) => {
    const path = join(directory, name)
    writeFileSync(path, await text(query))
    return path
  }
  return { text, file }
}

function assertAccepts(t: Test, program: string, args: readonly string[]): void {
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8' })
  t.equal(status, 0, `${program} ${args.join(' ')}: ${stdout}${stderr}`.slice(-500))
}

function skipUnlessInstalled(program: string) {
  const isInstalled = spawnSync(program, ['--version']).error === undefined
  return { skip: isInstalled ? false : `${program} is not installed` }
}

t.test('exports for DHCP servers', async t => {
  const { text, file } = await setUp(t)
  t.test('dnsmasq', skipUnlessInstalled('dnsmasq'), async t => {
    const path = await file('dnsmasq', 'format=dnsmasq')
    const args = ['--test', '--conf-file=/dev/null', `--dhcp-hostsfile=${path}`]
    assertAccepts(t, 'dnsmasq', args)
    t.match(await text('format=dnsmasq'), '00:00:5e:00:53:10,10.0.0.10,web-10\n')
    t.notMatch(
      await text('format=dnsmasq'),
      /kiosk/,
      'only the default VRF, unless another is named',
    )
    t.match(await text('format=dnsmasq&vrf=guests'), /kiosk/)
  })
  t.test('dhcpd', skipUnlessInstalled('dhcpd'), async t => {
    const path = await file('dhcpd.conf', 'format=dhcpd')
    assertAccepts(t, 'dhcpd', ['-t', '-4', '-cf', path])
  })
  t.test('kea', skipUnlessInstalled('kea-dhcp4'), async t => {
    const path = await file('kea.json', 'format=kea')
    const parsed = JSON.parse(await text('format=kea'))
    t.same(
      parsed.Dhcp4.subnet4[0].reservations.map(
        (one: { 'ip-address': string }) => one['ip-address'],
      ),
      ['10.0.0.10', '10.0.0.12'],
      'only one address per MAC',
    )
    t.ok(
      parsed.Dhcp4.subnet4[0].id > 2 ** 24,
      'the subnet id is derived from the CIDR, not from the order',
    )
    assertAccepts(t, 'kea-dhcp4', ['-t', path])
  })
  t.test('kea6', skipUnlessInstalled('kea-dhcp6'), async t => {
    const { subnet6 } = JSON.parse(await text('format=kea6')).Dhcp6
    const reservation = { 'hw-address': '00:00:5e:00:53:77', 'ip-addresses': ['2001:db8::5'] }
    t.match(subnet6, [{ subnet: '2001:db8::/64', reservations: [reservation] }])
    t.equal(subnet6.length, 1)
    assertAccepts(t, 'kea-dhcp6', ['-t', await file('kea6.json', 'format=kea6')])
    assertAccepts(t, 'kea-dhcp6', ['-t', await file('none.json', 'format=kea6&vrf=guests')])
  })
})

t.test("kea6 uses the MAC of a dual-stack host's IPv4 address", async t => {
  const mac = (host: number): string => `02:00:00:00:00:0${host}`
  const addresses = [
    { address: '10.0.0.2', hostname: 'dual', mac: mac(2), other_macs: [mac(9)] },
    { address: '2001:db8::2', hostname: 'dual' },
    { address: '10.0.0.3', hostname: 'two-owners', mac: mac(3), owner: 'ann' },
    { address: '2001:db8::3', hostname: 'two-owners', owner: 'bob' },
    { address: '10.0.0.4', hostname: 'mac-in-use', mac: mac(4) },
    { address: '2001:db8::4', hostname: 'mac-in-use' },
    { address: '2001:db8::5', mac: mac(4) },
    { address: '10.0.0.6', hostname: 'ambiguous', mac: mac(6) },
    { address: '10.0.0.7', hostname: 'ambiguous', mac: mac(7) },
    { address: '2001:db8::6', hostname: 'ambiguous' },
  ]
  const { text, file } = await setUp(t, [
    { entry: 'network', network: '10.0.0.0/24' },
    { entry: 'network', network: '2001:db8::/64' },
    ...addresses.map(address => ({ entry: 'address', ...address })),
  ])
  for (const query of ['format=kea6', 'format=kea6&network=2001:db8::/64'])
    t.same(JSON.parse(await text(query)).Dhcp6.subnet6[0].reservations, [
      { 'hw-address': mac(2), 'ip-addresses': ['2001:db8::2'], hostname: 'dual' },
      { 'hw-address': mac(9), 'ip-addresses': ['2001:db8::2'], hostname: 'dual' },
      { 'hw-address': mac(4), 'ip-addresses': ['2001:db8::5'] },
    ])
  await t.test('Kea accepts the file', skipUnlessInstalled('kea-dhcp6'), async t => {
    assertAccepts(t, 'kea-dhcp6', ['-t', await file('kea6.json', 'format=kea6')])
  })
})

t.test("a host's own settings and further MACs are carried, or warned of", async t => {
  const [A, B, C] = ['0a', '0b', '0c'].map(last => `02:00:00:00:00:${last}`)
  const settings = {
    dhcp_lease_time: 600,
    dhcp_dns_servers: '10.0.0.53, 10.0.0.54',
    dhcp_domain: '',
    dhcp_search: 'a.test, b.test',
    dhcp_routes: '10.8.0.0/16 via 10.0.0.2',
    dhcp_option_26: '0578',
    dhcp_option_224: '0022ff',
    dhcp_boot_server: '10.0.0.9',
    dhcp_boot_file: 'boot\\"a".0',
    dhcp_always_send: '26',
  }
  const none = { dhcp_router: 'none', dhcp_send_hostname: false }
  const { text, file } = await setUp(t, [
    { entry: 'network', network: '10.0.0.0/24', gateway: '10.0.0.1' },
    ...[
      { address: '10.0.0.5', hostname: 'laptop', mac: A, dhcp_host_settings: settings },
      { address: '10.0.0.6', hostname: 'camera', mac: C, dhcp_host_settings: none },
    ].map(host => ({ entry: 'address', other_macs: [B], ...host })),
  ])
  const servers = [
    [
      'dnsmasq',
      'dnsmasq',
      ['--test', '--conf-file=/dev/null', '--dhcp-hostsfile'],
      [
        `${A},${B},10.0.0.5,laptop,600\n`,
        'hold: dns_servers, domain,',
        `hold: router, send_hostname, ${B}\n${C},10.0.0.6`,
      ],
    ],
    [
      'dhcpd',
      'dhcpd',
      ['-t', '-4', '-cf'],
      [
        `${B}; fixed-address 10.0.0.5`,
        'interface-mtu = "\\005x"',
        'hold: always_send\n',
        '10.0.0.6; option routers = null; }',
      ],
    ],
    [
      'kea',
      'kea-dhcp4',
      ['-t'],
      [
        `"${B}","ip-address":"10.0.0.5"`,
        '"0578","always-send":true',
        'hold: lease_time"',
        '10.0.0.5: Kea gives it to another',
        `hold: router, ${B}"`,
        '"10.0.0.6"}',
      ],
    ],
  ] as const
  for (const [format, program, args, parts] of servers) {
    for (const part of parts) t.match(await text(`format=${format}`), part)
    t.test(program, skipUnlessInstalled(program), async t =>
      assertAccepts(t, program, [...args, await file(format, `format=${format}`)]),
    )
  }
})

t.test('exports for DNS servers', skipUnlessInstalled('named-checkzone'), async t => {
  const { text, file } = await setUp(t)
  const forward = await file('forward', 'format=zone&domain=example.com')
  const reverse = await file(
    'reverse',
    'format=reverse-zone&network=10.0.0.0/25&domain=example.com',
  )
  const reverse6 = await file(
    'reverse6',
    'format=reverse-zone&network=2001:db8::/64&domain=example.com',
  )
  const zone6 = '0.0.0.0.0.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa'
  for (const [zone, path] of [
    ['example.com', forward],
    ['0.0.10.in-addr.arpa', reverse],
    [zone6, reverse6],
  ] as const)
    assertAccepts(t, 'named-checkzone', [zone, path])
  t.match(await text('format=zone&domain=example.com'), 'db\tIN A\t10.0.0.12\n')
  t.match(await text('format=reverse-zone&network=10.0.0.0/25'), '12\tIN PTR\tdb.example.com.\n')
  t.match(await text('format=zone'), /^400 .*domain/)
  t.match(await text('format=reverse-zone'), /^400 .*network/)
})

t.test(
  'exports for NetBox have the required columns and no references to unknown objects',
  async t => {
    const { text } = await setUp(t)
    const prefixes = await text('format=netbox-prefixes')
    t.match(
      prefixes,
      'prefix,status,vrf,description,comments,is_pool,vlan_group,vlan\r\n10.0.0.0/24,active,,,,false,Without a pool,30\r\n',
    )
    t.match(prefixes, '10.0.0.0/24,active,guests,,,false,,\r\n')
    const addresses = await text('format=netbox-ip-addresses')
    t.match(addresses, '10.0.0.1/24,active,,,Gateway,\r\n')
    t.match(addresses, '10.0.0.10/24,active,,web-10,Line one 10,"Line one 10\nand two\nMAC: ')
    t.match(await text('format=netbox-ip-ranges'), '10.0.0.100/24,10.0.0.120/24,active,,,\r\n')
    t.match(await text('format=netbox-vrfs'), 'name,description,comments\r\nguests,,\r\n')
  },
)

t.test("a NAT link is in the comments of NetBox's address", async t => {
  const importer = await Importer.start(t)
  importer.import(`entry,vrf,network,address,nat_inside
address,default,10.0.0.0/24,10.0.0.5,
address,default,192.0.2.0/24,192.0.2.5,10.0.0.5
`)
  const { text } = await importer.harness.call('GET', '/api/v1/export?format=netbox-ip-addresses')
  t.match(text, '192.0.2.5/24,active,,,,nat_inside: 10.0.0.5\r\n')
})

t.test('filters select a subset, and invalid parameters are refused', async t => {
  const { text } = await setUp(t)
  const lines = (await text('entries=address&network=10.0.0.0/28&vrf=default')).trim().split('\r\n')
  t.equal(lines.length, 4)
  t.match(await text('entries=router'), /^400 /)
  t.match(await text('format=hosts&entries=network'), /^400 .*this format has only address/)
  t.match(await text('network=10.0.0.0'), /^400 /)
  t.match(await text('vrf=none'), /^404 /)
})
