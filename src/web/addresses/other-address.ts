// The address of the other family that belongs to the same host, and what is done to both at once.
import { Action } from '../api/action'
import { call } from '../api/call'
import type { Allocation, Api } from '../api/types'
import { announce } from '../parts/announce'
import { liveQueryKey, useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { bulkOf, type Step, updateSteps } from './actions'
import { refreshAll } from './move'

/** undefined if there is none, or while it is loading. */
export function useOtherAddress(id: string): Allocation | undefined {
  const path = '/api/v1/allocations/{id}/other-family'
  const isAllocation = id.startsWith('alloc-')
  return useData(liveQueryKey('other family', id), { path, params: { id } }, isAllocation)?.[0]
}

type Both = readonly [Allocation, Allocation]

/** With their revisions, so that a click on stale data cannot release somebody else's address. */
export const releaseBothSteps = (both: Both): Step[] =>
  both.map(({ id, revision }) => ({ release: { id, revision } }))

export function releaseBoth(both: Both): Promise<void> {
  return applyToBoth(both, releaseBothSteps(both), 'bothReleased')
}

/** @param revision of the first, which the form shows */
export function updateBoth(
  both: Both,
  changed: Api.AllocationPatch,
  revision: number | null,
): Promise<void> {
  const steps = [...updateSteps(both[0], changed, revision), ...updateSteps(both[1], changed, null)]
  return applyToBoth(both, steps, 'bothUpdated')
}

async function applyToBoth(
  both: Both,
  steps: readonly Step[],
  notice: 'bothReleased' | 'bothUpdated',
): Promise<void> {
  const action = new Action()
  await call(bulkOf(steps), { action })
  announce(action, t(notice, { ip: both[0].ip, other: both[1].ip }))
  await refreshAll()
}
