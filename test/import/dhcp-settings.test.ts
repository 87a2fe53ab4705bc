// Tests the settings and client identifiers that are read from the files of DHCP servers.
import t from 'tap'
import { noChoices } from '../../src/import/choices.js'
import { parseImportFile } from './read.js'

function read(file: string) {
  const { rows, notes } = parseImportFile(Buffer.from(file), { ...noChoices, leases: true })
  const items = rows.flatMap(row => ('item' in row ? [row.item] : []))
  return {
    fields: items.flatMap(item => (item.type === 'network' ? [item.customFields] : [])),
    holders: items.map(item => ('holders' in item ? item.holders?.[0] : null)),
    leftOut: notes.find(note => note.startsWith('DHCP settings'))?.replace(/^.*?: /, ''),
  }
}
const everyFile = (name: string) => ({
  dhcp_boot_bios: name,
  dhcp_boot_uefi: name,
  dhcp_boot_arm64: name,
})

t.test('dhcpd: the innermost setting counts, and the rest is named', async t => {
  const { fields, leftOut } = read(`authoritative; default-lease-time 600; option time-offset 3600;
    option arch code 93 = unsigned integer 16;
    option domain-name-servers 192.0.2.1, 192.0.2.2;
    class "phones" { match if option vendor-class-identifier = "x"; option domain-name "voip"; }
    shared-network lan { option domain-name "lan.example";
      group { next-server 192.0.2.9;
        subnet 10.0.0.0 netmask 255.255.255.0 {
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
      ...{ dhcp_lease_time: 600, dhcp_dns_servers: '192.0.2.1, 192.0.2.2' },
      ...{ dhcp_domain: 'lan.example', dhcp_search: 'a.example, b.example' },
      ...{ dhcp_routes: '10.8.0.0/16 via 10.0.0.2', dhcp_boot_server: '192.0.2.9' },
      ...{ ...everyFile('undionly.kpxe'), dhcp_boot_uefi: 'ipxe.efi', dhcp_boot_ipxe: 'menu.ipxe' },
    },
    { dhcp_lease_time: 120, dhcp_domain: 'lan.example', dhcp_ignore_client_id: true },
  ])
  t.equal(
    leftOut,
    'time-offset, a lease time of 30 s, which becomes 120 s, domain-name-servers ns.example, class phones, deny unknown-clients in a pool, option dhcp-client-identifier in a host.',
  )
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
      ...{ dhcp_lease_time: 4000, dhcp_dns_servers: '192.0.2.3', dhcp_ignore_client_id: true },
      ...{ dhcp_routes: '10.8.0.0/16 via 10.0.0.2', dhcp_boot_server: '192.0.2.9' },
      ...everyFile('pxe.0'),
    },
  ])
  t.equal(leftOut, 'client-class in a pool, client-classes, option 150.')
})

t.test('dnsmasq', async t => {
  const { fields, leftOut } = read(`dhcp-range=10.0.0.10,10.0.0.20,255.255.255.0,2h
domain=lan.example
dhcp-option=option:ntp-server,192.0.2.1
dhcp-option=tag:red,6,192.0.2.2
dhcp-boot=pxe.0,boot,192.0.2.9`)
  t.strictSame(fields, [
    {
      ...{ dhcp_lease_time: 7200, dhcp_domain: 'lan.example', dhcp_ntp_servers: '192.0.2.1' },
      ...{ dhcp_boot_server: '192.0.2.9', ...everyFile('pxe.0') },
    },
  ])
  t.equal(leftOut, 'dhcp-option=tag:red,6.')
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
