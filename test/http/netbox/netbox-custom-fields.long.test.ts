// Custom fields on every kind of NetBox object, and the settings that limit their values.

import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

const FIELDS = 'extras/custom-fields/'
const named = { name: 'One', slug: 'one' }

t.test('a field is shown, filled with its default and checked on each type of object', async t => {
  const netbox = await startNetBox(t)
  const rir = (await netbox.create('ipam/rirs/', { name: 'Private' })).id
  const kinds = [
    ['ipam.prefix', 'ipam/prefixes/', { prefix: '10.0.0.0/24' }],
    ['ipam.aggregate', 'ipam/aggregates/', { prefix: '10.0.0.0/8', rir }],
    ['ipam.vrf', 'ipam/vrfs/', named],
    ['ipam.vlan', 'ipam/vlans/', { vid: 10, name: 'web' }],
    ['ipam.vlangroup', 'ipam/vlan-groups/', named],
    ['ipam.asn', 'ipam/asns/', { asn: 65001 }],
    ['ipam.asnrange', 'ipam/asn-ranges/', { ...named, start: 64600, end: 64610 }],
    ['ipam.routetarget', 'ipam/route-targets/', { name: '65000:1' }],
    ['tenancy.tenant', 'tenancy/tenants/', named],
    ['dcim.site', 'dcim/sites/', named],
    ['ipam.role', 'ipam/roles/', named],
    ['ipam.rir', 'ipam/rirs/', named],
  ] as const
  const object_types = kinds.map(([type]) => type)
  const limits = { validation_minimum: 1, validation_maximum: 5, default: 3 }
  const body = { name: 'level', type: 'integer', object_types, ...limits }
  t.match(await netbox.create(FIELDS, body), { object_types, ...limits })
  for (const [type, path, fields] of kinds) {
    const { id, custom_fields } = await netbox.create(path, fields)
    t.strictSame(custom_fields, { level: 3 }, type)
    const answers = []
    for (const level of [0, 6, 1.5, 'x', 5]) {
      const change = { custom_fields: { level } }
      const { json } = await netbox.callNetBoxApi('PATCH', `${path}${id}/`, change)
      answers.push(json['custom_fields.level']?.[0] ?? json.custom_fields.level)
    }
    const refusals = ['0: must be at least 1.', '6: must not exceed 5.']
    t.strictSame(answers, [...refusals, '1.5: must be a whole number.', 'x: must be a number.', 5])
  }
  const found = await netbox.callNetBoxApi('GET', 'ipam/prefixes/?cf_level__gte=4')
  t.equal(found.json.count, 2)
})

t.test('a regular expression holds on every API', async t => {
  const netbox = await startNetBox(t)
  await netbox.create(FIELDS, { name: 'rack', validation_regex: '^R\\d+$', filter_logic: 'loose' })
  const prefix = (rack: string) => ({ prefix: '10.0.0.0/24', custom_fields: { rack } })
  t.match((await netbox.callNetBoxApi('POST', 'ipam/prefixes/', prefix('x'))).text, /must match/)
  const { id } = await netbox.create('ipam/prefixes/', prefix('R12'))
  const allocation = { network_id: `net-${id}`, custom_fields: { rack: 'R' } }
  t.match((await netbox.callNativeApi('POST', 'allocations', allocation)).text, /must match/)
  t.equal((await netbox.callNetBoxApi('GET', 'ipam/prefixes/?cf_rack=r1')).json.count, 1)
})

t.test('a setting that would not be enforced is refused', async t => {
  const netbox = await startNetBox(t)
  for (const [path, field, body] of [
    [FIELDS, 'validation_regex', { validation_regex: '(a)\\1' }],
    [FIELDS, 'validation_regex', { type: 'integer', validation_regex: 'a' }],
    [FIELDS, 'validation_maximum', { validation_maximum: 3 }],
    [
      FIELDS,
      'validation_maximum',
      { type: 'decimal', validation_minimum: 2, validation_maximum: 1 },
    ],
    [FIELDS, 'default', { type: 'integer', validation_maximum: 3, default: 4 }],
    [FIELDS, 'choices', { type: 'select' }],
    [FIELDS, 'unique', { unique: true }],
    [FIELDS, 'choice_set', { choice_set: 1 }],
    ['extras/tags/', 'object_types', { object_types: ['ipam.prefix'] }],
    ['dcim/sites/', 'region', { region: 1 }],
    ['ipam/vlans/', 'qinq_role', { vid: 5, qinq_role: 'svlan' }],
  ] as const) {
    const { status, json } = await netbox.callNetBoxApi('POST', path, { name: 'x', ...body })
    t.strictSame([status, Object.keys(json)], [400, [field]], JSON.stringify(body))
  }
  await netbox.create(FIELDS, { name: 'x', unique: false, choice_set: null, default: '' })
})

t.test('a field keeps its id and settings when it gets another object type', async t => {
  const netbox = await startNetBox(t)
  const body = { name: 'note', type: 'longtext', validation_regex: 'a' }
  const { id } = await netbox.create(FIELDS, { ...body, object_types: ['ipam.prefix'] })
  const object_types = ['ipam.prefix', 'ipam.vlan']
  const { json } = await netbox.callNetBoxApi('PATCH', `${FIELDS}${id}/`, { object_types })
  t.match(json, { id, object_types, type: { value: 'longtext' } })
  t.strictSame((await netbox.callNetBoxApi('GET', FIELDS)).json.results, [json])
  const vlan = { vid: 5, name: 'web', custom_fields: { note: 'b' } }
  t.match((await netbox.callNetBoxApi('POST', 'ipam/vlans/', vlan)).text, /must match/)
  const { office, token } = netbox
  const headers = { authorization: `Bearer ${token}` }
  const listed = await fetch(`${office.harness.url}/api/custom-fields`, { headers })
  t.notMatch(await listed.text(), /vlan/, 'the other API lists only the entities that it knows')
})

t.test("NetBox's own fields do not make a required field due", async t => {
  const netbox = await startNetBox(t)
  const object_types = ['ipam.prefix', 'ipam.ipaddress', 'ipam.vrf']
  await netbox.create(FIELDS, { name: 'rack', required: true, object_types })
  for (const [path, body] of [
    ['ipam/prefixes/', { prefix: '10.0.0.0/24', mark_utilized: true }],
    ['ipam/ip-addresses/', { address: '10.0.0.5/32' }],
    ['ipam/vrfs/', { name: 'red', rd: '65000:1' }],
  ] as const) {
    const { id } = await netbox.create(path, { ...body, comments: 'new' })
    const change = { custom_fields: { other: 1 } }
    const { json } = await netbox.callNetBoxApi('PATCH', `${path}${id}/`, change)
    t.strictSame(json, { 'custom_fields.rack': ['is required.'] }, path)
  }
})
