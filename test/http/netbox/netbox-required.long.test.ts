// Every object has the fields that NetBox's generated clients require, in each of its forms.
import { netboxSurface } from '../../../src/http/surfaces/netbox/surface.js'
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { PASSWORD } from '../subnet/office.js'
import { startNetBox } from './netbox.js'
import { netboxAvailable, netboxBodies } from './netbox-bodies.js'
import { missingIn, missingInNested, requiredFields, requiredOfFree } from './netbox-required.js'

const netbox = await startNetBox(t, {}, 'admin')
const made: { [list: string]: number[] } = {}
const readPaths = netboxSurface.routes.flatMap(({ method, paths }) =>
  method === 'GET' ? paths : [],
)
const lists = readPaths.flatMap(path => /^\/api\/(.+)\/:id\/$/.exec(path)?.[1] ?? [])

async function send(method: string, path: string, body?: unknown): Promise<Reply['json']> {
  const { status, json, text } = await netbox.callNetBoxApi(method, path, body)
  if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text}`)
  return json
}

/** Every link that an object can have. A kind ignores the fields that it lacks. */
function linksOf(list: string): object {
  const first = (other: string): number | undefined => made[other]?.[0]
  const isAddress = list === 'ipam/ip-addresses'
  return {
    tags: list.startsWith('extras/') ? undefined : [first('extras/tags')],
    tenant: first('tenancy/tenants'),
    role: isAddress ? undefined : first('ipam/roles'),
    site: first('dcim/sites'),
    vrf: first('ipam/vrfs'),
    group: first('ipam/vlan-groups'),
    nat_inside: first('ipam/ip-addresses'),
    dns_name: 'web.example.com',
  }
}

t.test('every kind of object that is served has its required fields listed', async t => {
  t.same(
    lists.filter(list => !(list in requiredFields)),
    [],
  )
  const free = readPaths.flatMap(path => /\/:id\/(.+)\/$/.exec(path)?.[1] ?? [])
  t.same([...new Set(free)].sort(), Object.keys(requiredOfFree))
})

t.test('creations and updates have them, and a response can be sent back', async t => {
  for (const [list, bodyOf] of Object.entries(netboxBodies)) {
    const one = await send('POST', `${list}/`, { ...linksOf(list), ...bodyOf(1, made) })
    made[list] = [one.id]
    const [inBulk] = await send('POST', `${list}/`, [{ ...linksOf(list), ...bodyOf(2, made) }])
    const put = await send('PUT', `${list}/${inBulk.id}/`, { ...inBulk, description: 'put' })
    const [patched] = await send('PATCH', `${list}/`, [{ ...put, description: 'patched' }])
    t.same([put.description, patched.description], ['put', 'patched'], list)
    t.same(
      [one, inBulk, put, patched].flatMap(object => missingIn(object, 'full')),
      [],
      list,
    )
  }
  const [vrf, prefix] = [made['ipam/vrfs'], made['ipam/prefixes']]
  const targets = made['ipam/route-targets']
  const changed = await send('PATCH', `ipam/vrfs/${vrf}/`, { import_targets: targets })
  const sentBack = { ...changed, export_targets: changed.import_targets }
  t.match(await send('PUT', `ipam/vrfs/${vrf}/`, sentBack), {
    export_targets: [{ name: '65000:1' }],
  })
  await send('PATCH', `ipam/prefixes/${prefix}/`, { vlan: made['ipam/vlans']?.[0] })
})

t.test('what is free and what is allocated from it have them', async t => {
  const inRange = ['ipam/ip-ranges', 'available-ips', 'ipam/ip-addresses', {}] as const
  for (const [parents, name, list, body] of [...netboxAvailable, inRange]) {
    const path = `${parents}/${made[parents]}/${name}/`
    const [free] = await send('GET', path)
    const missing = requiredOfFree[name]?.filter(field => free[field] === undefined)
    t.same([missing, missingInNested(free)], [[], []], path)
    t.same(missingIn(await send('POST', path, body), 'full', list), [], path)
  }
})

t.test('lists and single objects have them, in the full and the brief form', async t => {
  for (const list of lists.filter(path => !path.startsWith('users/')))
    for (const [form, query] of [
      ['full', ''],
      ['brief', '?brief=1'],
    ] as const) {
      const { results } = await send('GET', `${list}/${query}`)
      const objects = [...results, await send('GET', `${list}/${results[0].id}/${query}`)]
      t.same(
        objects.flatMap(object => missingIn(object, form, list)),
        [],
        `${list}/${query}`,
      )
    }
})

t.test('a host has no config_context if the client excludes it, as Ansible does', async t => {
  const { results } = await send('GET', 'virtualization/virtual-machines/?exclude=config_context')
  t.same(missingIn(results[0], 'full'), ['config_context'])
})

t.test('a token has them', async t => {
  const token = await send('POST', 'users/tokens/provision/', {
    username: 'admin',
    password: PASSWORD,
  })
  t.same(missingIn(token, 'full'), [])
  t.same(missingIn(await send('GET', `users/tokens/${token.id}/`), 'full'), [])
})
