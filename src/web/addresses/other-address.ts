// The address of the other family that belongs to the same host, and what is done to both at once.
import { call } from '../api/call'
import type { Allocation, Api } from '../api/types'
import { liveQueryKey, useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { bulkOf, type Step } from './actions'
import { refreshAll, undoRevision } from './move'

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

export function updateBoth(both: Both, changed: Api.AllocationPatch): Promise<void> {
  const steps = both.map(({ id }) => ({ update: { id, ...changed } }))
  return applyToBoth(both, steps, 'bothUpdated')
}

async function applyToBoth(
  both: Both,
  steps: readonly Step[],
  notice: 'bothReleased' | 'bothUpdated',
): Promise<void> {
  const { allocations, warnings } = await call(bulkOf(steps))
  // If nothing has changed, this is an earlier revision, whose undo would take back something else.
  const revision = Math.max(...allocations.map(row => row.revision))
  const isUndoable = both.every(row => row.revision < revision) && !both.some(({ dhcp }) => dhcp)
  const text = t(notice, { ip: both[0].ip, other: both[1].ip })
  showNotice(text, isUndoable ? () => undoRevision(revision, warnings) : undefined)
  await refreshAll()
}
