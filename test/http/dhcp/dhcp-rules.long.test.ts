// Rules and shared wires over HTTP and on the command line: refusals, grants, explanations, fullness, and a move by export.
import type { Test } from 'tap'
import { fieldsOfRules, rulesOfFields } from '../../../src/ledger/index.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'
import { inDefault, startScoped } from '../access/scoped.js'
import { lease } from './dhcp-leases.js'

const DHCP = 'networks/net-3/dhcp'
const MAC = '02:00:00:00:00:01'

/** Anna manages net-3 (10.1.2.0/24), and does not see net-4 (10.2.0.0/24). Each has a scope with a range of ten. */
async function start(t: Test) {
  const world = await startScoped(t, 'manage')
  const serve = async (id: string, prefix: string): Promise<string> => {
    const range = await world.make('ranges', { first: `${prefix}.100`, last: `${prefix}.109` })
    await world.admin(`PUT networks/${id}/dhcp`, { ranges: [range.id] })
    return range.id
  }
  return { ...world, near: await serve('net-3', '10.1.2'), far: await serve('net-4', '10.2.0') }
}

t.test('a rule is stored in one form, and kept by programs that do not know rules', async t => {
  const { admin, near } = await start(t)
  const given = {
    name: 'phones',
    match: { mac: ['02-72-AA-*'], hostname: ['SEP*'], circuit_id: ['0x00:0A*'], known: null },
    settings: { options: [{ name: 'mtu', value: 1400 }], boot: { file: 'a' }, router: null },
    ranges: [near],
  }
  const { json } = await admin(`PATCH ${DHCP}`, { rules: [given], shares_wire_with: ['10.9.0.1'] })
  t.strictSame(json.rules[0].match, {
    mac: ['02:72:aa:*'],
    hostname: ['sep*'],
    circuit_id: ['0x000a*'],
  })
  t.has(json, { shares_wire_with: ['10.9.0.1/32'], rules: [{ deny: false, ranges: [near] }] })
  t.has(json.rules[0].settings, { options: [{ code: 26, hex: '0578' }], boot: { file: 'a' } })
  t.has(
    await admin(`PUT ${DHCP}`, json),
    { status: 200, json: { revision: json.revision } },
    'sent back',
  )
  t.strictSame((await admin(`PUT ${DHCP}`, { ranges: [near] })).json.rules, json.rules)
  t.match((await admin(`PUT ${DHCP}`, {})).text, /named by the rule phones/)
  const [change] = (await admin('GET changes?size=1')).json.data
  t.has(JSON.parse(change.new_values.dhcp_rules[0]), { name: 'phones', deny: false })
})

t.test('a bad rule is refused with its field and an example', async t => {
  const { admin, near, far } = await start(t)
  const macs = Array.from({ length: 1000 }, (_, n) => `0200000${10_000 + n}`)
  for (const [bad, field, text] of [
    [{ name: 'a,b' }, 'rules[1].name', /such as phones/],
    [{ name: 'ok' }, 'rules[1].name', /such as ok-2/],
    [{ match: { mac: ['02:72:aa'] } }, 'rules[1].match.mac', /such as 52:54:00:\*/],
    [{ match: { not_mac: ['2:72:*'] } }, 'rules[1].match.not_mac', /such as/],
    [{ match: { mac: ['02:*:aa:*'] } }, 'rules[1].match.mac', /such as/],
    [{ match: { mac: [] } }, 'rules[1].match.mac', /at least one entry, such as/],
    [{ match: { vendor_class: ['a*b'] } }, 'rules[1].match.vendor_class', /such as PXEClient\*/],
    [{ match: { vendor_class: [''] } }, 'rules[1].match.vendor_class', /such as/],
    [{ match: { circuit_id: ['0x123'] } }, 'rules[1].match.circuit_id', /such as port7/],
    [{ match: { hostname: ['pc.corp'] } }, 'rules[1].match.hostname', /without its domain/],
    [{ match: { arch: [70_000] } }, 'rules[1].match.arch', /such as 7/],
    [{ match: { vendor_class: 'phone' } }, 'rules[1].match.vendor_class', /such as/],
    [{ match: { vendor: ['phone'] } }, 'rules[1].match.vendor', /vendor_class/],
    [{ deny: true, ranges: [near] }, 'rules[1].deny', /two rules/],
    [{ ranges: [far] }, 'rules[1].ranges', /must serve it too/],
    [{ settings: { router: '10.9.9.9' } }, 'rules[1].settings.router', /10.1.2.0\/24/],
    [{ settings: { lease_time: 1 } }, 'rules[1].settings.lease_time', /2 minutes/],
    [
      { settings: { options: [{ name: 'mtu', value: 'x' }] } },
      'rules[1].settings.options[0].value',
      /1400/,
    ],
    [{ match: { mac: macs } }, 'rules', /at most 20000/],
  ] as const) {
    const answer = await admin(`PATCH ${DHCP}`, { rules: [{ name: 'ok' }, { name: 'b', ...bad }] })
    t.equal(answer.status, 400, field)
    t.match(answer.text, field)
    t.match(answer.text, text)
  }
  const many = (length: number) => ({
    rules: Array.from({ length }, (_, n) => ({ name: `r${n}` })),
  })
  t.match((await admin(`PATCH ${DHCP}`, many(33))).text, /at most 32/)
  t.equal((await admin(`PATCH ${DHCP}`, many(32))).status, 200)
  t.match(
    (await admin(`PATCH ${DHCP}`, { shares_wire_with: ['net-4'] })).text,
    /such as 10.0.1.0\/24/,
  )
})

t.test("a rule's router keeps the network from shrinking, and its options may not fit", async t => {
  const { admin } = await start(t)
  const settings = { router: '10.1.2.250', options: [{ code: 224, hex: 'ab'.repeat(450) }] }
  const set = await admin(`PATCH ${DHCP}`, { enabled: false, rules: [{ name: 'big', settings }] })
  t.match(JSON.stringify(set), /options-do-not-fit/)
  t.match((await admin('POST networks/net-3/resize', { cidr: '10.1.2.0/25' })).text, /their router/)
})

t.test('to share a wire takes manage on both, and tells nothing of a hidden one', async t => {
  const { admin, anna, make, grant } = await start(t)
  const share = (place: string) => anna(`PATCH ${DHCP}`, { shares_wire_with: [place] })
  for (const place of ['10.2.0.0/24', '10.2.0.1', '10.0.0.0/8', '192.0.2.0/24'])
    t.equal((await share(place)).status, 403, place)
  t.equal((await share('10.1.9.0/24')).status, 200)
  await admin('PATCH networks/net-4/dhcp', { shares_wire_with: ['10.1.2.0/24'] })
  await make('allocations', { ip: '10.2.0.7', mac_address: MAC })
  t.has(await anna(`PATCH ${DHCP}`, { rules: [{ name: 'ours', match: { known: true } }] }), {
    status: 200,
  })
  t.same(
    [(await admin(`GET ${DHCP}`)).json.wire, (await anna(`GET ${DHCP}`)).json.wire],
    [['10.2.0.0/24'], []],
  )
  const explain = `GET dhcp/explain?client=${MAC}&network_id=net-3`
  t.has((await admin(explain)).json, {
    ip: '10.2.0.7',
    cidr: '10.2.0.0/24',
    only_own_networks: false,
  })
  const hers = await anna(explain)
  t.strictSame(
    [hers.json.rules, hers.json.only_own_networks, /10\.2\./.test(hers.text)],
    [[], true, false],
  )
  grant(inDefault('10.2.0.0/24'), 'view')
  t.equal((await share('10.2.0.0/24')).status, 403)
})

t.test('a wire has at most 64 scopes', async t => {
  const { admin, make } = await start(t)
  const statuses: number[] = []
  for (let n = 0; n < 64; n++) {
    const { id } = await make('networks', { cidr: `10.3.${n}.0/24` })
    statuses.push(
      (await admin(`PUT networks/${id}/dhcp`, { shares_wire_with: ['10.2.0.0/24'] })).status,
    )
  }
  t.same(statuses, [...Array(63).fill(200), 400])
})

t.test('a scope is served from its wire, and through a relay that has selected it', async t => {
  const { admin, anna, gateway } = await start(t)
  const servedBy = async (dhcp: object, ask = admin) => {
    const none = {
      addresses: [],
      wires: ['192.0.2.1/24'],
      relays: [],
      canProbe: true,
      allAnswer: [],
    }
    t.ok(gateway.apply({ type: 'dhcp.wires', nodeId: 1, ...none, ...dhcp }).ok)
    return (await ask(`GET ${DHCP}`)).json.served_by.map(
      ({ via, address }: Record<string, string>) => `${via} ${address}`,
    )
  }
  const [onWire, relayed] = [{ wires: ['10.2.0.9/24'] }, { relays: ['10.2.0.1/32'] }]
  t.same([await servedBy(onWire), await servedBy(relayed)], [[], []])
  t.same(await servedBy({ ...relayed, selections: ['10.1.2.0 10.2.0.1'] }), ['relay 192.0.2.1'])
  await admin(`PATCH ${DHCP}`, { shares_wire_with: ['10.2.0.0/24', '198.51.100.1'] })
  t.same([await servedBy(onWire), await servedBy(onWire, anna)], [['wire 10.2.0.9'], ['wire null']])
  t.same(await servedBy(relayed), ['relay 192.0.2.1'])
  t.same(await servedBy({ relays: ['198.51.100.0/24'] }), ['relay 192.0.2.1'])
})

t.test(
  "a scope is full when a rule's clients get nothing, but not while its wire has room",
  async t => {
    const { admin, make, gateway, near } = await start(t)
    for (let n = 100; n < 110; n++) lease(gateway, 3, `10.1.2.${n}`, `pc-${n}`)
    const fillAfter = async (body: object) => {
      const { fill, fill_rule, fill_free } = (await admin(`PATCH ${DHCP}`, body)).json
      return [fill, fill_rule, fill_free]
    }
    t.same(await fillAfter({}), ['full', null, 0])
    t.same(await fillAfter({ shares_wire_with: ['10.2.0.0/24'] }), ['ok', null, 10])
    const more = await make('ranges', { first: '10.1.2.120', last: '10.1.2.219' })
    t.same(
      await fillAfter({ ranges: [near, more.id], rules: [{ name: 'phones', ranges: [near] }] }),
      ['full', 'phones', 0],
    )
  },
)

t.test(
  'a take-over serves the ranges of imported rules, and is refused if one is missing',
  async t => {
    const { admin, make } = await startScoped(t)
    const custom_fields = fieldsOfRules([
      { ...rule('phones'), ranges: ['10.3.0.20-10.3.0.29'] },
      { ...rule('a host by name'), ranges: ['10.3.0.7-10.3.0.7'] },
    ])
    const { id } = await make('networks', { cidr: '10.3.0.0/24', custom_fields })
    const takeOver = () => admin(`PUT networks/${id}/dhcp`, { take_over: true, ranges: [] })
    t.match((await takeOver()).text, /10.3.0.20-10.3.0.29.*imported rule phones/)
    const ranges = [(await make('ranges', { first: '10.3.0.20', last: '10.3.0.29' })).id]
    t.has((await takeOver()).json, { ranges, rules: [{ ranges }, { name: 'a host by name' }] })
  },
)

t.test('long rules come back from their custom fields, and damaged ones never in part', async t => {
  const mac = Array.from(
    { length: 300 },
    (_, n) => `02:00:00:00:0${n >> 8}:${(256 + (n % 256)).toString(16).slice(1)}`,
  )
  const vendor_class = Array.from({ length: 20 }, (_, n) => `${n}  ü ${'a '.repeat(100)}`)
  const rules = [
    { ...rule('a b', { match: { vendor_class, mac } }), ranges: ['10.0.0.1-10.0.0.9'] },
  ]
  const fields = fieldsOfRules(rules)
  t.notOk(Object.values(fields).find(text => /^ | $| {2}|.{1001}/.test(String(text))))
  t.strictSame(rulesOfFields(fields), { rules })
  const { dhcp_rules_2: _, ...holed } = fields
  for (const damaged of [
    holed,
    { dhcp_rules_2: '[]' },
    { dhcp_rules: '[{"name":"a","match":{"macs":[]}}]' },
  ])
    t.match(rulesOfFields(damaged), { refusal: { field: 'custom_fields.dhcp_rules' } })
})

t.test('the command line makes rules, explains them, and moves them by an export', async t => {
  const [from, to] = [await startImportServer(t), await startImportServer(t)]
  const check = async (
    { harness }: typeof from,
    rows: readonly (readonly [string, number, RegExp])[],
  ) => {
    for (const [line, code, text] of rows) {
      const run = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
      t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
    }
  }
  const explain = `dhcp explain ${MAC} -n 10.0.0.0/24`
  const explained = [
    [
      `${explain} --vendor-class a,b`,
      0,
      /get 10.0.0.2\d .*rules: +phones \(decides\), rest\n.*51 +dhcp-lease-time +rule phones +7200/s,
    ],
    [explain, 0, /get 10.0.1.1\d\d in 10.0.1.0\/24/],
    [`${explain} --circuit-id 0x0007`, 0, /no answer.*denies.*rules: +port \(decides\)/s],
  ] as const
  await check(from, [
    ['network add 10.0.0.0/24 --gateway 10.0.0.1', 0, /net-1/],
    ['network add 10.0.1.0/24 --gateway 10.0.1.1', 0, /net-2/],
    ['dhcp rule list net-1', 1, /DHCP is off/],
    ['dhcp set net-1 --range 10.0.0.100-199 --dns 10.0.0.53', 0, /on/],
    [
      'dhcp set net-2 --range 10.0.1.100-199 --shares-wire-with net-1',
      0,
      /same segment: +10.0.0.0\/24/,
    ],
    ['dhcp rule add net-1 rest --no-known --deny', 0, /rule 1 of 1.*not known.*no answer/s],
    ['dhcp rule add net-1 rest', 1, /already/],
    [
      'dhcp rule add net-1 phones --range 10.0.0.20-29 --mac 02:00',
      1,
      /rules\[1\].match.mac.*such as/,
    ],
    ['range list', 0, /^(?!.*10\.0\.0\.20)/s],
    [
      'dhcp rule add net-1 phones --vendor-class a,b --vendor-class c* --arch uefi --range 10.0.0.20-29 --lease-time 2h --dns none --before rest',
      0,
      /rule 1 of 2.*a,b or c\*; arch 7.*10.0.0.20-10.0.0.29; lease time 2h; dns not sent/s,
    ],
    [
      'dhcp rule edit net-1 phones --unset arch,dns --option mtu=1400',
      0,
      /or c\*\n.*2h; options interface-mtu=1400\n/,
    ],
    ['dhcp rule edit net-1 phone --last', 1, /no rule phone; it has phones, rest/],
    ['dhcp rule edit net-1 phones --unset colour', 2, /choose from/],
    [
      'dhcp set net-1 --range 10.0.0.100-220',
      0,
      /10.0.0.100-10.0.0.220, 10.0.0.20-10.0.0.29.*rules: +phones, rest/s,
    ],
    [
      'dhcp rule add all port --circuit-id 0x0007 --deny --before phones',
      1,
      /10.0.1.0\/24 was refused.*no rule phones/,
    ],
    ['dhcp rule add all port --circuit-id 0x0007 --deny', 0, /Changed 1 scope. 1 had a rule/],
    ['dhcp rule list net-1', 0, /port .*\nphones .*\nrest /],
    ...explained,
  ])
  const exported = await ipam(['export', '--format', 'csv'], { IPAM_SERVER: from.harness.url })
  const file = `${t.testdir({ 'plan.csv': Buffer.from(exported.out, 'latin1') })}/plan.csv`
  await check(to, [
    [`import ${file} --yes`, 0, /./],
    ...explained,
    ['dhcp set --all --take-over --yes', 0, /Took over 2/],
    ['dhcp rule list 10.0.0.0/24', 0, /phones .*10.0.0.20-10.0.0.29/],
    ...explained,
    [`import ${file} --dry-run`, 0, /^(?!.*dhcp_rules)/s],
    ['dhcp rule delete all port', 0, /Changed 2 scopes/],
    ['dhcp rule delete 10.0.0.0/24 phones', 0, /Deleted.*10.0.0.20-10.0.0.29 .*everybody/s],
  ])
})
