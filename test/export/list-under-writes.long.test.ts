// A long list is read in slices, and must still be that of one revision.
import { fill } from '../bench/fill.js'
import { create, startDnsNodes } from '../dns/nodes.js'
import { isDeep } from '../support/depth.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'

const FILLERS = 10_000
const LISTS = isDeep ? 25 : 6
const LISTS_MAX = 100

t.test('a host that moves between the ends of a list is in it exactly once', async t => {
  const [{ url }] = await startDnsNodes(t, 1)
  const networks = ['10.0.0.0/24', '10.9.0.0/24']
  for (const cidr of networks) await create(url, 'networks', { cidr, hold_hours: 0 })
  const { id: middle } = await create(url, 'networks', { cidr: '10.5.0.0/16' })
  await fill(url, FILLERS, () => ({ network_id: middle, tags: ['web'] }))
  let host = await create(url, 'allocations', { network_id: networks[0], tags: ['web'] })
  let moves = 0
  let isMoving = true
  const moving = (async () => {
    while (isMoving) {
      const request = { method: 'POST', body: { network_id: networks[++moves % 2] } } as const
      const { status, body } = await call(url, `/api/v1/allocations/${host.id}/move`, request)
      if (status !== 200) throw new Error(JSON.stringify(body))
      host = body as typeof host
    }
  })()
  const counts = new Set<number>()
  // A slow disk allows few moves during each list.
  for (let lists = 0; lists < (moves > 10 ? LISTS : LISTS_MAX); lists++) {
    const text = await (await fetch(`${url}/api/v1/export?format=list&tags=web`)).text()
    counts.add(text.match(/^10\.[09]\./gm)?.length ?? 0)
  }
  isMoving = false
  await moving
  t.ok(moves > 10, 'it moved meanwhile')
  t.same([...counts], [1])
})

t.test('a node without a majority sends no list', async t => {
  const [{ url }, ...others] = await startDnsNodes(t, 3)
  await create(url, 'networks', { cidr: '10.0.0.0/24' })
  await create(url, 'allocations', { ip: '10.0.0.1' })
  await Promise.all(others.map(({ daemon }) => daemon.end('SIGKILL')))
  const headers = { 'request-timeout': '1' }
  t.equal((await fetch(`${url}/api/v1/export?format=list`, { headers })).status, 503)
})
