// Requests membership changes. The leader carries them out, and the cluster status shows their progress.
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import type { Method, Path, Request } from '../api/request'
import { type Member, mayHaveLastHold, type Status } from './status'
import { statusKey } from './useStatus'

/** A slow change returns 503 but continues in the background. */
const STATUS_STILL_RUNNING = 503

async function requestChange<M extends Method, P extends Path<M>>(
  request: Request<M, P>,
): Promise<'done' | 'under way'> {
  try {
    await call<M, P>(request, { skipsRetry: true, ifMatch: null })
    return 'done'
  } catch (error) {
    // A 503 whose `outcome` is 'known' is a real failure: the server knows that the change was not applied.
    if (
      error instanceof Refusal &&
      error.status === STATUS_STILL_RUNNING &&
      error.outcome !== 'known'
    )
      return 'under way'
    throw error
  } finally {
    await queryClient.invalidateQueries({ queryKey: statusKey })
  }
}

export type NewNode = {
  readonly node_id: number
  readonly addr: string
}

export const addMember = (node: NewNode, isNonVoting: boolean) =>
  requestChange({
    method: 'POST',
    path: '/api/v1/cluster/nodes',
    body: { ...node, ...(isNonVoting && { voting: false }) },
  })
/** The console has shown `LastHoldWarning` beside the button, so pressing it is the user's consent. */
const holdQuery = (member: Member, status: Status) => ({
  drop_upgrade_hold: mayHaveLastHold(member, status) || undefined,
})

export const replaceMember = (old: Member, status: Status, node: NewNode) =>
  requestChange({
    method: 'POST',
    path: '/api/v1/cluster/replace',
    query: holdQuery(old, status),
    body: { ...node, old_node_id: old.node_id },
  })
/** Cancels a pending removal. */
export const cancelRemoval = (id: number) =>
  requestChange({ method: 'POST', path: '/api/v1/cluster/keep', body: { node_id: id } })
export const transferLeader = (to: number) =>
  requestChange({ method: 'POST', path: '/api/v1/cluster/transfer', body: { node_id: to } })

export const removalOf = (
  member: Member,
  status: Status,
  isForced: boolean,
): Request<'DELETE', '/api/v1/cluster/nodes/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/cluster/nodes/{id}',
  params: { id: member.node_id },
  query: { force: isForced || undefined, ...holdQuery(member, status) },
})
export const promotionOf = (id: number): Request<'POST', '/api/v1/cluster/nodes/{id}/promote'> => ({
  method: 'POST',
  path: '/api/v1/cluster/nodes/{id}/promote',
  params: { id },
})
export const demotionOf = (
  id: number,
  isForced: boolean,
): Request<'POST', '/api/v1/cluster/nodes/{id}/demote'> => ({
  method: 'POST',
  path: '/api/v1/cluster/nodes/{id}/demote',
  params: { id },
  query: { force: isForced || undefined },
})
export const removeMember = (member: Member, status: Status, isForced = false) =>
  requestChange(removalOf(member, status, isForced))
export const promoteMember = (id: number) => requestChange(promotionOf(id))
export const demoteMember = (id: number, isForced: boolean) =>
  requestChange(demotionOf(id, isForced))
