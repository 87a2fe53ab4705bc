// Looks up networks and allocations by CIDR or address, in one VRF or all.

import {
  type Allocation,
  explainInvalidAddress,
  type Network,
  parseAddress,
  parseCidr,
  type Vrf,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { allocationAt, visitInSlices } from '../../../service/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { formatId, notFound } from '../../request/ids.js'
import * as views from './views.js'

/** A network as JSON, with the name of its VRF. */
export function networkJson({ view }: Call, network: Network): string {
  const vrf = view.reads.vrf(network.vrfId)
  return views.Network.toJson(network, vrf?.name ?? formatId.vrf(network.vrfId))
}

/** Networks with exactly this CIDR, at most one per VRF. @throws ApiError 400, 404 */
export async function networksWithCidr(
  call: Call,
  text: string,
  vrfName: string | undefined,
): Promise<readonly { readonly network: Network; readonly vrf: Vrf }[]> {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  const { reads } = call.view
  return findInVrfs(call, vrfName, vrf => {
    // Only the exact match is needed, so ask for 0 of the networks inside the CIDR.
    const network = reads.surroundings(vrf.id, cidr, 0).exact
    return network === null ? null : { network, vrf }
  })
}

/**
 * Active allocations covering the address, including ranges and blocks; at most one per VRF.
 * @throws ApiError 400, 404
 */
export async function allocationsAt(
  call: Call,
  text: string,
  vrfName: string | undefined,
): Promise<readonly Allocation[]> {
  const address = parseAddress(text)
  if (address === null)
    throw invalidValueError('ip', text, explainInvalidAddress(text) ?? 'it is not an address')
  const { reads } = call.view
  return findInVrfs(call, vrfName, vrf => allocationAt(reads, vrf.id, address))
}

/** Runs `find` in the named VRF, or in all of them while letting other requests run in between. */
async function findInVrfs<Found>(
  call: Call,
  vrfName: string | undefined,
  find: (vrf: Vrf) => Found | null,
): Promise<readonly Found[]> {
  const { reads } = call.view
  const found: Found[] = []
  const visit = (vrf: Vrf) => {
    const match = find(vrf)
    if (match !== null) found.push(match)
  }
  if (vrfName === undefined) await visitInSlices(call.access, reads.vrfs(), visit)
  else visit(reads.vrfNamed(vrfName) ?? notFound('VRF', vrfName))
  return found
}
