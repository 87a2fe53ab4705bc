// The creation of a network can be undone only once the upgrade is final. Until then, the undo is refused.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, write } from './upgrade-plan.js'

/** The network is gone afterwards in every case, so that the lists stay as they were. */
async function undoNewNetwork(site: Site): Promise<object> {
  const network = { cidr: '192.168.251.0/24' }
  const { id, revision } = await write<Record<string, string>>(site, '/api/v1/networks', network)
  const send = (method: string, path: string) => callAs(site.token, site.url, path, { method })
  const { status } = await send('POST', `/api/v1/actions/${revision}/undo`)
  if (status !== 200) await send('DELETE', `/api/v1/networks/${id}`)
  return { isUndone: status === 200, hasFailed: status >= 500 }
}

export async function undoneCreations(): Promise<NewWrite[]> {
  return [
    {
      name: 'undoing the creation of a network',
      send: undoNewNetwork,
      mixed: { isUndone: false, hasFailed: false },
      upgraded: { isUndone: true },
    },
  ]
}
