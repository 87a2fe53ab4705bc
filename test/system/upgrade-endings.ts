// `force` on an edit or a move waits until the upgrade is final.
import { callAs } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import type { Site } from './upgrade-plan.js'

/** No allocation has this id, so nothing is stored. The version gate refuses before the ledger looks for it. */
const PATH = '/api/v1/allocations/alloc-999999999'

export function forcedChanges(waiting: object): NewWrite[] {
  const requests = [
    ['a forced edit', 'PATCH', PATH, { mac_address: '02:00:00:00:00:01', force: true }],
    ['a forced move', 'POST', `${PATH}/move`, { ip: '192.168.1.1', force: true }],
  ] as const
  return requests.map(([name, method, path, body]) => ({
    name,
    send: ({ token, url }: Site) => callAs(token, url, path, { method, body }),
    mixed: waiting,
    upgraded: { status: 404 },
  }))
}
