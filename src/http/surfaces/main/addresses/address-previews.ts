// What a dry run says about allocations and moves: the address that each host would get.
import { type Allocation, formatAddress, type Result } from '../../../../ledger/index.js'
import type { Call } from '../../../call.js'
import { isRepeated } from '../../../commands/holder-fields.js'
import { expectAllocation } from '../../../commands/submit.js'
import { requireId } from '../../../request/ids.js'
import type { Bulk } from '../schemas.js'

const ipOf = ({ family, first }: Allocation): string => formatAddress(family, first)

function moveOf({ view }: Call, id: string, result: Result): object {
  const host = view.reads.allocation(requireId('Allocation', id))
  const moved = expectAllocation(result)
  // A host that an earlier step would create does not exist yet.
  return { id, hostname: moved.hostname, from: host && ipOf(host), to: ipOf(moved) }
}

function allocationOf(result: Result): object {
  const allocation = expectAllocation(result)
  const { family, first, last } = allocation
  const endIp = first === last ? null : formatAddress(family, last)
  return { ip: ipOf(allocation), end_ip: endIp, repeated: isRepeated(result) }
}

export function previewOfAllocation(_: Call, result: Result): object {
  return { allocations: [allocationOf(result)] }
}

/** Other kinds of step can expand to several commands, so only a transaction of allocations lists its addresses. */
export function previewOfTransaction(_: Call, result: Result, body: unknown): object {
  const { steps } = body as { readonly steps: readonly object[] }
  const onlyAllocates = result.type === 'transaction' && steps.every(step => 'allocate' in step)
  return onlyAllocates ? { allocations: result.results.map(allocationOf) } : {}
}

export function previewOfMove(call: Call, result: Result): object {
  return { moves: [moveOf(call, call.param('id'), result)] }
}

/** @param body has been validated */
export function previewOfBulk(call: Call, result: Result, body: unknown): object {
  const { steps } = body as Bulk
  const results = result.type === 'transaction' ? result.results : []
  const moves = results.flatMap((stepResult, index) => {
    const move = steps[index]?.move
    return move ? [moveOf(call, move.id, stepResult)] : []
  })
  return moves.length === 0 ? {} : { moves }
}
