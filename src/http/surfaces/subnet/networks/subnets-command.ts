// Builds the command that creates a subnet, both to submit it and to validate it.

import { type Command, DEFAULT_VRF_NAME, formatCidr, parseCidr } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { newCustomFields } from '../../../commands/address-facts.js'
import { canonicalOrNull } from '../addresses/address-text.js'
import type { SubnetInput } from './subnets-schemas.js'

/** @throws ApiError 422 */
export function createSubnetCommand(
  body: SubnetInput & { readonly network: string },
): Command<'subnet.create'> {
  const cidr = parseCidr(body.network)
  if (isFailure(cidr)) throw invalidValueError('network', body.network, cidr.reason)
  return {
    type: 'subnet.create',
    vrf: DEFAULT_VRF_NAME,
    cidr: formatCidr(cidr),
    description: body.description ?? null,
    tags: body.tags ?? [],
    subnet: {
      gateway: canonicalOrNull('gateway', body.gateway),
      vlanId: body.vlan_id ?? null,
      location: body.location || null,
      customFields: newCustomFields(body.custom_fields),
    },
  }
}
