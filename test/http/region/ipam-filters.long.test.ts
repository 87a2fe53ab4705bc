// Saved filters under `/ipam/preferences`: the newest fifty of each user are kept.
import { t } from '../../support/tap.js'
import { startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/preferences/filters'
const criteria = { resource_type: 'region', tags: { environment: 'production' } }

t.test('a filter is stored unchanged, and deleted by its id', async t => {
  const ipam = await startIpam(t)
  const created = await ipam.callAs('reader', 'POST', PATH, { name: 'High utilization', criteria })
  t.equal(created.status, 201)
  t.strictSame(Object.keys(created.json), ['filter_id', 'name', 'created_at'])
  t.match(created.json, {
    filter_id: /^filter_[0-9a-f]{8}-[0-9a-f-]{27}$/,
    created_at: '2025-11-12T10:00:00Z',
  })
  const listed = async (name: string) => (await ipam.callAs(name, 'GET', PATH)).json.filters
  t.strictSame(await listed('reader'), [{ ...created.json, criteria }])
  t.strictSame(await listed('other'), [])

  const path = `${PATH}/${created.json.filter_id}`
  t.equal(
    statusAndCode(await ipam.callAs('other', 'DELETE', path)),
    '404 not_found',
    "another user's filter",
  )
  t.equal((await ipam.callAs('reader', 'DELETE', path)).status, 204)
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', path)), '404 not_found', 'twice')
  t.strictSame(await listed('reader'), [])
})

t.test('the fifty-first filter evicts the oldest', async t => {
  const ipam = await startIpam(t)
  for (let n = 1; n <= 51; n++)
    await ipam.callAs('reader', 'POST', PATH, { name: `Filter ${n}`, criteria: { n } })
  const { filters } = (await ipam.callAs('reader', 'GET', PATH)).json
  t.equal(filters.length, 50)
  t.match(filters[0], { name: 'Filter 51', criteria: { n: 51 } })
  t.match(filters[49], { name: 'Filter 2' })
})

t.test('an invalid filter is refused', async t => {
  const ipam = await startIpam(t)
  for (const body of [
    {},
    { name: 'x' },
    { name: '', criteria },
    { name: ' \u00a0', criteria },
    { name: 'x'.repeat(101), criteria },
    { name: 'x', criteria: [] },
    { name: 'x', criteria: { long: 'x'.repeat(10_240) } },
    { name: 'x', criteria, user_id: 1 },
  ]) {
    const reply = await ipam.callAs('reader', 'POST', PATH, body)
    t.equal(statusAndCode(reply), '400 validation_error', JSON.stringify(body).slice(0, 60))
  }
  const deep = `{"name":"x","criteria":{"a":${'['.repeat(50_000)}${']'.repeat(50_000)}}}`
  t.equal(statusAndCode(await ipam.callAs('reader', 'POST', PATH, deep)), '400 validation_error')
  for (const id of [
    'none',
    'filter_none',
    ipam.uuid('filter', 1),
    `filter_${ipam.uuid('rule', 1)}`,
  ]) {
    const reply = await ipam.callAs('reader', 'DELETE', `${PATH}/${id}`)
    t.equal(statusAndCode(reply), '404 not_found', id)
    t.equal(reply.json.message, `Filter not found: ${id}.`)
  }
})
