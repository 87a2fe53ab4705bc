// Refuses a request that names an address but no VRF, if the address more likely belongs to a VRF other than the default.

import {
  type Address,
  DEFAULT_VRF_ID,
  DEFAULT_VRF_NAME,
  formatAddress,
  formatCidr,
  parseAddress,
} from '../../../../ledger/index.js'
import { type Reads, visitInSlices } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'

/** An allocation, which has `ip`, or a reservation, whose `cidr` may be a single address. */
type Naming = {
  readonly ip?: string | undefined
  readonly cidr?: string | undefined
  readonly vrf?: string | undefined
  readonly network_id?: unknown
}

type Step = { readonly allocate?: Naming; readonly reserve?: Naming }

const VRFS_NAMED_MAX = 10

/** Only the networks that the caller may see count. @throws ApiError 409 */
export async function refuseAmbiguousAddresses(
  call: Call,
  requests: readonly (Naming | undefined)[],
): Promise<void> {
  await visitInSlices(call.access, requests, request => {
    const { ip, cidr, vrf, network_id: networkId } = request ?? {}
    const address =
      vrf === undefined && networkId === undefined ? parseAddress(ip ?? cidr ?? '') : null
    if (address !== null) refuseIfAmbiguous(call.view.reads, address)
  })
}

/** @throws ApiError 409 */
export function refuseAmbiguousSteps(call: Call, steps: readonly Step[]): Promise<void> {
  return refuseAmbiguousAddresses(
    call,
    steps.map(({ allocate, reserve }) => allocate ?? reserve),
  )
}

/** It is ambiguous if the default VRF only has a network that groups others, and another VRF has a smaller one. */
function refuseIfAmbiguous(reads: Reads, address: Address): void {
  const group = reads.networkAt(DEFAULT_VRF_ID, address)
  if (group === null || !reads.plan.isGroup(group.id)) return
  const names = reads
    .vrfs()
    .filter(({ id }) => (reads.networkAt(id, address)?.prefixLength ?? 0) > group.prefixLength)
    .slice(0, VRFS_NAMED_MAX)
    .map(({ name }) => name)
  if (names.length === 0) return
  const ip = formatAddress(address.family, address.value)
  throw new ApiError(
    409,
    'network-ambiguous',
    `In the default VRF, ${ip} lies only in ${formatCidr(group)}, which groups other networks, but it lies in a smaller network of the VRF ${names.join(', ')}. Name the VRF that you mean, even if it is ${DEFAULT_VRF_NAME}.`,
    { vrfs: [DEFAULT_VRF_NAME, ...names] },
  )
}
