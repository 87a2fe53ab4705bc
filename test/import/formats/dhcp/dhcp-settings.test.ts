// Tests the settings and client identifiers that are read from the files of DHCP servers.

import { noChoices } from '../../../../src/import/choices.js'
import { t } from '../../../support/tap.js'
import { parseImportFile } from '../../read.js'

function read(file: string, ...oldServer: string[]) {
  const { rows, dhcp } = parseImportFile(Buffer.from(file), {
    ...noChoices,
    leases: true,
    oldServer,
  })
  const items = rows.flatMap(row => ('item' in row ? [row.item] : []))
  const networks = items.filter(item => item.type === 'network')
  return {
    fields: networks.map(({ customFields: { dhcp_rules: _, ...others } }) => others),
    rules: networks.map(({ customFields }) => JSON.parse(String(customFields.dhcp_rules ?? '[]'))),
    holders: items.map(item => ('holders' in item ? item.holders?.[0] : null)),
    hosts: items.flatMap(item => (item.type === 'address' ? item : [])),
    gateways: items.flatMap(item => (item.type === 'network' ? [item.gateway] : [])),
    ranges: items.flatMap(item => (item.type === 'range' ? `${item.first}-${item.last}` : [])),
    losses: dhcp?.losses ?? [],
    leftOut: dhcp?.losses.map(
      ({ statement, effect }) => `${statement} > ${effect.code?.replace('row-loss-', '')}`,
    ),
  }
}
const everyFile = (name: string) => ({
  dhcp_boot_file: name,
  dhcp_boot_bios: name,
  dhcp_boot_uefi: name,
  dhcp_boot_arm64: name,
})

t.test('dhcpd: the innermost setting counts, and the rest is named', async t => {
  const { fields, rules, leftOut } =
    read(`authoritative; default-lease-time 600; option time-offset 3600;
    option arch code 93 = unsigned integer 16;
    option domain-name-servers 192.0.2.1, 192.0.2.2;
    class "phones" { match if option vendor-class-identifier = "x"; option domain-name "voip"; }
    shared-network lan { option domain-name "lan.example";
      group { next-server 192.0.2.9;
        subnet 10.0.0.0 netmask 255.255.255.0 { option routers 10.0.0.1;
          option domain-search "a.example", "b.example";
          option rfc3442-classless-static-routes 16, 10,8, 10,0,0,2, 0, 10,0,0,1;
          if exists user-class and option user-class = "iPXE" { filename "menu.ipxe"; }
          elsif option arch = 00:07 { filename "ipxe.efi"; } else { filename "undionly.kpxe"; }
          pool { deny unknown-clients; range 10.0.0.10 10.0.0.20; } } }
      subnet 10.0.1.0 netmask 255.255.255.0 {
        default-lease-time 30; option domain-name-servers ns.example; ignore-client-uids true; } }
    host a { option dhcp-client-identifier "a"; fixed-address 10.0.0.5; }`)
  t.strictSame(fields, [
    {
      ...{
        dhcp_lease_time: 600,
        dhcp_option_2: '00000e10',
        dhcp_dns_servers: '192.0.2.1, 192.0.2.2',
      },
      ...{ dhcp_domain: 'lan.example', dhcp_search: 'a.example, b.example' },
      ...{ dhcp_routes: '10.8.0.0/16 via 10.0.0.2', dhcp_boot_server: '192.0.2.9' },
      ...{ ...everyFile('undionly.kpxe'), dhcp_boot_uefi: 'ipxe.efi', dhcp_boot_ipxe: 'menu.ipxe' },
    },
    {
      dhcp_lease_time: 300,
      dhcp_option_2: '00000e10',
      dhcp_domain: 'lan.example',
      dhcp_ignore_client_id: true,
      dhcp_shares_wire_with: '10.0.0.0/24',
    },
  ])
  const phones = { match: { vendor_class: ['x'] }, settings: { domain: 'voip' } }
  t.match(rules, [
    [
      { match: { client_id: ['a'] }, ranges: ['10.0.0.5-10.0.0.5'] },
      { match: { known: true }, ranges: ['10.0.0.10-10.0.0.20'] },
      { match: { client_id: ['a'] }, ranges: ['10.0.0.10-10.0.0.20'] },
      phones,
      {
        match: { arch: [9], not_user_class: ['iPXE'] },
        settings: { boot: { file: 'undionly.kpxe' } },
      },
    ],
    [phones],
  ])
  t.strictSame(leftOut, [
    'subnet 10.0.1.0 netmask 255.255.255.0 > no-router',
    'option domain-name-servers ns.example > unknown-name',
  ])
})

t.test('Kea', async t => {
  const option = (name: string | number, data: string) =>
    typeof name === 'string' ? { name, data } : { code: name, data }
  const subnet = {
    ...{ subnet: '10.0.0.0/24', 'boot-file-name': 'pxe.0', 'next-server': '192.0.2.9' },
    'option-data': [
      option(6, '192.0.2.3'),
      option(121, '10.8.0.0/16 - 10.0.0.2'),
      option(150, '1'),
    ],
    pools: [{ pool: '10.0.0.64/26', 'client-class': 'phones' }],
  }
  const Dhcp4 = {
    ...{ 'valid-lifetime': 4000, 'next-server': '0.0.0.0', 'client-classes': [{ name: 'phones' }] },
    'option-data': [option('domain-name-servers', '192.0.2.1, 192.0.2.2')],
    'shared-networks': [{ 'match-client-id': false, subnet4: [subnet] }],
  }
  const { fields, leftOut } = read(JSON.stringify({ Dhcp4 }))
  t.strictSame(fields, [
    {
      ...{
        dhcp_option_150: '01',
        dhcp_lease_time: 4000,
        dhcp_dns_servers: '192.0.2.3',
        dhcp_ignore_client_id: true,
      },
      ...{ dhcp_routes: '10.8.0.0/16 via 10.0.0.2', dhcp_boot_server: '192.0.2.9' },
      ...everyFile('pxe.0'),
    },
  ])
  t.strictSame(leftOut, [
    'pool 10.0.0.64/26: client-class phones > restriction',
    'subnet 10.0.0.0/24 > no-router',
  ])
})

t.test('dnsmasq', async t => {
  const { fields, leftOut } = read(`dhcp-range=10.0.0.10,10.0.0.20,255.255.255.0,2h
domain=lan.example
dhcp-option=option:ntp-server,192.0.2.1
dhcp-option=tag:red,6,192.0.2.2
dhcp-boot=pxe.0,boot,192.0.2.9`)
  t.strictSame(fields, [
    {
      ...{
        dhcp_option_28: '0a0000ff',
        dhcp_lease_time: 7200,
        dhcp_domain: 'lan.example',
        dhcp_ntp_servers: '192.0.2.1',
      },
      ...{ dhcp_boot_server: '192.0.2.9', ...everyFile('pxe.0') },
    },
  ])
  t.strictSame(leftOut, [
    'dnsmasq names itself as router > old-server',
    'dnsmasq names itself as DNS server > old-server',
    'dhcp-option=tag:red,6,192.0.2.2 > some',
    'dhcp-boot=pxe.0,boot,192.0.2.9 > unfit',
  ])
})

t.test("a setting for one host or tag does not become everybody's", async t => {
  const { gateways, fields, rules, hosts, leftOut } = read(
    `dhcp-range=10.0.0.10,10.0.0.20
dhcp-option=tag:vpn,3,10.0.0.9
dhcp-option=tag:!known,6,10.0.0.8
dhcp-host=02:00:00:00:00:01,set:vpn,10.0.0.5`,
    '10.0.0.1/24',
  )
  t.strictSame([gateways, fields[0]?.dhcp_dns_servers], [['10.0.0.1'], '10.0.0.8'])
  const known = { name: 'static', match: { static: true }, settings: { dns_servers: ['10.0.0.1'] } }
  t.strictSame([rules, leftOut], [[[known]], []])
  t.strictSame(hosts[0]?.dhcpSettings, { dhcp_router: '10.0.0.9' })
  const grouped = read(`subnet 10.0.0.0 netmask 255.255.255.0 {
    group { option routers 10.0.0.9; host a { hardware ethernet 2:0:0:0:0:1; fixed-address 10.0.0.5; } } }`)
  t.strictSame(grouped.gateways, [null])
})

t.test('each of many hosts whose router cannot be kept is named', async t => {
  const ips = Array.from({ length: 414 }, (_, n) => `10.0.${1 + (n >> 8)}.${n & 255}`)
  const hosts = ips.map(
    (ip, n) =>
      `host h${n} { hardware ethernet 2:0:0:0:${n >> 8}:${(n & 255).toString(16)}; fixed-address ${ip}; }`,
  )
  const { losses } = read(`subnet 10.0.0.0 netmask 255.255.0.0 { option routers 10.0.0.1; }
    group { option routers 192.0.2.2; ${hosts.join('\n')} }`)
  t.strictSame(
    losses.flatMap(loss => loss.hosts.map(({ ip }) => ip)),
    ips,
  )
})

t.test('a host gets what differs, and a further MAC the settings of the first', async t => {
  const { hosts, leftOut } = read(`subnet 10.0.0.0 netmask 255.255.255.0 { option routers 10.0.0.1;
      pool { range 10.0.0.100 10.0.0.199; option ntp-servers 192.0.2.1; option time-offset 60; } }
    group { use-host-decl-names on; filename "a.0"; next-server 192.0.2.9;
      host wire { hardware ethernet 2:0:0:0:0:1; fixed-address 10.0.0.5; }
      host air { hardware ethernet 2:0:0:0:0:2; fixed-address 10.0.0.5; } }`)
  t.strictSame(
    hosts.map(({ otherMacs, dhcpSettings }) => [otherMacs, dhcpSettings]),
    [
      [
        ['02:00:00:00:00:02'],
        {
          dhcp_boot_file: 'a.0',
          dhcp_boot_server: '192.0.2.9',
          dhcp_ntp_servers: '',
          dhcp_send_hostname: true,
        },
      ],
    ],
  )
  t.strictSame(leftOut, [
    'pool 10.0.0.100-10.0.0.199: option time-offset 60 > all',
    'use-host-decl-names on > first-mac',
  ])
})

t.test('a range to the broadcast address loses only that address', async t => {
  for (const file of [
    'subnet 10.0.0.0 netmask 255.255.255.0 { range 10.0.0.100 10.0.0.255; }',
    '{"Dhcp4": {"subnet4": [{"subnet": "10.0.0.0/24", "pools": [{"pool": "10.0.0.100-10.0.0.255"}]}]}}',
    'dhcp-range=10.0.0.100,10.0.0.255,255.255.255.0',
  ]) {
    const { ranges, leftOut } = read(file)
    t.strictSame(ranges, ['10.0.0.100-10.0.0.254'], file)
    t.ok(leftOut?.includes('range 10.0.0.100-10.0.0.255 > range-end'))
  }
})

t.test('what the ledger would refuse is listed, and does not stop the take-over', async t => {
  const { fields, leftOut } = read(
    'subnet 10.0.0.0 netmask 255.0.0.0 { option routers 10.0.0.1; option dhcp-renewal-time 0; }',
  )
  t.strictSame(
    [fields, leftOut],
    [[{ dhcp_lease_time: 43_200 }], ['option dhcp-renewal-time 0 > unfit']],
  )
})

t.test("a dnsmasq host may have its address from the machine's hosts file", async t => {
  const file = 'dhcp-range=10.0.0.10,10.0.0.20\ndhcp-host=02:00:00:00:00:01,nas'
  const partsOf = (text: string) => read(text, '10.0.0.1/24').losses.flatMap(({ parts }) => parts)
  t.strictSame([file, `${file}\nno-hosts`].map(partsOf), [['address'], []])
})

t.test('what does arrive is not listed', async t => {
  const { rules, leftOut } =
    read(`subnet 10.0.0.0 netmask 255.0.0.0 { option routers 10.0.0.1; next-server 10.0.0.2;
    pool { allow known-clients; allow unknown clients; range 10.0.0.10 10.0.0.20; }
    if option pxe-system-type = 00:02 { filename "ia64"; } else { filename "pxe.0"; } }`)
  t.strictSame(leftOut, [])
  t.match(rules, [{ length: 1, 0: { match: { arch: [2] }, settings: { boot: { file: 'ia64' } } } }])
})

t.test('no secret is quoted', async t => {
  for (const file of [
    'key k { secret "hush"; } zone a. { key k; } subnet 10.0.0.0 netmask 255.0.0.0 { range 10.0.0.5; }',
    '{"Dhcp4": {"hosts-database": {"password": "hush"}, "subnet4": [{"subnet": "10.0.0.0/24"}]}}',
  ]) {
    t.equal(read(file).losses.length, 2)
    t.notMatch(JSON.stringify(read(file)), 'hush')
  }
})

t.test("Windows: the server's and the scope's options arrive in both forms", async t => {
  const netsh = [
    'set optionvalue 6 IPADDRESS "192.0.2.1" "192.0.2.2"',
    'set optionvalue 15 STRING user="Guest users" "guest.example"',
    'v4 set filter EnforceAllowList=1 EnforceDenyList=0',
    'add scope 10.0.0.0 255.255.255.0 "a" ""',
    ...[
      'state 0',
      'optionvalue 3 IPADDRESS "10.0.0.1"',
      'optionvalue 51 DWORD "90000"',
      'optionvalue 43 BINARY "0101FF"',
      'optionvalue 66 STRING "192.0.2.9"',
      'optionvalue 67 STRING "a"',
    ].map(text => `Scope 10.0.0.0 set ${text}`),
  ].map(line => `Dhcp Server 10.0.0.5 ${line}`)
  const option = (code: number, values: string, more = '') =>
    `<OptionValue><OptionId>${code}</OptionId>${values.replace(/\S+/g, '<Value>$&</Value>')}${more}</OptionValue>`
  const xml = `<DHCPServer><IPv4><OptionValues>${option(6, '192.0.2.1 192.0.2.2')}
    ${option(15, 'guest.example', '<UserClass>Guest users</UserClass>')}</OptionValues>
    <Filters><Allow>true</Allow><Deny>false</Deny></Filters>
    <Scopes><Scope><ScopeId>10.0.0.0</ScopeId><SubnetMask>255.255.255.0</SubnetMask><State>Inactive</State>
    <LeaseDuration>1.01:00:00</LeaseDuration><OptionValues>${option(3, '10.0.0.1')}${option(43, '0x01 0x01 0xFF')}
    ${option(66, '192.0.2.9')}${option(67, 'a')}</OptionValues></Scope></Scopes></IPv4></DHCPServer>`
  for (const file of [netsh.join('\r\n'), xml]) {
    const { fields, losses } = read(file)
    t.strictSame(fields, [
      {
        ...{
          dhcp_lease_time: 90_000,
          dhcp_dns_servers: '192.0.2.1, 192.0.2.2',
          dhcp_scope_enabled: false,
        },
        ...{ dhcp_option_43: '0101ff', dhcp_option_66: '3139322e302e322e39', dhcp_option_67: '61' },
        ...{ dhcp_boot_server: '192.0.2.9', ...everyFile('a') },
      },
    ])
    t.strictSame(
      losses.map(({ kind, parts }) => `${kind} ${parts}`),
      ['difference option-15', 'restriction address'],
    )
  }
})

t.test('a client identifier other than the MAC becomes the holder', async t => {
  const mac = '02:00:00:00:00:0a'
  const dhcpd = (uid: string) =>
    `lease 10.0.0.5 { ends epoch 99999999999; hardware ethernet ${mac}; uid ${uid}; }`
  const kea = 'address,hwaddr,client_id,valid_lifetime,expire\n10.0.0.5'
  for (const [file, holder] of [
    [dhcpd(String.raw`"\001\002\000\000\000\000\012"`), null],
    [dhcpd(String.raw`"\377a  \"\\;#"`), 'dhcp/ff612020225c3b23'],
    [dhcpd('"a:b"'), 'dhcp/613a62'],
    [dhcpd('ff:0:1'), 'dhcp/ff0001'],
    [`${kea},${mac},01:${mac},600,99999999999`, null],
    [`${kea},${mac},10:11,600,99999999999`, 'dhcp/1011'],
    [`99999999999 ${mac} 10.0.0.5 a ff:00:01`, 'dhcp/ff0001'],
  ] as const)
    t.strictSame(read(file).holders, [holder], file)
})
