// `/api/v1` accepts any text as a tag or device type. The stricter `/ipam` API, and `/api`, must still be able to read,
// search, keep and remove such values.
import { t } from '../support/tap.js'
import { startIpam } from './region/ipam.js'

const tags = ['ü/ü', 'a b=1+1', 'x,y', 'env=prod']
/** The same tags as `/ipam` shows them. */
const asMap = { 'ü/ü': '', 'a b': '1+1', 'x,y': '', env: 'prod' }

t.test('host tags and device types set through /api/v1 stay usable in the other APIs', async t => {
  const ipam = await startIpam(t)
  ipam.addRegion(5, 23)
  const as = (method: string, path: string, body?: object) =>
    ipam.callAs('manager', method, path, body)
  const created = await as('POST', '/api/v1/allocations', {
    network_id: 'net-1',
    device_type: 'Toaster',
    tags,
  })
  const id = Number(created.json.id.replace('alloc-', ''))
  const path = `/ipam/hosts/${ipam.uuid('host', id)}`
  t.match((await as('GET', path)).json, { tags: asMap, device_type: 'Toaster' })
  const getJson = async (query: string) => (await as('GET', query)).json
  for (const tag of tags) {
    const [key = '', value = ''] = tag.split('=')
    const tagQuery = encodeURIComponent(JSON.stringify({ tags: { [key]: value } }))
    const hits = (await getJson(`/ipam/search?tags=${tagQuery}`)).pagination.total_count
    t.equal(hits, 1, tag)
    const ips = (await getJson(`/api/ips/search?tags=${encodeURIComponent(tag)}`)).pagination.total
    t.equal(ips, 1, tag)
  }
  t.equal((await getJson('/ipam/hosts?device_type=toaster')).pagination.total_count, 1)
  const more = await as('PATCH', path, { tags: { ...asMap, rack: '7' }, device_type: 'Toaster' })
  t.match(more.json, { tags: { ...asMap, rack: '7' }, device_type: 'Toaster' })
  t.equal(
    (await as('PATCH', path, { tags: { ...asMap, 'ö/ö': '' } })).status,
    400,
    'a new tag with such characters is refused',
  )
  const { 'ü/ü': _, ...fewer } = asMap
  t.strictSame((await as('PATCH', path, { tags: fewer })).json.tags, fewer)
  const bulk = { resource_type: 'host', resource_ids: [ipam.uuid('host', id)], operation: 'remove' }
  const replaced = { ...bulk, operation: 'replace', tags: { ...fewer, new: '1' } }
  t.equal(
    (await as('POST', '/ipam/bulk/tags', replaced)).json.successful,
    1,
    'existing tags may be kept',
  )
  const removed = await as('POST', '/ipam/bulk/tags', { ...bulk, tags: { 'x,y': '' } })
  t.equal(removed.json.successful, 1)
  t.strictSame((await as('GET', path)).json.tags, {
    ...{ 'a b': '1+1', env: 'prod' },
    new: '1',
  })
  const added = { ...bulk, operation: 'add', tags: { 'x,y': '' } }
  t.equal((await as('POST', '/ipam/bulk/tags', added)).status, 400)
})

t.test('tags set on a region through /api/v1 stay usable in the other APIs', async t => {
  const ipam = await startIpam(t)
  const as = (method: string, path: string, body?: object) =>
    ipam.callAs('manager', method, path, body)
  const region = `/ipam/regions/${ipam.uuid('region', ipam.addRegion(5, 23))}`
  const network = '/api/v1/networks/net-1'
  t.strictSame((await as('PATCH', network, { tags })).json.tags, tags)
  t.strictSame((await as('GET', region)).json.tags, asMap)
  for (const tag of [...tags, 'env', 'env=prod']) {
    const [key = '', value = ''] = tag.split('=')
    const tagQuery = encodeURIComponent(JSON.stringify({ tags: { [key]: value } }))
    const { json } = await as('GET', `/ipam/search?resource_type=region&tags=${tagQuery}`)
    t.equal(json.pagination.total_count, 1, tag)
    const pattern = tag === 'env' ? 'env=*' : tag
    const subnets = await as('GET', `/api/subnets?tags=${encodeURIComponent(pattern)}`)
    t.equal(subnets.json.pagination.total, 1, tag)
  }
  const { 'ü/ü': _, ...fewer } = asMap
  t.strictSame((await as('PATCH', region, { tags: fewer })).json.tags, fewer)
  const left = (await as('GET', '/api/subnets/1')).json.tags
  t.strictSame(left, tags.slice(1))
  t.strictSame(
    (await as('PUT', '/api/subnets/1', { tags: left.slice(1) })).json.tags,
    left.slice(1),
  )
  t.equal((await as('GET', '/api/subnets?tags=env=')).json.pagination.total, 0, 'it has a value')
})
