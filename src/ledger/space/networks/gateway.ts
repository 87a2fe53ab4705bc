// A network's gateway (router) address is marked as taken and counts as allocated, unless an allocation already has it.

import type { AddressRange } from '../address/range.js'
import type { UndoList } from '../undo-list.js'
import { gatewayOf, type NetworkNode } from './network-node.js'

/** Takes the address if it is free. If not, call this again when the allocation that has it ends. */
export function claimGateway(node: NetworkNode, undo: UndoList): void {
  const gateway = gatewayOf(node.network)
  if (gateway === null || node.gatewayCountsAsAllocated || !node.space.isFree(gateway, gateway))
    return
  takeAddress(node, gateway)
  undo.push(() => releaseAddress(node, gateway))
}

/** Whether the address is the gateway's, and no allocation has it. */
export function isGatewayOnly(node: NetworkNode, address: bigint): boolean {
  return node.gatewayCountsAsAllocated && gatewayOf(node.network) === address
}

/** The gateway, if it lies in the range and no allocation has it. */
export function gatewayOnlyIn(node: NetworkNode, { first, last }: AddressRange): bigint | null {
  const gateway = node.gatewayCountsAsAllocated ? gatewayOf(node.network) : null
  return gateway !== null && first <= gateway && gateway <= last ? gateway : null
}

/** Frees the gateway's address if the gateway holds it. */
export function withdrawGateway(node: NetworkNode, undo: UndoList): void {
  const gateway = gatewayOf(node.network)
  if (gateway === null || !node.gatewayCountsAsAllocated) return
  releaseAddress(node, gateway)
  undo.push(() => takeAddress(node, gateway))
}

function takeAddress(node: NetworkNode, gateway: bigint): void {
  node.space.take(gateway, gateway)
  node.allocated += 1n
  node.gatewayCountsAsAllocated = true
}

function releaseAddress(node: NetworkNode, gateway: bigint): void {
  node.space.release(gateway, gateway)
  node.allocated -= 1n
  node.gatewayCountsAsAllocated = false
}
