// A VLAN pool can be deleted with its contents at every stage of an upgrade, and needs that once the upgrade is final.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, write } from './upgrade-plan.js'

const POOL = '/api/v1/number-pools/upgrade-annex'

/** The pool is gone afterwards in every case, so that the lists stay as they were. */
async function deletePool(site: Site, query: string): Promise<object> {
  const range = { range_start: 3900, range_end: 3909 }
  await write(site, '/api/v1/number-pools', { name: 'upgrade-annex', kind: 'vlan', ...range })
  await write(site, `${POOL}/allocate`, {})
  const remove = (path: string) => callAs(site.token, site.url, path, { method: 'DELETE' })
  const { status } = await remove(`${POOL}${query}`)
  if (status !== 204) await remove(`${POOL}?with_contents=true`)
  return { status }
}

export async function poolDeletions(): Promise<NewWrite[]> {
  return [
    {
      name: 'deleting a VLAN pool with its contents',
      send: site => deletePool(site, '?with_contents=true'),
      mixed: { status: 204 },
      upgraded: { status: 204 },
    },
    {
      name: 'deleting a VLAN pool that has a VLAN',
      send: site => deletePool(site, ''),
      mixed: { status: 204 },
      upgraded: { status: 409 },
    },
  ]
}
