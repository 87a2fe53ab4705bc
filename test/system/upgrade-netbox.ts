// A NetBox PUT that omits the site keeps it once an upgrade is final, and removes it until then.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, write } from './upgrade-plan.js'

/** The network is deleted afterwards, so that the lists stay as they were. */
async function putWithoutSite(site: Site): Promise<object> {
  const prefix = '198.19.251.0/24'
  const created = await write(site, '/api/v1/networks', { cidr: prefix, tags: ['site=upgrade'] })
  const path = `/api/ipam/prefixes/${String(created.id).replace('net-', '')}/`
  const put = await callAs(site.token, site.url, path, { method: 'PUT', body: { prefix } })
  const deletion = await callAs(site.token, site.url, path, { method: 'DELETE' })
  const hasSite = (put.body as { site: unknown }).site !== null
  return { statuses: [put.status, deletion.status], hasSite }
}

export async function omittedSite(): Promise<NewWrite[]> {
  const statuses = [200, 204]
  return [
    {
      name: 'a NetBox PUT that omits the site',
      send: putWithoutSite,
      mixed: { statuses, hasSite: false },
      upgraded: { statuses, hasSite: true },
    },
  ]
}
