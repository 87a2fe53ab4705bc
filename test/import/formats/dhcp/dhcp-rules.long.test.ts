// Tests the rules and shared wires that are read from the files of DHCP servers.

import { WIRE_SCOPES_MAX } from '../../../../src/ledger/core/dhcp/shared-wires.js'
import { type CustomFields, rulesOfFields } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Importer } from '../../importer.js'
import { readRules as read } from './dhcp-rules.js'

const subnet = (inside: string, n = 0) =>
  `subnet 10.0.${n}.0 netmask 255.255.255.0 { option routers 10.0.${n}.1; ${inside} }`
const RANGE = 'range 10.0.0.100 10.0.0.199;'
const macOf = (n: number) => `02:00:00:00:${n.toString(16).padStart(4, '0').replace(/../, '$&:')}`
const times = (count: number, line: (n: number) => string) =>
  Array.from({ length: count }, (_, n) => line(n)).join('\n')
const [A, B, C] = [macOf(1), macOf(2), macOf(3)]
const DENY = { deny: true }

t.test("dhcpd's tests become matches", async t => {
  for (const [test, ...matches] of [
    ['substring(hardware, 1, 3) = 2:0:a', { mac: ['02:00:0a:*'] }],
    [`hardware = 1:${A} or hardware = 1:${B}`, { mac: [A, B] }],
    ['binary-to-ascii(16, 8, ":", substring(hardware, 0, 3)) = "1:2:a"', { mac: ['02:0a:*'] }],
    ['option vendor-class-identifier ~= "^cam"', { vendor_class: ['cam*'] }],
    ['substring(option host-name, 0, 3) = "TV-"', { hostname: ['tv-*'] }],
    ['option agent.remote-id = 0:6:ff', { remote_id: ['0x0006ff'] }],
    ['exists agent.circuit-id and not known', { circuit_id: ['*'], known: false }],
    [
      'option user-class = "a" or option pxe-system-type = 0:7',
      { user_class: ['a'] },
      { arch: [7] },
    ],
    ['option user-class = "a" and option user-class = "b"'],
  ] as const) {
    const { rules, lost } = read(subnet(`${RANGE} if ${test} { option domain-name "x"; }`))
    t.same([rules.map(([, match]) => match), lost], [matches, []], test)
  }
})

t.test('option 15 may be any text, for a scope, a rule and a host', async t => {
  const { rules, hosts, lost } = read(`
    class "b" { match if option user-class = "b"; option domain-name "b.example,C.example"; }
    ${subnet(`${RANGE} option domain-name "a.example b.example";`)}
    host h { hardware ethernet ${B}; fixed-address 10.0.0.5; option domain-name "h.example  i\\000"; }`)
  t.same(rules, [['b', { user_class: ['b'] }, { domain: 'b.example,C.example' }]])
  t.same([hosts[0]?.dhcpSettings, lost], [{ dhcp_domain: 'h.example i' }, []])
  t.match(read(subnet(`${RANGE} option domain-name "\\377";`)).lost, { length: 1 })
})

t.test('only options that a small reply drops are listed, also those of a class', async t => {
  const search = times(20, n => `"d${n}.campus.lab.example"`).replaceAll('\n', ',')
  const lostWith = (bytes: number, more = '') =>
    read(`
      class "b" { match if option user-class = "b"; option root-path "${'b'.repeat(bytes)}"; }
      class "c" { match if option user-class = "c"; option merit-dump "${'c'.repeat(bytes)}"; }
      ${subnet(`${RANGE} option domain-search ${search}; ${more}`)}`).lost
  t.same(lostWith(240), [])
  t.match(lostWith(240, 'next-server 10.0.0.2; filename "all.0";'), [
    /root-path.* > size/,
    /merit-dump.* > size/,
  ])
})

t.test('dhcpd: the first class wins, a subclass over its class, and a host over all', async t => {
  const { rules, hosts, lost } = read(`
    class "a" { match hardware; option domain-name "a"; }
    class "b" { match if option user-class = "b"; option domain-name "b"; }
    subclass "a" 1:${A} { option domain-name "own"; } subclass "a" 1:${B};
    ${subnet(`${RANGE} option domain-name "all";`)}
    host h { hardware ethernet ${B}; fixed-address 10.0.0.5; option domain-name "all"; }
    host g { hardware ethernet ${C}; option domain-name "guest"; }`)
  t.same(rules, [
    ['g', { mac: [C] }, { domain: 'guest' }],
    ['a', { mac: [A] }, { domain: 'own' }],
    ['a (2)', { mac: [A, B] }, { domain: 'a' }],
    ['b', { user_class: ['b'] }, { domain: 'b' }],
  ])
  t.same([hosts[0]?.dhcpSettings, lost], [{ dhcp_domain: 'all' }, []])
})

t.test('an option that some clients do not get is given by a rule', async t => {
  const { rules, fields } = read(
    subnet(`${RANGE} if option user-class != "a" { option interface-mtu 1400; }`),
  )
  t.same(rules, [
    ['not user class a', { not_user_class: ['a'] }, { options: [{ code: 26, hex: '0578' }] }],
  ])
  t.notOk(fields[0]?.dhcp_option_26)
})

t.test('a client gets all its pools, in pieces, and the settings of the first', async t => {
  const { rules, lost } = read(`class "a" { match if option user-class = "a"; }
    ${subnet(`pool { allow members of "a"; range 10.0.0.10 10.0.0.19; default-lease-time 600; } ${RANGE}`)}
    host h { hardware ethernet ${A}; fixed-address 10.0.0.11; }`)
  const open = '10.0.0.100-10.0.0.199'
  t.same(rules, [
    ['a', { user_class: ['a'] }, { ranges: ['10.0.0.10-10.0.0.10', '10.0.0.12-10.0.0.19', open] }],
    ['everybody', {}, { ranges: [open] }],
    ['a (2)', { user_class: ['a'], static: false }, { lease_time: 600 }],
  ])
  t.same(lost, ['pool 10.0.0.10-10.0.0.19: default-lease-time 600 > all'])
})

t.test('who is let in again is not denied', async t => {
  const { rules, lost } = read(`deny booting; ${subnet(RANGE)}
    host a { hardware ethernet ${A}; allow booting; }
    host b { hardware ethernet ${B}; fixed-address 10.0.0.5; allow booting; }
    host c { hardware ethernet ${C}; fixed-address 10.0.0.6; }`)
  t.same([rules.map(rule => rule.slice(1)), lost], [[[{ not_mac: [A, B] }, DENY]], []])
  const tagged = read(
    `dhcp-range=10.0.0.10,10.0.0.20\ndhcp-ignore=tag:!ours\ndhcp-host=${A},set:ours,10.0.0.5`,
    '10.0.0.1/24',
  )
  t.same(tagged.rules, [['not static', { static: false }, DENY]])
})

t.test('a restriction that is known only in part keeps nobody out', async t => {
  const odd = 'class "odd" { match if suffix(hardware, 1) = 1; }'
  const even = 'class "even" { match if option user-class = "a"; }'
  for (const file of [
    `${odd} ${even} ${subnet(`pool { allow members of "odd"; allow members of "even"; ${RANGE} }`)}`,
    `deny booting; ${odd.replace('}', 'allow booting; }')} ${subnet(RANGE)}`,
    `include "hosts.conf"; ${subnet(`deny unknown-clients; ${RANGE}`)}`,
    `${subnet(`deny unknown-clients; ${RANGE}`)} host a { hardware infiniband 1:2:3; }`,
    subnet(`deny unknown-clients; ${RANGE}`) +
      times(1100, n => `host h${n} { hardware ethernet ${macOf(n)}; }`),
  ]) {
    const { rules, lost } = read(file)
    t.same(rules, [], file.slice(0, 100))
    t.match(lost.join(), / > restriction/)
  }
})

t.test('what goes over a limit is listed, and the rest is carried', async t => {
  const classes = (count: number, more = '') =>
    times(count, n => `if option user-class = "u${n}" { option domain-name "d${n}"; ${more} }`)
  t.match(read(subnet(RANGE + classes(32))), { rules: { length: 32 }, lost: { length: 0 } })
  t.match(read(subnet(RANGE + classes(33))), { rules: { length: 0 }, lost: { length: 33 } })
  const long = times(
    30,
    n => `if option user-class = "u${n}" { option option-200 "${String(n).padEnd(400, 'x')}"; }`,
  )
  t.match(read(subnet(RANGE + classes(30) + long)), { rules: { length: 30 }, lost: { length: 30 } })

  const guests = times(900, n => `host h${n} { hardware ethernet ${macOf(n)}; deny booting; }`)
  t.match(read(subnet(RANGE) + guests).rules, [['h0 and 899 more', { mac: { length: 900 } }, DENY]])
  const options = times(32, n => `option option-${200 + n} "x";`)
  const full = read(subnet(RANGE + options) + guests)
  t.same([full.rules, Object.keys(full.fields[0] ?? {}).length], [[], 33])
  t.match(full.lost, ['deny booting > restriction'])
})

t.test('a condition whose normal form is huge is listed at once', async t => {
  const pairs = times(40, n => `(option user-class != "u${n}" or option host-name != "h${n}") and`)
  const { rules, lost } = read(subnet(`${RANGE} if not (${pairs} known) { deny booting; }`))
  t.same([rules, lost.map(text => text.slice(-13))], [[], ['> restriction']])
})

t.test('each subnet of a wire names the first', async t => {
  const wire = (count: number) => read(`shared-network a { ${times(count, n => subnet('', n))} }`)
  t.same(wire(3).wires, [null, '10.0.0.0/24', '10.0.0.0/24'])
  t.same(wire(WIRE_SCOPES_MAX).lost, [])
  t.same(wire(WIRE_SCOPES_MAX + 1).lost, ['shared-network a > wire'])
  const bare = 'subnet 10.0.9.0 netmask 255.255.255.0 { }'
  t.same(read(`shared-network a { ${bare} ${subnet(RANGE)} }`).wires, [null, '10.0.9.0/24'])
  const ranges = 'dhcp-range=10.0.0.10,10.0.0.20\ndhcp-range=10.0.1.10,10.0.1.20'
  t.same(read(ranges, 'a=10.0.0.1/24', 'a=10.0.1.1/24').wires, [null, '10.0.0.0/24'])
  t.same(read(ranges, 'a=10.0.0.1/24', 'b=10.0.1.1/24').wires, [null, null])
})

t.test("Kea: a relay is named, unless it is in another scope's network", async t => {
  const subnet4 = ['10.0.9.1', '10.0.0.1'].map((ip, n) => ({
    subnet: `10.0.${n}.0/24`,
    relay: { 'ip-addresses': [ip] },
  }))
  const { wires, lost } = read(JSON.stringify({ Dhcp4: { subnet4 } }))
  t.same([wires, lost], [['10.0.9.1/32', null], ['relay 10.0.0.1 > wire']])
})

t.test("Kea's tests become matches", async t => {
  for (const [test, match] of [
    ["'a' == option[vendor-class-identifier].text", { vendor_class: ['a'] }],
    ["substring(hexstring(pkt4.mac, ':'), 0, 5) == '02:0a'", { mac: ['02:0a:*'] }],
    ["substring(relay4[2].hex, 0, 2) == 'sw'", { remote_id: ['sw*'] }],
    ["member('VENDOR_CLASS_a') and unknown", { vendor_class: ['a'], static: false }],
  ] as const) {
    const Dhcp4 = {
      'client-classes': [{ name: 'DROP', test }],
      subnet4: [{ subnet: '10.0.0.0/24' }],
    }
    t.same(read(JSON.stringify({ Dhcp4 })).rules, [['DROP', match, DENY]], test)
  }
})

t.test('Windows: policies, classes, filters and a superscope', async t => {
  const tag = (name: string, ...all: string[]) =>
    all.map(text => `<${name}>${text}</${name}>`).join('')
  const range = (first: number, last: number) =>
    tag('StartRange', `10.0.0.${first}`) + tag('EndRange', `10.0.0.${last}`)
  const option = (code: string, value: string, more = '') =>
    tag('OptionValues', tag('OptionValue', tag('OptionId', code) + tag('Value', value) + more))
  const scope = (address: string, more = '') =>
    `${tag('ScopeId', address) + tag('SubnetMask', '255.255.255.0') + tag('SuperScopeName', 'a')}${more}`
  const policies = [
    `${tag('Name', 'late') + tag('ProcessingOrder', '2') + tag('MacAddress', 'EQ', '02000a*')}${option('15', 'late')}`,
    `${tag('Name', 'phones') + tag('ProcessingOrder', '1') + tag('Condition', 'AND')}
      ${tag('VendorClass', 'EQ', 'Phone*') + tag('CircuitId', 'NE', '00-07') + option('15', 'voice')}
      ${tag('IPRanges', tag('IPRange', range(10, 19)))}`,
  ]
  const xml = read(`<DHCPServer><IPv4>
    ${tag('Classes', tag('Class', tag('Name', 'Phone') + tag('Data', '0x7068')))}
    ${option('1', '0x05', tag('VendorClass', 'Phone'))}
    ${tag('Filters', tag('Deny', 'true') + tag('Filter', tag('List', 'Deny') + tag('MacAddress', '02-00-0B-*-*-*')))}
    ${tag('Scopes', tag('Scope', scope('10.0.0.0', range(10, 99) + tag('Policies', tag('Policy', ...policies))), scope('10.0.1.0')))}
    </IPv4></DHCPServer>`)
  const denied = ['denied', { mac: ['02:00:0b:*'] }, DENY]
  const ofVendor = ['Phone', { vendor_class: ['ph'] }, { options: [{ code: 43, hex: '010105' }] }]
  t.same(xml.rules, [
    denied,
    [
      'phones',
      { vendor_class: ['ph*'], not_circuit_id: ['0x0007'] },
      { domain: 'voice', ranges: ['10.0.0.10-10.0.0.19'] },
    ],
    ofVendor,
    ['late', { mac: ['02:00:0a:*'] }, { domain: 'late' }],
  ])
  t.same([xml.wires, xml.lost], [[null, '10.0.0.0/24'], []])

  const netsh = [
    'Add Class "Phone" "" 7068 1 b',
    'set optionvalue 1 BYTE vendor="Phone" "5"',
    'v4 add filter deny 02000b* ""',
    'v4 add filter allow 02000c* ""',
    'v4 set filter EnforceAllowList=0 EnforceDenyList=1',
    'add scope 10.0.0.0 255.255.255.0 "" ""',
  ].map(line => `Dhcp Server 10.0.0.5 ${line}`)
  t.same(read(netsh.join('\n')).rules, [denied, ofVendor])
})

t.test('a host without a MAC gets a range, and the same file then shows no difference', async t => {
  const file = `${subnet(`pool { deny known-clients; ${RANGE} }`)}
    host bell { option dhcp-client-identifier "bell"; fixed-address 10.0.0.150; }`
  const importer = await Importer.start(t)
  importer.import(file)
  t.match(await importer.entries('&entries=address'), [{ address: '10.0.0.150', hostname: 'bell' }])
  const { json } = await importer.harness.call('PUT', '/api/v1/networks/net-1/dhcp', {
    take_over: true,
  })
  t.match(json.rules, [
    { name: 'bell', match: { client_id: ['bell'] }, ranges: { length: 1 } },
    { name: 'not known', match: { known: false, not_client_id: ['bell'] }, ranges: { length: 2 } },
  ])
  t.same(
    importer.preview(file).rows.filter(({ result }) => result !== 'same'),
    [],
  )
})

t.test('a second file replaces or keeps the rules as a whole', async t => {
  const fileOf = (count: number) =>
    subnet(RANGE) + times(count, n => `host h { hardware ethernet ${macOf(n)}; deny booting; }`)
  const importer = await Importer.start(t)
  for (const [count, existing, kept] of [
    [100, 'fill', 100],
    [200, 'fill', 100],
    [10, 'overwrite', 10],
  ] as const) {
    importer.import(fileOf(count), { existing })
    const [network] = await importer.entries('&entries=network')
    t.match(rulesOfFields(network?.custom_fields as CustomFields), {
      rules: [{ match: { mac: { length: kept } } }],
    })
  }
})
