// Gives hosts other addresses, and undoes that.
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Allocation } from '../api/types'
import { type Warning, withdrawWarnings } from '../api/warnings'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { navigate } from '../ui/route'
import { withViewParams } from './useViewParams'

export type Destination =
  | { readonly ip: string }
  | { readonly network_id: string }
  | { readonly range_id: string }

/** The panel follows the host, there and back. */
export async function move(old: Allocation, to: Destination): Promise<void> {
  const moved = await call({
    method: 'POST',
    path: '/api/v1/allocations/{id}/move',
    params: { id: old.id },
    body: to,
  })
  // It has that address already, and an undo would take back an earlier change.
  if (moved.id === old.id) return
  await refreshAll()
  follow(old, moved)
  showNotice(t('addressMoved', { from: old.ip, to: moved.ip }), async () => {
    await undoRevision(moved.revision, moved.warnings)
    follow(moved, old)
  })
}

/** Both addresses of a host, in one revision. The panel follows the first. */
export async function moveBoth(
  [old, to]: readonly [Allocation, Destination],
  [other, otherTo]: readonly [Allocation, Destination],
): Promise<void> {
  const steps = [{ move: { id: old.id, ...to } }, { move: { id: other.id, ...otherTo } }]
  const path = '/api/v1/allocations/bulk'
  const { allocations, warnings } = await call({ method: 'POST', path, body: { steps } })
  const [moved, otherMoved] = allocations as readonly [Allocation, Allocation]
  await refreshAll()
  follow(old, moved)
  showNotice(t('bothMoved', { ip: moved.ip, other: otherMoved.ip }), async () => {
    // The other one takes the next free address, so it has certainly changed.
    await undoRevision(otherMoved.revision, warnings)
    follow(moved, old)
  })
}

/** All or none. */
export async function moveSeveral(ids: readonly string[], to: Destination): Promise<void> {
  const steps = ids.map(id => ({ move: { id, ...to } }))
  const { allocations, warnings } = await call({
    method: 'POST',
    path: '/api/v1/allocations/bulk',
    body: { steps },
  })
  const [first] = allocations
  showNotice(
    t('severalMoved', { n: ids.length }),
    first && (() => undoRevision(first.revision, warnings)),
  )
  await refreshAll()
}

/** @param warnings those of the change, which no longer hold */
export async function undoRevision(
  revision: number,
  warnings: readonly Warning[] = [],
): Promise<void> {
  await call({
    method: 'POST',
    path: '/api/v1/changes/{revision}/undo',
    params: { revision },
    body: {},
  })
  withdrawWarnings(warnings)
  await refreshAll()
}

export async function refreshAll(): Promise<void> {
  for (const key of ['networks', 'history', 'ending'])
    void queryClient.invalidateQueries({ queryKey: [key] })
  await queryClient.invalidateQueries({ queryKey: ['addresses'] })
  // What was kept of another page would show the address as free, and open the form that allocates it.
  queryClient.removeQueries({ queryKey: ['addresses'], type: 'inactive' })
}

/** Unless the user has gone elsewhere. */
function follow(from: Allocation, to: Allocation): void {
  if (new URLSearchParams(location.search).get('a') === from.ip)
    navigate(`networks/${to.network_id}${withViewParams(`?a=${to.ip}`)}`)
}
