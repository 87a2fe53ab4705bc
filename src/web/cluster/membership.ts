// Requests membership changes. The leader carries them out, and the cluster status shows their progress.
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { statusKey } from './status'

const NODES = 'api/v1/cluster/nodes'
/** A slow change returns 503 but continues in the background. */
const STATUS_STILL_RUNNING = 503

async function requestChange(
  method: 'POST' | 'DELETE',
  path: string,
  body?: object,
): Promise<'done' | 'under way'> {
  try {
    await call(method, path, body, { skipsRetry: true })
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

export const addMember = (node: NewNode) => requestChange('POST', NODES, node)
export const replaceMember = (oldId: number, node: NewNode) =>
  requestChange('POST', 'api/v1/cluster/replace', { ...node, old_node_id: oldId })
/** Cancels a pending removal. */
export const cancelRemoval = (id: number) =>
  requestChange('POST', 'api/v1/cluster/keep', { node_id: id })
export const transferLeader = (to: number) =>
  requestChange('POST', 'api/v1/cluster/transfer', { node_id: to })
export const removeMember = (id: number, isForced = false) =>
  requestChange('DELETE', `${NODES}/${id}${isForced ? '?force=true' : ''}`)
