// A holder's repeated request is served at every stage of an upgrade, and can remove an expiry or give an origin once the upgrade is final.
import { Client } from '../../src/client/index.js'
import { allocateWithOrigin } from '../../src/drivers/origin.js'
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
  // This throws unless today's container drivers can allocate on a node of the previous release.
  await allocateWithOrigin({ configuration: 'lan' }, field => {
    const body = { network_id: String(lan.id), holder: 'upgrade/driver', ...field }
    const client = new Client({ servers: [old.url] }).withToken(old.token)
    return client.call({ method: 'POST', path: '/api/v1/allocations', body })
  })
  const body = { ...lease, ttl_hours: null }
  return [
    {
      name: 'a repeat that removes the expiry',
      send: ({ token, url }) => callAs(token, url, '/api/v1/allocations', { method: 'POST', body }),
      mixed: { status: 200, body: { expires_at: /^\d/ } },
      upgraded: { status: 200, body: { expires_at: null } },
    },
    {
      name: "an address with its holder's origin",
      send: async ({ token, url }) => {
        const name = 'upgrade/container'
        const post = (path: string, body: object) =>
          callAs(token, url, `/api/v1/${path}`, { method: 'POST', body })
        const wanted = { network_id: lan.id, holder: name, holder_origin: 'machine-1' }
        const { status, body } = await post('allocations', wanted)
        await post('holders/release', { name })
        return { status, origin: (body as { holder_origin?: string }).holder_origin ?? 'none' }
      },
      mixed: { status: 201, origin: 'none' },
      upgraded: { status: 201, origin: 'machine-1' },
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
