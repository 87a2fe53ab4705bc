// Compatibility with go-netbox, which rejects a whole response if a required field is missing or empty, or an id needs
// more than 32 bits.
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { startNetBox } from './netbox.js'

const objects: readonly {
  readonly path: string
  readonly body: object
  readonly fields: readonly string[]
}[] = [
  { path: 'ipam/vrfs/', body: { name: 'Mgmt' }, fields: ['name'] },
  {
    path: 'ipam/prefixes/',
    body: { prefix: '10.20.0.0/24', vrf: { name: 'Mgmt' } },
    fields: ['family', 'prefix', 'children', '_depth'],
  },
  {
    path: 'ipam/ip-addresses/',
    body: { address: '10.20.0.7/24', vrf: { name: 'Mgmt' } },
    fields: ['family', 'address', 'nat_outside'],
  },
  {
    path: 'ipam/ip-ranges/',
    body: { start_address: '10.20.0.100/24', end_address: '10.20.0.199/24', vrf: { name: 'Mgmt' } },
    fields: ['family', 'start_address', 'end_address', 'size'],
  },
]
const COMMON_FIELDS = ['id', 'url', 'display']
const INT32_MAX = 2 ** 31 - 1

/** The required fields that are missing or empty, in the object and in its nested objects. */
function missingIn(object: Reply['json'], fields: readonly string[]): string[] {
  const missing = fields.filter(name => object[name] === undefined || object[name] === '')
  const links = Object.entries(object).filter(([, value]) => (value as Reply['json'])?.url)
  const missingInLinks = links.flatMap(([name, link]) =>
    missingIn(link, COMMON_FIELDS).map(field => `${name}.${field}`),
  )
  return [...missing, ...missingInLinks]
}

t.test('every object has the fields that Go programs require', async t => {
  const netbox = await startNetBox(t)
  for (const { path, body, fields } of objects) {
    const created = await netbox.create(path, body)
    const { json: list } = await netbox.callNetBoxApi('GET', path)
    for (const object of [created, list.results[0]]) {
      t.same(missingIn(object, [...COMMON_FIELDS, ...fields]), [], path)
      t.ok(object.id <= INT32_MAX)
    }
    t.same(Object.keys(list), ['count', 'next', 'previous', 'results'])
    // Clients fetch this URL when a field is missing from the short form that is nested in other objects.
    const { status } = await netbox.callNetBoxApi(
      'GET',
      created.url.replace(`${netbox.url}/api/`, ''),
    )
    t.equal(status, 200, created.url)
  }
  const pathStart = 'ipam/prefixes/1/available-'
  const [ip] = (await netbox.callNetBoxApi('GET', `${pathStart}ips/`)).json
  const [block] = (await netbox.callNetBoxApi('GET', `${pathStart}prefixes/`)).json
  t.same(missingIn(ip, ['family', 'address']), [])
  t.same(missingIn(block, ['family', 'prefix']), [])
})
