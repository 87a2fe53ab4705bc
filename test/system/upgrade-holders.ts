// A holder's repeated request is served at every stage of an upgrade, and can remove an expiry once the upgrade is final.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, WRITERS_PREFIX, write } from './upgrade-plan.js'

/** @param waiting what a write that waits for the upgrade matches */
export async function holderRequests(old: Site, waiting: object): Promise<NewWrite[]> {
  const vrf = 'holder-writers'
  await write(old, '/api/v1/vrfs', { name: vrf })
  const lan = await write(old, '/api/v1/networks', { cidr: `${WRITERS_PREFIX}29.0.0/24`, vrf })
  const lease = { network_id: lan.id, holder: 'upgrade/lease', ttl_hours: 24 }
  await write(old, '/api/v1/allocations', lease)
  const vip = { network_id: lan.id, ip: `${WRITERS_PREFIX}29.0.9`, shared: true }
  const { id } = await write(old, '/api/v1/allocations', { ...vip, holder: 'upgrade/a' })
  await write(old, '/api/v1/allocations', { ...vip, holder: 'upgrade/b' })
  const body = { ...lease, ttl_hours: null }
  return [
    {
      name: 'a repeat that removes the expiry',
      send: ({ token, url }) => callAs(token, url, '/api/v1/allocations', { method: 'POST', body }),
      mixed: { status: 200, body: { expires_at: /^\d/ } },
      upgraded: { status: 200, body: { expires_at: null } },
    },
    {
      name: 'the release of one share',
      send: ({ token, url }) =>
        callAs(token, url, `/api/v1/allocations/${id}?holder=upgrade/a`, { method: 'DELETE' }),
      mixed: waiting,
      upgraded: { status: 204 },
    },
  ]
}
