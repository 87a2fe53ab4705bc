// Turns a reservation into a region (if it reserves a network 10.X.Y.0/24) or a host (if it reserves one address).

import { type Command, formatAddress, type Reservation } from '../../../../ledger/index.js'
import type { ResultOf } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import type { Answer } from '../../../route.js'
import { type HostInput, newHost } from '../hosts/host-facts.js'
import { presentHost } from '../hosts/host-view.js'
import { isRegion } from '../lookup.js'
import { missingFieldError } from '../missing-field.js'
import { IPAM_PATH } from '../paths.js'
import { presentRegion } from '../regions/region-view.js'
import { factsOf } from '../regions/regions.js'
import { isRegionSized } from './reservation-lookup.js'

type ConversionBody = HostInput & { readonly region_name?: string; readonly hostname?: string }

/** Fields that regions and hosts share. */
const sharedFields = ['description', 'owner', 'tags']

/** The region or host to create. @throws ApiError 400 if host fields are given for a region, or vice versa */
export function targetOf(
  reservation: Reservation,
  body: ConversionBody,
): Command<'reservation.convert'>['to'] {
  const { region_name, hostname } = body
  if (isRegionSized(reservation)) {
    if (region_name === undefined)
      throw missingFieldError('region_name', 'it is required for a region')
    const hostField = Object.keys(body).find(
      field => field !== 'region_name' && !sharedFields.includes(field),
    )
    if (hostField !== undefined)
      throw invalidValueError(
        hostField,
        Reflect.get(body, hostField),
        'it applies to hosts, not to a region',
      )
    return { region: factsOf({ ...body, region_name }) }
  }
  if (hostname === undefined) throw missingFieldError('hostname', 'it is required for a host')
  if (region_name !== undefined)
    throw invalidValueError('region_name', region_name, 'it applies to regions, not to a host')
  return { host: { hostname, ...newHost(body) } }
}

/** /ipam only shows hosts in regions, so the reserved address must be in one. @throws ApiError 409 */
export function requireEnclosingRegion(call: Call, reservation: Reservation): void {
  const { status, networkId, family, first: value } = reservation
  if (status !== 'active' || networkId === null) return
  if (call.view.reads.regions.regionAt({ family, value }) !== null) return
  const message = `Address ${formatAddress(family, value)} is not in any region; create one first.`
  throw new ApiError(409, 'address-in-no-region', message)
}

export function convertedAnswer(
  call: Call,
  { network, allocation }: ResultOf<'conversion'>,
  headers: string[],
): Answer {
  const body = network === null ? convertedHost(call, allocation) : convertedRegion(call, network)
  headers.push('Location', `${IPAM_PATH}/${body.resource_type}s/${body.resource_id}`)
  return { status: 201, body: JSON.stringify(body), headers }
}

function convertedRegion(call: Call, network: NonNullable<ResultOf<'conversion'>['network']>) {
  if (!isRegion(network))
    throw new Error('The ledger converted a reservation but returned no region.')
  const region = presentRegion(call, network)
  return { resource_id: region.region_id, resource_type: 'region', allocation: region }
}

function convertedHost(call: Call, allocation: ResultOf<'conversion'>['allocation']) {
  if (allocation === null)
    throw new Error('The ledger converted a reservation but returned nothing.')
  const host = presentHost(call, allocation)
  return { resource_id: host.host_id, resource_type: 'host', allocation: host }
}
