// What the store says about a set of networks is what it says about all of them, with the others left out.

import { startScoped } from '../../http/access/scoped.js'
import { t } from '../../support/tap.js'

const ALL = { afterId: 0, limit: 1000 }
const NEVER_MS = Number.MAX_SAFE_INTEGER
type Row = { readonly id: number; readonly networkId: number | null; expiresMs: number | null }

t.test('pages of several networks are merged in order, and tags follow a move', async t => {
  const { gateway, make } = await startScoped(t)
  for (let n = 1; n <= 30; n += 1) {
    const prefix = ['10.1.2', '10.1.3', '10.2.0', '10.1.2'][n % 4]
    const ttl_hours = 1 + (n % 3)
    const network_id = ['net-3', 'net-2', 'net-4', 'net-3'][n % 4]
    await make('allocations', { network_id, ip: `${prefix}.${n}`, tags: ['red'], ttl_hours })
    await make('reservations', { cidr: `${prefix}.${100 + n}/32`, ttl_hours })
    if (n % 5 === 0) t.ok(gateway.apply({ type: 'allocation.release', id: n, ifRevision: null }).ok)
  }
  const { reads } = gateway.store
  const set = reads.inNetworks([1, 2, 3])
  const check = (all: readonly Row[], read: (last: Row | undefined) => readonly Row[]) => {
    const wanted = all.filter(({ networkId }) => networkId !== 4)
    t.ok(wanted.length > 4)
    for (let n = 0; n <= wanted.length; n += 1) t.same(read(wanted[n - 1]), wanted.slice(n, n + 4))
  }
  const page = (last?: Row) => ({ afterId: last?.id ?? 0, limit: 4 })
  for (const ended of [false, true])
    check(reads.allocationPage({ networkId: null, ended }, ALL), last =>
      set.allocationPage(ended, page(last)),
    )
  check(reads.activeReservations(ALL), last => set.activeReservations(page(last)))
  for (const list of ['expiringLeasePage', 'expiringReservations'] as const)
    for (const untilMs of [gateway.timeMs + 2 * 3_600_000, NEVER_MS])
      check(reads[list](untilMs, null, ALL.limit), last =>
        set[list](untilMs, last ? { expiresMs: last.expiresMs ?? 0, id: last.id } : null, 4),
      )
  const red = () => [2, 5].map(id => reads.tagUses().inNetwork(id)?.get('red'))
  t.strictSame(red(), [6, undefined])
  await make('networks', { cidr: '10.1.3.0/24' })
  t.strictSame(red(), [undefined, 6])
})
