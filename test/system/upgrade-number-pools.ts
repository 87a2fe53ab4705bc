// Pools of VNIs and new ranges wait until the upgrade is final, but a client may always send back an unchanged range.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, write } from './upgrade-plan.js'

const POOLS = '/api/v1/number-pools'
const POOL = { name: 'upgrade-fabric', range_start: 3800, range_end: 3809 }
const PATH = `${POOLS}/${POOL.name}`

/** The pool is gone afterwards in every case, so that the lists stay as they were. */
async function thenDelete(site: Site, request: Promise<object>): Promise<object> {
  const answer = await request
  await callAs(site.token, site.url, PATH, { method: 'DELETE' })
  return answer
}

async function setEnd(site: Site, end: number): Promise<object> {
  await write(site, POOLS, { ...POOL, kind: 'vlan' })
  const body = { description: 'edited', range_end: end }
  return thenDelete(site, callAs(site.token, site.url, PATH, { method: 'PATCH', body }))
}

function createVniPool(site: Site): Promise<object> {
  const body = { ...POOL, kind: 'vni' }
  return thenDelete(site, callAs(site.token, site.url, POOLS, { method: 'POST', body }))
}

export function numberPoolWrites(waiting: object): NewWrite[] {
  return [
    { name: 'a pool of VNIs', send: createVniPool, mixed: waiting, upgraded: { status: 201 } },
    {
      name: 'enlarging a number pool',
      send: site => setEnd(site, 3819),
      mixed: waiting,
      upgraded: { status: 200, body: { range_end: 3819 } },
    },
    {
      name: 'an edit of a number pool that repeats its range',
      send: site => setEnd(site, POOL.range_end),
      mixed: { status: 200 },
      upgraded: { status: 200 },
    },
  ]
}
