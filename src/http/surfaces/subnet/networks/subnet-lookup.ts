// Finds subnets: networks of the VRF `default`, as `/api` shows no others.

import { type Address, DEFAULT_VRF_ID, type Network } from '../../../../ledger/index.js'
import { ApiError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { canonicalAddress } from '../addresses/address-text.js'

/** Call `awaitRead` first. @throws ApiError 404 */
export function findSubnet(call: Call, id: number): Network {
  const network = call.view.reads.network(id)
  if (network === null || network.vrfId !== DEFAULT_VRF_ID || network.isOutside)
    throw noSuchSubnet(String(id))
  return network
}

/**
 * Finds the subnet for a write. If this node does not know it, waits for the latest state and looks again.
 * @returns null if it does not exist. That is not an error yet: the request may be a retry with a stored result.
 * @throws ApiError 404 for a network of another VRF
 */
export async function subnetToChange(call: Call, id: number): Promise<Network | null> {
  const { reads } = call.view
  if (reads.network(id) === null) await call.awaitLinearizableRead()
  return reads.network(id) === null ? null : findSubnet(call, id)
}

export function addressNotInSubnetError(address: Address): ApiError {
  const message = `Address ${canonicalAddress(address)} is not in any subnet.`
  return new ApiError(404, 'address-in-no-network', message)
}

export function noSuchSubnet(text: string): ApiError {
  return new ApiError(404, 'network-not-found', `Subnet ${text} not found.`)
}
