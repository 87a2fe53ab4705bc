// Looks up networks and allocations by CIDR or address, in one VRF or all.

import { type Allocation, type Network, parseCidr, type Vrf } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { allocationAt, Refused, visitInSlices } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { notFound, requireId } from '../../../request/ids.js'
import * as views from '../views.js'
import { requireAddress } from './allocation-command.js'

export function networkJson({ view }: Call, network: Network): string {
  return views.Network.toJson(network, { reads: view.reads })
}

/** The network that the path names; it may be a hidden one. @throws ApiError 404 */
export function findNetwork(call: Call): Network {
  const text = call.param('id')
  return call.view.reads.network(requireId('Network', text)) ?? notFound('Network', text)
}

/** Refuses a hidden network, as the ledger does for a command. @throws ApiError 404, Refused */
export function findRealNetwork(call: Call): Network {
  const network = findNetwork(call)
  if (network.isOutside) throw new Refused({ code: 'network-not-found', id: network.id })
  return network
}

/** The VRF of that name, or all. @throws ApiError 404 */
export function vrfsNamed({ view: { reads } }: Call, name: string | undefined): readonly Vrf[] {
  return name === undefined ? reads.vrfs() : [reads.vrfNamed(name) ?? notFound('VRF', name)]
}

/** Networks with exactly this CIDR, at most one per VRF. @throws ApiError 400, 404 */
export async function networksWithCidr(
  call: Call,
  text: string,
  vrfName: string | undefined,
): Promise<readonly Network[]> {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  const { reads } = call.view
  // Only the exact match is needed, so ask for 0 of the networks inside the CIDR.
  return findInVrfs(call, vrfName, vrf => reads.surroundings(vrf.id, cidr, 0).exact)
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
  const address = requireAddress('ip', text)
  const { reads } = call.view
  return findInVrfs(call, vrfName, vrf => allocationAt(reads, vrf.id, address))
}

/** Runs `find` in the named VRF, or in all of them while letting other requests run in between. */
async function findInVrfs<Found>(
  call: Call,
  vrfName: string | undefined,
  find: (vrf: Vrf) => Found | null,
): Promise<readonly Found[]> {
  const found: Found[] = []
  await visitInSlices(call.access, vrfsNamed(call, vrfName), vrf => {
    const match = find(vrf)
    if (match !== null) found.push(match)
  })
  return found
}
