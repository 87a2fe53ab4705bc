// Records what holders request, in their rows of the index. A repeated request therefore changes no allocation, network
// or number, and writes no history.

import { HOLDER_REQUEST_VERSION } from '../../declarations/command-versions.js'
import type { CommandContext } from '../command-context.js'
import type { Command } from '../commands.js'
import type { Decision } from '../decision.js'
import type { Allocation, Network, NumberClaim } from '../entities.js'
import type { Result } from '../outcomes.js'
import { type HolderRow, type HolderRows, holdersOf } from './holder.js'

type Resource = Allocation | Network | NumberClaim
type Context = Pick<CommandContext, 'rows' | 'version' | 'revision' | 'isUndo'>

/** A holder remembers this many networks. The list grows only if its resource changes networks. */
const REQUESTED_IN_MAX = 16

/** The rows of the resource's holders. @param names by default, all of its holders */
export function holderRowsOf(
  { rows }: Pick<CommandContext, 'rows'>,
  resource: Resource,
  names = holdersOf(resource),
): HolderRow[] {
  const { kind, placeId } = placeOf(resource)
  return names
    .flatMap(name => rows.holders.named(name, kind, placeId))
    .filter(({ id }) => id === resource.id)
}

function placeOf(resource: Resource): Pick<HolderRow, 'kind' | 'placeId'> {
  if ('networkId' in resource) return { kind: 'allocation', placeId: resource.networkId }
  if ('poolId' in resource) return { kind: 'number', placeId: resource.poolId }
  return { kind: 'network', placeId: resource.id }
}

export function wasRequestedIn({ requestedIn }: HolderRow, networkId: number): boolean {
  return requestedIn?.includes(networkId) ?? false
}

/** The holder's rows that answer a request in this network, wherever their resources are now. */
export function rowsRequestedIn(
  rows: HolderRows,
  { name, kind }: Pick<HolderRow, 'name' | 'kind'>,
  networkId: number,
): HolderRow[] {
  return rows.displaced(name, kind).filter(row => wasRequestedIn(row, networkId))
}

/** Adds the network to the row, unless a request in that network already finds a resource. */
export function withRequestIn(rows: HolderRows, row: HolderRow, networkId: number): HolderRow {
  const isAnswered =
    wasRequestedIn(row, networkId) || rowsRequestedIn(rows, row, networkId).length > 0
  if (isAnswered) return row
  return { ...row, requestedIn: [...(row.requestedIn ?? []), networkId].slice(-REQUESTED_IN_MAX) }
}

/** Call after a request has created a resource or joined a shared address. An undo is no request of the holder. */
export function noteFirstRequest(
  context: Context,
  name: string | undefined,
  resource: Allocation | Network,
  networkId: number,
): void {
  if (name === undefined || context.version < HOLDER_REQUEST_VERSION || context.isUndo) return
  const length = 'networkId' in resource ? {} : { requestedLength: resource.prefixLength }
  for (const row of holderRowsOf(context, resource, [name]))
    context.rows.holders.update({ ...row, ...length, requestedIn: [networkId], isTraced: true })
}

/** Like `noteFirstRequest`, for a decision that may be a repeat or a refusal. */
export function noteIfAllocated(context: Context, name: string, decision: Decision): void {
  if (!decision.ok || decision.result.type !== 'allocation' || decision.result.repeated) return
  const { allocation } = decision.result
  noteFirstRequest(context, name, allocation, allocation.networkId)
}

/**
 * Call after a repeated request, so that a clean-up that began before it keeps the holder.
 * @param networkId the network or parent that the request named, if any
 */
export function noteRepeat(
  { rows, version, revision }: Context,
  name: string,
  resource: Resource,
  networkId: number | null,
): void {
  if (version < HOLDER_REQUEST_VERSION) return
  for (const row of holderRowsOf({ rows }, resource, [name])) {
    const noted = networkId === null ? row : withRequestIn(rows.holders, row, networkId)
    rows.holders.update({ ...noted, revision })
  }
}

/** A response that is replayed for an idempotency key tells the client to use the resource, as a repeat does. */
export function noteReplay(context: Context, command: Command, result: Result): void {
  const hasSteps = command.type === 'transaction' || command.type === 'bulk'
  const steps = hasSteps ? command.steps : [command]
  for (const [index, step] of steps.entries()) {
    if (!('holder' in step) || typeof step.holder !== 'string') continue
    const resource = currentResource(context, result, index)
    if (resource !== null) noteRepeat(context, step.holder, resource, null)
  }
}

function currentResource(context: Context, result: Result, step: number): Resource | null {
  switch (result.type) {
    case 'transaction': {
      const ofStep = result.results[step]
      return ofStep === undefined ? null : currentResource(context, ofStep, 0)
    }
    case 'bulk':
      return context.rows.allocation(result.allocations[step]?.id ?? 0)
    case 'allocation':
    case 'block':
      return context.rows.allocation(result.allocation.id)
    case 'network':
      return result.network
    case 'number':
      return result.number
    default:
      return null
  }
}

/** Passes the requests in `former`, rows that were read before their resource ended, to the resource that replaces it. */
export function passRequestsTo(
  context: Context,
  former: readonly HolderRow[],
  heir: Resource,
): void {
  if (context.version < HOLDER_REQUEST_VERSION) return
  for (const old of former)
    for (const { placeId, id, revision } of holderRowsOf(context, heir, [old.name]))
      context.rows.holders.update({ ...old, placeId, id, revision })
}

/** For a row that is about to leave a network. If its first request is unknown, it may have named that network. */
export function leaving(rows: HolderRows, row: HolderRow, networkId: number): HolderRow {
  return row.isTraced ? row : withRequestIn(rows, row, networkId)
}
