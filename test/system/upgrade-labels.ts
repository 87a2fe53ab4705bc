// New tags keep a network's tenant once an upgrade is final, and `tenant=` removes it at every stage.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, write } from './upgrade-plan.js'

/** The network is deleted afterwards, so that the lists stay as they were. */
async function editTags(site: Site, tags: readonly string[]): Promise<object> {
  const created = await write(site, '/api/v1/networks', {
    cidr: '198.19.250.0/24',
    tags: ['tenant=upgrade'],
  })
  const path = `/api/v1/networks/${created.id}`
  const { body } = await callAs(site.token, site.url, path, { method: 'PATCH', body: { tags } })
  await callAs(site.token, site.url, path, { method: 'DELETE' })
  return { tags: JSON.stringify((body as { tags: unknown }).tags) }
}

export async function keptLabels(): Promise<NewWrite[]> {
  return [
    {
      name: 'setting the tags of a network with a tenant',
      send: site => editTags(site, ['pci']),
      mixed: { tags: '["pci"]' },
      upgraded: { tags: '["pci","tenant=upgrade"]' },
    },
    {
      name: "removing a network's tenant",
      send: site => editTags(site, ['pci', 'tenant=']),
      mixed: { tags: '["pci"]' },
      upgraded: { tags: '["pci"]' },
    },
  ]
}
