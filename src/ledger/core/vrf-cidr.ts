// Reads the VRF and the CIDR that a command names.
import { isFailure } from '../../lib/index.js'
import { parseCidr } from '../space/address/cidr-text.js'
import type { HostCidr } from '../space/address/range.js'
import type { CommandContext } from './command-context.js'
import { invalid, type Refused, refuse } from './decision.js'

/** Where a network is, or will be: a CIDR in a VRF. */
export type VrfCidr = { readonly vrfId: number; readonly cidr: HostCidr }

/** The site that a VRF name and a CIDR's text specify, or a refusal. */
export function resolveVrfCidr(
  context: CommandContext,
  vrfName: string,
  text: string,
): VrfCidr | Refused {
  const vrf = context.vrfs.named(vrfName)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: vrfName })
  const cidr = parseCidr(text)
  if (isFailure(cidr)) return invalid('cidr', text, cidr.reason)
  return { vrfId: vrf.id, cidr }
}
