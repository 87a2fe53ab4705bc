// A gateway takes its address and counts like an allocation, but only while no other claim holds that address.
import type { UndoList } from '../undo-list.js'
import { gatewayOf, type NetworkNode } from './network-node.js'

/** Takes the address if it is free. If not, call this again when the claim on it ends. */
export function claimGateway(node: NetworkNode, undo: UndoList): void {
  const gateway = gatewayOf(node.network)
  if (gateway === null || node.gatewayStands || !node.space.isFree(gateway, gateway)) return
  stand(node, gateway)
  undo.push(() => yieldAddress(node, gateway))
}

/** Frees the gateway's address if the gateway holds it. */
export function withdrawGateway(node: NetworkNode, undo: UndoList): void {
  const gateway = gatewayOf(node.network)
  if (gateway === null || !node.gatewayStands) return
  yieldAddress(node, gateway)
  undo.push(() => stand(node, gateway))
}

function stand(node: NetworkNode, gateway: bigint): void {
  node.space.take(gateway, gateway)
  node.allocated += 1n
  node.gatewayStands = true
}

function yieldAddress(node: NetworkNode, gateway: bigint): void {
  node.space.release(gateway, gateway)
  node.allocated -= 1n
  node.gatewayStands = false
}
