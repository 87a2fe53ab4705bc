// An unfiltered list of VLANs skips whole groups by their counters, and must agree with a list that reads every VLAN.
import { t } from '../../support/tap.js'
import { startHarness } from '../harness.js'

t.test('pages by offset and by link match the scanned list', async t => {
  const harness = await startHarness(t)
  const post = async (path: string, body: object) =>
    (await harness.call('POST', `/api/ipam/${path}/`, body)).json
  const list = async (search: string) =>
    (await harness.call('GET', `/api/ipam/vlans/${search}`)).json
  const [a, , c] = await post(
    'vlan-groups',
    ['a', 'empty', 'c'].map(name => ({ name, slug: name })),
  )
  const groups = [a.id, c.id, null, a.id, c.id, a.id, a.id, c.id]
  const [deleted] = await post(
    'vlans',
    groups.map((group, n) => ({ group, vid: 20 - n, name: `v${n}` })),
  )
  await harness.call('DELETE', `/api/ipam/vlans/${deleted.id}/`)
  const { results: all } = await list('?vid__gt=0')
  t.equal(all.length, 7)
  for (let offset = 0; offset <= all.length; offset++) {
    const page = await list(`?limit=2&offset=${offset}`)
    t.strictSame([page.count, page.results], [all.length, all.slice(offset, offset + 2)])
    const following = page.next === null ? [] : (await list(new URL(page.next).search)).results
    t.strictSame(following, all.slice(offset + 2, offset + 4))
  }
})
