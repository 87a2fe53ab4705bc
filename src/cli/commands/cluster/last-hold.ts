// Removing or replacing the last node with the upgrade hold needs the user's consent.
import {
  type Api,
  type ApiRequest,
  type Client,
  RefusedError,
  UnreachableError,
} from '../../../client/index.js'
import { lastHoldWarning, mayHaveLastHold } from '../../../lib/index.js'
import { askToGoOn, canAsk } from '../../confirm.js'
import type { Context, ProcessIo } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'

const HOLD_CHECK_TIMEOUT_MS = 5_000

/** @returns whether the user has agreed to drop the hold @throws CommandError if they must agree, and do not */
export async function confirmHoldDrop(
  { client, warn, io }: Pick<Context, 'client' | 'warn'> & { readonly io: ProcessIo },
  removedNodeId: number | null,
  yes: boolean,
): Promise<boolean> {
  if (removedNodeId === null || !(await removesLastHold(client, removedNodeId))) return yes
  warn(lastHoldWarning(removedNodeId))
  if (yes) return true
  if (!canAsk(io))
    throw new CommandError(
      'nothing was changed; to go on without the hold, add --yes',
      exitCodes.refused,
    )
  await askToGoOn(io)
  return true
}

/** `--yes` may be given out of habit, so the parameter is sent only to a server that asks for it. */
export async function sendChange<Result>(
  request: ApiRequest,
  mayDropHold: boolean,
  send: (request: ApiRequest) => Promise<Result>,
): Promise<Result> {
  try {
    return await send(request)
  } catch (error) {
    const isLastHold = error instanceof RefusedError && error.reason === 'last-upgrade-hold'
    if (!isLastHold || !mayDropHold) throw error
    return send({ ...request, query: { ...request.query, drop_upgrade_hold: true } })
  }
}

/** An unavailable status must not block a repair. */
async function removesLastHold(client: Client, nodeId: number): Promise<boolean> {
  try {
    const status: Api.ClusterStatus = await client.call({
      method: 'GET',
      path: '/api/v1/cluster/status',
      timeoutMs: HOLD_CHECK_TIMEOUT_MS,
    })
    const member = status.members.find(({ node_id }) => node_id === nodeId)
    if (status.upgrade == null || member === undefined) return false
    return mayHaveLastHold(
      { nodeId, isVersionKnown: member.command_version != null },
      status.upgrade.held_by,
    )
  } catch (error) {
    if (error instanceof RefusedError || error instanceof UnreachableError) return false
    throw error
  }
}
