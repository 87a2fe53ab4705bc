// Gives hosts other addresses.
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Allocation } from '../api/types'
import { announce } from '../parts/announce'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { bulkOf } from './actions'
import { withViewParams } from './useViewParams'

export type Destination =
  { readonly ip: string } | { readonly network_id: string } | { readonly range_id: string }

export const moveOf = (
  { id }: Allocation,
  to: Destination,
): Request<'POST', '/api/v1/allocations/{id}/move'> => ({
  method: 'POST',
  path: '/api/v1/allocations/{id}/move',
  params: { id },
  body: to,
})

/** The panel follows the host, there and back. */
export async function move(old: Allocation, to: Destination): Promise<void> {
  const action = new Action()
  const moved = await call(moveOf(old, to), { action })
  await refreshAll()
  follow(old, moved)
  announce(action, t('addressMoved', { from: old.ip, to: moved.ip }), () => followBack(moved, old))
}

export type Move<Host = Pick<Allocation, 'id'>> = readonly [Host, Destination]

export const movesOf = (moves: readonly Move[]): Request<'POST', '/api/v1/allocations/bulk'> =>
  bulkOf(moves.map(([{ id }, to]) => ({ move: { id, ...to } })))

/** Both addresses of a host, in one revision. The panel follows the first. */
export async function moveBoth(moves: readonly [Move<Allocation>, Move]): Promise<void> {
  const [[old]] = moves
  const action = new Action()
  const { allocations } = await call(movesOf(moves), { action })
  const [moved, otherMoved] = allocations as readonly [Allocation, Allocation]
  await refreshAll()
  follow(old, moved)
  announce(action, t('bothMoved', { ip: moved.ip, other: otherMoved.ip }), () =>
    followBack(moved, old),
  )
}

/** All or none. */
export async function moveSeveral(moves: readonly Move[]): Promise<void> {
  const action = new Action()
  await call(movesOf(moves), { action })
  announce(action, t('severalMoved', { n: moves.length }))
  await refreshAll()
}

export async function refreshAll(): Promise<void> {
  for (const key of ['networks', 'history', 'ending'])
    void queryClient.invalidateQueries({ queryKey: [key] })
  await queryClient.invalidateQueries({ queryKey: ['addresses'] })
  // What was kept of another page would show the address as free, and open the form that allocates it.
  queryClient.removeQueries({ queryKey: ['addresses'], type: 'inactive' })
}

/** The cached page of the old network still shows the address as free, so it is dropped first. */
function followBack(moved: Allocation, old: Allocation): void {
  void refreshAll().then(() => follow(moved, old))
}

/** Unless the user has gone elsewhere. */
function follow(from: Allocation, to: Allocation): void {
  if (new URLSearchParams(location.search).get('a') === from.ip)
    navigate(`networks/${to.network_id}${withViewParams(`?a=${to.ip}`)}`)
}
