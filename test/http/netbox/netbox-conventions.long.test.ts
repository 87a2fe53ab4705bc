// Conventions common to all NetBox objects, tested on VRFs: trailing slashes, tokens, lists, bodies and errors.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

t.test('the API version can be read with or without a token', async t => {
  const { office, url, ask } = bound(await startNetBox(t))
  for (const path of ['/api/', '/api/status/', '/api/status']) {
    const { status, headers } = await office.harness.call('GET', path)
    t.match({ status, version: headers.get('api-version') }, { status: 200, version: '4.6' }, path)
  }
  t.equal((await ask('GET', '')).json.ipam, `${url}/api/ipam/`)
  t.match((await ask('GET', 'status/')).json['netbox-version'], /^4\.6\.5-ipam-1\.0\.0$/)
  const refused = await office.harness.call('GET', '/api/ipam/vrfs/')
  t.match(refused, { status: 403, json: { detail: /^Authentication required/ } })
  t.equal(refused.headers.get('api-version'), '4.6')
  t.equal(refused.headers.get('www-authenticate'), null)
  const wrong = await ask('GET', 'ipam/vrfs/', undefined, {
    authorization: 'Token 0123456789abcdef',
  })
  t.match(wrong, { status: 403, json: { detail: String } })
})

t.test(
  'an object is created, read, updated and deleted, with or without a trailing slash',
  async t => {
    const { ask, url } = bound(await startNetBox(t))
    const created = await ask('POST', 'ipam/vrfs', { name: ' Mgmt ', description: '', parent: 7 })
    t.match(created, {
      status: 201,
      json: { id: 2, display: 'Mgmt', name: 'Mgmt', description: '' },
    })
    t.equal(created.json.url, `${url}/api/ipam/vrfs/2/`)
    t.equal((await ask('GET', 'ipam/vrfs/2')).text, created.text)
    t.equal((await ask('GET', 'ipam/vrfs/2/')).text, created.text)
    const changed = await ask('PATCH', 'ipam/vrfs/2/', { description: 'Management' })
    t.match(changed, { status: 200, json: { name: 'Mgmt', description: 'Management' } })
    t.match(await ask('PUT', 'ipam/vrfs/2/', { name: 'Mgmt' }), {
      status: 200,
      json: { description: 'Management' },
    })
    t.match(await ask('DELETE', 'ipam/vrfs/2/'), { status: 204, text: '' })
    t.match(await ask('GET', 'ipam/vrfs/2/'), {
      status: 404,
      json: { detail: 'No VRF matches the given query.' },
    })
  },
)

t.test('lists support paging, filters, ordering and the brief form', async t => {
  const { ask, url } = bound(await startNetBox(t))
  const names = ['a', 'b', 'c', 'd', 'e']
  const bodies = names.map(name => ({ name, description: name === 'c' ? 'Third one' : '' }))
  t.match(await ask('POST', 'ipam/vrfs/', bodies), {
    status: 201,
    json: names.map(name => ({ name })),
  })
  const list = async (query: string) => (await ask('GET', `ipam/vrfs/?${query}`)).json
  const namesOf = (json: { results: { name: string }[] }) => json.results.map(({ name }) => name)

  const first = await list('limit=2')
  t.match(first, { count: 5, next: `${url}/api/ipam/vrfs/?limit=2&offset=2`, previous: null })
  t.same(namesOf(first), ['a', 'b'])
  // netbox-python repeats `limit` when it follows the link.
  const second = await list('limit=2&offset=2&limit=2')
  t.same(namesOf(second), ['c', 'd'])
  t.match(second.previous, /offset=0/)
  t.same(await list('offset=50'), {
    count: 5,
    next: null,
    previous: `${url}/api/ipam/vrfs/?offset=0&limit=50`,
    results: [],
  })
  t.equal((await list('limit=0')).results.length, 5)

  const cursor = await list('start=3&limit=2')
  t.match(cursor, { count: null, next: `${url}/api/ipam/vrfs/?start=5&limit=2` })
  t.same(namesOf(cursor), ['b', 'c'])
  t.same(namesOf(await list('start=5&limit=2')), ['d', 'e'])

  t.same(namesOf(await list('name=b&name=e&ordering=-id')), ['e', 'b'])
  t.same(namesOf(await list('name__n=b&description__empty=false')), ['c'])
  t.same(namesOf(await list('description__ic=third')), ['c'])
  t.same(namesOf(await list('q=third')), ['c'])
  t.same(namesOf(await list('id__gte=5')), ['d', 'e'])
  t.same(Object.keys((await list('brief=1')).results[0]).sort(), [
    'description',
    'display',
    'id',
    'name',
    'prefix_count',
    'rd',
    'url',
  ])
  t.same((await list('fields=name&limit=1')).results, [{ name: 'a' }])
  for (const query of ['nam=b', 'name__xx=b', 'ordering=colour', 'limit=x', 'start=1&offset=1'])
    t.equal((await ask('GET', `ipam/vrfs/?${query}`)).status, 400, query)
  t.same(await list('nam=b'), { nam: ['Unknown filter.'] })
})

t.test('errors name the field, and in a bulk request appear at the index of the item', async t => {
  const { ask } = bound(await startNetBox(t))
  t.same((await ask('POST', 'ipam/vrfs/', {})).json, { name: ['This field is required.'] })
  const list = await ask('POST', 'ipam/vrfs/', [{ name: 'a' }, { name: '' }])
  t.match(list, { status: 400, json: [{}, { name: ['This field may not be blank.'] }] })
  t.equal((await ask('GET', 'ipam/vrfs/')).json.count, 0)
  await ask('POST', 'ipam/vrfs/', { name: 'a' })
  const duplicate = await ask('POST', 'ipam/vrfs/', { name: 'a' })
  t.match(duplicate, { status: 400, json: { name: ['VRF with this name already exists.'] } })
  t.match(await ask('POST', 'ipam/vrfs/', '[1]'), { status: 400, json: { detail: String } })
  t.match(await ask('DELETE', 'ipam/vrfs/', [{}]), { status: 400 })
  t.match(await ask('PATCH', 'ipam/vrfs/', { name: 'b' }), { status: 400 })
})

t.test('several objects are updated and deleted in one request, by id', async t => {
  const { ask } = bound(await startNetBox(t))
  await ask('POST', 'ipam/vrfs/', [{ name: 'a' }, { name: 'b' }])
  const changes = [2, 3].map(id => ({ id, description: `number ${id}` }))
  t.match(await ask('PATCH', 'ipam/vrfs/', changes), { status: 200, json: changes })
  t.equal((await ask('DELETE', 'ipam/vrfs/', [{ id: 2 }, { id: 3 }])).status, 204)
  t.equal((await ask('GET', 'ipam/vrfs/')).json.count, 0)
})

t.test('ETags and idempotency keys work as in the other APIs', async t => {
  const { ask } = bound(await startNetBox(t))
  const key = { 'idempotency-key': 'once' }
  const created = await ask('POST', 'ipam/vrfs/', { name: 'a' }, key)
  t.same((await ask('POST', 'ipam/vrfs/', { name: 'a' }, key)).json, created.json)
  const tag = created.headers.get('etag') ?? ''
  t.equal((await ask('GET', 'ipam/vrfs/2/', undefined, { 'if-none-match': tag })).status, 304)
  t.equal((await ask('PATCH', 'ipam/vrfs/2/', { name: 'b' }, { 'if-match': tag })).status, 200)
  t.equal((await ask('PATCH', 'ipam/vrfs/2/', { name: 'c' }, { 'if-match': tag })).status, 412)
  const deleteKey = { 'idempotency-key': 'gone' }
  t.equal((await ask('DELETE', 'ipam/vrfs/2/', undefined, deleteKey)).status, 204)
  t.equal((await ask('DELETE', 'ipam/vrfs/2/', undefined, deleteKey)).status, 204)
  t.equal((await ask('DELETE', 'ipam/vrfs/2/')).status, 404)
})

t.test('OPTIONS describes the fields, and a CORS preflight still works', async t => {
  const { ask, office } = bound(
    await startNetBox(t, { corsOrigins: ['https://tools.example.com'] }),
  )
  t.match(await ask('OPTIONS', 'ipam/vrfs/'), { status: 200, json: { actions: { POST: {} } } })
  const headers = { origin: 'https://tools.example.com', 'access-control-request-method': 'POST' }
  const preflight = await fetch(`${office.harness.url}/api/ipam/vrfs/`, {
    method: 'OPTIONS',
    headers,
  })
  t.equal(preflight.status, 204)
  t.match(preflight.headers.get('access-control-allow-methods'), /POST/)
})

/**
 * Binds `ask`, so that the result can be destructured. `ask` sends a request under /api/ with a token;
 * `office.harness.call` sends one without.
 */
function bound(netbox: Awaited<ReturnType<typeof startNetBox>>) {
  return { office: netbox.office, url: netbox.url, ask: netbox.callNetBoxApi.bind(netbox) }
}
